package io.skep.adapter.bpmn.feel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ValueCache;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The cache of parsed variables must change nothing that a replica could observe.
class ParsedVariableTest {
  private static final long ROOMY = 64 << 20;

  /// `a` and `b` are lists, and often equal; `o` has `a` as a member; `s` is a string.
  private static final List<String> SOURCES =
      List.of(
          "a",
          "s",
          "o",
          "o.rate",
          "o.list",
          "o.missing",
          "o.k7 + o.k39",
          "o.rate * count(o.list)",
          "a[3]",
          "a[-1].amount",
          "a[2].parts[1]",
          "a.amount",
          "a[amount > 5]",
          "a = b",
          "[a, b, a, s]",
          "[[a], a]",
          "count(a) + count(b)",
          "a[1].amount + b[1].amount + o.list[1].amount",
          "append(a, 1.0, s)",
          "append(a, a)",
          "concatenate(a, b)",
          "sublist(a, 1, 5)",
          "insert before(a, 2, 7)",
          "reverse(b)",
          "distinct values(b)",
          "context put(o, \"rate\", a)",
          "string(a[1])",
          "s + \"x\"",
          "{f: function(n) if n = 0 then count(b) else f(n - 1), c: count(a), r: c + f(150)}.r");

  private final ValueCache cache = new ValueCache(ROOMY);

  @Test
  void shouldGiveTheSameResultsAndStepsWithAnyCache() {
    var expressions = new ArrayList<Expression>();
    for (String source : SOURCES) {
      expressions.add(parse(source));
      expressions.add(Feel.outputs(List.of(mapping("o.x", source), mapping("y", "[o.list, b]"))));
    }
    Seeds.of(
        8,
        random -> {
          // given
          var warm = new ValueCache(random.nextBoolean() ? ROOMY : 30_000);
          int kind = random.nextInt(4);
          var items = new ArrayList<String>();
          while (String.join(",", items).length() < ValueCache.MIN_BYTES)
            items.add(item(kind, random));
          for (int round = 0; round < 60; round++) {
            String before = items.toString().replace(", ", ",");
            if (random.nextInt(4) == 0) items.add(item(kind, random));
            if (random.nextInt(20) == 0) items.set(1, item(kind, random));
            String json = variables(items.toString().replace(", ", ","), before);
            Expression expression = expressions.get(random.nextInt(expressions.size()));
            int heap = random.nextBoolean() ? 0 : 64;

            // when
            String absent = outcome(expression, json, heap, null);

            // then
            assertEquals(absent, outcome(expression, json, heap, new ValueCache(ROOMY)));
            assertEquals(absent, outcome(expression, json, heap, warm), expression::text);
          }
        });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "count(a) + count(b)",
        "count([for i in 1..12000 return i, a])",
        "for i in 1..2000 return a = null",
        "for i in 1..40 return a"
      })
  void shouldEndAtTheSameStepIfTheBudgetIsExceeded(String source) {
    // given
    String list = list(12_000, _ -> "\"0123456789abcdef\"");
    String json = "{\"a\":%s,\"b\":%s}".formatted(list, list);
    outcome(parse("[a]"), json, 24, cache);

    // when
    String warm = outcome(parse(source), json, 24, cache);

    // then
    assertTrue(warm.contains("MB of memory") || warm.contains("more than 3000000 steps"), warm);
    assertEquals(outcome(parse(source), json, 24, null), warm);
  }

  @Test
  void shouldRefuseAnAppendedItemThatIsNestedTooDeeply() {
    // given
    String deep = "[".repeat(TurnScope.MAX_DEPTH) + "]".repeat(TurnScope.MAX_DEPTH);
    String json = "{\"a\":%s}".formatted(list(501, i -> i < 500 ? "123" : deep));
    outcome(parse("count(a)"), "{\"a\":%s}".formatted(list(500, _ -> "123")), 0, cache);

    // when
    String warm = outcome(parse("count(a)"), json, 0, cache);

    // then
    assertTrue(warm.contains("at most 200 objects and lists"), warm);
    assertEquals(outcome(parse("count(a)"), json, 0, null), warm);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "o", "s"})
  void shouldShareTheBytesOfAVariableThatAMappingPassesOn(String name) {
    // given
    String list = list(200, i -> "{\"amount\":%d.5}".formatted(i));
    var scope = Scope.of(variables(list, list)).with(cache);
    byte[] original = scope.variable(name);

    for (String other : List.of("o.k1", "1 + 1")) {
      // when
      var inputs = Feel.inputs(List.of(mapping("copy", name), mapping("other", other)));
      var result = assertInstanceOf(Evaluation.Value.class, inputs.evaluate(scope));

      // then
      assertSame(original, result.object().value(0));
    }
  }

  private static String item(int kind, SplittableRandom random) {
    int number = random.nextInt(10);
    return switch (kind == 3 ? random.nextInt(6) : kind) {
      case 0 -> "{\"amount\":%d.5,\"parts\":[%d,\"p\"]}".formatted(number, number);
      case 1 -> "\"Gr\\\"üße-€-%d\"".formatted(number);
      case 2 -> "[%d,[\"inner\"],{\"amount\":1.0}]".formatted(number);
      case 3 -> "null";
      case 4 -> "12345.0";
      default -> "12345.25";
    };
  }

  private static String variables(String a, String b) {
    String keys =
        IntStream.range(0, 40).mapToObj(i -> "\"k%d\":%d".formatted(i, i)).collect(joining(","));
    return "{\"a\":%s,\"b\":%s,\"o\":{\"rate\":1.5,\"list\":%s,%s},\"s\":\"%s\"}"
        .formatted(a, b, a, keys, "ü\\n".repeat(400));
  }

  private static String list(int size, IntFunction<String> item) {
    return IntStream.range(0, size).mapToObj(item).collect(joining(",", "[", "]"));
  }

  private static String outcome(Expression expression, String json, int heap, ValueCache cache) {
    var steps = new ArrayList<Long>();
    Evaluation result = expression.evaluate(Scope.of(json, 7, steps::add).onHeap(heap).with(cache));
    String value =
        result instanceof Evaluation.Value given
            ? new String(given.json(), UTF_8)
            : ((Evaluation.Failure) result).message();
    return "%s steps, %s, %s".formatted(steps, value, result.warnings());
  }

  private static Mapping mapping(String target, String source) {
    return new Mapping(List.of(target.split("\\.")), parse(source));
  }

  private static Expression parse(String source) {
    return assertDoesNotThrow(() -> Feel.parse(source));
  }
}
