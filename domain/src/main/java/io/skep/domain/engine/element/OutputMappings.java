package io.skep.domain.engine.element;

import io.skep.domain.engine.Feature;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.element.container.MultiInstance;
import io.skep.domain.engine.variable.VariableScope;
import io.skep.domain.engine.variable.Variables;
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

  /// Variables of which members are set.
  private List<String> withMembers = List.of();

  OutputMappings(ElementInstance self, Turn turn) {
    this.self = self;
    this.turn = turn;
  }

  /// The variables, `null` if there is an incident.
  JsonObject evaluate() {
    Expression mappings = self.element().node().outputs();
    Evaluation evaluation =
        turn.has(Feature.MEMBER_TARGETS)
            ? turn.evaluateOutputs(mappings, self.key(), this::target)
            : turn.evaluate(mappings, self.key());
    return Elements.variablesOf(evaluation, mappings, self, turn);
  }

  /// @param outputs from [#evaluate]
  void write(JsonObject outputs) {
    // What one of several gives may be meant for its result, which is a variable of its own.
    boolean isOwn = Loops.isIteration(self) || self.scopeKey() == 0;
    for (int i = 0; i < outputs.size(); i++) {
      String name = outputs.name(i);
      if (withMembers.contains(name))
        Variables.setLocal(scopeOf(name), self.processInstanceKey(), outputs, i, turn);
      else Variables.merge(isOwn ? self.key() : self.scopeKey(), outputs, i, turn);
    }
  }

  private byte[] target(String name) {
    if (withMembers.isEmpty()) withMembers = new ArrayList<>();
    withMembers.add(name);
    VariableScope scope = turn.state().variables().get(scopeOf(name));
    int at = scope == null ? -1 : scope.indexOf(name);
    return at < 0 ? null : scope.value(at);
  }

  /// The nearest scope that has a variable, else the process instance.
  private long scopeOf(String name) {
    long key = self.scopeKey() == 0 || isOfTheLoop(name) ? self.key() : self.scopeKey();
    while (key != self.processInstanceKey()) {
      VariableScope scope = turn.state().variables().get(key);
      if (scope != null && scope.indexOf(name) >= 0) break;
      key = turn.state().elements().get(key).scopeKey();
    }
    return key;
  }

  /// Whether it is the item of a multi-instance activity, or is named in its result.
  private boolean isOfTheLoop(String name) {
    return turn.state().elements().get(self.scopeKey()).element() instanceof MultiInstance loop
        && (name.equals(loop.item()) || (loop.result() != null && names(loop.result(), name)));
  }

  private static boolean names(Expression expression, String variable) {
    return List.of(expression.text().split("\\W+", -1)).contains(variable);
  }
}
