package io.skep.domain.cluster.layout;

import java.util.List;
import java.util.stream.Stream;

/// A change from one cluster layout to another, as a list of steps.
///
/// @param id the version of the layout that it began with
/// @param steps may be empty once the change has ended: the layout is gossiped, and should be small
/// @param done how many of the steps are
/// @param startedAtMs epoch milliseconds
/// @param updatedAtMs when a step ended last, epoch milliseconds
public record ClusterChange(
    long id,
    List<ChangeStep> steps,
    int done,
    boolean isCancelled,
    long startedAtMs,
    long updatedAtMs) {

  public List<ChangeStep> completed() {
    return steps.subList(0, done);
  }

  /// What is left, beginning with the step under way.
  public List<ChangeStep> pending() {
    return steps.subList(done, steps.size());
  }

  ClusterChange advanced(long nowMs) {
    if (done + 1 == steps.size()) return ended(isCancelled, nowMs);
    return new ClusterChange(id, steps, done + 1, isCancelled, startedAtMs, nowMs);
  }

  /// @param rest what has to be done nevertheless
  ClusterChange cancelled(List<ChangeStep> rest, long nowMs) {
    if (rest.isEmpty()) return ended(true, nowMs);
    var all = Stream.concat(completed().stream(), rest.stream()).toList();
    return new ClusterChange(id, all, done, true, startedAtMs, nowMs);
  }

  private ClusterChange ended(boolean wasCancelled, long nowMs) {
    return new ClusterChange(id, List.of(), 0, wasCancelled, startedAtMs, nowMs);
  }
}
