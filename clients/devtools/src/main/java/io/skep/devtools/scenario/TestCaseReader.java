package io.skep.devtools.scenario;

import io.skep.analysis.scenario.Check;
import io.skep.analysis.scenario.Check.ElementsState;
import io.skep.analysis.scenario.Check.InstanceState;
import io.skep.analysis.scenario.Response;
import io.skep.analysis.scenario.Scenario;
import io.skep.analysis.scenario.Selector;
import io.skep.analysis.scenario.Selector.Kind;
import io.skep.analysis.scenario.Step;
import io.skep.analysis.scenario.Target;
import io.skep.cli.output.NearestName;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Translates a file in the JSON format of Camunda Process Test and Web Modeler into scenarios. The
/// format is that of Camunda's manual, "JSON test cases".
final class TestCaseReader {
  /// The default of Camunda's clients.
  private static final long TIME_TO_LIVE_MS = 3_600_000;

  /// The supported instructions with their properties.
  private static final Map<String, List<String>> INSTRUCTIONS = new TreeMap<>();

  static {
    """
    ASSERT_ELEMENT_INSTANCE processInstanceSelector elementSelector state amount
    ASSERT_ELEMENT_INSTANCES processInstanceSelector elementSelectors state
    ASSERT_PROCESS_INSTANCE processInstanceSelector state hasActiveIncidents
    ASSERT_VARIABLES processInstanceSelector variableNames variables
    BROADCAST_SIGNAL signalName variables
    COMPLETE_JOB jobSelector variables useExampleData
    COMPLETE_JOB_AD_HOC_SUB_PROCESS jobSelector variables activateElements cancelRemainingInstances completionConditionFulfilled
    COMPLETE_JOB_USER_TASK_LISTENER jobSelector denied deniedReason corrections
    COMPLETE_USER_TASK userTaskSelector variables useExampleData
    CORRELATE_MESSAGE name correlationKey variables
    CREATE_PROCESS_INSTANCE processDefinitionSelector variables startInstructions
    INCREASE_TIME duration
    MOCK_CHILD_PROCESS processDefinitionId variables
    MOCK_DMN_DECISION decisionDefinitionId variables
    MOCK_JOB_WORKER_COMPLETE_JOB jobType variables useExampleData
    MOCK_JOB_WORKER_THROW_BPMN_ERROR jobType errorCode errorMessage variables
    PUBLISH_MESSAGE name correlationKey variables timeToLive messageId
    RESOLVE_INCIDENT incidentSelector
    SET_TIME time
    THROW_BPMN_ERROR_FROM_JOB jobSelector errorCode errorMessage variables
    UPDATE_VARIABLES processInstanceSelector elementSelector variables
    """
        .lines()
        .map(line -> List.of(line.split(" ", -1)))
        .forEach(words -> INSTRUCTIONS.put(words.getFirst(), words.subList(1, words.size())));
  }

  private final Set<String> processIds;
  private final List<Step> steps = new ArrayList<>();
  private final Map<String, List<Response>> workers = new LinkedHashMap<>();
  private final Map<String, List<Response>> processes = new LinkedHashMap<>();
  private final Map<String, List<String>> decisions = new LinkedHashMap<>();
  private final Set<String> messageIds = new HashSet<>();
  private long timeMs = Scenario.DEFAULT_TIME_MS;

  private TestCaseReader(Set<String> processIds) {
    this.processIds = processIds;
  }

  /// @param processIds gets the processes that the file names
  /// @throws MalformedScenario at the first error, or at anything that is not supported
  static List<Scenario> read(YamlValue file, Set<String> processIds) {
    allow(file, "testCases", "processId", "models", "$schema");
    YamlValue linked = file.find("processId");
    if (linked != null && linked.kind() != YamlValue.Kind.NULL) processIds.add(linked.id());
    return items(file.get("testCases")).stream()
        .map(one -> new TestCaseReader(processIds).testCase(one))
        .toList();
  }

  /// JSON has no comments, so authors write notes under keys that begin with an underscore.
  private static YamlValue allow(YamlValue map, String... keys) {
    Stream<String> notes = map.map().keySet().stream().filter(key -> key.startsWith("_"));
    return map.allowing(Stream.concat(Stream.of(keys), notes).toList());
  }

  private static List<YamlValue> items(YamlValue list) {
    if (list.list().isEmpty()) throw list.unexpected("a list with at least one item");
    return list.list();
  }

  private Scenario testCase(YamlValue testCase) {
    allow(testCase, "name", "instructions", "description", "metadata");
    for (YamlValue instruction : items(testCase.get("instructions"))) {
      Step step = step(typeOf(instruction), instruction);
      if (step != null) steps.add(step);
    }
    return new Scenario(
        testCase.get("name").id(),
        testCase.line(),
        new Scenario.Start("", JsonObject.empty(), List.of(), "", timeMs),
        new Scenario.Environment(workers, processes, decisions, JsonObject.empty(), false),
        steps,
        List.of());
  }

