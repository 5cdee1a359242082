package io.skep.converter.juel;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntFunction;

/// Draws expressions, and values for their variables, null among them. Names begin like words of
/// either language.
final class DrawnJuel {
  private final SplittableRandom random;
  private final boolean mixesTypes;

  /// @param mixesTypes whether operands may have any type, and variables may be missing
  DrawnJuel(SplittableRandom random, boolean mixesTypes) {
    this.random = random;
    this.mixesTypes = mixesTypes;
  }

  Map<String, Object> variables() {
    var variables = new LinkedHashMap<String, Object>();
    for (String name : List.of("amount", "inStock", "return", "division"))
      variables.put(name, orNull((long) random.nextInt(-4, 8)));
    variables.put("rate", orNull(random.nextInt(-6, 6) + 0.5));
    for (String name : List.of("notified", "trueFlag", "order_ok"))
      variables.put(name, orNull(random.nextBoolean()));
    for (String name : List.of("nullable", "größe", "emptyText", "then"))
      variables.put(name, orNull(one("", "a", "ab", "Ab ", "b'c", "x\"y\\", "a.b")));
    variables.put(
        "items", orNull(new ArrayList<>(List.of(3L, 1L, 4L).subList(0, random.nextInt(4)))));
    var order = new LinkedHashMap<String, Object>();
    order.put("total", orNull((long) random.nextInt(5)));
    order.put("first name", one("Ada", ""));
    order.put("paid", orNull(random.nextBoolean()));
    variables.put("order", orNull(order));
    if (mixesTypes) mix(variables);
    return variables;
  }

  private void mix(Map<String, Object> variables) {
    List<Object> values =
        List.of(
            "", "3", "-2", "07", "2.5", "1e1", "true", "TRUE", "no", " 1", true, false, 0L, 3L, 2.5,
            3.0, 0.1);
    for (String name : List.copyOf(variables.keySet())) {
      if (random.nextInt(25) == 0) variables.remove(name);
      else if (random.nextInt(3) == 0)
        variables.put(name, values.get(random.nextInt(values.size())));
    }
  }

  /// With its braces.
  String expression() {
    int depth = random.nextInt(1, 4);
    return switch (random.nextInt(6)) {
      case 0 -> "${" + whole(depth) + "}";
      case 1 -> "#{" + number(depth) + "}";
      case 2 -> "${" + text(depth) + "}";
      case 3 -> "No. ${" + whole(1) + "} \\${x}: ${" + text(1) + "}${" + truth(1) + "}";
      default -> "${" + truth(depth) + "}";
    };
  }

  private boolean strays() {
    return mixesTypes && random.nextInt(8) == 0;
  }

  /// An operand of any type but list and map, which Java prints differently from JSON.
  private String scalar(int depth) {
    return switch (random.nextInt(4)) {
      case 0 -> truth(depth);
      case 1 -> number(depth);
      case 2 -> text(depth);
      default -> one("null", "'2'", "'0.5'", "'true'", "(10 / 3 * 3)", "(0.1 + 0.2)");
    };
  }

  private String truth(int depth) {
    if (strays()) return scalar(depth);
    if (depth == 0)
      return one(
          "true", "false", "notified", "trueFlag", "order_ok", "order.paid", "order['paid']");
    int less = depth - 1;
    return switch (random.nextInt(11)) {
      case 0 -> pair(this::truth, less, one("&&", "||", " and ", " or "));
      // Without brackets, so that the order of the operators counts.
      case 1 ->
          "(%s && %s || !%s && %s > %s + 1 * 2)"
              .formatted(truth(0), truth(less), truth(0), whole(0), whole(0));
      case 2 -> "(" + one("!", "not ") + truth(less) + ")";
      case 3 -> pair(this::number, less, one("<", ">", "<=", ">=", " lt ", " ge ", " gt ", " le "));
      case 4 -> pair(this::number, less, one("==", "!=", " eq ", " ne "));
      case 5 -> pair(this::text, less, one("==", "!=", "<", ">="));
      case 6 -> pair(this::truth, less, one("==", "!="));
      case 7 -> "(empty %s)".formatted(one(text(less), "items", "order", "amount", "notified"));
      case 8 ->
          "(%s %s)".formatted(one(text(less), whole(less), truth(0)), one("== null", "!= null"));
      case 9 ->
          "%s.%s(%s)"
              .formatted(
                  text(less),
                  one("startsWith", "endsWith", "contains", "equals", "equalsIgnoreCase"),
                  one("'a'", "'B'", "''", "'ab'"));
      default ->
          one(
              "items.contains(%s)".formatted(whole(0)),
              "items.isEmpty()",
              "order.containsKey('total')",
              "order.containsKey('x')",
              "(notified == 'true')",
              "(amount != '3')",
              choice(this::truth, less));
    };
  }

  private String whole(int depth) {
    if (strays()) return scalar(depth);
    if (depth == 0)
      return one(
          "0",
          "2",
          "3",
          "amount",
          "inStock",
          "return",
          "division",
          "order.total",
          "items[0]",
          "items[2]");
    int less = depth - 1;
    return switch (random.nextInt(7)) {
      case 0, 1 -> pair(this::whole, less, one("+", "-", "*"));
      case 2 -> "(%s - %s - -%s * %s)".formatted(whole(0), whole(less), whole(0), whole(0));
      case 3 -> "(%s %s)".formatted(whole(less), one("% 3", "mod 2", "% -2"));
      case 4 ->
          one(
              "items.size()",
              "order.size()",
              text(less) + ".length()",
              "items[amount]",
              "(-%s)".formatted(whole(less)));
      case 5 -> choice(this::whole, less);
      default -> whole(0);
    };
  }

  private String number(int depth) {
    if (strays()) return scalar(depth);
    if (depth == 0) return one("rate", "0.5", "1.5e1", whole(0));
    int less = depth - 1;
    return switch (random.nextInt(4)) {
      // Adding 0 turns -0.0 into 0.0. JUEL distinguishes them, and FEEL has only one zero.
      case 0 -> "(" + pair(this::number, less, one("+", "-", "*")) + " + 0)";
      case 1 -> "(%s %s + 0)".formatted(number(less), one("/ 2", "div 4", "% 2"));
      default -> whole(depth);
    };
  }

  private String text(int depth) {
    if (depth == 0)
      return one(
          "'a'",
          "\"ab\"",
          "''",
          "'b\\'c'",
          "nullable",
          "größe",
          "emptyText",
          "then",
          "order['first name']");
    int less = depth - 1;
    return switch (random.nextInt(4)) {
      case 0 ->
          text(less)
              + one(
                  ".toUpperCase()",
                  ".toLowerCase()",
                  ".trim()",
                  ".substring(1)",
                  ".substring(0, 1)",
                  ".concat('z')",
                  ".replace('.', '-')");
      case 1 -> choice(this::text, less);
      default -> text(0);
    };
  }

  private String pair(IntFunction<String> kind, int depth, String operator) {
    String space = one("", " ", "\n ");
    return "(" + kind.apply(depth) + space + operator + space + kind.apply(depth) + ")";
  }

  private String choice(IntFunction<String> kind, int depth) {
    return "(%s ? %s : %s)".formatted(truth(depth), kind.apply(depth), kind.apply(depth));
  }

  private Object orNull(Object value) {
    return random.nextInt(6) == 0 ? null : value;
  }

  private String one(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
