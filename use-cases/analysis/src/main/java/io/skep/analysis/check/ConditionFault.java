package io.skep.analysis.check;

import static java.util.stream.Collectors.joining;

import io.skep.domain.engine.process.element.gateway.ExclusiveGateway;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.ProcessModel;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;

/// Values for which none of a gateway's simple [Condition]s holds, or more than one.
///
/// Models do not declare which values occur, so these are only plausible ones: no null, no string
/// that the gateway does not name, and no number with more decimal places than its constants.
///
/// @param values JSON, by variable
record ConditionFault(Rule rule, Element gateway, Map<String, String> values, String message) {

  /// The faults of an exclusive or inclusive gateway.
  static List<ConditionFault> of(
      Element gateway, ProcessModel model, SourceFile source, LongConsumer budget) {
    List<Flow> flows = SteeredModel.conditionalFlows(gateway);
    List<Condition> conditions =
        flows.stream().map(flow -> Condition.of(flow.condition(), budget)).toList();
    String label = source.label(gateway.id());
    var faults = new ArrayList<ConditionFault>();
    if (flows.size() == gateway.node().outgoing().size()) {
      for (Map<String, String> values : gaps(conditions)) {
        String message =
            "No condition of the gateway %s holds if %s, which raises an incident. Add a default flow, or correct a condition."
                .formatted(label, describe(values));
        faults.add(new ConditionFault(Rule.CONDITION_GAP, gateway, values, message));
      }
    }
    // The converter orders the flows so that the same one wins as in Camunda 7.
    if (!(gateway instanceof ExclusiveGateway) || model.camunda7() != null) return faults;
    for (int winner = 0; winner < flows.size(); winner++) {
      for (int loser = winner + 1; loser < flows.size(); loser++) {
        budget.accept(0);
        Map<String, String> values = overlap(conditions.get(winner), conditions.get(loser));
        if (values.isEmpty() || flows.get(winner).target() == flows.get(loser).target()) continue;
        String message =
            "Two conditions of the gateway %s hold if %s. The flow to %s wins over the flow to %s only because it is later in the file. Make the conditions exclude each other."
                .formatted(
                    label,
                    describe(values),
                    source.label(model.element(flows.get(winner).target()).id()),
                    source.label(model.element(flows.get(loser).target()).id()));
        faults.add(new ConditionFault(Rule.CONDITION_OVERLAP, gateway, values, message));
        break;
      }
    }
    return faults;
  }

  /// A number outside the covered range may be impossible, such as a count below 1. Conditions that
  /// only test for equality probably list all values.
  private static List<Map<String, String>> gaps(List<Condition> conditions) {
    String path = conditions.getFirst().path();
    if (path == null
        || path.isEmpty()
        || !conditions.stream()
            .allMatch(each -> path.equals(each.path()) && each.texts().isEmpty())) return List.of();
    var constants = new TreeSet<BigDecimal>();
    conditions.forEach(each -> constants.addAll(each.numbers()));
    if (constants.isEmpty() == conditions.stream().anyMatch(Condition::orders)) return List.of();
    List<String> values = Condition.values(conditions, 0);
    List<Boolean> covered =
        values.stream()
            .map(value -> conditions.stream().anyMatch(each -> each.gives(true, value)))
            .toList();
    var gaps = new ArrayList<Map<String, String>>();
    for (int i = 0; i < values.size(); i++) {
      String value = values.get(i);
      boolean isPlausible =
          constants.isEmpty()
              || (covered.indexOf(true) < i && i < covered.lastIndexOf(true))
              || (constants.contains(new BigDecimal(value)) && !value.equals("0"));
      if (isPlausible && !covered.get(i)) gaps.add(Map.of(path, value));
    }
    return Collections.unmodifiableList(gaps);
  }

  /// Two variables often exclude each other, as `approved` and `rejected` do. They count as
  /// independent only if one of them is compared with a threshold.
  ///
  /// @return empty if the conditions do not hold together
  private static Map<String, String> overlap(Condition a, Condition b) {
    String first = a.path();
    String second = b.path();
    if (first == null || second == null || first.isEmpty() || second.isEmpty()) return Map.of();
    if (first.equals(second)) return example(first, List.of(a, b));
    boolean isNested = first.startsWith(second + ".") || second.startsWith(first + ".");
    if (isNested || !(a.orders() || b.orders())) return Map.of();
    var values = new TreeMap<>(example(first, List.of(a)));
    values.putAll(example(second, List.of(b)));
    return values.size() == 2 ? values : Map.of();
  }

  private static Map<String, String> example(String path, List<Condition> conditions) {
    for (String value : Condition.values(conditions, 0))
      if (conditions.stream().allMatch(each -> each.gives(true, value))) return Map.of(path, value);
    return Map.of();
  }

  private static String describe(Map<String, String> values) {
    return values.entrySet().stream()
        .map(each -> each.getKey() + " is " + each.getValue())
        .collect(joining(" and "));
  }
}
