package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.ReportRolloutFigures;
import io.skep.domain.engine.process.element.ElementEvent.RolloutMarked;
import io.skep.domain.engine.process.element.ElementEvent.RolloutMarksChanged;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Place;
import java.util.ArrayList;
import java.util.List;

/// Counts the instances and incidents of running rollouts, and reports them to partition 1. The
/// guard therefore needs neither the history nor a gateway. [InstanceSteps] counts the rest.
public final class RolloutCounting {
  /// Up to this count, each change is reported at once. Later, every change of 1/128 to 1/64 is.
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
    boolean isCandidate = definitionKey == rollout.candidateKey();
    if (turn.replays(Replayed.GUARD_WITHOUT_COMPARISON))
      beginUncompared(processInstanceKey, rollout, isCandidate, turn);
    else begin(processInstanceKey, rollout, isCandidate, turn);
  }

  /// Counts a process instance for a running rollout from now on, and adds it to the rollout's
  /// starts. Does nothing if it is already counted for that rollout. Not with
  /// [Replayed#GUARD_WITHOUT_COMPARISON].
  public static void begin(
      long processInstanceKey, Rollout rollout, boolean isCandidate, Turn turn) {
    var marks = new ArrayList<>(turn.state().elements().get(processInstanceKey).rolloutMarks());
    if (marks.stream().anyMatch(each -> each.rolloutId() == rollout.id())) return;
    GuardPeriod period = GuardCells.currentPeriod(rollout, turn);
    var mark = new RolloutMark(rollout.id(), period, isCandidate, List.of(), List.of(), List.of());
    marks.add(mark);
    turn.append(new RolloutMarksChanged(processInstanceKey, List.copyOf(marks)));
    long inPeriod = new CountedInstance(rollout, mark, turn).begin();
    RolloutFigures figures = add(rollout, 1, new RolloutFigures(isCandidate ? 1 : 0, 0), turn);
    if (isCandidate ? isReportedStart(rollout, figures) : isReportedDefault(rollout, inPeriod))
      GuardReports.report(rollout, turn);
  }

  private static void beginUncompared(
      long processInstanceKey, Rollout rollout, boolean isCandidate, Turn turn) {
    RolloutFigures figures = add(rollout, 1, new RolloutFigures(isCandidate ? 1 : 0, 0), turn);
    if (!isCandidate) return;
    turn.append(new RolloutMarked(processInstanceKey, rollout.id()));
    if (isReportedStart(rollout, figures)) reportTotals(rollout, figures, turn);
  }

  /// Counts an incident for its instance, and at the call activity of each instance that has called
  /// it.
  public static void incidentRaised(Place place, Turn turn) {
    Rollouts rollouts = Rollouts.of(turn.state());
    if (!rollouts.hasRunning()) return;
    var elements = turn.state().elements();
    for (Place at = place; ; ) {
      ElementInstance root = elements.get(at.processInstanceKey());
      if (root == null) return;
      Rollout rollout = rollouts.runningFor(root.definition().key());
      if (rollout != null
          && rollout.id() == root.rolloutId()
          && rollout.candidateKey() == root.definition().key())
        countUncompared(root.key(), rollout, turn);
      count(at, turn);
      if (root.callerKey() == 0) return;
      at = elements.get(root.callerKey()).place();
    }
  }

  private static void count(Place place, Turn turn) {
    InstanceSteps.count(
        place,
        instance -> {
          ElementInstance element = turn.state().elements().get(place.key());
          long inPeriod = instance.fail(place, element != null && element.isCompleting());
          if (inPeriod == 0) return;
          Rollout rollout = instance.rollout();
          boolean isReported =
              instance.mark().isCandidate()
                  ? isReported(add(rollout, 0, RolloutFigures.INCIDENT, turn).withIncidents())
                  : isReportedDefault(rollout, inPeriod);
          if (isReported) GuardReports.report(rollout, turn);
        },
        turn);
  }

  /// Counts the first incident of an instance that started with
  /// [Replayed#GUARD_WITHOUT_COMPARISON].
  private static void countUncompared(long processInstanceKey, Rollout rollout, Turn turn) {
    turn.append(new RolloutMarked(processInstanceKey, 0));
    boolean compares = !turn.replays(Replayed.GUARD_WITHOUT_COMPARISON);
    if (compares) GuardCells.addUncomparedIncident(rollout.id(), turn);
    RolloutFigures figures = add(rollout, 0, RolloutFigures.INCIDENT, turn);
    if (compares) {
      if (isReported(figures.withIncidents())) GuardReports.report(rollout, turn);
    } else if (rollout.guard() != null || isReported(figures.withIncidents())) {
      reportTotals(rollout, figures, turn);
    }
  }

  /// Adds to the partition's tally, and returns the candidate's totals.
  private static RolloutFigures add(Rollout rollout, int starts, RolloutFigures more, Turn turn) {
    RolloutCounts counts = RolloutCounts.of(turn.state());
    RolloutCounts.Tally tally = counts.tally(rollout.id()).plus(starts, more);
    counts.with(tally).save(turn);
    return tally.figures();
  }

  private static boolean isReportedStart(Rollout rollout, RolloutFigures figures) {
    RolloutGuard guard = rollout.guard();
    boolean mayReachMinimum =
        guard != null && figures.withIncidents() > 0 && figures.instances() <= guard.minInstances();
    return mayReachMinimum || isReported(figures.instances());
  }

  /// If only the candidate caused reports, small samples would always end with its instances.
  private static boolean isReportedDefault(Rollout rollout, long count) {
    return rollout.guard() != null && count <= EXACT_UP_TO;
  }

  private static boolean isReported(long count) {
    return count <= EXACT_UP_TO || count % (2 * Long.highestOneBit(count) / EXACT_UP_TO) == 0;
  }

  private static void reportTotals(Rollout rollout, RolloutFigures figures, Turn turn) {
    if (turn.isDryRun()) return;
    var report = new ReportRolloutFigures(rollout.id(), turn.state().partitionId(), figures);
    Mail.deliver(Routing.DEPLOYMENT_PARTITION, report, turn);
  }
}
