package io.skep.domain.engine.process.deployment.rollout;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Gives a part of the new instances of a process to a withheld version, the candidate.
///
/// @param id a key of partition 1; it stays the same when the share, condition or guard changes
/// @param version of the candidate; 0 for the rollout of a [Release] itself
/// @param candidateKey its process definition key. For a release, the number that is hashed with
///   the business IDs
/// @param defaultKey of the version that gets the other instances
/// @param share of the instances that meet the condition, in hundredths of a percent, from 0 to
///   [#ALL]
/// @param condition a FEEL expression that begins with `=`; empty if there is none
/// @param guard `null` if there is none
/// @param startedAtMs epoch milliseconds, by the leader's clock
/// @param audited the subjects that the audit log recorded at the last change; 0 if it was off
/// @param stop `null` unless the guard has rolled the candidate back
/// @param deploymentKey of the [Release] that it belongs to; 0 if it is about one process alone
/// @param changedAtMs when the share or the condition has changed since the start, in epoch
///   milliseconds, oldest first; the last [#MAX_CHANGES]
public record Rollout(
    long id,
    int version,
    long candidateKey,
    long defaultKey,
    int share,
    String condition,
    @Nullable RolloutGuard guard,
    long startedAtMs,
    int audited,
    @Nullable GuardStop stop,
    long deploymentKey,
    List<Long> changedAtMs) {

  /// How many changes of the share or the condition are remembered.
  public static final int MAX_CHANGES = 50;

  /// The share that means all instances.
  public static final int ALL = 10_000;

  /// When and why the guard has rolled back. It stays until an operator confirms the rollback or
  /// releases another version.
  ///
  /// @param atMs epoch milliseconds, by the leader's clock
  /// @param figures the totals of the candidate that has exceeded the guard
  /// @param finding `null` for a stop with
  ///   [io.skep.domain.engine.Replayed#GUARD_WITHOUT_COMPARISON]
  public record GuardStop(long atMs, RolloutFigures figures, @Nullable GuardFinding finding) {
    /// A stop because of the candidate's totals alone.
    public GuardStop(long atMs, RolloutFigures figures) {
      this(atMs, figures, null);
    }

    /// Why the guard has stopped a rollout, as a sentence without its period.
    public String describe(Rollout rollout) {
      if (finding != null) return finding.describe();
      return "%d of %d instances of version %d had an incident, and the limit is %s"
          .formatted(
              figures.withIncidents(),
              figures.instances(),
              rollout.version,
              percent(rollout.guard == null ? 0 : rollout.guard.maxShare()));
    }
  }

  /// Whether the candidate gets instances.
  public boolean isRunning() {
    return stop == null;
  }

  /// A copy that the guard has stopped.
  public Rollout stopped(GuardStop why) {
    return new Rollout(
        id,
        version,
        candidateKey,
        defaultKey,
        share,
        condition,
        guard,
        startedAtMs,
        audited,
        why,
        deploymentKey,
        changedAtMs);
  }

  /// A share as text, such as `2.5 %`.
  public static String percent(int share) {
    return BigDecimal.valueOf(share, 2).stripTrailingZeros().toPlainString() + " %";
  }
}
