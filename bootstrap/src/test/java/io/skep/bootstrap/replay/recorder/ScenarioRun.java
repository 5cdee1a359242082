package io.skep.bootstrap.replay.recorder;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.bootstrap.replay.recorder.RecordedLog.Entry;
import java.lang.reflect.ParameterizedType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Runs the steps of one scenario. `src/test/scenarios/README.md` describes them.
final class ScenarioRun {
  private static final Pattern REFERENCE = Pattern.compile("@(\\w+)\\(([^)#]*)(?:#(\\d+))?\\)");

  /// The events that create what a reference names.
  private static final Map<String, String> CREATIONS =
      Map.of(
          "job", "JobCreated",
          "element", "ElementActivating",
          "incident", "IncidentCreated",
          "task", "UserTaskEvent",
          "definition", "ProcessDeployed");

  private static final Set<String> TEXTS =
      Set.of("message", "errorMessage", "failure", "failureMessage", "problem");

  private final RecordingCluster cluster;
  private final Map<String, String> files = new HashMap<>();
  private final List<String> newFiles = new ArrayList<>();
  private boolean isManual;
  private boolean keepsTexts;

  ScenarioRun(int partitionCount) {
    cluster = new RecordingCluster(partitionCount);
  }

  /// The entries so far. Messages for people may change, so only a scenario about them keeps them.
  List<Entry> entries() {
    for (Entry entry : cluster.entries())
      for (Result result : entry.results())
        if (!keepsTexts || !result.isEvent())
          result.values().keySet().removeIf(ScenarioRun::isForPeople);
    return cluster.entries();
  }

  private static boolean isForPeople(String path) {
    return TEXTS.contains(path.substring(path.lastIndexOf('.') + 1));
  }

  void step(Line line) {
    List<String> words = line.words();
    String argument = words.size() > 1 ? words.get(1) : "";
    switch (words.getFirst()) {
      case "process" -> define(argument + ".bpmn", ModelText.of(List.of(line)));
      case "bpmn" -> define(argument, ModelText.of(line.children()));
      case "dmn" -> define(argument + ".dmn", dmn(argument, line.body()));
      case "file" -> define(argument, line.body());
      case "deploy" -> deploy(words.subList(1, words.size()));
      case "addPartition" -> cluster.addPartition();
      case "heap" -> cluster.heapMegabytes = Integer.parseInt(argument);
      case "texts" -> keepsTexts = true;
      case "manual" -> isManual = true;
      case "settle" -> isManual = false;
      case "at" -> cluster.nowMs = Instant.parse(argument).toEpochMilli();
      case "pass" -> cluster.nowMs += Duration.parse(argument).toMillis();
      default -> command(Line.split(resolve(line.text()), ' '));
    }
    if (!isManual) cluster.settle();
  }

  private static String dmn(String id, String decisions) {
    return """
      <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="%s" name="%1$s" \
      namespace="urn:test">%s</definitions>"""
        .formatted(id, decisions);
  }

  private void define(String name, String content) {
    files.put(name, resolve(content));
    newFiles.add(name);
  }

  private void deploy(List<String> arguments) {
    List<String> named = arguments.stream().filter(files::containsKey).toList();
    Class<?> command = Reflection.recordsOf(Result.COMMAND).get("DeployResources");
    var list = (ParameterizedType) command.getRecordComponents()[0].getGenericType();
    var resources = new ArrayList<>();
    for (String name : named.isEmpty() ? newFiles : named) {
      Map<String, ?> file = Map.of("name", name, "content", files.get(name).getBytes(UTF_8));
      resources.add(Values.record((Class<?>) list.getActualTypeArguments()[0], List.of(), file));
    }
    newFiles.clear();
    List<String> options = arguments.stream().filter(each -> !named.contains(each)).toList();
    cluster.run(1, Values.record(command, options, Map.of("resources", resources)));
  }

  private void command(List<String> words) {
    boolean hasPartition = words.getFirst().endsWith(":");
    int partitionId = hasPartition ? Integer.parseInt(words.getFirst().replace(":", "")) : 1;
    List<String> rest = words.subList(hasPartition ? 1 : 0, words.size());
    List<String> arguments = rest.subList(1, rest.size());
    cluster.run(partitionId, Values.named(Result.COMMAND, rest.getFirst(), arguments, Map.of()));
  }

  private String resolve(String text) {
    return REFERENCE.matcher(text).replaceAll(this::valueOf);
  }

  private String valueOf(MatchResult reference) {
    String value = reference.group(2);
    int number = reference.group(3) == null ? 0 : Integer.parseInt(reference.group(3));
    if (reference.group(1).equals("repeat")) return value.repeat(number);
    String type = CREATIONS.getOrDefault(reference.group(1), reference.group(1));
    List<String> keys =
        cluster.entries().stream()
            .flatMap(entry -> entry.results().stream())
            .filter(result -> result.type().equals(type))
            .filter(result -> value.isEmpty() || result.values().containsValue(value))
            .map(ScenarioRun::keyOf)
            .distinct()
            .toList();
    if (keys.size() < Math.max(1, number)) throw new NotInReleaseException(reference.group());
    return number == 0 ? keys.getLast() : keys.get(number - 1);
  }

  private static String keyOf(Result event) {
    return event.values().entrySet().stream()
        .filter(each -> each.getKey().matches("(.*\\.)?key"))
        .findFirst()
        .orElseThrow()
        .getValue();
  }
}
