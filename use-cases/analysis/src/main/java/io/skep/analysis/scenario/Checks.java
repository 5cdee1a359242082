package io.skep.analysis.scenario;

import static java.util.stream.Collectors.joining;

import io.skep.analysis.sandbox.Sandbox;
import io.skep.analysis.scenario.Check.ExpectedIncident;
import io.skep.analysis.scenario.Check.InstanceState;
import io.skep.analysis.scenario.Observations.Instance;
import io.skep.analysis.scenario.ScenarioResult.Failure;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Evaluates the expectations of a scenario, and describes its instance.
final class Checks {
  private final Sandbox sandbox;
  private final Observations seen;
  private final ModelNames names;
  private final Set<String> mocked;

  /// @param mocked the IDs of the processes whose elements no instance can reach
  Checks(Sandbox sandbox, Observations seen, ModelNames names, Set<String> mocked) {
    this.sandbox = sandbox;
    this.seen = seen;
    this.names = names;
    this.mocked = mocked;
  }

  List<Failure> failuresOf(List<Check> checks) {
    var failures = new ArrayList<Failure>();
    for (Check check : checks) {
      String problem;
      try {
        problem = problemOf(check, seen.tested());
      } catch (StepFailure e) {
        problem = e.getMessage();
      }
      if (problem != null) failures.add(new Failure(check.line(), problem));
    }
    return failures;
  }

  private @Nullable String problemOf(Check check, Instance instance) {
    return switch (check) {
      case Check.HasState(_, InstanceState state) ->
          state == instance.state
              ? null
              : "Expected the instance to be %s, but it is %s"
                  .formatted(state.word(), instance.state.word());
      case Check.HasPath(_, var path) ->
          Paths.difference(expected(path, instance), labels(instance.path, instance, names));
      case Check.Visited(_, var expected) ->
          problem("Expected an instance to visit %s, but none did", visited(expected, false));
      case Check.NotVisited(_, var expected) ->
          problem("Expected no instance to visit %s, but one did", visited(expected, true));
      case Check.WaitsAt(_, var expected) ->
          waitingAt(instance).equals(new TreeSet<>(expected(expected, instance)))
              ? null
              : "Expected the instance to wait at %s, but it %s"
                  .formatted(quoted(expected(expected, instance)), whereabouts(instance));
      case Check.HasVariables(_, var expected) -> {
        List<String> differences = JsonDifferences.of(expected, instance::variable);
        yield differences.isEmpty() ? null : withLines("Expected other variables:", differences);
      }
      case Check.HasVariableNames(_, var expected) ->
          problem(
              "Expected the instance to have the variables %s, but they are not set",
              expected.stream().filter(name -> instance.variable(name) == null).toList());
      case Check.HasIncidents(_, var expected) -> problemOfIncidents(expected);
      case Check.HasAnyIncident(_, boolean hasAny) ->
          hasAny
                  == sandbox.incidents().stream()
                      .anyMatch(one -> one.place().processInstanceKey() == instance.key)
              ? null
              : hasAny
                  ? "Expected an incident, but there is none"
                  : "Expected no incident, but there is one";
      case Check.HasElements elements -> new ElementChecks(instance, names).problemOf(elements);
      case Check.OfProcess(_, String processId, var checks) -> {
        Instance oldest = seen.oldestOf(processId);
        if (oldest == null)
          yield "Expected an instance of the process '%s', but none has started.%s"
              .formatted(processId, names.hint(processId, names.processes));
        yield checks.stream()
            .map(one -> problemOf(one, oldest))
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(null);
      }
    };
  }

  private static @Nullable String problem(String sentence, List<String> offenders) {
    return offenders.isEmpty() ? null : sentence.replace("%s", quoted(offenders));
  }

  /// Refuses an unknown element, with which a check such as "not visited" would always pass.
  private String idOf(String text, boolean includesFlows) {
    String id = names.idOf(text, seen.tested().processId, includesFlows);
    if (names.has(id, processId -> !mocked.contains(processId))) return id;
    throw new StepFailure(
        names.has(id, _ -> true)
            ? "Expected an element that an instance can reach, but '%s' is mocked".formatted(text)
            : "Expected the ID or name of an element, but no model has '%s'.%s"
                .formatted(text, names.hint(text)));
  }

  private List<String> visited(List<String> texts, boolean isVisited) {
    return texts.stream()
        .map(this::reachableIdOf)
        .filter(id -> seen.hasVisited(id) == isVisited)
        .map(id -> names.labelOr(id, id))
        .toList();
  }

