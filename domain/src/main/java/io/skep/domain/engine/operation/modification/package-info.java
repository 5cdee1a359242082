/// Modification of process instances, and the commands and events shared with migration.
@NullMarked
package io.skep.domain.engine.operation.modification;

import org.jspecify.annotations.NullMarked;
