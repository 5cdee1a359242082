package io.skep.devtools.scenario;

import io.skep.analysis.scenario.InheritedRules;
import io.skep.analysis.scenario.Response;
import io.skep.analysis.scenario.Scenario;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/// Reads a scenario file. `docs/develop/scenarios.md` describes the format.
final class ScenarioReader {
  /// The keys that a scenario takes from its file unless it has them itself.
  private static final List<String> SHARED =
      List.of(
          "process",
          "variables",
          "startAt",
          "businessId",
          "time",
          "timers",
          "workers",
          "mocks",
          "clusterVariables",
          "tenantVariables",
          "formFields");

  private static final List<String> OWN = List.of("name", "steps", "expect");

  private static final List<String> OF_FILE = List.of("models", "scenarios", "inheritedRules");

  /// The content of a file.
  ///
  /// @param models files and folders, relative to the file; empty for its own folder
  /// @param processIds of Camunda's test cases, whose models are searched for; empty for other
  ///   files
  record Content(
      List<YamlValue> models,
      List<Scenario> scenarios,
      Set<String> processIds,
      List<InheritedRules> inheritedRules) {}

  /// The file, and then the scenario if it is one of several.
  private final List<YamlValue> levels;

  private ScenarioReader(List<YamlValue> levels) {
    this.levels = levels;
  }

  /// @throws MalformedScenario at the first error
  static Content read(String text) {
    YamlValue file = YamlParser.parse(text);
    var scenarios = new ArrayList<Scenario>();
    var processIds = new TreeSet<String>();
    if (file.has("testCases")) scenarios.addAll(TestCaseReader.read(file, processIds));
    else if (file.has("scenarios")) {
      file.allowing(keys(SHARED, OF_FILE));
      checkCopies(file);
      var lines = new HashMap<String, Integer>();
      for (YamlValue item : file.get("scenarios").list()) {
        String name = item.allowing(keys(OWN, SHARED)).get("name").id();
        Integer first = lines.putIfAbsent(name, item.line());
        if (first != null)
          throw new MalformedScenario(
              item.line(),
              "The name '%s' is also on line %d. Use unique names".formatted(name, first));
        scenarios.add(new ScenarioReader(List.of(file, item)).scenario());
      }
      if (scenarios.isEmpty()) throw file.get("scenarios").unexpected("a list of scenarios");
    } else {
      file.allowing(keys(keys(OWN, SHARED), OF_FILE));
      scenarios.add(new ScenarioReader(List.of(file)).scenario());
    }
    List<YamlValue> models = file.get("models", YamlValue::oneOrMore, List.of());
    models.forEach(YamlValue::id);
    return new Content(
        models, scenarios, processIds, file.list("inheritedRules", ScenarioReader::inherited));
  }

  private static InheritedRules inherited(YamlValue entry) {
    entry.allowing(List.of("model", "rules", "checksum"));
    ModelRules rules = ModelRules.named(entry.get("rules").text());
    if (rules == null) throw entry.get("rules").unexpected("one of " + ModelRules.names());
    String checksum = entry.get("checksum").text().toLowerCase(Locale.ROOT);
    if (!checksum.matches("[0-9a-f]{32}"))
      throw entry.get("checksum").unexpected("the 32 hexadecimal digits that Skep has saved");
    return new InheritedRules(entry.get("model").id(), checksum, rules);
  }

  /// Each scenario gets its own copy of what the scenarios share.
  private static void checkCopies(YamlValue file) {
    long shared = 0;
    for (String key : SHARED) shared += file.get(key, YamlValue::bytes, 0L);
    YamlLimits.checkHeap(
        2 * shared * file.get("scenarios").list().size(), Runtime.getRuntime().maxMemory());
  }

  private static List<String> keys(List<String> some, List<String> more) {
    return Stream.concat(some.stream(), more.stream()).toList();
  }

  private Scenario scenario() {
    YamlValue own = levels.getLast();
    YamlValue withProcess =
        own.has("process") || !levels.getFirst().has("process") ? own : levels.getFirst();
    String processId = withProcess.get("process").id();
    var start =
        new Scenario.Start(
            processId,
            variables("variables"),
            setting("startAt", YamlValue::ids, List.of()),
            setting("businessId", YamlValue::text, ""),
            setting("time", Times::instant, Scenario.DEFAULT_TIME_MS),
            setting("formFields", YamlValue::ids, List.of()));
    return new Scenario(
        own.get("name", YamlValue::id, processId),
        own.line(),
        start,
        environment(),
        own.list("steps", StepReader::read),
        own.get("expect", CheckReader::read, List.of()));
  }

  private Scenario.Environment environment() {
    var workers = new LinkedHashMap<String, List<Response>>();
    var processes = new LinkedHashMap<String, List<Response>>();
    var decisions = new LinkedHashMap<String, List<String>>();
    for (YamlValue level : levels) {
      addAll(level, "workers", StepReader::response, workers);
      if (!level.has("mocks")) continue;
      YamlValue mocks = level.get("mocks").allowing(List.of("processes", "decisions"));
      addAll(mocks, "processes", StepReader::response, processes);
      addAll(
          mocks,
          "decisions",
          one -> one.allowing(List.of("result")).get("result").json(),
          decisions);
    }
    String timers =
        setting("timers", one -> one.oneOf(List.of("automatic", "manual")), "automatic");
    return new Scenario.Environment(
        workers,
        processes,
        decisions,
        variables("clusterVariables"),
        variables("tenantVariables"),
        timers.equals("manual"));
  }

  private static <T> void addAll(
      YamlValue parent, String key, Function<YamlValue, T> reader, Map<String, List<T>> all) {
    if (!parent.has(key)) return;
    parent
        .get(key)
        .map()
        .forEach((name, value) -> all.put(name, value.oneOrMore().stream().map(reader).toList()));
  }

  private <T> T setting(String key, Function<YamlValue, T> reader, T otherwise) {
    T value = otherwise;
    for (YamlValue level : levels) value = level.get(key, reader, value);
    return value;
  }

  /// The variables of the file, with those of the scenario added or in their place.
  private JsonObject variables(String key) {
    var merged = new LinkedHashMap<String, byte[]>();
    for (YamlValue level : levels) {
      JsonObject variables = level.variables(key);
      for (int i = 0; i < variables.size(); i++) merged.put(variables.name(i), variables.value(i));
    }
    return JsonObject.of(List.copyOf(merged.keySet()), List.copyOf(merged.values()));
  }
}
