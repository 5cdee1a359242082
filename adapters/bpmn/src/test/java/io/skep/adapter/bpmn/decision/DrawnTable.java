package io.skep.adapter.bpmn.decision;

import static io.skep.adapter.bpmn.decision.DmnText.text;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/// A random decision table over the [#VARIABLES].
///
/// @param policy the hit policy, or the aggregator of `COLLECT`
record DrawnTable(String policy, List<Input> inputs, List<Output> outputs, List<Rule> rules) {
  static final List<String> POLICIES =
      List.of(
          "UNIQUE",
          "FIRST",
          "ANY",
          "PRIORITY",
          "OUTPUT ORDER",
          "RULE ORDER",
          "COLLECT",
          "COUNT",
          "SUM",
          "MIN",
          "MAX");
  static final List<String> VARIABLES = List.of("n", "m", "s", "t", "b", "f", "d", "ns");

  private static final List<String> WORDS =
      List.of("a", "b", "B", "it's", "a, b", "ä", "", " a", "10", "2", "true", "high", "low");

  /// Each names the only variable that its expression reads.
  enum Input {
    NUMBER("n", "n", "number"),
    STRING("s", "s", "string"),
    BOOLEAN("b", "b", "boolean"),
    COMPARISON("m", "m > 2", "boolean"),
    DATE("d", "if d = null then null else date(d)", "date");

    final String variable;
    final String expression;
    final String type;

    Input(String variable, String expression, String type) {
      this.variable = variable;
      this.expression = expression;
      this.type = type;
    }
  }

  private enum Kind {
    NUMBER,
    STRING,
    BOOLEAN,
    DATE,
    DURATION,
    CONTEXT,
    LIST
  }

  /// @param values the unary tests of its list; may be empty
  /// @param fallback its default entry; `null` if it has none
  record Output(List<String> values, String fallback) {}

  record Rule(List<String> inputs, List<String> outputs) {}

  static DrawnTable draw(String policy, SplittableRandom random) {
    var inputs = new ArrayList<Input>();
    for (int i = random.nextInt(1, 4); i > 0; i--) inputs.add(one(random, Input.values()));
    boolean isAggregated = POLICIES.indexOf(policy) >= POLICIES.indexOf("COUNT");
    boolean isOrdered = policy.equals("PRIORITY") || policy.equals("OUTPUT ORDER");
    boolean hasDefaults = random.nextInt(3) == 0;

    var outputs = new ArrayList<Output>();
    var pools = new ArrayList<List<String>>();
    for (int i = isAggregated ? 1 : one(random, 1, 1, 2, 3, 5); i > 0; i--) {
      // KIE rejects priorities unless some column has a list.
      boolean needsList =
          policy.equals("PRIORITY") && outputs.stream().allMatch(o -> o.values.isEmpty()) && i == 1;
      Kind kind = kindFor(policy, random);
      while (needsList && kind == Kind.LIST) kind = kindFor(policy, random);
      var pool = new ArrayList<String>();
      for (int j = policy.equals("ANY") ? one(random, 1, 1, 1, 2) : 14; j > 0; j--)
        pool.add(value(kind, random));
      boolean hasList = needsList || (isOrdered && kind != Kind.LIST && random.nextInt(5) > 0);
      outputs.add(
          new Output(
              hasList ? valuesOf(kind, pool, random) : List.of(),
              hasDefaults && random.nextInt(5) > 0 ? one(random, pool) : null));
      pools.add(pool);
    }

    var rules = new ArrayList<Rule>();
    for (int i = random.nextInt(1, policy.equals("UNIQUE") ? 4 : 9); i > 0; i--)
      rules.add(
          new Rule(
              inputs.stream().map(input -> entry(input, random)).toList(),
              pools.stream().map(pool -> one(random, pool)).toList()));
    return new DrawnTable(policy, inputs, outputs, rules);
  }

  private static Kind kindFor(String policy, SplittableRandom random) {
    return switch (policy) {
      case "SUM" -> Kind.NUMBER;
      case "MIN", "MAX" -> one(random, Kind.NUMBER, Kind.STRING, Kind.DATE, Kind.DURATION);
      default -> one(random, Kind.values());
    };
  }

  private static String value(Kind kind, SplittableRandom random) {
    return switch (kind) {
      case NUMBER -> random.nextInt(12) == 0 ? "m" : number(random);
      case STRING -> random.nextInt(12) == 0 ? "t" : word(random);
      case BOOLEAN -> one(random, "true", "false", "true", "false", "f");
      case DATE -> date(random);
      case DURATION -> "duration(\"PT%dH\")".formatted(random.nextInt(40));
      case CONTEXT -> "{a: %d, b: %s}".formatted(random.nextInt(3), one(random, "true", "[1]"));
      case LIST -> one(random, "[1, 2]", "[2, 1]", "[{a: 1}, null]", "ns");
    };
  }

