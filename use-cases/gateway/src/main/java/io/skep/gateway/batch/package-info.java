/// Batch operations, the items that they select, and their dry runs.
@NullMarked
package io.skep.gateway.batch;

import org.jspecify.annotations.NullMarked;
