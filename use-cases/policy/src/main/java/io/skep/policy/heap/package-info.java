/// Divides the heap among commands and partitions.
@NullMarked
package io.skep.policy.heap;

import org.jspecify.annotations.NullMarked;
