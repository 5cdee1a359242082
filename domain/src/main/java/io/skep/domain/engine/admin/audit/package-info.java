/// The audit log: translates commands into audit entries, and records who sent them.
@NullMarked
package io.skep.domain.engine.admin.audit;

import org.jspecify.annotations.NullMarked;
