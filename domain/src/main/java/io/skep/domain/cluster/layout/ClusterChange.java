package io.skep.domain.cluster.layout;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/// A change from one cluster layout to another, as a list of steps.
///
/// @param id the version of the layout that it began with
/// @param steps the completed ones, the running ones, and then those that wait. May be empty once
///   the change has ended: the layout is gossiped, and should be small
/// @param done how many of the steps are
/// @param startedAtMs epoch milliseconds
/// @param updatedAtMs when a step ended last, epoch milliseconds
/// @param startVersions for each running step, the version of the layout that started it. Empty if
///   one step runs and the current layout started it, which brokers before logic version 13 can
///   read
public record ClusterChange(
    long id,
    List<ChangeStep> steps,
    int done,
    boolean isCancelled,
    long startedAtMs,
    long updatedAtMs,
    List<Long> startVersions) {

  public List<ChangeStep> completed() {
    return steps.subList(0, done);
  }

  /// Returns the unfinished steps, beginning with the running ones.
  public List<ChangeStep> pending() {
    return steps.subList(done, steps.size());
  }

  /// The steps under way. If there are several, each is for another partition.
  public List<ChangeStep> running() {
    return steps.subList(done, Math.min(steps.size(), done + Math.max(1, startVersions.size())));
  }

  /// The version of the layout that started a running step.
  ///
  /// @param version of the layout with this change
  long startVersion(ChangeStep step, long version) {
    return startVersions.isEmpty() ? version : startVersions.get(running().indexOf(step));
  }

  /// With some running steps completed, and with the waiting ones started that the limits allow.
  ///
  /// @param version of the layout with this change
  ClusterChange advanced(List<ChangeStep> finished, StepLimits limits, long version, long nowMs) {
    int nowDone = done + finished.size();
    if (nowDone == steps.size()) return ended(isCancelled, nowMs);
    var running = new ArrayList<>(running());
    running.removeAll(finished);
    // Shares the list, because ClusterLayout.expected comes here for every step of a plan.
    if (running.isEmpty() && startVersions.isEmpty() && limits.isSequential())
      return new ClusterChange(id, steps, nowDone, isCancelled, startedAtMs, nowMs, List.of());

    var all = new ArrayList<>(completed());
    all.addAll(finished);
    var waiting = new ArrayList<>(steps.subList(done + running().size(), steps.size()));
    List<ChangeStep> started = StepScheduler.next(all, running, waiting, limits);
    var versions = new ArrayList<Long>();
    for (ChangeStep step : running) versions.add(startVersion(step, version));
    versions.addAll(Collections.nCopies(started.size(), version + 1));
    if (running.isEmpty() && started.size() == 1) versions.clear();
    started.forEach(waiting::remove);
    Stream.of(running, started, waiting).forEach(all::addAll);
    long updated = finished.isEmpty() ? updatedAtMs : nowMs;
    return new ClusterChange(
        id, List.copyOf(all), nowDone, isCancelled, startedAtMs, updated, List.copyOf(versions));
  }

  /// @param rest the steps that must run despite the cancellation
  /// @param version of the layout with this change
  ClusterChange cancelled(List<ChangeStep> rest, long version, long nowMs) {
    if (rest.isEmpty()) return ended(true, nowMs);
    var all = Stream.concat(completed().stream(), rest.stream()).toList();
    // A replica that was joining may have a vote, and is kept only while a step for it runs.
    boolean runTogether = rest.size() > 1 && !rest.getFirst().runsAlone();
    List<Long> versions = Collections.nCopies(runTogether ? rest.size() : 0, version + 1);
    return new ClusterChange(id, all, done, true, startedAtMs, nowMs, versions);
  }

  private ClusterChange ended(boolean wasCancelled, long nowMs) {
    return new ClusterChange(id, List.of(), 0, wasCancelled, startedAtMs, nowMs, List.of());
  }
}
