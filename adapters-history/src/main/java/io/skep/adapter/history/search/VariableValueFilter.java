package io.skep.adapter.history.search;

import io.skep.adapter.history.store.ValueIndex;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import java.util.List;
import java.util.stream.Collectors;

/// Recognizes filters on a variable's name and value, which [ValueIndex] answers fast.
final class VariableValueFilter {
  /// With more combinations of names and values, scanning all variables is just as fast. A number
  /// counts once for each of its [io.skep.domain.search.NumberTexts].
  private static final int FEW = 50;

  private VariableValueFilter() {}

  /// Returns the comma-separated hashes of the name and value pairs that can match a condition, or
  /// an empty string if the index cannot be used.
  static String hashes(Condition condition) {
    if (!(condition instanceof Condition.All(List<Condition> all))) return "";
    List<Object> names = texts(all, VariableFields.NAME);
    List<Object> values = texts(all, VariableFields.VALUE);
    if ((long) names.size() * values.size() > FEW) return "";
    return names.stream()
        .flatMap(
            name -> values.stream().map(value -> ValueIndex.hash((String) name, (String) value)))
        .map(String::valueOf)
        .collect(Collectors.joining(", "));
  }

  /// The values that the conditions require of a field; empty if they do not restrict it to a list.
  private static List<Object> texts(List<Condition> all, Field field) {
    for (Condition each : all)
      if (each instanceof Condition.Compare(Field compared, Operator operator, List<Object> texts)
          && compared.equals(field)
          && (operator == Operator.EQUAL || operator == Operator.IN)) return texts;
    return List.of();
  }
}
