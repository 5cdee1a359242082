package io.skep.domain.engine.process.element.limits;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementEvent.EffortCounted;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.queue.StepQueues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Counts the steps, keys and bytes that each root process instance uses in one turn, so that
/// [Runaways] can stop it. Only turns that continue postponed follow-ups are counted, because every
/// endless loop ends up in such turns.
public final class StepBudget {
  /// This many expression steps count as one step of an instance.
  private static final int EXPRESSION_STEPS = 1_000;

  private final Turn turn;

  /// By the key of the root instance, in the order of their first steps.
  private final Map<Long, StepUsage> efforts = new LinkedHashMap<>();

  /// A cache from the key of a called instance to that of its root instance.
  private final Map<Long, Long> roots = new HashMap<>();

  private long root;
  private long keysBefore;
  private long bytesBefore;
  private long expressionStepsBefore;

  public StepBudget(Turn turn) {
    this.turn = turn;
  }

  /// Starts measuring a step.
  public void begin(Command step) {
    root = rootOf(step);
    keysBefore = turn.lastKey();
    bytesBefore = turn.bytesMade();
    expressionStepsBefore = turn.expressionSteps();
    if (root == 0 || efforts.containsKey(root)) return;
    StepUsage before = turn.state().elements().get(root).effort();
    efforts.put(root, before == null ? StepUsage.NONE : before);
  }

  /// Adds the step's usage to its root instance.
  public void end() {
    if (root == 0) return;
    long steps = 1 + (turn.expressionSteps() - expressionStepsBefore) / EXPRESSION_STEPS;
    long keys = turn.lastKey() - keysBefore;
    efforts.put(
        root, requireNonNull(efforts.get(root)).plus(steps, keys, turn.bytesMade() - bytesBefore));
  }

  /// Stores the counts at the end of the turn, and stops the instances that exceed a limit.
  ///
  /// @param left the follow-ups that the turn postpones
  /// @return those follow-ups that may still run
  public List<Command> settle(List<Command> left) {
    efforts.keySet().removeIf(key -> turn.state().elements().get(key) == null);
    Set<Long> resting = resting(left);
    List<Command> goOn = left;
    for (Map.Entry<Long, StepUsage> entry : efforts.entrySet()) {
      ElementInstance instance = turn.state().elements().get(entry.getKey());
      if (!resting.contains(instance.key()) || StepQueues.mayRun(instance, turn.state()))
        goOn = judge(instance, entry.getValue(), goOn);
      else if (instance.effort() != null) turn.append(new EffortCounted(instance.key(), null));
    }
    return goOn;
  }

  /// The root instances that took a step and have no pending one.
  private Set<Long> resting(List<Command> left) {
    var resting = new HashSet<>(efforts.keySet());
    // The follow-ups of this turn are at the end.
    for (int i = left.size() - 1; i >= 0 && !resting.isEmpty(); i--)
      resting.remove(rootOf(left.get(i)));
    return resting;
  }

  private List<Command> judge(ElementInstance instance, StepUsage effort, List<Command> left) {
    if (!Runaways.isToBeJudged(effort, turn.limits())) {
      turn.append(new EffortCounted(instance.key(), effort));
      return left;
    }
    var own = new ArrayList<Command>();
    var others = new ArrayList<Command>();
    for (Command step : left) {
      boolean isOwn = Runaways.canWait(step) && rootOf(step) == instance.key();
      (isOwn ? own : others).add(step);
    }
    return Runaways.stops(instance, effort, own, turn) ? others : left;
  }

  /// The key of the root process instance that a step belongs to, 0 if there is none.
  private long rootOf(Command step) {
    ElementInstance at = turn.state().elements().get(StepOwners.elementOf(step, turn));
    if (at == null) return 0;
    ElementInstance process = turn.state().elements().get(at.processInstanceKey());
    if (process.callerKey() == 0) return process.key();
    var passed = new ArrayList<Long>();
    Long known;
    while ((known = roots.get(process.key())) == null && process.callerKey() != 0) {
      passed.add(process.key());
      ElementInstance caller = turn.state().elements().get(process.callerKey());
      process = turn.state().elements().get(caller.processInstanceKey());
    }
    long outermost = known == null ? process.key() : known;
    for (Long key : passed) roots.put(key, outermost);
    return outermost;
  }
}
