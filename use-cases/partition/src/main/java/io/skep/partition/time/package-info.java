/// Keeps a wrong system clock from reaching a broker's partitions.
@NullMarked
package io.skep.partition.time;

import org.jspecify.annotations.NullMarked;