  private static String typeOf(YamlValue instruction) {
    YamlValue type = instruction.get("type");
    List<String> keys = INSTRUCTIONS.get(type.text());
    if (keys == null)
      throw new MalformedScenario(
          type.line(),
          "The instruction '%2$s' is not supported. Use one of %1$s.%3$s"
              .formatted(
                  String.join(", ", INSTRUCTIONS.keySet()),
                  type.text(),
                  NearestName.hint(type.text(), INSTRUCTIONS.keySet())));
    allow(
        instruction,
        Stream.concat(Stream.of("type", "description"), keys.stream()).toArray(String[]::new));
    if (instruction.flag("useExampleData"))
      throw instruction.get("useExampleData").unexpected("false, as example data is not supported");
    return type.text();
  }

  /// Returns `null` for an instruction that only prepares the scenario.
  private @Nullable Step step(String type, YamlValue it) {
    int line = it.line();
    JsonObject variables = it.variables("variables");
    var complete = new Response.Complete(variables, null);
    return switch (type) {
      case "CREATE_PROCESS_INSTANCE" -> {
        String processId = process(it.get("processDefinitionSelector"));
        List<String> at = it.list("startInstructions", TestCaseReader::startElement);
        yield new Step.Create(line, new Scenario.Start(processId, variables, at, "", timeMs));
      }
      case "COMPLETE_JOB" -> job(it, Kind.JOB, complete);
      case "THROW_BPMN_ERROR_FROM_JOB" -> job(it, Kind.JOB, error(it));
      case "COMPLETE_JOB_AD_HOC_SUB_PROCESS" -> {
        var result =
            new JobResult(
                it.list("activateElements", TestCaseReader::activity),
                it.flag("completionConditionFulfilled"),
                it.flag("cancelRemainingInstances"));
        yield job(it, Kind.AD_HOC, new Response.Complete(variables, result));
      }
      case "COMPLETE_JOB_USER_TASK_LISTENER" -> {
        var result =
            new JobResult(
                it.flag("denied"), StepReader.deniedReason(it), it.variables("corrections"));
        yield job(it, Kind.TASK_LISTENER, new Response.Complete(variables, result));
      }
      case "COMPLETE_USER_TASK" -> {
        Selector task =
            selector(
                it.get("userTaskSelector"),
                Kind.USER_TASK,
                "elementId",
                "taskName",
                "processDefinitionId");
        yield new Step.Work(line, task.target(), JsonObject.empty(), complete);
      }
      case "PUBLISH_MESSAGE" -> {
        // An ID has an effect only if it is repeated.
        if (!it.text("messageId").isEmpty() && !messageIds.add(it.text("messageId")))
          throw it.get("messageId").unexpected("unique, as duplicate messages are not supported");
        long ms = it.get("timeToLive", one -> one.number(0, Long.MAX_VALUE), TIME_TO_LIVE_MS);
        yield new Step.Publish(line, it.get("name").id(), it.text("correlationKey"), variables, ms);
      }
      case "CORRELATE_MESSAGE" ->
          new Step.Publish(line, it.get("name").id(), it.text("correlationKey"), variables, null);
      case "BROADCAST_SIGNAL" -> new Step.Broadcast(line, it.get("signalName").id(), variables);
      case "INCREASE_TIME" -> new Step.Wait(line, Times.duration(it.get("duration")));
      case "SET_TIME" -> {
        if (hasBegun()) yield new Step.WaitUntil(line, Times.instant(it.get("time")));
        timeMs = Times.instant(it.get("time"));
        yield null;
      }
      case "RESOLVE_INCIDENT" ->
          new Step.Retry(
              line,
              selector(it.get("incidentSelector"), Kind.ANY, "elementId", "processDefinitionId")
                  .target());
      case "UPDATE_VARIABLES" -> {
        String id = process(it.get("processInstanceSelector"));
        Selector scope =
            it.get(
                "elementSelector", TestCaseReader::element, new Selector(Kind.ANY, "", id, "", ""));
        Target target =
            new Selector(Kind.ANY, id, scope.elementId(), scope.elementName(), "").target();
        yield new Step.SetVariables(line, target, it.get("variables").variables(), true);
      }
      case "MOCK_JOB_WORKER_COMPLETE_JOB" -> worker(it, complete);
      case "MOCK_JOB_WORKER_THROW_BPMN_ERROR" -> worker(it, error(it));
      case "MOCK_CHILD_PROCESS" -> mock(it.get("processDefinitionId"), complete, processes);
      case "MOCK_DMN_DECISION" ->
          mock(it.get("decisionDefinitionId"), variables.toString(), decisions);
      default -> {
        String processId = process(it.get("processInstanceSelector"));
        yield new Step.Expect(
            line, List.of(new Check.OfProcess(line, processId, checks(type, it))));
      }
    };
  }

