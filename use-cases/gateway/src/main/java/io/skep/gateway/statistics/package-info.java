/// Statistics of instances, jobs, durations and usage, summed over all partitions.
@NullMarked
package io.skep.gateway.statistics;

import org.jspecify.annotations.NullMarked;
