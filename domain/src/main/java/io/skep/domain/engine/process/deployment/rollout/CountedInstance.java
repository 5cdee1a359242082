package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.rollout.GuardCell.Side;
import io.skep.domain.engine.process.deployment.rollout.GuardPoint.Kind;
import io.skep.domain.engine.process.deployment.rollout.RolloutMark.Wait;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.element.task.JobTask;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Counts one step of a process instance for one rollout. It appends the changes of the cells; the
/// caller stores the changed [#mark].
final class CountedInstance {
  /// The bit of [GuardPoint#INSTANCE]. Each element has a bit for each other kind of point.
  private static final int INSTANCE_BIT = 0;

  private static final int KINDS = 4;

  private final Rollout rollout;
  private final Turn turn;
  private RolloutMark mark;

  CountedInstance(Rollout rollout, RolloutMark mark, Turn turn) {
    this.rollout = rollout;
    this.mark = mark;
    this.turn = turn;
  }

  RolloutMark mark() {
    return mark;
  }

  Rollout rollout() {
    return rollout;
  }

  /// Counts the instance itself, and returns how many its version now has in the period.
  long begin() {
    return add(GuardPoint.INSTANCE, Side.ARRIVAL).instances();
  }

  /// Counts the first arrival at a point.
  ///
  /// @return `false` if the rollout has too many cells to count this point
  boolean reach(Kind kind, Place place) {
    int bit = bitOf(kind, place);
    if (has(mark.reached(), bit)) return true;
    var point = new GuardPoint(kind, place.element().id());
    GuardCell cell = find(point);
    if (cell == null && !GuardCells.hasRoom(rollout.id(), turn)) return false;
    if (cell == null) cell = GuardCell.empty(mark.period().key(), point);
    boolean isFirstJob =
        kind == Kind.JOB && mark.isCandidate() && cell.candidate().instances() == 0;
    if (isFirstJob && hasNewJobType(place.element())) cell = cell.withNewJob();
    save(cell.plus(mark.isCandidate(), Side.ARRIVAL));
    mark = mark.reaching(with(mark.reached(), bit));
    return true;
  }

  /// Counts an incident, unless the instance has had one at that point.
  ///
  /// @param isLeaving whether the element is completing
  /// @return for the instance's first incident, how many instances of its version have had one in
  ///   the period; otherwise 0
  long fail(Place place, boolean isLeaving) {
    String elementId = place.element().id();
    Wait job = waitAt(new GuardPoint(Kind.JOB, elementId));
    if (job != null) end(job, Side.NONE, job.open());
    Kind kind = isLeaving && has(mark.reached(), bitOf(Kind.EXIT, place)) ? Kind.EXIT : Kind.ENTRY;
    int bit = bitOf(kind, place);
    if (has(mark.reached(), bit)) failOnce(new GuardPoint(kind, elementId), bit);
    return failOnce(GuardPoint.INSTANCE, INSTANCE_BIT);
  }

  private long failOnce(GuardPoint point, int bit) {
    if (has(mark.failed(), bit)) return 0;
    mark = mark.failing(with(mark.failed(), bit));
    return add(point, Side.INCIDENT).withIncidents();
  }

  void beginWait(Kind kind, Place place) {
    if (!reach(kind, place)) return;
    var point = new GuardPoint(kind, place.element().id());
    Wait old = waitAt(point);
    if (old != null) {
      replace(old, new Wait(point, old.sinceMs(), old.open() + 1));
      return;
    }
    save(cell(point).withWaiting(mark.isCandidate(), turn.machineMs(), 1));
    replace(null, new Wait(point, turn.machineMs(), 1));
  }

  /// @param isDone `false` if the wait was canceled, so that it says nothing about its duration
  void endWait(Kind kind, Place place, boolean isDone) {
    Wait old = waitAt(new GuardPoint(kind, place.element().id()));
    if (old == null) return;
    end(old, isDone ? Side.waited(Math.max(0, turn.machineMs() - old.sinceMs())) : Side.NONE, 1);
  }

  void cancelWaits() {
    for (Wait each : mark.waits()) end(each, Side.NONE, each.open());
  }

  /// An instance with many jobs at one element is not stalled while some of them end.
  private void end(Wait old, Side result, int ended) {
    boolean isCandidate = mark.isCandidate();
    GuardCell cell =
        cell(old.point()).plus(isCandidate, result).withWaiting(isCandidate, old.sinceMs(), -1);
    int open = old.open() - ended;
    save(open == 0 ? cell : cell.withWaiting(isCandidate, turn.machineMs(), 1));
    replace(old, open == 0 ? null : new Wait(old.point(), turn.machineMs(), open));
  }

  /// Notes that a worker has activated a job.
  void serve(Place place) {
    GuardCell cell = find(new GuardPoint(Kind.JOB, place.element().id()));
    if (cell != null && !cell.side(mark.isCandidate()).isServed())
      save(cell.plus(mark.isCandidate(), Side.SERVED));
  }

  private boolean hasNewJobType(Element element) {
    ProcessDefinition current =
        rollout.version() == 0 ? null : turn.state().processes().get(rollout.defaultKey());
    if (current == null) return false;
    Set<String> types = jobTypesOf(element);
    for (Element each : current.model().elements()) types.removeAll(jobTypesOf(each));
    return !types.isEmpty();
  }

  private static Set<String> jobTypesOf(Element element) {
    var types = new HashSet<String>();
    if (element instanceof JobTask task) types.add(task.jobType().text());
    for (Listener listener : element.node().listeners()) types.add(listener.jobType().text());
    return types;
  }

  private @Nullable Wait waitAt(GuardPoint point) {
    for (Wait each : mark.waits()) if (each.point().equals(point)) return each;
    return null;
  }

  private void replace(@Nullable Wait old, @Nullable Wait next) {
    var waits = new ArrayList<>(mark.waits());
    waits.remove(old);
    if (next != null) waits.add(next);
    mark = mark.waiting(waits);
  }

  private Side add(GuardPoint point, Side more) {
    GuardCell cell = cell(point).plus(mark.isCandidate(), more);
    save(cell);
    return cell.side(mark.isCandidate());
  }

  private @Nullable GuardCell find(GuardPoint point) {
    return turn.state().guards().cell(rollout.id(), mark.period().key(), point);
  }

  private GuardCell cell(GuardPoint point) {
    GuardCell cell = find(point);
    return cell != null ? cell : GuardCell.empty(mark.period().key(), point);
  }

  private void save(GuardCell cell) {
    GuardCells.save(rollout.id(), cell, turn);
  }

  /// A multi-instance activity has the same ID as its body, and so the same points.
  private static int bitOf(Kind kind, Place place) {
    Node node = place.element().node();
    boolean isInBody =
        node.scope() >= 0
            && place.definition().model().element(node.scope()).type()
                == ElementType.MULTI_INSTANCE_BODY;
    return (isInBody ? node.scope() : node.index()) * KINDS + kind.number() - 1;
  }

  private static boolean has(List<Long> words, int bit) {
    int word = bit / Long.SIZE;
    return word < words.size() && (words.get(word) & 1L << bit % Long.SIZE) != 0;
  }

  private static List<Long> with(List<Long> words, int bit) {
    int word = bit / Long.SIZE;
    var changed = new ArrayList<>(words);
    while (changed.size() <= word) changed.add(0L);
    changed.set(word, changed.get(word) | 1L << bit % Long.SIZE);
    return List.copyOf(changed);
  }
}
