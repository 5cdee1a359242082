/// Export and import of running process instances, in the format of
/// `docs/reference/instance-format.md`.
@NullMarked
package io.skep.domain.engine.operation.transfer;

import org.jspecify.annotations.NullMarked;
