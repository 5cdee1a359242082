package io.skep.adapter.history.search;

import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/// Generates values of variables, and comparisons of their members.
record RandomJson(RandomSearch draw) {

  private static final List<String> NAMES = List.of("a", "~u", "ä [0]");
  private static final List<String> PLAIN =
      List.of(
          "0",
          "9",
          "10",
          "-3",
          "9.5",
          "1e1",
          "9007199254740993",
          "9007199254740992",
          "9.007199254740992E15",
          "1234567890123456700",
          "1.2345678901234568E18",
          "1234567890123456790",
          "18446744073709551614",
          "18446744073709551615",
          "-0.0",
          "1.0E300",
          "4.9E-324",
          "true",
          "null",
          "[1]",
          "\"\"",
          "\"9\"",
          "\"a\"",
          "\"a b\"",
          "\"B\"",
          "\"~b\"",
          "\"😀\"",
          "\"\\u0000\"",
          "\"\\ud800\"",
          "\"\\\\u\"",
          "\"\\\"\"");

  String value(int depth) {
    if (depth == 0 || draw.random().nextInt(3) == 0) return draw.oneOf(PLAIN);
    var object = new StringJoiner(",", "{", "}");
    for (String name : NAMES)
      if (draw.random().nextInt(4) > 0) object.add('"' + name + "\":" + value(depth - 1));
    return object.toString();
  }

  Condition member() {
    var path = new ArrayList<String>();
    for (int left = draw.random().nextInt(3); left > 0; left--) path.add(draw.oneOf(NAMES));
    Operator operator = draw.oneOf(List.of(Operator.values()));
    List<Object> values =
        switch (operator) {
          case EXISTS -> List.of(draw.random().nextBoolean());
          case LIKE -> List.of(draw.oneOf(List.of("9*", "\"a*\"", "*~*", "\"?\"", "{*")));
          case CONTAINS_IGNORING_CASE ->
              List.of(draw.oneOf(List.of("A", "b", "\\U", "~B", "", "TRUE")));
          case CONTAINS_WORDS -> List.of(draw.oneOf(List.of("Á", "b a", "TRUE 9")));
          case IN, NOT_IN, IN_IGNORING_CASE ->
              List.<Object>of(value(0), value(1)).subList(0, draw.random().nextInt(3));
          default -> List.of(value(0));
        };
    return new Condition.Member(
        new Condition.Compare(VariableFields.VALUE, operator, values), path);
  }
}
