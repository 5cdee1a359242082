package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.encoding.Numbered;

/// Why a guard stops a rollout.
///
/// @param bpmnProcessId of the rollout that has exceeded its guard; empty for the instances of
///   other processes that use a release's decisions or forms
/// @param version of its candidate; 0 if there is no process ID
/// @param elementId where the instances have failed or wait. For whole instances, the element with
///   the most incidents; empty if that is not known
/// @param isWhole whether the figures are of all instances, not of those that reached the element
/// @param baseline the figures of the default version; both 0 if it has no instances to compare
/// @param baselineElementId where the default version was counted; empty for whole instances. It
///   differs from `elementId` if the default version hardly reaches that element
/// @param waitedMs how long the stalled instances have waited at least; 0 for incidents
/// @param guard the one that was exceeded
/// @param partitionId the partition that has stopped the rollout by its own counts; 0 if partition
///   1 has judged the counts of all
public record GuardFinding(
    Reason reason,
    String bpmnProcessId,
    int version,
    String elementId,
    boolean isWhole,
    Rate candidate,
    Rate baseline,
    String baselineElementId,
    long waitedMs,
    RolloutGuard guard,
    int partitionId) {

  /// What is wrong with the candidate's instances.
  public enum Reason implements Numbered {
    INCIDENTS(1),
    /// They wait much longer than those of the default version.
    STALLED(2),
    /// They wait for a job with a new type, which no worker has activated.
    NO_WORKER(3);

    private final int number;

    Reason(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }
  }

  /// How many instances got that far, and how many of them have had an incident or are stalled.
  public record Rate(long instances, long affected) {
    static final Rate NONE = new Rate(0, 0);

    Rate plus(Rate other) {
      return new Rate(instances + other.instances, affected + other.affected);
    }

    /// From 0 to 1; 0 without instances.
    double share() {
      return instances == 0 ? 0 : (double) affected / instances;
    }
  }

  /// The finding as a sentence without its period, such as `28 of 28 instances of version 2 of
  /// order that reached 'check' had an incident there, against 0 of 30 in the default version, and
  /// the limit is 10 %`.
  public String describe() {
    String whose =
        version == 0
            ? "with the release's decisions or forms"
            : "of version %d of %s".formatted(version, bpmnProcessId);
    String mostly = elementId.isEmpty() ? "" : " (most often at '%s')".formatted(elementId);
    String where = isWhole ? "" : " that reached '%s'".formatted(elementId);
    String what =
        switch (reason) {
          case INCIDENTS -> "had an incident" + (isWhole ? mostly : " there");
          case STALLED -> "have waited there for more than " + duration();
          case NO_WORKER -> "have waited for a worker for more than " + duration();
        };
    return "%d of %d instances %s%s %s%s, and the limit is %s%s"
        .formatted(
            candidate.affected,
            candidate.instances,
            whose,
            where,
            what,
            comparison(),
            Rollout.percent(guard.maxShare()),
            partitionId == 0 ? "" : " (counted on partition %d alone)".formatted(partitionId));
  }

  private String comparison() {
    if (baseline.instances == 0) return "";
    String where;
    if (isWhole || baselineElementId.equals(elementId)) where = "";
    else if (baselineElementId.isEmpty()) where = " as a whole";
    else where = " at '%s'".formatted(baselineElementId);
    return ", against %d of %d in the default version%s"
        .formatted(baseline.affected, baseline.instances, where);
  }

  private String duration() {
    long minutes = waitedMs / 60_000;
    if (minutes < 120) return minutes == 1 ? "1 minute" : minutes + " minutes";
    return minutes < 48 * 60 ? minutes / 60 + " hours" : minutes / (24 * 60) + " days";
  }
}
