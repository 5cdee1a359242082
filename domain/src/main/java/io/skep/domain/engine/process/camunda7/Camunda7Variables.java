package io.skep.domain.engine.process.camunda7;

import static io.skep.domain.engine.process.camunda7.Camunda7Rules.LOCAL;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.condition.Conditions;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.variable.VariableScope;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.json.JsonObject;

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
