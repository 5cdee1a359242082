package io.skep.domain.engine.operation.batch;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.operation.batch.VariableUpdates.Accepted;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.lifecycle.InputMappings;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.element.multiinstance.MultiInstances;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.MappingStep;
import io.skep.domain.expression.ValueType;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonEquality;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A value that an element has computed from a repaired variable when it started, and that a retry
/// leaves as it is: the input of an enclosing subprocess, or the item of a loop.
record KeptCopy(String elementId, VariablePath copy, VariablePath source) {

  /// Finds the copies that differ from what the current variables give, the innermost first. It
  /// does not look at the former value, so it finds the same ones if the variable was set earlier.
  ///
  /// @param self has the incident
  static List<KeptCopy> allOf(ElementInstance self, Accepted update, Turn turn) {
    var found = new ArrayList<KeptCopy>();
    ElementInstance scope = self;
    while (scope.key() != update.scope().key() && scope.scopeKey() != 0) {
      boolean isRepeated = scope.key() == self.key() && update.withCurrentInputs();
      if (!isRepeated && InputMappings.applyTo(scope)) addInputs(scope, update.path(), found, turn);
      ElementInstance outer = turn.state().elements().get(scope.scopeKey());
      if (outer.element() instanceof MultiInstance loop
          && keepsItem(scope, loop, update.path(), turn))
        found.add(new KeptCopy(loop.id(), new VariablePath(loop.item(), List.of()), update.path()));
      scope = outer;
    }
    return found;
  }

  private static void addInputs(
      ElementInstance scope, VariablePath source, List<KeptCopy> found, Turn turn) {
    Expression mappings = scope.element().node().inputs();
    if (mappings == null) return;
    List<MappingStep> reading =
        mappings.mappings().stream().filter(each -> reads(each.source(), source)).toList();
    if (reading.isEmpty()) return;
    JsonObject current =
        InputMappings.preview(scope, turn) instanceof Evaluation.Value value
                && value.type() == ValueType.OBJECT
            ? value.object()
            : JsonObject.empty();
    JsonObject kept = Variables.local(scope.key(), List.of(), turn);
    for (MappingStep each : reading) {
      VariablePath copy = VariablePath.of(each.target());
      if (differ(copy.readIn(kept), copy.readIn(current)))
        found.add(new KeptCopy(scope.element().id(), copy, source));
    }
  }

  private static boolean keepsItem(
      ElementInstance iteration, MultiInstance loop, VariablePath source, Turn turn) {
    if (loop.item().isEmpty() || !reads(loop.items(), source)) return false;
    JsonObject own = Variables.local(iteration.key(), List.of(), turn);
    byte[] counter = new VariablePath(MultiInstances.LOOP_COUNTER, List.of()).readIn(own);
    int index = counter != null && Character.isDigit(counter[0]) ? Json.intValue(counter) - 1 : -1;
    ElementInstance body = turn.state().elements().get(iteration.scopeKey());
    byte[] current =
        turn.evaluator().evaluateWithoutEffect(loop.items(), body, List.of())
                    instanceof Evaluation.Value items
                && items.type() == ValueType.ARRAY
                && index >= 0
                && index < JsonArray.size(items.json())
            ? JsonArray.next(items.json(), JsonArray.endOf(items.json(), index - 1))
            : null;
    return differ(new VariablePath(loop.item(), List.of()).readIn(own), current);
  }

  private static boolean reads(Expression expression, VariablePath path) {
    return expression.paths().stream().map(VariablePath::of).anyMatch(path::overlaps);
  }

  private static boolean differ(byte @Nullable [] kept, byte @Nullable [] current) {
    return kept != null && (current == null || !JsonEquality.same(kept, current));
  }

  /// A clause that starts with "the element", without a final period.
  String describe() {
    return "the element '%s' keeps '%s', which it computed from '%s' when it started"
        .formatted(elementId, copy, source);
  }
}
