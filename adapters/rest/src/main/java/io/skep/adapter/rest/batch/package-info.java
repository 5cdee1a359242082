/// Routes for batch operations, their dry runs, and deletion of instances.
@NullMarked
package io.skep.adapter.rest.batch;

import org.jspecify.annotations.NullMarked;
