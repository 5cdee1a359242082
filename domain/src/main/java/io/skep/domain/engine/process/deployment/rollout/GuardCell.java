package io.skep.domain.engine.process.deployment.rollout;

import java.util.ArrayList;
import java.util.List;

/// What one partition has counted at one point, for the instances that started in one period.
///
/// @param period see [GuardPeriod#key]
/// @param baseline the instances of the default version
/// @param isNewJob whether the candidate has a job type here that the default version lacks
/// @param waiting the instances that wait here, oldest first; at most [#MAX_GROUPS] entries
public record GuardCell(
    long period,
    GuardPoint point,
    Side candidate,
    Side baseline,
    boolean isNewJob,
    List<Waiting> waiting) {
  private static final int MAX_GROUPS = 16;
  private static final long GROUP_MS = 5_000;

  /// The counts of one version. Each instance is counted once, however often it comes by.
  ///
  /// @param isServed whether a worker has activated a job here
  /// @param waits how many waits have ended normally
  /// @param waitedMs their total duration
  public record Side(
      long instances, long withIncidents, boolean isServed, long waits, long waitedMs) {
    static final Side NONE = new Side(0, 0, false, 0, 0);
    static final Side ARRIVAL = new Side(1, 0, false, 0, 0);
    static final Side INCIDENT = new Side(0, 1, false, 0, 0);
    static final Side SERVED = new Side(0, 0, true, 0, 0);

    static Side waited(long ms) {
      return new Side(0, 0, true, 1, ms);
    }

    Side plus(Side other) {
      return new Side(
          instances + other.instances,
          withIncidents + other.withIncidents,
          isServed || other.isServed,
          waits + other.waits,
          waitedMs + other.waitedMs);
    }
  }

  /// How many instances of each version still wait that began to wait between two times, in epoch
  /// milliseconds. Both versions share the groups, so that rounding favors neither.
  public record Waiting(long fromMs, long untilMs, long candidates, long defaults) {}

  static GuardCell empty(long period, GuardPoint point) {
    return new GuardCell(period, point, Side.NONE, Side.NONE, false, List.of());
  }

  Side side(boolean isCandidate) {
    return isCandidate ? candidate : baseline;
  }

  GuardCell plus(boolean isCandidate, Side more) {
    return isCandidate
        ? new GuardCell(period, point, candidate.plus(more), baseline, isNewJob, waiting)
        : new GuardCell(period, point, candidate, baseline.plus(more), isNewJob, waiting);
  }

  GuardCell withNewJob() {
    return new GuardCell(period, point, candidate, baseline, true, waiting);
  }

  /// A copy in which an instance begins (1) or ends (-1) a wait that starts at `sinceMs`.
  GuardCell withWaiting(boolean isCandidate, long sinceMs, int change) {
    var groups = new ArrayList<>(waiting);
    int at = 0;
    while (at < groups.size() && groups.get(at).untilMs < sinceMs) at++;
    if (at == groups.size()) groups.add(new Waiting(sinceMs, sinceMs + GROUP_MS, 0, 0));
    Waiting old = groups.get(at);
    long candidates = old.candidates + (isCandidate ? change : 0);
    long defaults = old.defaults + (isCandidate ? 0 : change);
    if (candidates + defaults == 0) groups.remove(at);
    else groups.set(at, new Waiting(old.fromMs, old.untilMs, candidates, defaults));
    if (groups.size() > MAX_GROUPS) joinClosest(groups);
    return new GuardCell(period, point, candidate, baseline, isNewJob, List.copyOf(groups));
  }

  /// Joins the two neighbors that span the least time in relation to their age.
  private static void joinClosest(List<Waiting> groups) {
    long nowMs = groups.getLast().untilMs;
    int best = 0;
    double least = Double.MAX_VALUE;
    for (int i = 0; i + 1 < groups.size(); i++) {
      long fromMs = groups.get(i).fromMs;
      double span = (double) (groups.get(i + 1).untilMs - fromMs) / (nowMs - fromMs);
      if (span >= least) continue;
      least = span;
      best = i;
    }
    Waiting older = groups.remove(best);
    Waiting newer = groups.get(best);
    groups.set(
        best,
        new Waiting(
            older.fromMs,
            newer.untilMs,
            older.candidates + newer.candidates,
            older.defaults + newer.defaults));
  }

  /// How many instances have certainly been waiting since a time, in epoch milliseconds.
  long waitingSince(boolean isCandidate, long sinceMs) {
    long count = 0;
    for (Waiting group : waiting)
      if (group.untilMs <= sinceMs) count += isCandidate ? group.candidates : group.defaults;
    return count;
  }
}
