package io.skep.camunda7.model;

import org.jspecify.annotations.Nullable;

/// An asynchronous continuation that waits for its job.
///
/// @param elementKey of the element instance that has the job in Skep
/// @param activityId where Camunda 7 waited
/// @param activityType null for an event other than a plain start event, or if the original file is
///   unknown
/// @param isInPlace false if Skep has gone on to another element than that of the continuation
public record Continuation(
    String elementKey,
    String activityId,
    @Nullable String activityName,
    @Nullable String activityType,
    boolean isInPlace) {}