  /// A renamed element must not be mistaken for one of an unrelated process in the same folder.
  private String reachableIdOf(String text) {
    String id = idOf(text, true);
    String tested = seen.tested().processId;
    boolean namesProcess = text.contains("/") || names.processes.names.contains(text);
    if (namesProcess || names.has(id, names.runningWith(tested)::contains)) return id;
    throw new StepFailure(
        "Expected an element that an instance can reach, but '%s' is in a process that '%s' does not call. If you mean that one, write PROCESS/ELEMENT"
            .formatted(text, tested));
  }

  /// The labels of expected elements of an instance.
  private List<String> expected(List<String> texts, Instance instance) {
    return texts.stream()
        .map(
            text ->
                text.equals(Check.HasPath.GAP)
                    ? text
                    : names.localIdOf(idOf(text, false), instance.processId))
        .map(id -> names.label(instance.processId, id))
        .toList();
  }

  static List<String> labels(List<String> ids, Instance instance, ModelNames names) {
    var labels = new HashMap<String, String>();
    return ids.stream()
        .map(id -> labels.computeIfAbsent(id, _ -> names.label(instance.processId, id)))
        .toList();
  }

  private @Nullable String problemOfIncidents(List<ExpectedIncident> expected) {
    List<Waiting> unmatched = new ArrayList<>(Waiting.incidents(sandbox));
    var lines = new ArrayList<String>();
    // A vague expectation must not use up the incident that a precise one needs.
    Comparator<ExpectedIncident> preciseFirst =
        Comparator.<ExpectedIncident>comparingInt(one -> -one.message().length())
            .thenComparing(one -> one.type() == null);
    for (ExpectedIncident one : expected.stream().sorted(preciseFirst).toList()) {
      String id = idOf(one.elementId(), false);
      Waiting match =
          unmatched.stream()
              .filter(each -> each.names().contains(id) && matches(one, each))
              .findFirst()
              .orElse(null);
      if (match != null) unmatched.remove(match);
      else
        lines.add(
            "missing:    %s%s%s"
                .formatted(
                    names.labelOr(id, id),
                    one.type() == null ? "" : " (" + one.type() + ")",
                    one.message().isEmpty() ? "" : ": " + one.message()));
    }
    if (expected.isEmpty() && !unmatched.isEmpty())
      return withLines(
          "Expected no incident, but got:", unmatched.stream().map(this::text).toList());
    for (Waiting incident : unmatched) lines.add("unexpected: " + text(incident));
    return lines.isEmpty() ? null : withLines("Expected other incidents:", lines);
  }

  private boolean matches(ExpectedIncident expected, Waiting incident) {
    IncidentCreated actual = sandbox.state().incidents().get(incident.key()).created();
    return (expected.type() == null || expected.type() == actual.type())
        && actual.message().contains(expected.message());
  }

  private String text(Waiting incident) {
    IncidentCreated created = sandbox.state().incidents().get(incident.key()).created();
    return "%s (%s): %s"
        .formatted(incident.label(names), created.type(), created.message().replace('\n', ' '));
  }

  /// The labels of the innermost active elements.
  private Set<String> waitingAt(Instance instance) {
    return new TreeSet<>(labels(innermostOf(instance), instance, names));
  }

  /// The IDs of the innermost active elements.
  List<String> innermostOf(Instance instance) {
    return sandbox.elements().stream()
        .filter(one -> one.processInstanceKey() == instance.key && !one.hasChildren())
        .filter(one -> one.element().type() != ElementType.PROCESS)
        .map(one -> one.element().id())
        .distinct()
        .toList();
  }

  private String whereabouts(Instance instance) {
    return instance.state == InstanceState.ACTIVE
        ? "waits at " + quoted(waitingAt(instance))
        : "is " + instance.state.word();
  }

  /// Describes the tested instance, except for what the failures already show.
  List<String> situation(List<Failure> failures) {
    Instance tested = seen.tested();
    if (tested.key == 0) return List.of();
    String shown = failures.stream().map(Failure::message).collect(joining());
    var lines = new ArrayList<String>();
    String path = Paths.around(labels(tested.path, tested, names), tested.path.size());
    if (!shown.contains("actual:   " + path)) lines.add("Path: " + path);
    if (!shown.contains("it " + whereabouts(tested)))
      lines.add("The instance " + whereabouts(tested));
    for (Waiting incident : Waiting.incidents(sandbox))
      if (!shown.contains(text(incident))) lines.add("Incident at " + text(incident));
    return Collections.unmodifiableList(lines);
  }

  static String quoted(Collection<String> names) {
    if (names.isEmpty()) return "no element";
    return names.stream().map(name -> "'" + name + "'").collect(joining(", "));
  }

  static String withLines(String heading, List<String> lines) {
    return heading + "\n  " + String.join("\n  ", lines);
  }
}
