/// The permissions that commands require, and the check against their senders' permissions.
@NullMarked
package io.skep.domain.engine.kernel.permission;

import org.jspecify.annotations.NullMarked;
