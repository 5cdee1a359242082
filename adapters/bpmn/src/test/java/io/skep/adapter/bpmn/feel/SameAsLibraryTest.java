package io.skep.adapter.bpmn.feel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.bpmn.feel.syntax.FeelSyntaxException;
import java.lang.management.ManagementFactory;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.camunda.feel.api.EvaluationResult;
import org.camunda.feel.context.FunctionProvider.EmptyFunctionProvider$;
import org.camunda.feel.context.VariableProvider.EmptyVariableProvider$;
import org.camunda.feel.impl.interpreter.EvalContext;
import org.camunda.feel.syntaxtree.ParsedExpression;
import org.camunda.feel.syntaxtree.Val;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Logs replay only if [NestedScope], [Shortcuts], [Filters] and [FilterKeys] change nothing but
/// the speed. In a scope of the library's own class, the interpreter leaves their work to the
/// library.
final class SameAsLibraryTest {
  private static final CountedEngine OURS = new CountedEngine(Evaluator.VALUES, NestedScope::new);

  private static final CountedEngine LIBRARY =
      new CountedEngine(
          Evaluator.VALUES,
          (values, names, warnings) ->
              new EvalContext(
                      values,
                      EmptyVariableProvider$.MODULE$,
                      EmptyFunctionProvider$.MODULE$,
                      warnings)
                  .merge(names));

  /// The first one, that of release 0.5, and the one with the standard's rules.
  private static final int[] LOGIC_VERSIONS = {1, 17, 18};

  private static final long SEED = Long.getLong("seed", Long.getLong("firstSeed", 1));
  private static final int CASES = Integer.getInteger("cases", 200);

  /// `E` stands for any expression, `C` a condition, `L` a list and `N` a name or a literal.
  private static final Pattern PLACE = Pattern.compile("\\b[ECLN]\\b");

  private static final String[] NAMES = {
    "id",
    "id",
    "item.id",
    "item.id",
    "a.id",
    "a.id",
    "a.name",
    "name",
    "item.name",
    "item",
    "a",
    "ok",
    "item.ok",
    "x",
    "missing",
    "item.missing",
    "sub.id",
    "a.sub.id",
    "date(2026, 1, 2).year",
    "partial",
    "1",
    "2",
    "-1",
    "\"b\"",
    "\"_\"",
    "null",
    "true",
    "false",
    "?",
    "@\"10:00:00@Europe/Berlin\""
  };

  private static final String[] LISTS = {
    "rows",
    "rows",
    "rows",
    "odd",
    "odd",
    "texts",
    "[]",
    "[E, E, E]",
    "L[C]",
    "L.sub",
    "N",
    "(for a in L return E)",
    "(for x in 1..3 return assert(x, C))",
    "[{id: E}, {id: 1, a: E}]",
    "(for x in 1..3 return if x = 2 then N else x)",
    "sort(L, function(a, item) C)"
  };

  private static final String[] CONDITIONS = {
    "N = N",
    "N = N",
    "N < N",
    "N >= N",
    "N != N",
    "(E) = (E)",
    "(C and C)",
    "(C or C)",
    "N",
    "(N in (N, N))",
    "(N in [1..2])",
    "(N in (L))",
    "(N in (? > N))",
    "(N in [1, \"b\", 2.0])",
    "(some a in L satisfies C)",
    "not(C)",
    "assert(true, C)",
    "(every x in L, a in L satisfies C)",
    "(N between 1 and N)",
    "true"
  };

  private static final String[] EXPRESSIONS = {
    "N",
    "C",
    "L",
    "L[C]",
    "L[E]",
    "L[-1]",
    "L.id",
    "L.missing",
    "(E).id",
    "(E) + (E)",
    "count(L)",
    "(if C then E else E)",
    "{a: E, id: E, a: E}",
    "{b: 1, x: E, c: 3, d: x, e: 5, b: E, f: b}",
    "{count: function(a) E, x: count(E)}.x",
    "[{f: function(x) E}][f(N) = N]",
    "string(E)",
    "[function(x) x][item(C)]",
    "get entries({e: 1, d: E, c: 3, b: 4, a: 5, d: 6})",
    "juel(L[C])",
    "{f: function(x) if x > 2 then 0 else count(rows[id < x and f(x + 1) >= 0]), r: f(1)}.r"
  };