  private static List<Check> checks(String type, YamlValue it) {
    int line = it.line();
    var checks = new ArrayList<Check>();
    switch (type) {
      case "ASSERT_ELEMENT_INSTANCE" -> {
        var state =
            state(it, ElementsState.ACTIVE, ElementsState.COMPLETED, ElementsState.TERMINATED);
        int amount = it.get("amount", one -> one.number(1), 1);
        checks.add(
            new Check.HasElements(
                line, List.of(element(it.get("elementSelector"))), state, amount));
      }
      case "ASSERT_ELEMENT_INSTANCES" -> {
        List<Selector> elements =
            items(it.get("elementSelectors")).stream().map(TestCaseReader::element).toList();
        checks.add(new Check.HasElements(line, elements, state(it, ElementsState.values()), 0));
      }
      case "ASSERT_VARIABLES" -> {
        // Here, null does not match a missing variable.
        var names = new ArrayList<>(it.list("variableNames", YamlValue::id));
        if (names.isEmpty() || it.has("variables"))
          names.addAll(it.get("variables").map().keySet());
        checks.add(new Check.HasVariableNames(line, names));
        checks.add(new Check.HasVariables(line, it.variables("variables")));
      }
      default -> {
        List<String> states = List.of("IS_ACTIVE", "IS_COMPLETED", "IS_TERMINATED", "IS_CREATED");
        if (!it.get("state", one -> one.oneOf(states), "IS_CREATED").equals("IS_CREATED"))
          checks.add(new Check.HasState(line, state(it, InstanceState.values())));
        if (it.has("hasActiveIncidents"))
          checks.add(new Check.HasAnyIncident(line, it.flag("hasActiveIncidents")));
      }
    }
    return checks;
  }

  @SafeVarargs
  private static <E extends Enum<E>> E state(YamlValue instruction, E... states) {
    var words = new ArrayList<String>();
    for (E state : states) words.add("IS_" + state.name());
    return states[words.indexOf(instruction.get("state").oneOf(words))];
  }

  private boolean hasBegun() {
    return !steps.stream().allMatch(Step.StartWorker.class::isInstance);
  }

  private Step worker(YamlValue instruction, Response response) {
    putOnce(instruction.get("jobType"), response, workers);
    return new Step.StartWorker(instruction.line(), instruction.get("jobType").id());
  }

  private <T> @Nullable Step mock(YamlValue id, T response, Map<String, List<T>> all) {
    if (hasBegun())
      throw new MalformedScenario(
          id.line(), "Move the mock of '%s' before the first action".formatted(id.id()));
    putOnce(id, response, all);
    return null;
  }

  private static <T> void putOnce(YamlValue name, T response, Map<String, List<T>> all) {
    if (all.put(name.id(), List.of(response)) != null)
      throw name.unexpected("mocked once in a test case");
  }

  private static Step job(YamlValue instruction, Kind kind, Response response) {
    Selector job =
        selector(
            instruction.get("jobSelector"), kind, "jobType", "elementId", "processDefinitionId");
    return new Step.Work(instruction.line(), job.target(), JsonObject.empty(), response);
  }

  private static Response error(YamlValue instruction) {
    return new Response.Throw(
        instruction.get("errorCode").text(),
        instruction.text("errorMessage"),
        instruction.variables("variables"));
  }

  private static Activity activity(YamlValue item) {
    return new Activity(
        allow(item, "elementId", "variables").get("elementId").id(), item.variables("variables"));
  }

  private static String startElement(YamlValue item) {
    if (item.has("type")) item.get("type").oneOf(List.of("START_BEFORE_ELEMENT"));
    return allow(item, "elementId", "type").get("elementId").id();
  }

  private String process(YamlValue selector) {
    String id = allow(selector, "processDefinitionId").get("processDefinitionId").id();
    processIds.add(id);
    return id;
  }

  private static Selector element(YamlValue selector) {
    return selector(selector, Kind.ANY, "elementId", "elementName");
  }

  private static Selector selector(YamlValue it, Kind kind, String... keys) {
    List<String> given = Stream.of(keys).filter(allow(it, keys)::has).toList();
    if (given.isEmpty()) throw it.unexpected("a map with one of " + String.join(", ", keys));
    for (String key : given) it.get(key).id();
    String name = it.text("elementName") + it.text("taskName");
    return new Selector(
        kind, it.text("processDefinitionId"), it.text("elementId"), name, it.text("jobType"));
  }
}
