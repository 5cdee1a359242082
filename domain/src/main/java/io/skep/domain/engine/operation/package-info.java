/// Operations on running instances: modification, migration, batches, export and import.
@NullMarked
package io.skep.domain.engine.operation;

import org.jspecify.annotations.NullMarked;
