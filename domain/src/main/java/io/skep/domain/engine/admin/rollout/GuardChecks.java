package io.skep.domain.engine.admin.rollout;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.audit.Actor;
import io.skep.domain.engine.admin.audit.Attempt;
import io.skep.domain.engine.admin.audit.AuditEvent;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.process.deployment.rollout.ProcessRelease;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.ReportRolloutFigures;
import io.skep.domain.engine.process.deployment.rollout.RolloutCounts;
import io.skep.domain.engine.process.deployment.rollout.RolloutFigures;
import io.skep.domain.engine.process.deployment.rollout.RolloutGuard;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Adds up the partitions' figures on partition 1, and stops a rollout that exceeds its guard. It
/// does not wait for a partition that is unreachable.
final class GuardChecks {
  private static final Actor GUARD = new Actor("rollout guard", true, List.of());

  private GuardChecks() {}

  static void note(ReportRolloutFigures report, Turn turn) {
    if (processOf(report.rolloutId(), turn) == null) return;
    // The partition's own report may have waited in the backlog, and its tally is always current.
    if (report.partitionId() != turn.state().partitionId())
      RolloutCounts.of(turn.state()).with(report).save(turn);
    check(report.rolloutId(), turn);
  }

  static void check(long rolloutId, Turn turn) {
    ProcessRelease process = processOf(rolloutId, turn);
    Rollout rollout = process == null ? null : process.running();
    RolloutGuard guard = rollout == null ? null : rollout.guard();
    if (process == null || rollout == null || guard == null) return;
    RolloutFigures figures = RolloutCounts.of(turn.state()).total(rolloutId);
    if (!guard.isExceededBy(figures)) return;
    var owner =
        RolloutChanges.stop(rollout, new Rollout.GuardStop(turn.machineMs(), figures), turn);
    // Also for the rollout of an application, whose own deployments are not recorded by default.
    if (rollout.audited() == 0) return;
    Act act =
        Act.on(Subject.RESOURCE, Verb.UPDATE, process.bpmnProcessId())
            .described(
                "rollback by the guard: %d of %d instances of version %d had an incident, and the limit is %s"
                    .formatted(
                        figures.withIncidents(),
                        figures.instances(),
                        rollout.version(),
                        Rollout.percent(guard.maxShare())));
    turn.append(new AuditEvent(new Attempt(GUARD, act, null, 1), owner, 0, null));
  }

  private static @Nullable ProcessRelease processOf(long rolloutId, Turn turn) {
    for (ProcessRelease process : Rollouts.of(turn.state()).processes()) {
      Rollout rollout = process.running();
      if (rollout != null && rollout.id() == rolloutId) return process;
    }
    return null;
  }
}
