/// Migration of process instances to another process definition.
@NullMarked
package io.skep.domain.engine.operation.migration;

import org.jspecify.annotations.NullMarked;
