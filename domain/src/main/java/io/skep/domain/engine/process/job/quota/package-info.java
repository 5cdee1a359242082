/// Enforces the limit of a job type across all partitions. Partition 1 divides the limit into
/// shares ([Allocator]), and each partition activates jobs within its own shares ([Shares]).
@NullMarked
package io.skep.domain.engine.process.job.quota;

import org.jspecify.annotations.NullMarked;