  private static final String[] LOOPS = {
    "E",
    "for a in L return E",
    "for a in rows return L[C]",
    "for a in odd return rows[id = a.id and C]",
    "for a in rows return odd[a.id <= item.id and C and C]",
    "for a in odd, id in [1, \"b\"] return odd[id = a.id]",
    "for a in rows, x in [rows, odd, odd, odd] return x[name > a.name]",
    "for x in 1..4, a in odd return odd[N = N]",
    "[for x in 1..101 return missing, for a in L return E]",
    "[for x in 1..101 return missing, for a in odd return [rows[C], a.id in (E)]]"
  };

  private static final String[] VALUES = {
    "1",
    "2",
    "2.0",
    "3",
    "\"b\"",
    "\"_\"",
    "\"\uffff\"",
    "\"\ud83d\ude00\"",
    "null",
    "true",
    "{\"id\":1}",
    "[1,{\"id\":2}]",
    "{}"
  };

  private final SplittableRandom random = new SplittableRandom(SEED);

  @Test
  void shouldGiveSameResultsWarningsAndChargesForRandomExpressions() throws FeelSyntaxException {
    int succeeded = 0;
    for (int i = 0; i < CASES; i++) {
      // given
      String text = expand(pick(LOOPS), 3);
      var expression = EmbeddedFeel.parse(text, text);
      String variables = variables();
      int heap = random.nextBoolean() ? 64 : 1024;

      for (int logic : LOGIC_VERSIONS) {
        // when
        var whole = new Case(expression, variables, logic, heap, Budget.STEPS);
        Outcome outcome = assertSame(whole);

        // then also where the steps run out
        assertSame(new Case(expression, variables, logic, heap, random.nextLong(outcome.steps)));
        if (outcome.result.startsWith("value")) succeeded++;
      }
    }
    assertTrue(succeeded > CASES, "only %d evaluations gave a value".formatted(succeeded));
  }

  @ParameterizedTest
  @ValueSource(ints = {17, 18})
  void shouldEndLookupAtSameStepForEveryBudget(int logic) throws FeelSyntaxException {
    String text = "for a in rows return rows[item.id = a.id and ok]";
    var expression = EmbeddedFeel.parse(text, text);
    String variables = "{\"rows\":%s}".formatted(rows(6));
    for (int steps = 0; steps < 250; steps++)
      assertSame(new Case(expression, variables, logic, 1024, steps));
  }

  /// Allocations stand for the time, which depends on the machine.
  @ParameterizedTest
  @ValueSource(ints = {17, 18})
  void shouldRejectItemsOfRepeatedLookupWithoutAllocating(int logic) throws FeelSyntaxException {
    // given
    int count = 500;
    var expression = Feel.parse("count(for a in rows return rows[item.id = a.id])");
    var scope = Scope.of("{\"rows\":%s}".formatted(rows(count))).logic(logic);
    var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    expression.evaluate(scope);

    // when
    long before = threads.getCurrentThreadAllocatedBytes();
    expression.evaluate(scope);
    long bytes = threads.getCurrentThreadAllocatedBytes() - before;

    // then
    assertTrue(bytes < 16L * count * count, bytes + " bytes");
  }

  /// @param steps what is left of the budget when the evaluation begins
  private record Case(
      ParsedExpression expression, String variables, int logic, int heapMegabytes, long steps) {}

  /// @param heldBytes what values take at the end
  /// @param freeBytes what further values could take, which also shows what was read
  private record Outcome(
      String result, String warnings, long steps, long heldBytes, long freeBytes) {}

