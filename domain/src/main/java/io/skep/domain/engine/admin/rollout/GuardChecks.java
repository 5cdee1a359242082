package io.skep.domain.engine.admin.rollout;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.audit.Actor;
import io.skep.domain.engine.admin.audit.Attempt;
import io.skep.domain.engine.admin.audit.AuditEvent;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.process.audit.Context;
import io.skep.domain.engine.process.deployment.rollout.GuardCommand;
import io.skep.domain.engine.process.deployment.rollout.GuardCommand.ReportGuardSample;
import io.skep.domain.engine.process.deployment.rollout.GuardCommand.ReviewGuard;
import io.skep.domain.engine.process.deployment.rollout.GuardFinding;
import io.skep.domain.engine.process.deployment.rollout.GuardReports;
import io.skep.domain.engine.process.deployment.rollout.GuardVerdict;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.Rollout.GuardStop;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.ReportRolloutFigures;
import io.skep.domain.engine.process.deployment.rollout.RolloutCounts;
import io.skep.domain.engine.process.deployment.rollout.RolloutFigures;
import io.skep.domain.engine.process.deployment.rollout.RolloutGuard;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Adds up the partitions' figures on partition 1, and stops a rollout that exceeds its guard. It
/// does not wait for a partition that is unreachable.
public final class GuardChecks {
  private static final Actor GUARD = new Actor("rollout guard", true, List.of());

  private GuardChecks() {}

  public static void process(GuardCommand command, Turn turn) {
    switch (command) {
      case ReviewGuard(long id, boolean isSkipped) -> GuardReports.review(id, isSkipped, turn);
      case ReportGuardSample report -> {
        if (Rollouts.of(turn.state()).running(report.rolloutId()) == null) return;
        GuardReports.store(report.rolloutId(), report.figures(), report.sample(), turn);
        check(report.rolloutId(), report.stop(), turn);
      }
    }
  }

  /// Takes a report with [Replayed#GUARD_WITHOUT_COMPARISON].
  static void note(ReportRolloutFigures report, Turn turn) {
    if (Rollouts.of(turn.state()).running(report.rolloutId()) == null) return;
    // The partition's own report may have waited in the backlog, and its tally is always current.
    if (report.partitionId() != turn.state().partitionId())
      RolloutCounts.of(turn.state()).with(report).save(turn);
    check(report.rolloutId(), turn);
  }

  /// Stops a running rollout if the counts so far exceed its guard.
  static void check(long rolloutId, Turn turn) {
    check(rolloutId, null, turn);
  }

  /// @param local why another partition has stopped the rollout. That stands, even if the counts of
  ///   all partitions do not exceed the guard
  private static void check(long rolloutId, @Nullable GuardFinding local, Turn turn) {
    Rollout rollout = Rollouts.of(turn.state()).running(rolloutId);
    RolloutGuard guard = rollout == null ? null : rollout.guard();
    if (rollout == null || guard == null) return;
    RolloutFigures figures = RolloutCounts.of(turn.state()).total(rolloutId);
    if (!turn.replays(Replayed.GUARD_WITHOUT_COMPARISON)) {
      GuardFinding finding = GuardVerdict.of(rollout, turn);
      if (finding == null && local != null && local.guard().equals(guard)) finding = local;
      if (finding != null) stop(rollout, new GuardStop(turn.machineMs(), figures, finding), turn);
    } else if (guard.isExceededBy(figures)) {
      stop(rollout, new GuardStop(turn.machineMs(), figures), turn);
    }
  }

  private static void stop(Rollout rollout, GuardStop why, Turn turn) {
    Context.OfSetting owner = RolloutChanges.stop(rollout, why, turn);
    // The guard is not a caller, so neither authentication nor a gateway's audit settings apply.
    if (rollout.audited() == 0 && turn.replays(Replayed.GUARD_WITHOUT_COMPARISON)) return;
    String id = rollout.version() == 0 ? "" + rollout.deploymentKey() : owner.bpmnProcessId();
    Act act =
        Act.on(Subject.RESOURCE, Verb.UPDATE, id)
            .described("rollback by the guard: " + why.describe(rollout));
    turn.append(new AuditEvent(new Attempt(GUARD, act, null, 1), owner, 0, null));
  }
}
