/// What comes with a command from its sender: a name, tenants, permissions, a reference.
@NullMarked
package io.skep.domain.engine.admin.envelope;

import org.jspecify.annotations.NullMarked;
