package io.skep.adapter.bpmn.feel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.bpmn.feel.syntax.FeelSyntaxException;
import io.skep.domain.expression.Evaluation;
import io.skep.harness.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Expressions that would take for ever, or all memory, or all of the stack.
class BudgetTest {
  private static final String VARIABLES =
      """
      {"letters":"%s","digits":[%s],"words":[%s],"deep":%s,"order":{"items":[%s]}}
      """
          .formatted(
              "a".repeat(100_000),
              IntStream.range(0, 20_000).mapToObj(String::valueOf).collect(Collectors.joining(",")),
              IntStream.range(0, 20_000)
                  .mapToObj(i -> "\"w" + i + "\"")
                  .collect(Collectors.joining(",")),
              "[".repeat(100) + "]".repeat(100),
              "{\"price\":1,\"tags\":[\"a\",\"b\"]},".repeat(9_999) + "{\"price\":2}");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "count(for i in 1..20000000 return i)",
        "some x in 1..100000, y in 1..100000 satisfies x + y = 0",
        "every x in 1..100000, y in 1..100000 satisfies x > 0",
        "for x in 1..1000, y in 1..1000, z in 1..1000 return x * y * z",
        "{o: {f: function(o, n) o.f(o, n + 1)}, r: o.f(o, 0)}.r",
        "{o: {f: function(o, n) if n < 2 then n else o.f(o, n - 1) + o.f(o, n - 2)}, r: o.f(o, 60)}.r",
        "{o: {f: function(o, n) [o.f(o, n + 1)]}, r: o.f(o, 0)}.r",
        "{o: {f: function(o, s) o.f(o, s + s)}, r: o.f(o, letters)}.r",
        "for i in 1..60 return if i = 1 then letters else partial[-1] + partial[-1]",
        "string length(string join(for i in 1..10000 return \"\", letters))",
        "replace(letters, \"a\", letters)",
        "matches(letters, \"^(?=(a*)*$)(a|aa)*b$\")",
        "matches(letters, \"(a*)*\\\\1b\")",
        "matches(substring(letters, 1, 100), \"(a)?(a|aa)+b\\\\1\")",
        "for i in 1..60 return if i = 1 then [1] else [partial[-1], partial[-1]]",
        "for i in 1..60 return if i = 1 then {a: 1} else {a: partial[-1], b: partial[-1]}",
        "{l: for i in 1..60 return if i = 1 then [1] else [partial[-1], partial[-1]], r: l = l}.r",
        "{l: for i in 1..60 return if i = 1 then [1] else [partial[-1], partial[-1]], r: l.x}.r",
        "{l: for i in 1..60 return if i = 1 then [1] else [partial[-1], partial[-1]], r: count(flatten(l))}.r",
        "{l: for i in 1..60 return if i = 1 then [1] else [partial[-1], partial[-1]], r: sublist(l, \"a\")}.r",
        "{l: for i in 1..60 return if i = 1 then [1] else [partial[-1], partial[-1]], r: l in (1, 2)}.r",
        "for i in 1..100000 return if i = 1 then [] else [partial[-1]]",
        "sort(digits, function(a, b) count(digits[item < a]) < b)",
        "for i in 1..100000 return digits[item > 5]",
        "for i in 1..100000 return contains(letters, letters + \"b\")",
        "for i in 1..1000000 return context put(order, \"k\", i)",
        "for i in 1..100000 return order.items.price",
        "every i in 1..10000 satisfies every j in 1..10000 satisfies order.items[j].price > 0",
        "number(\"1E+1000000000\") + 1",
        "floor(number(\"1E+1000000000\"))",
        "for i in 1..40 return if i = 1 then 10 else partial[-1] * partial[-1]",
        "[for i in 1..300000 return \"a\" + string(i), for i in 1..300000 return \"a\" + string(i), for i in 1..300000 return i]",
      })
  @Tag("slow")
  void shouldEndWithAReason(String expression) throws Exception {
    // when
    var evaluation = Feel.parse(expression).evaluate(Scope.of(VARIABLES));

    // then
    var failure = assertInstanceOf(Evaluation.Failure.class, evaluation);
    assertTrue(
        failure.message().startsWith("failed to evaluate expression '" + expression + "': "),
        failure.message());
  }

  @Test
  void shouldTakeLessMemoryOnASmallHeap() throws Exception {
    // given
    var expression = Feel.parse("count(for i in 1..200000 return i)");

    // when
    var onSmall = expression.evaluate(Scope.of("{}").onHeap(68));
    var onLarger = expression.evaluate(Scope.of("{}").onHeap(292));

    // then
    String message = assertInstanceOf(Evaluation.Failure.class, onSmall).message();
    assertTrue(
        message.endsWith(
            "12 MB of memory. Have it work on less, or give the brokers more SKEP_MEMORY"),
        message);
    assertInstanceOf(Evaluation.Value.class, onLarger);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{s: string join(for i in 1..1000 return \"xxxxxxxxxx\"), r: for i in 1..9000 return s}.r",
        "count(for i in 1..100000 return function(x) x + i)",
      })
  void shouldCountRepeatedTextsAndFunctionsOnAnyHeap(String expression) throws Exception {
    // when
    var evaluation = Feel.parse(expression).evaluate(Scope.of("{}").onHeap(740));

    // then
    String message = assertInstanceOf(Evaluation.Failure.class, evaluation).message();
    assertTrue(message.endsWith("its values take more than 64 MB of memory"), message);
  }

  @Test
  @Timeout(120)
  void shouldHaveLargeEvaluationsWaitForRoomButNotSmallOnes() throws Exception {
    // given others take all room
    var small = Feel.parse("count(for i in 1..100 return i)");
    var large = Feel.parse("count(for i in 1..1000000 return i)");
    var result = new FutureTask<>(() -> large.evaluate(Scope.of("{}").onHeap(68)));
    int places = LargeEvaluations.PLACES.drainPermits();

    // when
    try {
      new Thread(result).start();
      Await.within(Duration.ofMinutes(2))
          .every(1)
          .until(
              "the evaluation to wait or end",
              () -> LargeEvaluations.PLACES.hasQueuedThreads() || result.isDone());

      // then
      assertInstanceOf(Evaluation.Value.class, small.evaluate(Scope.of("{}")));
      assertFalse(result.isDone());
    } finally {
      LargeEvaluations.PLACES.release(places);
    }
    assertInstanceOf(Evaluation.Failure.class, result.get());
    assertEquals(places, LargeEvaluations.PLACES.availablePermits());
  }

  @Test
  void shouldKeepTheBeginningOfALongWarning() throws Exception {
    // given
    var scope = Scope.of("{\"s\":\"%s\"}".formatted("x".repeat(50_000))).onHeap(740);

    // when
    String warning = Feel.parse("s - 1").evaluate(scope).warnings().getFirst();

    // then
    assertTrue(warning.length() < 10_100 && warning.endsWith("xxx..."), warning);
  }

  @Test
  @Tag("slow")
  void shouldNameTheExceededLimit() throws Exception {
    assertEquals(
        "failed to evaluate expression 'count(for i in 1..20000000 return i)': "
            + "its values take more than 64 MB of memory",
        failure("count(for i in 1..20000000 return i)"));
    assertEquals(
        "failed to evaluate expression 'some x in 1..9999999 satisfies x < 0': "
            + "it takes more than 3000000 steps",
        failure("some x in 1..9999999 satisfies x < 0"));
  }

  private static String failure(String expression) throws FeelSyntaxException {
    return assertInstanceOf(
            Evaluation.Failure.class, Feel.parse(expression).evaluate(Scope.of("{}")))
        .message();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "count(for i in 1..500000 return i)",
        "{o: {f: function(o, n) if n = 0 then 0 else 1 + o.f(o, n - 1)}, r: o.f(o, 800)}.r",
        "matches(letters, \"^(a|b)*$\")",
        "matches(letters, \"^(a|b)*$\", \"i\")",
        "matches(letters, \"^(.*,){11}P\")",
        "count(split(letters, \"(a|b){10}\"))",
        "string length(replace(letters, \"(a|b)+\", \"$1\"))",
        "count(distinct values(concatenate(words, words)))",
        "count(sort(digits, function(a, b) a > b))",
        "sum(order.items.price)",
        "every i in 1..10000 satisfies order.items[i].price > 0",
        "count(digits[item > 5])",
        "deep = deep"
      })
  @Tag("slow")
  void shouldGiveTheSameOnEveryStack(String expression) throws Exception {
    // given
    var parsed = Feel.parse(expression);
    var found = new ArrayList<String>();

    // when
    for (int kilobytes : new int[] {1_024, 16_384}) {
      var thread =
          new Thread(
              null,
              () -> {
                long[] steps = {0};
                var scope = Scope.of(VARIABLES, 7, count -> steps[0] += count);
                var value = (Evaluation.Value) parsed.evaluate(scope);
                found.add(new String(value.json(), UTF_8) + " in " + steps[0] + " steps");
              },
              "stack",
              kilobytes * 1_024L);
      thread.start();
      thread.join();
    }

    // then
    assertEquals(2, found.size());
    assertEquals(found.getFirst(), found.getLast());
  }

  @Test
  void shouldNotChargeTheTurnForAnAttemptThatOverflowedTheStack() {
    // given
    long[] steps = {0};
    var scope = new TurnScope(Scope.of("{}", 7, count -> steps[0] += count));
    var runs = new AtomicInteger();

    // when
    Evaluator.run(
        scope,
        () -> {
          Budget.current().spend(10);
          if (runs.incrementAndGet() == 1) throw new StackOverflowError();
          return null;
        });

    // then
    assertEquals(2, runs.get());
    assertEquals(10, steps[0]);
  }

  @Test
  void shouldReportItsStepsToTheTurn() throws Exception {
    // given
    long[] steps = {0};
    var scope = Scope.of("{}", 7, count -> steps[0] += count);

    // when
    Feel.parse("every x in 1..1000 satisfies x > 0").evaluate(scope);

    // then
    assertTrue(steps[0] > 2_000 && steps[0] < 10_000, "steps: " + steps[0]);
  }

  @Test
  @Tag("slow")
  void shouldStartEachEvaluationWithAFullBudget() throws Exception {
    // given
    var expression = Feel.parse("every x in 1..500000 satisfies x > 0");

    for (int i = 0; i < 5; i++) {
      // when
      var evaluation = expression.evaluate(Scope.of("{}"));

      // then
      assertInstanceOf(Evaluation.Value.class, evaluation);
    }
  }
}
