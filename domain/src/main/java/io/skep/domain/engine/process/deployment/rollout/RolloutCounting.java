package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.ReportRolloutFigures;
import io.skep.domain.engine.process.deployment.rollout.RolloutCounts.Tally;
import io.skep.domain.engine.process.element.ElementEvent.RolloutMarked;
import io.skep.domain.engine.process.element.ElementInstance;

/// Counts the instances and incidents of running rollouts, and reports them to partition 1. The
/// guard therefore needs neither the history nor a gateway.
public final class RolloutCounting {
  /// Up to this count, each change is reported. Later, every change of 1/128 to 1/64 is.
  private static final long EXACT_UP_TO = 128;

  private RolloutCounting() {}

  /// Counts a process instance that has just started, however its version was chosen.
  public static void started(long processInstanceKey, Turn turn) {
    Rollouts rollouts = Rollouts.of(turn.state());
    if (!rollouts.hasRunning()) return;
    ElementInstance instance = turn.state().elements().get(processInstanceKey);
    long definitionKey = instance.definition().key();
    Rollout rollout = rollouts.runningFor(definitionKey);
    // An event sub-process starts in the same way as a process.
    if (rollout == null || instance.scopeKey() != 0) return;
    RolloutCounts counts = RolloutCounts.of(turn.state());
    Tally tally = counts.tally(rollout.id());
    boolean isCandidate = definitionKey == rollout.candidateKey();
    RolloutFigures figures = tally.figures().plus(new RolloutFigures(isCandidate ? 1 : 0, 0));
    counts.with(new Tally(rollout.id(), tally.starts() + 1, figures)).save(turn);
    if (!isCandidate) return;
    turn.append(new RolloutMarked(processInstanceKey, rollout.id()));
    RolloutGuard guard = rollout.guard();
    boolean mayReachMinimum =
        guard != null && figures.withIncidents() > 0 && figures.instances() <= guard.minInstances();
    if (mayReachMinimum || isReported(figures.instances())) report(rollout, figures, turn);
  }

  /// Counts the first incident of a candidate's instance, or of an instance that it has called.
  public static void incidentRaised(long processInstanceKey, Turn turn) {
    Rollouts rollouts = Rollouts.of(turn.state());
    if (!rollouts.hasRunning()) return;
    var elements = turn.state().elements();
    for (ElementInstance root = elements.get(processInstanceKey); root != null; ) {
      Rollout rollout = rollouts.runningFor(root.definition().key());
      if (rollout != null
          && rollout.id() == root.rolloutId()
          && rollout.candidateKey() == root.definition().key()) count(root.key(), rollout, turn);
      if (root.callerKey() == 0) return;
      root = elements.get(elements.get(root.callerKey()).processInstanceKey());
    }
  }

  private static void count(long processInstanceKey, Rollout rollout, Turn turn) {
    turn.append(new RolloutMarked(processInstanceKey, 0));
    RolloutCounts counts = RolloutCounts.of(turn.state());
    Tally tally = counts.tally(rollout.id());
    RolloutFigures figures = tally.figures().plus(new RolloutFigures(0, 1));
    counts.with(new Tally(rollout.id(), tally.starts(), figures)).save(turn);
    if (rollout.guard() != null || isReported(figures.withIncidents()))
      report(rollout, figures, turn);
  }

  private static boolean isReported(long count) {
    return count <= EXACT_UP_TO || count % (2 * Long.highestOneBit(count) / EXACT_UP_TO) == 0;
  }

  private static void report(Rollout rollout, RolloutFigures figures, Turn turn) {
    if (turn.isDryRun()) return;
    var report = new ReportRolloutFigures(rollout.id(), turn.state().partitionId(), figures);
    Mail.deliver(Routing.DEPLOYMENT_PARTITION, report, turn);
  }
}
