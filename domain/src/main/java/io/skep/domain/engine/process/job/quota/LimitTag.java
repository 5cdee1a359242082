package io.skep.domain.engine.process.job.quota;

/// Says of a job that a limit counts it. Jobs keep the tag of a limit that is gone; it means
/// nothing then.
///
/// @param epoch see [io.skep.domain.engine.process.job.type.JobTypeSetting#epoch]
/// @param group see [Pools]; 0 if the limit has no key
public record LimitTag(long epoch, long group) {}
