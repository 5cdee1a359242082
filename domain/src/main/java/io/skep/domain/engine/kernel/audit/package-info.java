/// The audit entries that commands declare. `admin.audit` writes them to the audit log.
@NullMarked
package io.skep.domain.engine.kernel.audit;

import org.jspecify.annotations.NullMarked;
