/// Which permissions commands need, and the check of those that their senders have.
@NullMarked
package io.skep.domain.engine.kernel.permission;

import org.jspecify.annotations.NullMarked;
