package io.skep.domain.engine.process.element.lifecycle;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.element.multiinstance.MultiInstances;
import io.skep.domain.engine.process.variable.VariableScope;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/// The output mappings of one element instance. A mapping to a member, such as `customer.town`,
/// changes that member of the nearest variable outside the element, and nothing else.
final class OutputMappings {
  private final ElementInstance self;
  private final Turn turn;

  /// The variables in which a mapping sets a member.
  private List<String> withMembers = List.of();

  OutputMappings(ElementInstance self, Turn turn) {
    this.self = self;
    this.turn = turn;
  }

  /// The mapped variables, `null` if there is an incident.
  JsonObject evaluate() {
    Expression mappings = self.element().node().outputs();
    Evaluation evaluation =
        turn.replays(Replayed.MEMBERS_OF_NEAREST_VARIABLE)
            ? turn.evaluate(mappings, self.key())
            : turn.evaluator().evaluateOutputs(mappings, self.key(), this::target);
    return Elements.variablesOf(evaluation, mappings, self, turn);
  }

  /// @param outputs from [#evaluate]
  void write(JsonObject outputs) {
    for (int i = 0; i < outputs.size(); i++) {
      String name = outputs.name(i);
      if (withMembers.contains(name)) writeMembers(name, outputs, i);
      else Variables.merge(firstScopeOf(outputs, i), outputs, i, turn);
    }
  }

  /// The scope in which the search for a mapped variable starts.
  private long firstScopeOf(JsonObject outputs, int member) {
    if (self.scopeKey() == 0) return self.key();
    if (!MultiInstances.isIteration(self)) return self.scopeKey();
    // An iteration may map to its result variable, which is local to the iteration.
    return exportsLocal(outputs, member) ? self.scopeKey() : self.key();
  }

  /// Whether an iteration maps a local variable to itself, such as a job's result, to propagate it.
  /// The variables of the loop are never propagated.
  private boolean exportsLocal(JsonObject outputs, int member) {
    if (turn.replays(Replayed.UNCHANGED_VARIABLES_PROPAGATE)) return false;
    String name = outputs.name(member);
    VariableScope local = turn.state().variables().get(self.key());
    int at = local == null ? -1 : local.indexOf(name);
    return at >= 0
        && local.hasValue(at, outputs, member)
        && !name.equals(MultiInstances.LOOP_COUNTER)
        && !isOfTheLoop(name);
  }

  private byte[] target(String name) {
    if (withMembers.isEmpty()) withMembers = new ArrayList<>();
    withMembers.add(name);
    VariableScope scope = turn.state().variables().get(scopeOf(name));
    int at = scope == null ? -1 : scope.indexOf(name);
    return at < 0 ? null : scope.value(at);
  }

  private void writeMembers(String name, JsonObject outputs, int member) {
    Variables.setLocal(scopeOf(name), self.processInstanceKey(), outputs, member, turn);
    // A local variable of that name would hide the mapped members from the loop's result.
    if (isInResult(name) && has(self.key(), name))
      Variables.setLocal(self.key(), self.processInstanceKey(), outputs, member, turn);
  }

  /// The nearest scope outside the element that has the variable, else the process instance. An
  /// iteration keeps its item, its result variable, and variables that only its result refers to.
  private long scopeOf(String name) {
    if (self.scopeKey() == 0 || (isOfTheLoop(name) && has(self.key(), name))) return self.key();
    long key = self.scopeKey();
    while (key != self.processInstanceKey() && !has(key, name))
      key = turn.state().elements().get(key).scopeKey();
    return !has(key, name) && isInResult(name) && has(self.key(), name) ? self.key() : key;
  }

  private boolean has(long scopeKey, String name) {
    VariableScope scope = turn.state().variables().get(scopeKey);
    return scope != null && scope.indexOf(name) >= 0;
  }

  private boolean isOfTheLoop(String name) {
    MultiInstance loop = loop();
    return loop != null && (name.equals(loop.item()) || name.equals(loop.resultVariable()));
  }

  private boolean isInResult(String name) {
    MultiInstance loop = loop();
    return loop != null && loop.result() != null && names(loop.result(), name);
  }

  /// The multi-instance that runs the element, `null` if there is none.
  private MultiInstance loop() {
    if (!MultiInstances.isIteration(self)) return null;
    return (MultiInstance) turn.state().elements().get(self.scopeKey()).element();
  }

  private static boolean names(Expression expression, String variable) {
    return List.of(expression.text().split("\\W+", -1)).contains(variable);
  }
}
