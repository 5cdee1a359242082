/// Tables of counts and sums, which statistics read instead of the items.
@NullMarked
package io.skep.adapter.history.store.sum;

import org.jspecify.annotations.NullMarked;
