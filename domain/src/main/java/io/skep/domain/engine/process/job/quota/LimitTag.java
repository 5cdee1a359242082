package io.skep.domain.engine.process.job.quota;

/// Marks a job as counted by a limit. A job keeps its tag after the limit is removed, and the tag
/// is then ignored.
///
/// @param epoch see [io.skep.domain.engine.process.job.type.JobTypeSetting#epoch]
/// @param group see [Pools]; 0 if the limit has no key
public record LimitTag(long epoch, long group) {}
