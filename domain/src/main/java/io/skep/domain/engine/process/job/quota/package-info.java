/// Keeps the limit of a job type over all partitions. Partition 1 divides it into shares
/// ([Allocator]), and each partition hands out jobs within its own ([Shares]).
@NullMarked
package io.skep.domain.engine.process.job.quota;

import org.jspecify.annotations.NullMarked;
