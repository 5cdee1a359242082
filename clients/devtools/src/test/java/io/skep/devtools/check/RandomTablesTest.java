package io.skep.devtools.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.devtools.ToolShell;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.expression.DecisionModel;
import io.skep.domain.expression.DecisionOutcome;
import io.skep.domain.expression.DecisionOutline.Fault;
import io.skep.domain.expression.DecisionOutline.Kind;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.expression.ProcessReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Compares the analysis of random tables with their evaluation, for all inputs of a small domain.
class RandomTablesTest {
  private static final Pattern VALUE = Pattern.compile("\\b([nsb]) = (\"\\w+\"|-?[\\w.]*\\w)");
  private static final Pattern ROW = Pattern.compile("(?:Rows|because row) (\\d)");
  private static final String HEADER = "n:number:[-1..3] | s:string:\"a\",\"b\",\"c\" | b => r";

  private static final List<Map<String, String>> DECLARED =
      inputs(
          List.of("-1", "0", "1", "2", "3"),
          List.of("\"a\"", "\"b\"", "\"c\""),
          List.of("true", "false"));
  private static final List<Map<String, String>> OTHERS =
      inputs(
          List.of("-2", "0.5", "1", "1.5", "null"),
          List.of("\"a\"", "\"z\"", "null"),
          List.of("true", "null"));

  private record Variables(Map<String, String> values) implements EvaluationContext {
    @Override
    public byte[] variable(String name) {
      return values.getOrDefault(name, "1").getBytes(UTF_8);
    }

    @Override
    public long nowMs() {
      return 0;
    }

    @Override
    public long nextRandom() {
      return 0;
    }
  }

  @Test
  void shouldAgreeWithTheEvaluation() {
    var seen = new TreeSet<String>();
    long first = Long.getLong("seed", 1);
    for (long seed = first; seed < first + Integer.getInteger("tables", 120); seed++) {
      var random = new Random(seed);
      boolean isLiteral = random.nextInt(4) > 0;
      String[] rows =
          IntStream.rangeClosed(1, 2 + random.nextInt(5))
              .mapToObj(number -> row(random, isLiteral) + " => " + number)
              .toArray(String[]::new);
      compare(rows, isLiteral, "seed %d: %s".formatted(seed, List.of(rows)), seen);
    }
    assertEquals(Set.of("complete", "gap", "hidden", "overlap"), seen);
  }

  private static void compare(String[] rows, boolean isLiteral, String about, Set<String> seen) {
    Resource collecting = TableText.table("COLLECT", HEADER, rows);
    DecisionModel model =
        ((ProcessReader.Decisions) ToolShell.READER.read("rate.dmn", collecting.content())).model();
    List<List<Integer>> declared = DECLARED.stream().map(each -> matches(model, each)).toList();

    var overlapping = new TreeSet<Integer>();
    boolean hasGap = false;
    for (Fault fault : faults("UNIQUE", rows)) {
      List<Integer> matched = matches(model, exampleOf(fault));
      if (fault.kind() == Kind.GAP) {
        assertEquals(List.of(), matched, about + fault);
        hasGap = true;
      } else if (fault.kind() == Kind.OVERLAP) {
        assertTrue(matched.containsAll(List.of(earlierRow(fault), rowOf(fault))), about + fault);
        overlapping.add(rowOf(fault));
        seen.add("overlap");
      }
    }
    seen.add(hasGap ? "gap" : "complete");
    if (isLiteral) {
      var expected = new TreeSet<Integer>();
      for (List<Integer> matched : declared) matched.stream().skip(1).forEach(expected::add);
      assertEquals(expected, overlapping, about);
      assertEquals(declared.contains(List.of()), hasGap, about);
    }

    for (Fault fault : faults("FIRST", rows)) {
      if (fault.kind() != Kind.OVERLAP) continue;
      seen.add("hidden");
      var all = new ArrayList<>(declared);
      OTHERS.forEach(each -> all.add(matches(model, each)));
      for (List<Integer> matched : all)
        assertFalse(
            matched.contains(rowOf(fault)) && !matched.contains(earlierRow(fault)), about + fault);
    }
  }

  private static List<Fault> faults(String policy, String[] rows) {
    return ToolShell.READER.outline(TableText.table(policy, HEADER, rows)).faults();
  }

  private static int rowOf(Fault fault) {
    return Integer.parseInt(fault.elementId().substring(1));
  }

  private static int earlierRow(Fault fault) {
    return Integer.parseInt(ROW.matcher(fault.text()).results().findFirst().orElseThrow().group(1));
  }

  /// An input that the example leaves out can have any value.
  private static Map<String, String> exampleOf(Fault fault) {
    var values =
        new HashMap<>(DECLARED.get(Math.floorMod(fault.text().hashCode(), DECLARED.size())));
    for (Matcher value = VALUE.matcher(fault.text()); value.find(); )
      values.put(value.group(1), value.group(2));
    return values;
  }

  private static List<Integer> matches(DecisionModel model, Map<String, String> input) {
    var outcome = (DecisionOutcome.Decided) model.evaluate("rate", new Variables(input));
    return new String(outcome.output(), UTF_8)
        .chars()
        .filter(Character::isDigit)
        .mapToObj(Character::getNumericValue)
        .toList();
  }

  private static String row(Random random, boolean isLiteral) {
    int x = random.nextInt(5) - 1;
    int y = random.nextInt(5) - 1;
    String number =
        pick(
            random,
            "-",
            "X",
            "X, Y",
            "< X",
            "<= X",
            "> X",
            ">= X",
            "[X..Y]",
            "(X..Y]",
            "]X..Y[",
            "not(X)",
            "not(< X, Y)",
            "not([X..Y))");
    if (!isLiteral && random.nextBoolean())
      number = pick(random, "< limit", "? > X", "null", "X, null", "[X, Y]", "not(null)", "n > X");
    return "%s | %s | %s"
        .formatted(
            number.replace("X", String.valueOf(x)).replace("Y", String.valueOf(y)),
            pick(
                random,
                "-",
                "",
                "\"a\"",
                "\"b\"",
                "\"a\", \"c\"",
                "not(\"a\")",
                "not(\"b\", \"c\")"),
            pick(random, "-", "-", "-", "true", "false", "not(true)", "true, false"));
  }

  private static String pick(Random random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private static List<Map<String, String>> inputs(
      List<String> numbers, List<String> strings, List<String> booleans) {
    var inputs = new ArrayList<Map<String, String>>();
    for (String n : numbers)
      for (String s : strings) for (String b : booleans) inputs.add(Map.of("n", n, "s", s, "b", b));
    return inputs;
  }
}
