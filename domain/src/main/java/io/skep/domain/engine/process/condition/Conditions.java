package io.skep.domain.engine.process.condition;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.condition.ConditionCommand.CheckCondition;
import io.skep.domain.engine.process.condition.ConditionEvent.*;
import io.skep.domain.engine.process.condition.ConditionSubscription.Start;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.event.definition.ConditionDefinition;
import io.skep.domain.engine.process.variable.VariableEvent.Assignment;
import io.skep.domain.engine.process.variable.VariableEvent.VariableCreated;
import io.skep.domain.engine.process.variable.VariableScope;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.ValueType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;

/// Opens and closes the subscriptions of conditional events in running instances, and triggers them
/// when their condition is true.
public final class Conditions {
  private Conditions() {}

  /// Subscribes an element instance to a condition.
  public static void open(ElementInstance self, Start start, Turn turn) {
    turn.append(new ConditionCreated(turn.nextKey(), self.place(), start));
  }

  /// Deletes a subscription.
  public static void close(long key, ElementInstance holder, Turn turn) {
    Start start = turn.state().conditions().get(key).start();
    turn.append(new ConditionDeleted(key, holder.place(), start));
  }

  /// Triggers the events whose condition is true, and is new or depends on a variable that the last
  /// step changed. Runs after each step of a turn. Events of outer scopes come first, and may end
  /// those of inner scopes.
  public static void check(Turn turn) {
    ConditionWatch.Seen seen = turn.conditions().take();
    for (ConditionSubscription subscription : concerned(seen, turn)) {
      long key = subscription.key();
      if (turn.state().conditions().get(key) == null) continue;
      ElementInstance holder = turn.state().elements().get(subscription.elementInstanceKey());
      ConditionDefinition condition = definition(subscription);
      boolean isDue =
          seen.created().contains(key) || dependsOnAny(seen.changes(), condition, holder, turn);
      if (isDue && turn.state().elements().suspended().has(holder.processInstanceKey())) {
        turn.then(new CheckCondition(key));
        continue;
      }
      if (!isDue
          || !Subscriptions.mayOccur(holder, subscription.event(), turn)
          || !isTrue(turn.evaluate(condition.condition(), holder.key()))) continue;
      turn.append(new ConditionTriggered(key, holder.place(), subscription.start()));
      Subscriptions.occur(holder, subscription.event(), Turn.nothing(), turn);
    }
  }

  private static List<ConditionSubscription> concerned(ConditionWatch.Seen seen, Turn turn) {
    var keys = new LinkedHashSet<Long>();
    var instances = new LinkedHashSet<Long>();
    for (Assignment change : seen.changes()) instances.add(change.processInstanceKey());
    for (long instance : instances) keys.addAll(turn.state().conditions().of(instance));
    keys.addAll(seen.created());
    var found = new ArrayList<ConditionSubscription>();
    for (long key : keys) {
      ConditionSubscription subscription = turn.state().conditions().get(key);
      if (subscription != null) found.add(subscription);
    }
    found.sort(
        Comparator.comparingInt((ConditionSubscription each) -> depth(each, turn))
            .thenComparingLong(ConditionSubscription::key));
    return found;
  }

  private static int depth(ConditionSubscription subscription, Turn turn) {
    int depth = 0;
    for (long key = subscription.place().scopeKey(); key != 0; depth++)
      key = turn.state().elements().get(key).scopeKey();
    return depth;
  }

  private static ConditionDefinition definition(ConditionSubscription subscription) {
    return (ConditionDefinition)
        Subscriptions.definition(
            subscription.place().definition().model().element(subscription.event()));
  }

  private static boolean dependsOnAny(
      List<Assignment> changes, ConditionDefinition condition, ElementInstance holder, Turn turn) {
    for (Assignment change : changes) {
      boolean counts =
          change instanceof VariableCreated ? condition.onCreate() : condition.onUpdate();
      if (counts && condition.variables().contains(change.name()) && sees(holder, change, turn))
        return true;
    }
    return false;
  }

  /// Whether the changed variable is visible to an element instance, and not hidden by an inner
  /// one.
  private static boolean sees(ElementInstance from, Assignment change, Turn turn) {
    for (ElementInstance at = from; at != null; at = turn.state().elements().get(at.scopeKey())) {
      if (at.key() == change.scopeKey()) return true;
      VariableScope variables = turn.state().variables().get(at.key());
      if (variables != null && variables.indexOf(change.name()) >= 0) return false;
    }
    return false;
  }

  /// Anything that is not a boolean counts as false.
  public static boolean isTrue(Evaluation evaluation) {
    return evaluation instanceof Evaluation.Value value
        && value.type() == ValueType.BOOLEAN
        && value.json()[0] == 't';
  }
}
