package io.skep.domain.engine.process.camunda7;

import static io.skep.domain.engine.process.camunda7.Camunda7Rules.ALL;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.camunda7.Camunda7Rules.Mapping;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.multiinstance.MultiInstances;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.incident.Incidents;
import io.skep.domain.engine.process.variable.PassedVariables;
import io.skep.domain.engine.process.variable.VariableSizeLimit;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Evaluates output parameters, and the `in` and `out` mappings of call activities.
///
/// A mapping that fails raises an incident. An element that is being interrupted cannot wait for
/// one, so there the mapping is skipped.
public final class Camunda7Mappings {
  private final ElementInstance scope;
  private final boolean isInterrupted;
  private final Turn turn;
  private final Map<String, byte[]> values = new LinkedHashMap<>();

  private Camunda7Mappings(ElementInstance scope, boolean isInterrupted, Turn turn) {
    this.scope = scope;
    this.isInterrupted = isInterrupted;
    this.turn = turn;
  }

  /// Whether the output mappings of an element are output parameters. Mappings to members and those
  /// of a multi-instance activity do not exist in Camunda 7, and keep their usual meaning.
  public static boolean hasOutputParameters(ElementInstance self, Turn turn) {
    return self.element().node().outputs() != null
        && Camunda7Rules.applyTo(self, turn)
        && !MultiInstances.isIteration(self)
        && !Camunda7Rules.settings(self, self.element()).outputs().isEmpty();
  }

  /// Sets each output parameter from the parent scope outward. A parameter reads the result of an
  /// earlier one unless a local variable hides it.
  ///
  /// @return `false` if there is an incident; no variable has changed then
  public static boolean applyOutputs(ElementInstance self, boolean isInterrupted, Turn turn) {
    var mappings = new Camunda7Mappings(self, isInterrupted, turn);
    var visible = new LinkedHashMap<String, byte[]>();
    for (Mapping each : Camunda7Rules.settings(self, self.element()).outputs()) {
      if (self.keepsVariable(each.target())) continue;
      if (!mappings.add(each, document(visible))) return false;
      byte[] value = mappings.values.get(each.target());
      if (value != null && !Camunda7Variables.hides(self, each.target(), turn))
        visible.put(each.target(), value);
    }
    Variables.merge(self.scopeKey(), document(mappings.values), turn);
    return true;
  }

  /// Applies the output parameters of an element that is terminated while its instance continues.
  public static void applyOutputsOfTerminated(ElementInstance self, Turn turn) {
    if (hasOutputParameters(self, turn)
        && !turn.state().elements().get(self.processInstanceKey()).isTerminating())
      applyOutputs(self, /* isInterrupted */ true, turn);
  }

  /// The variables with which the called instance starts; `null` if there is an incident.
  public static @Nullable JsonObject in(ElementInstance call, Turn turn) {
    List<Mapping> in = Camunda7Rules.settings(call, call.element()).in();
    return new Camunda7Mappings(call, /* isInterrupted */ false, turn).evaluate(in);
  }

  /// The variables that a call activity takes from the called instance, for
  /// [Camunda7Variables#set]; `null` if the called instance has an incident.
  public static @Nullable JsonObject out(
      ElementInstance call, ElementInstance called, boolean isInterrupted, Turn turn) {
    List<Mapping> out = Camunda7Rules.settings(call, call.element()).out();
    return new Camunda7Mappings(called, isInterrupted, turn).evaluate(out);
  }

  private @Nullable JsonObject evaluate(List<Mapping> mappings) {
    for (Mapping each : mappings) if (!add(each, Turn.nothing())) return null;
    return document(values);
  }

  /// @param more extra variables, which hide those of the scope
  /// @return `false` if there is an incident
  private boolean add(Mapping mapping, JsonObject more) {
    Expression source = mapping.source();
    String target = mapping.target();
    if (source == null) {
      addAll(target.substring(0, target.length() - ALL.length()));
      return true;
    }
    Evaluation evaluation = turn.evaluator().evaluate(source, scope.key(), more);
    if (!(evaluation instanceof Evaluation.Value value)) {
      if (isInterrupted) return true;
      String problem =
          "Expected a value for the variable '%s', but the mapping failed: %s"
              .formatted(target, Incidents.describe(evaluation, ""));
      Incidents.raise(scope, IncidentType.IO_MAPPING_ERROR, problem, turn);
      return false;
    }
    if (isInterrupted && value.json().length > VariableSizeLimit.MAX_VALUE_BYTES) return true;
    // An incident would block the interruption.
    if (isInterrupted) turn.made(value.json().length);
    else if (!VariableSizeLimit.fits(scope, target, value.json(), turn)) return false;
    values.put(target, value.json());
    return true;
  }

  private void addAll(String prefix) {
    JsonObject all = Variables.visible(scope.key(), List.of(), turn);
    PassedVariables.count(scope.key(), all, turn);
    for (int i = 0; i < all.size(); i++) {
      // A called instance has a counter from 0, which must not replace the caller's.
      if (scope.scopeKey() == 0 && all.name(i).equals(MultiInstances.LOOP_COUNTER)) continue;
      values.put(prefix + all.name(i), all.value(i));
    }
  }

  private static JsonObject document(Map<String, byte[]> values) {
    return JsonObject.of(List.copyOf(values.keySet()), new ArrayList<>(values.values()));
  }
}
