package io.skep.camunda7.model;

import java.util.List;

/// A task or listener that runs as a job, and its place in the transactions of Camunda 7.
///
/// @param event the job's `listenerEventType`
/// @param depth 0 or more, and greater than that of each step that can precede this one in its
///   transaction, unless both are in a loop
/// @param isInLoop whether the step can run again in the same transaction
/// @param origins where its transaction can begin; never empty
/// @param continuations the asynchronous continuations and timers whose first code this step is
/// @param hasOwnRetries whether the converted model sets the retries of its jobs
public record Step(
    String elementId,
    String event,
    String jobType,
    int depth,
    boolean isInLoop,
    List<Origin> origins,
    List<Origin> continuations,
    boolean hasOwnRetries) {

  /// Returns false if the step runs only behind `exclusive="false"`.
  public boolean isExclusive() {
    return origins.stream().anyMatch(Origin::isExclusive);
  }

  /// Returns a negative number if this step's jobs run before those of the other, and 0 if their
  /// keys decide. Running the deepest step first finishes one path before the next begins.
  public int compareTurn(Step other) {
    if (depth != other.depth) return Integer.compare(other.depth, depth);
    return Boolean.compare(other.isInLoop, isInLoop);
  }

  /// Compares two jobs of one instance in the same way. In a loop, the newest job continues the
  /// path that has just run.
  public int compareTurn(long jobKey, Step other, long otherKey) {
    int order = compareTurn(other);
    if (order != 0) return order;
    return isInLoop ? Long.compare(otherKey, jobKey) : Long.compare(jobKey, otherKey);
  }
}