  /// Mostly all constants of the pool, in another order.
  private static List<String> valuesOf(Kind kind, List<String> pool, SplittableRandom random) {
    var values = new ArrayList<String>();
    for (String value : pool)
      if (!VARIABLES.contains(value) && random.nextInt(40) > 0)
        values.add(random.nextInt(values.size() + 1), value);
    if (kind == Kind.NUMBER && random.nextBoolean())
      for (String range : List.of("[1..3]", "< 1", "> 3"))
        values.add(random.nextInt(values.size() + 1), range);
    if (random.nextBoolean()) values.add(random.nextInt(values.size() + 1), "null");
    return values;
  }

  private static String entry(Input input, SplittableRandom random) {
    if (random.nextInt(3) == 0) return "-";
    String tests = test(input, random);
    if (random.nextInt(4) == 0) tests += ", " + test(input, random);
    return random.nextInt(6) == 0 ? "not(" + tests + ")" : tests;
  }

  private static String test(Input input, SplittableRandom random) {
    if (random.nextInt(15) == 0) return "null";
    if (random.nextInt(60) == 0) return input.variable + " != null";
    String operator = one(random, "< ", "<= ", "> ", ">= ");
    return switch (input) {
      case NUMBER ->
          one(
              random,
              number(random),
              operator + number(random),
              operator + number(random),
              operator + "m",
              range(random, "" + random.nextInt(-1, 3), "" + random.nextInt(3, 7)),
              "? * 2 " + operator + number(random),
              "m",
              "ns");
      case STRING ->
          one(
              random,
              word(random),
              word(random),
              operator + word(random),
              "t",
              "contains(?, \"a\")");
      case BOOLEAN, COMPARISON -> one(random, "true", "false", "f", "f", "n > 2", "? = f");
      case DATE ->
          one(
              random,
              date(random),
              operator + date(random),
              range(random, "date(\"2027-01-02\")", "date(\"2027-01-05\")"));
    };
  }

  private static String range(SplittableRandom random, String start, String end) {
    return one(random, "[", "(", "]") + start + ".." + end + one(random, "]", ")", "[");
  }

  private static String number(SplittableRandom random) {
    return random.nextInt(-1, 7) + one(random, "", "", "", ".0", ".5", ".50");
  }

  private static String word(SplittableRandom random) {
    return '"' + one(random, WORDS) + '"';
  }

  private static String date(SplittableRandom random) {
    return "date(\"2027-01-0%d\")".formatted(random.nextInt(1, 8));
  }

  /// A value for each variable. Some are null.
  static Map<String, Object> drawVariables(SplittableRandom random) {
    var variables = new LinkedHashMap<String, Object>();
    for (String name : VARIABLES) {
      Object value =
          switch (name) {
            case "n", "m" -> new BigDecimal(number(random));
            case "s", "t" -> one(random, WORDS);
            case "b", "f" -> random.nextBoolean();
            case "d" -> "2027-01-0" + random.nextInt(1, 8);
            default -> List.of(new BigDecimal(number(random)), new BigDecimal(number(random)));
          };
      variables.put(name, random.nextInt(15) == 0 ? null : value);
    }
    return variables;
  }

  @SafeVarargs
  @SuppressWarnings("varargs")
  private static <T> T one(SplittableRandom random, T... choices) {
    return one(random, Arrays.asList(choices));
  }

  private static <T> T one(SplittableRandom random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  String xml() {
    var xml = new StringBuilder("<decisionTable hitPolicy=");
    boolean isAggregated = POLICIES.indexOf(policy) >= POLICIES.indexOf("COUNT");
    xml.append((isAggregated ? "'COLLECT' aggregation='%s'>" : "'%s'>").formatted(policy));
    for (Input input : inputs)
      xml.append(
          "<input><inputExpression typeRef='%s'>%s</inputExpression></input>"
              .formatted(input.type, text(input.expression)));
    for (int i = 0; i < outputs.size(); i++) {
      Output output = outputs.get(i);
      xml.append(outputs.size() == 1 ? "<output>" : "<output name='o%d'>".formatted(i + 1));
      if (!output.values.isEmpty())
        xml.append(element("outputValues", String.join(", ", output.values)));
      if (output.fallback != null) xml.append(element("defaultOutputEntry", output.fallback));
      xml.append("</output>");
    }
    for (Rule rule : rules) {
      xml.append("<rule>");
      rule.inputs.forEach(entry -> xml.append(element("inputEntry", entry)));
      rule.outputs.forEach(entry -> xml.append(element("outputEntry", entry)));
      xml.append("</rule>");
    }
    return xml.append("</decisionTable>").toString();
  }

  private static String element(String name, String content) {
    return "<%s>%s</%1$s>".formatted(name, text(content));
  }
}
