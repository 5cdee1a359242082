package io.skep.devtools.scenario;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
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
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Files in the format of Camunda Process Test. [ScenariosTest] runs the one that passes.
class TestCasesTest {
  private static final Path VALID = ScenariosTest.SHOP.resolve("camunda/shop.test.json");
  private static final long FIRST_SEED = Seeds.first();
  private static final int SEEDS = Integer.getInteger("seeds", 200);
  private static final TestRunner RUNNER = new TestRunner(ToolShell.READER);
  private static final Pattern KEY = Pattern.compile("\"(\\w+)\": ");
  private static final Pattern VALUE = Pattern.compile("\": (\"[^\"]*\"|true|false|\\d+)");

  /// Leaves the instance at the task `charge`.
  private static final String CREATE =
      "{type: CREATE_PROCESS_INSTANCE, processDefinitionSelector: {processDefinitionId: shop}, variables: {amount: 1}}";

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ASSERT_PROCESS_INSTANCE, $P, state: IS_COMPLETED | to be completed, but it is active
          ASSERT_PROCESS_INSTANCE, $P, hasActiveIncidents: true | Expected an incident, but there is none
          ASSERT_PROCESS_INSTANCE, processInstanceSelector: {processDefinitionId: delivery} | of the process 'delivery', but none has started
          ASSERT_ELEMENT_INSTANCES, $P, state: IS_ACTIVE, elementSelectors: [{elementId: charge}, {elementId: rate}] | to be active, but the active elements are: charge
          ASSERT_ELEMENT_INSTANCES, $P, state: IS_COMPLETED, elementSelectors: [{elementId: charge}] | the completed elements are: ordered, rate, is-risky
          ASSERT_ELEMENT_INSTANCES, $P, state: IS_TERMINATED, elementSelectors: [{elementId: rate}] | the terminated elements are: none
          ASSERT_ELEMENT_INSTANCES, $P, state: IS_NOT_ACTIVE, elementSelectors: [{elementId: charge}] | 'charge' to be not active
          ASSERT_ELEMENT_INSTANCES, $P, state: IS_NOT_ACTIVATED, elementSelectors: [{elementId: rate}] | 'rate' to be not activated
          ASSERT_ELEMENT_INSTANCES, $P, state: IS_NOT_ACTIVATED, elementSelectors: [{elementId: reveiw}] | Did you mean 'review'?
          ASSERT_ELEMENT_INSTANCES, $P, state: IS_NOT_ACTIVATED, elementSelectors: [{elementId: drive}] | 'shop' to have the element 'drive'
          ASSERT_ELEMENT_INSTANCES, $P, state: IS_ACTIVE, elementSelectors: [{elementId: charge, elementName: Pay}] | to have the element 'charge', 'Pay'
          ASSERT_ELEMENT_INSTANCES, $P, state: IS_COMPLETED_IN_ORDER, elementSelectors: [{elementId: rate}, {elementId: ordered}] | to be completed in order
          CREATE_PROCESS_INSTANCE, processDefinitionSelector: {processDefinitionId: support}, startInstructions: [{elementId: help}, {elementId: escalate}]}, {type: ASSERT_ELEMENT_INSTANCES, processInstanceSelector: {processDefinitionId: support}, state: IS_ACTIVE_EXACTLY, elementSelectors: [{elementId: help}] | to be active exactly
          ASSERT_ELEMENT_INSTANCE, $P, state: IS_COMPLETED, elementSelector: {elementId: rate}, amount: 2 | to be completed 2 times
          ASSERT_VARIABLES, $P, variables: {amount: 2} | amount: expected 2, but was 1
          ASSERT_VARIABLES, $P, variables: {missing: null} | the variables 'missing', but they are not set
          COMPLETE_JOB, jobSelector: {jobType: charge} | Expected a job for 'charge', but there is none
          COMPLETE_JOB, jobSelector: {elementId: charge, jobType: mail} | Expected a job for 'charge', 'mail', but there is none
          COMPLETE_JOB, jobSelector: {elementId: charge, processDefinitionId: delivery} | but there is none
          COMPLETE_USER_TASK, userTaskSelector: {elementId: charge} | Expected a user task for 'charge'
          COMPLETE_JOB_USER_TASK_LISTENER, jobSelector: {elementId: charge} | Expected the job of a task listener
          COMPLETE_JOB_AD_HOC_SUB_PROCESS, jobSelector: {elementId: charge} | Expected the job of an ad-hoc sub-process
          CORRELATE_MESSAGE, name: paid, correlationKey: o-1 | to wait for the message 'paid'
          MOCK_JOB_WORKER_COMPLETE_JOB, jobType: paymnet | Did you mean 'payment'?
          MOCK_JOB_WORKER_COMPLETE_JOB, jobType: charge | the job type 'charge', but none does
          COMPLETE_JOB, jobSelector: {jobType: Activity_1} | Expected a job for 'Activity_1'
          MOCK_CHILD_PROCESS, processDefinitionId: delivery | before the first action
          ASSERT_DECISION | 'ASSERT_DECISION' is not supported
          COMPLETE_JOBS | Did you mean 'COMPLETE_JOB'?
          COMPLETE_JOB, jobSelector: {} | a map with one of jobType, elementId, processDefinitionId, but it is an empty map
          COMPLETE_JOB, jobSelector: {jobType: payment}, useExampleData: true | example data is not supported
          CREATE_PROCESS_INSTANCE, runtimeInstructions: [] | Unknown key 'runtimeInstructions'
          ASSERT_VARIABLES, $P | Add the key 'variables'
          ASSERT_ELEMENT_INSTANCES, $P, state: IS_ACTIVE, elementSelectors: [] | at least one item
          PUBLISH_MESSAGE, name: paid, messageId: a}, {type: PUBLISH_MESSAGE, name: paid, messageId: a | duplicate messages are not supported
          """)
  void shouldNotPass(String instruction, String expected) throws IOException {
    Files.writeString(
        folder.resolve("a.test.json"),
        "{models: '%s', testCases: [{name: a, instructions: [%s, {type: %s}]}]}"
            .formatted(
                ScenariosTest.SHOP.toAbsolutePath(),
                CREATE,
                instruction.replace("$P", "processInstanceSelector: {processDefinitionId: shop}")));

    String report = ScenariosTest.report(RUNNER.run(List.of(folder)));

    assertTrue(report.contains(expected) && report.contains("0 passed"), report);
  }

  @Test
  void shouldNotGiveAJobToAWorkerWhoseTypeIsOnlyTheIdOfItsElement() throws IOException {
    // given
    String model = Files.readString(ScenariosTest.SHOP.resolve("shop.bpmn"));
    Files.writeString(folder.resolve("shop.bpmn"), model.replace("\"payment\"", "\"=method\""));
    Files.writeString(
        folder.resolve("a.test.json"),
        """
        {testCases: [{name: a, instructions: [
          {type: MOCK_JOB_WORKER_COMPLETE_JOB, jobType: charge},
          {type: CREATE_PROCESS_INSTANCE, processDefinitionSelector: {processDefinitionId: shop},
            variables: {amount: 1, items: [], method: card}, startInstructions: [{elementId: charge}]},
          {type: ASSERT_ELEMENT_INSTANCE, processInstanceSelector: {processDefinitionId: shop},
            elementSelector: {elementId: charge}, state: IS_COMPLETED}]}]}
        """);

    // when
    String report = ScenariosTest.report(RUNNER.run(List.of(folder)));

    // then
    assertTrue(report.contains("Expected 'charge' to be completed once"), report);
  }

  @Test
  void shouldFindModelsInTheProjectButNotOutsideIt() throws IOException {
    // given
    Path tests = Files.createDirectories(folder.resolve("src/test"));
    Path main = Files.createDirectories(folder.resolve("src/main"));
    Files.copy(VALID, tests.resolve("a.test.json"));
    Files.writeString(tests.resolve("other.form"), "{\"id\": \"other\"}");
    for (String name : List.of("shop.bpmn", "desk.bpmn", "risk.dmn"))
      Files.copy(ScenariosTest.SHOP.resolve(name), main.resolve(name));

    // when
    String inProject = ScenariosTest.report(RUNNER.run(List.of(folder)));
    String inTests = ScenariosTest.report(RUNNER.run(List.of(tests)));

    // then
    assertEquals("5 passed, 0 failed\n", inProject);
    assertTrue(inTests.contains("Expected a model of the process 'shop'"), inTests);
  }

  @Test
  void shouldHonorOrRefuseEveryChangedKeyAndValue() throws IOException {
    List<String> pool = instructions();
    for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
      // given
      var random = new SplittableRandom(seed);
      String instruction = pool.get(random.nextInt(pool.size()));
      List<MatchResult> places =
          (random.nextBoolean() ? KEY : VALUE).matcher(instruction).results().toList();
      MatchResult place = places.get(random.nextInt(places.size()));

      // when
      String changed =
          instruction.substring(0, place.start(1))
              + other(place.group(1))
              + instruction.substring(place.end(1));

      // then
      String context = "-DfirstSeed=%d: %s".formatted(seed, changed);
      String original = assertDoesNotThrow(() -> translated(instruction), context);
      try {
        assertNotEquals(original, translated(changed), context);
      } catch (MalformedScenario e) {
        assertEquals(2, e.line(), context);
      }
      String extended = instruction.replaceFirst("\\{", "{\"unknown\": 1, ");
      assertThrows(MalformedScenario.class, () -> translated(extended), context);
    }
  }

  @Test
  void shouldRunOrRefuseRandomAndDamagedTestCases() throws IOException {
    List<String> pool = instructions();
    var reader = new ParsedModels(ToolShell.READER);
    var models = new ArrayList<Resource>();
    for (String name : List.of("shop.bpmn", "desk.bpmn", "risk.dmn"))
      models.add(ScenarioReaderTest.model(name));
    for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
      var random = new SplittableRandom(seed);
      int from = random.nextInt(pool.size());
      String whole =
          file(
              pool.stream()
                  .skip(from)
                  .limit(12)
                  .filter(_ -> random.nextInt(5) > 0)
                  .collect(joining(",\n")));
      String text = random.nextBoolean() ? whole : ScenarioReaderTest.damaged(whole, random);
      String context = "-DfirstSeed=" + seed;
      assertDoesNotThrow(
          () -> {
            try {
              for (Scenario scenario : ScenarioReader.read(text).scenarios())
                new ScenarioRun(scenario, reader, models, (_, _) -> "").run();
            } catch (MalformedScenario e) {
              assertTrue(e.line() >= 1 && e.line() <= text.lines().count() + 1, context);
              assertTrue(e.line() >= 1 && !e.getMessage().isBlank(), context);
            }
          },
          context);
    }
  }

  private static List<String> instructions() throws IOException {
    return Files.readAllLines(VALID).stream()
        .map(String::strip)
        .filter(line -> line.startsWith("{\"type\""))
        .map(line -> line.replaceFirst(",$", ""))
        .toList();
  }

  private static String other(String text) {
    if (text.equals("true") || text.equals("false"))
      return String.valueOf(!Boolean.parseBoolean(text));
    return text.endsWith("\"") ? text.substring(0, text.length() - 1) + "1\"" : text + "1";
  }

  private static String file(String instructions) {
    return "{\"testCases\": [{\"name\": \"a\", \"instructions\": [\n" + instructions + "]}]}";
  }

  private static String translated(String instruction) {
    return ScenarioReaderTest.withoutLines(
        ScenarioReader.read(file(instruction)).scenarios().getFirst());
  }
}
