package io.skep.devtools.scenario;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.analysis.sandbox.ParsedModels;
import io.skep.analysis.scenario.Scenario;
import io.skep.analysis.scenario.ScenarioRun;
import io.skep.devtools.ToolShell;
import io.skep.domain.Seeds;
import io.skep.domain.engine.process.deployment.Resource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.snakeyaml.engine.v2.api.LoadSettings;

class ScenarioReaderTest {
  private static final Path VALID = ScenariosTest.SHOP.resolve("shop.test.yaml");
  private static final long FIRST_SEED = Seeds.first();
  private static final int SEEDS = Integer.getInteger("seeds", 150);
  private static final List<String> PIECES =
      List.of(
          "",
          " ",
          "\n",
          "\t",
          ":",
          ": ",
          "- ",
          "[",
          "]",
          "{",
          "}",
          ",",
          "\"",
          "'",
          "#",
          "&a ",
          "*a",
          "<<: ",
          "!!int ",
          "!x ",
          "|",
          "? ",
          "---\n",
          "null",
          "true",
          "-1",
          "0x1F",
          "1e999",
          ".nan",
          "99999999999999999999999",
          "\"\\U99999999\"",
          "\"\\ud800\"",
          "\u0001",
          "😀",
          "...",
          "[]");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          `` | 1 | The file is empty
          - a | 1 | the file must be a map of keys and values, but it is a list
          name: a | 1 | Add the key 'process'
          process: p;step: [] | 2 | Did you mean 'steps'?
          process: p;process: q | 2 | 'process' is also on line 1
          process: p;---;process: q | 3 | a second YAML document
          process: p;variables: {a: 1;steps: [] | 3 | (while parsing a flow mapping from line 2)
          process: p;variables: {amount:100} | 2 | a space after the colon in 'amount:100'
          process: p;workers:;  *: complete | 3 | Put "*" in quotes
          process: p;variables: [1] | 2 | 'variables' must be a map
          process: p;variables:;  zip: 01234 | 3 | 'zip' must be a number in JSON's notation, or a text in quotes
          process: p;variables: &v;  a: *v | 3 | levels of nesting
          process: p;time: yesterday | 2 | such as 2026-03-02
          process: p;steps:;- complete: a;  wait: 1s | 4 | two actions, 'complete' and 'wait'
          process: p;steps:;- compleet: a | 3 | Did you mean 'complete'?
          process: p;steps:;- complete: | 3 | 'complete' must be a text, but it has no value
          process: p;steps:;- complete: a;  varaibles: {} | 4 | Did you mean 'variables'?
          process: p;steps:;- throw: a | 3 | Add the key 'error'
          process: p;steps:;- wait: 5 | 3 | a duration such as 30s
          process: p;steps:;- fail: a;  retries: -1 | 4 | a whole number of 0 or more
          process: p;steps:;- expect:;  state: active | 4 | Unknown key 'state'
          process: p;expect: | 2 | under 'expect'
          process: p;expect: {state: done} | 2 | one of active, completed, terminated, but it is 'done'
          process: p;workers:;  a: {paid: true} | 3 | Unknown key 'paid'. Use one of variables,
          process: p;workers:;  a: [] | 3 | it is an empty list
          process: p;variables: {a: !include a.json} | 2 | reads '!include' as a tag
          process: p;workers: {a: {result: {deniedReason: x}}} | 2 | Add 'denied' next to 'deniedReason'
          process: p;scenarios: [] | 2 | a list of scenarios
          process: p;scenarios:;- name: a;- name: a | 4 | 'a' is also on line 3
          """)
  void shouldNameTheLineAndTheCause(String lines, int line, String cause) {
    var error =
        assertThrows(MalformedScenario.class, () -> ScenarioReader.read(lines.replace(';', '\n')));

    assertTrue(error.getMessage().contains(cause), error.getMessage());
    assertEquals(line, error.line());
  }

  @Test
  @Tag("slow")
  void shouldRefuseDeepNestingAndExpandingAliases() {
    var aliases = new StringBuilder("a0: &a0 [1, 1]\n");
    for (int i = 1; i < 40; i++) aliases.append("a%d: &a%1$d [*a%d, *a%2$d]\n".formatted(i, i - 1));

    for (String text : List.of("a:\n" + "- ".repeat(20_000), aliases.toString())) {
      var error = assertThrows(MalformedScenario.class, () -> ScenarioReader.read(text));
      assertTrue(
          error.getMessage().matches("(The file has more than|Use at most) .*"),
          error.getMessage());
    }
  }

  @Test
  void shouldCountTheBytesThatAliasesStandFor() {
    String text = "x".repeat(100_000);

    for (String value : List.of(text, "[" + text + "]", "{? " + text + " : 1}")) {
      String file =
          "process: p\nvariables:\n  a: &a %s\n  b: [%s1]".formatted(value, "*a, ".repeat(400));
      var error = assertThrows(MalformedScenario.class, () -> ScenarioReader.read(file));
      assertTrue(
          error.getMessage().startsWith("The file has more than 32 MiB"), error.getMessage());
      assertEquals(4, error.line());
    }
  }

  @Test
  void shouldStopReadingAtTheFirstValueTooMany() {
    String text = "a: &a [%s1]\nb: [%s1]\nc: }".formatted("1,".repeat(2_000), "*a,".repeat(1_000));

    var error = assertThrows(MalformedScenario.class, () -> ScenarioReader.read(text));

    assertTrue(
        error.getMessage().startsWith("The file has more than 2000000 values"), error.getMessage());
  }

  @Test
  void shouldRefuseWhatIsWithinTheLimitsButNotWithinTheHeap() {
    String text = "a: [" + "1,".repeat(5_000) + "1]";
    LoadSettings settings = LoadSettings.builder().build();

    YamlLimits.check(text, settings, 4 << 20);
    var error =
        assertThrows(MalformedScenario.class, () -> YamlLimits.check(text, settings, 1 << 20));

    assertTrue(error.getMessage().endsWith("increase SKEP_MEMORY"), error.getMessage());
  }

  @Test
  void shouldAcceptColonsInKeysAndAnEmptyLastDocument() {
    String text = "---\nprocess: p\nvariables: {local:a: 1, \"b\":2}\n---\n";

    Scenario scenario = ScenarioReader.read(text).scenarios().getFirst();

    assertEquals("{\"local:a\":1,\"b\":2}", scenario.start().variables().toString());
  }

  @Test
  void shouldReadAnchorsAndMergeKeys() {
    String text =
        "process: p\nvariables:\n  a: &a {x: 1.50, y: no}\n  c: ${HOME}\n  b: {<<: *a, x: ~}";

    Scenario scenario = ScenarioReader.read(text).scenarios().getFirst();

    String variables = scenario.start().variables().toString();
    assertTrue(variables.endsWith("\"b\":{\"x\":null,\"y\":\"no\"}}"), variables);
  }

  @Test
  @Tag("slow")
  void shouldRunOrRefuseEveryDamagedFile() throws IOException {
    String valid = Files.readString(VALID);
    var unchanged = new HashSet<String>();
    ScenarioReader.read(valid).scenarios().forEach(one -> unchanged.add(withoutLines(one)));
    var reader = new ParsedModels(ToolShell.READER);
    List<Resource> models = List.of(model("shop.bpmn"), model("risk.dmn"));
    for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
      String text = damaged(valid, new SplittableRandom(seed));
      String context = "-DfirstSeed=" + seed;
      assertDoesNotThrow(
          () -> {
            try {
              for (Scenario scenario : ScenarioReader.read(text).scenarios())
                if (!unchanged.contains(withoutLines(scenario)))
                  new ScenarioRun(scenario, reader, models, (_, _) -> "").run();
            } catch (MalformedScenario e) {
              assertTrue(e.line() >= 1 && e.line() <= text.lines().count() + 1, context);
              assertTrue(e.line() >= 1 && !e.getMessage().isBlank(), context);
            }
          },
          context);
    }
  }

  static String withoutLines(Scenario scenario) {
    return scenario.toString().replaceAll("line=\\d+", "");
  }

  static Resource model(String name) throws IOException {
    return new Resource(name, Files.readAllBytes(VALID.resolveSibling(name)));
  }

  /// Replaces a few characters, or a word, by a piece of YAML or by another word of the file.
  static String damaged(String text, SplittableRandom random) {
    String[] parts = random.nextBoolean() ? text.split("") : text.split("\\b");
    int at = random.nextInt(parts.length);
    parts[at] =
        random.nextBoolean()
            ? PIECES.get(random.nextInt(PIECES.size()))
            : parts[random.nextInt(parts.length)];
    return String.join("", parts);
  }
}
