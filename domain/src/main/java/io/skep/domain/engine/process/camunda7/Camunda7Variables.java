package io.skep.domain.engine.process.camunda7;

import static io.skep.domain.engine.process.camunda7.Camunda7Rules.LOCAL;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.condition.Conditions;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.element.multiinstance.MultiInstances;
import io.skep.domain.engine.process.element.task.JobTask;
import io.skep.domain.engine.process.variable.VariableScope;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/// Sets variables as Camunda 7's `setVariable` and `setVariableLocal` do.
public final class Camunda7Variables {
  private Camunda7Variables() {}

  /// Sets each member in the nearest scope that has a variable of its name, else in the process.
  /// Members marked with [Camunda7Rules#LOCAL] come last, and are set in the element instance.
  public static void set(ElementInstance self, JsonObject variables, Turn turn) {
    if (variables.isEmpty()) return;
    var local = new JsonObject.Builder();
    for (int i = 0; i < variables.size(); i++) {
      String name = variables.name(i);
      if (isLocal(name)) {
        local.append(name.substring(LOCAL.length()), variables, i);
        continue;
      }
      if (has(self, name, turn)) Variables.merge(self.key(), variables, i, turn);
      if (!hides(self, name, turn))
        Variables.merge(self.scopeKey() == 0 ? self.key() : self.scopeKey(), variables, i, turn);
    }
    Variables.setLocal(self.key(), self.processInstanceKey(), local.build(), turn);
  }

  /// Sets the variables that complete an element while it is still active, so that they can trigger
  /// its conditional boundary events and those around it.
  ///
  /// @return whether the element completes; `false` if such an event interrupts it
  public static boolean setResult(ElementInstance self, JsonObject variables, Turn turn) {
    set(self, variables, turn);
    if (turn.conditions().isEmpty()) return true;
    Conditions.check(turn);
    return Subscriptions.goesOn(turn.state().elements().get(self.key()), turn);
  }

  /// The variables that are marked as local, with the prefix still in their names.
  public static JsonObject localOnes(JsonObject variables) {
    var local = new JsonObject.Builder();
    for (int i = 0; i < variables.size(); i++)
      if (isLocal(variables.name(i))) local.append(variables.name(i), variables, i);
    return local.build();
  }

  /// `earlier` with the members of `later` that are not marked as local.
  public static JsonObject withPlainOnes(JsonObject earlier, JsonObject later) {
    var all = new JsonObject.Builder();
    for (int i = 0; i < earlier.size(); i++)
      if (later.indexOf(earlier.name(i)) < 0) all.append(earlier.name(i), earlier, i);
    for (int i = 0; i < later.size(); i++)
      if (!isLocal(later.name(i))) all.append(later.name(i), later, i);
    return all.build();
  }

  /// The variables that a loop's completion condition reads in preference to those of the
  /// iteration: `counts`, and the outer variables that the iteration's variables hide. Camunda 7
  /// evaluates the condition after the scope of an external task or a sub-process has ended.
  ///
  /// @param item the name of the loop's item variable
  public static JsonObject forCompletionCondition(
      ElementInstance iteration, String item, JsonObject counts, Turn turn) {
    if (!(iteration.element() instanceof JobTask || iteration.element() instanceof Container))
      return counts;
    JsonObject local = Variables.local(iteration.key(), List.of(), turn);
    var names = new ArrayList<String>();
    for (int i = 0; i < local.size(); i++) names.add(local.name(i));
    names.removeAll(List.of(item, MultiInstances.LOOP_COUNTER));
    if (names.isEmpty()) return counts;
    return withPlainOnes(Variables.visible(iteration.scopeKey(), names, turn), counts);
  }

  /// Whether a variable of the element hides those of outer scopes. A start event's copy of its
  /// payload does not, nor does an output collection.
  static boolean hides(ElementInstance self, String name, Turn turn) {
    return has(self, name, turn)
        && self.element().type() != ElementType.START_EVENT
        && !name.equals(self.element().results());
  }

  private static boolean has(ElementInstance self, String name, Turn turn) {
    VariableScope scope = turn.state().variables().get(self.key());
    return scope != null && scope.indexOf(name) >= 0;
  }

  private static boolean isLocal(String name) {
    return name.length() > LOCAL.length() && name.startsWith(LOCAL);
  }
}