  private static Outcome assertSame(Case given) {
    Outcome expected = evaluate(LIBRARY, given);
    assertEquals(
        expected,
        evaluate(OURS, given),
        () ->
            "-Dseed=%d: %s with %s, logic %d, %d steps"
                .formatted(
                    SEED, given.expression.text(), given.variables, given.logic, given.steps));
    return expected;
  }

  private static Outcome evaluate(CountedEngine engine, Case given) {
    var context = Scope.of(given.variables).logic(given.logic).onHeap(given.heapMegabytes);
    var scope = new TurnScope(context);
    var place = new LargeEvaluations.Place();
    var budget = new Budget(false, scope.limits(), place);
    Budget around = budget.begin();
    String result;
    String warnings = "";
    try {
      budget.spend(Budget.STEPS - given.steps);
      EvaluationResult evaluated = engine.evaluate(given.expression, scope);
      warnings = evaluated.suppressedFailures().mkString("\n");
      result =
          evaluated.isFailure()
              ? evaluated.failure().message()
              : describe((Val) evaluated.result(), context);
    } catch (Budget.ExceededError e) {
      result = e.getMessage();
    } finally {
      Budget.restore(around);
      place.leave();
    }
    return new Outcome(
        result, warnings, given.steps - budget.stepsLeft(), budget.held(), freeBytes(budget));
  }

  private static String describe(Val value, Scope context) {
    return "value %s %s".formatted(new String(ValueWriter.write(value, context), UTF_8), value);
  }

  private static long freeBytes(Budget budget) {
    if (budget.exceeded() != null) return 0;
    long fits = 0;
    for (long more = 1L << 32; more > 0; more >>= 1) if (budget.canHold(fits + more)) fits += more;
    return fits;
  }

  private String expand(String form, int depth) {
    return PLACE.matcher(form).replaceAll(place -> expand(choose(place.group(), depth), depth - 1));
  }

  private String choose(String place, int depth) {
    return switch (place) {
      case "E" -> depth > 0 ? pick(EXPRESSIONS) : "N";
      case "C" -> depth > 0 ? pick(CONDITIONS) : "N = N";
      case "L" -> depth > 0 ? "(%s)".formatted(pick(LISTS)) : "rows";
      default -> pick(NAMES);
    };
  }

  private String variables() {
    String odd =
        IntStream.range(0, random.nextInt(8))
            .mapToObj(_ -> oddItem())
            .collect(joining(",", "[", "]"));
    return "{\"rows\":%s,\"odd\":%s,\"texts\":[\"_\",\"b\",\"_\"],\"x\":2,\"a\":%s}"
        .formatted(rows(2 + random.nextInt(5)), odd, oddItem());
  }

  /// Mostly an object, whose members may be missing, of any type, or hide the names around it.
  private String oddItem() {
    if (random.nextInt(8) == 0) return pick(VALUES);
    var members = new StringJoiner(",", "{", "}");
    for (String name : new String[] {"id", "name"})
      if (random.nextInt(5) > 0)
        members.add("\"%s\":%s".formatted(name, VALUES[random.nextInt(8)]));
    for (String name : new String[] {"a", "item", "x", "ok", "sub"})
      if (random.nextInt(5) == 0)
        members.add(
            "\"%s\":%s".formatted(name, random.nextBoolean() ? "{\"id\":2}" : pick(VALUES)));
    return members.toString();
  }

  private static String rows(int count) {
    return IntStream.range(0, count)
        .mapToObj(
            i ->
                "{\"id\":%d,\"name\":\"%c\",\"ok\":%b,\"sub\":{\"id\":%d}}"
                    .formatted(i, 'a' + i % 3, i % 2 == 0, i / 2))
        .collect(joining(",", "[", "]"));
  }

  private String pick(String[] choices) {
    return choices[random.nextInt(choices.length)];
  }
}
