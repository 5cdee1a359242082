/// Batch operations, which apply one change to many process instances.
@NullMarked
package io.skep.domain.engine.operation.batch;

import org.jspecify.annotations.NullMarked;
