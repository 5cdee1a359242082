package io.skep.analysis.scenario;

import static java.util.stream.Collectors.joining;

import io.skep.analysis.sandbox.Sandbox;
import io.skep.analysis.scenario.Check.ExpectedIncident;
import io.skep.analysis.scenario.Check.InstanceState;
import io.skep.analysis.scenario.ScenarioResult.Failure;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Evaluates the expectations of a scenario, and describes its instance.
final class Checks {
  private final Sandbox sandbox;
  private final Observations seen;
  private final ModelIds ids;

  Checks(Sandbox sandbox, Observations seen, ModelIds ids) {
    this.sandbox = sandbox;
    this.seen = seen;
    this.ids = ids;
  }

  List<Failure> failuresOf(List<Check> checks) {
    var failures = new ArrayList<Failure>();
    for (Check check : checks) {
      String problem = ids.problemOf(idsOf(check));
      if (problem == null) problem = problemOf(check);
      if (problem != null) failures.add(new Failure(check.line(), problem));
    }
    return failures;
  }

  private static List<String> idsOf(Check check) {
    return switch (check) {
      case Check.HasPath(_, var path) ->
          path.stream().filter(id -> !id.equals(Check.HasPath.GAP)).toList();
      case Check.Visited(_, var ids) -> ids;
      case Check.NotVisited(_, var ids) -> ids;
      case Check.WaitsAt(_, var ids) -> ids;
      case Check.HasIncidents(_, var incidents) ->
          incidents.stream().map(ExpectedIncident::elementId).toList();
      case Check.HasState _, Check.HasVariables _ -> List.of();
    };
  }

  private @Nullable String problemOf(Check check) {
    return switch (check) {
      case Check.HasState(_, InstanceState state) ->
          state == seen.state()
              ? null
              : "Expected the instance to be %s, but it is %s"
                  .formatted(state.word(), seen.state().word());
      case Check.HasPath(_, var path) -> Paths.difference(path, seen.path());
      case Check.Visited(_, var expected) -> {
        List<String> missing = expected.stream().filter(id -> !seen.hasVisited(id)).toList();
        yield missing.isEmpty()
            ? null
            : "Expected an instance to visit %s, but none did".formatted(quoted(missing));
      }
      case Check.NotVisited(_, var expected) -> {
        List<String> visited = expected.stream().filter(seen::hasVisited).toList();
        yield visited.isEmpty()
            ? null
            : "Expected no instance to visit %s, but one did".formatted(quoted(visited));
      }
      case Check.WaitsAt(_, var expected) ->
          waitingAt().equals(new TreeSet<>(expected))
              ? null
              : "Expected the instance to wait at %s, but it %s"
                  .formatted(quoted(expected), whereabouts());
      case Check.HasVariables(_, var expected) -> {
        List<String> differences = JsonDifferences.of(expected, seen::variable);
        yield differences.isEmpty() ? null : withLines("Expected other variables:", differences);
      }
      case Check.HasIncidents(_, var expected) -> problemOfIncidents(expected);
    };
  }

  private @Nullable String problemOfIncidents(List<ExpectedIncident> expected) {
    List<Waiting> unmatched = new ArrayList<>(Waiting.incidents(sandbox));
    var lines = new ArrayList<String>();
    // A vague expectation must not use up the incident that a precise one needs.
    Comparator<ExpectedIncident> preciseFirst =
        Comparator.<ExpectedIncident>comparingInt(one -> -one.message().length())
            .thenComparing(one -> one.type() == null);
    for (ExpectedIncident one : expected.stream().sorted(preciseFirst).toList()) {
      Waiting match =
          unmatched.stream().filter(each -> matches(one, each)).findFirst().orElse(null);
      if (match != null) unmatched.remove(match);
      else
        lines.add(
            "missing:    %s%s%s"
                .formatted(
                    one.elementId(),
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
    return incident.names().contains(expected.elementId())
        && (expected.type() == null || expected.type() == actual.type())
        && actual.message().contains(expected.message());
  }

  private String text(Waiting incident) {
    IncidentCreated created = sandbox.state().incidents().get(incident.key()).created();
    return "%s (%s): %s"
        .formatted(incident.name(), created.type(), created.message().replace('\n', ' '));
  }

  /// The innermost active elements of the tested instance.
  Set<String> waitingAt() {
    var ids = new TreeSet<String>();
    for (ElementInstance element : sandbox.elements())
      if (element.processInstanceKey() == seen.instanceKey()
          && !element.hasChildren()
          && element.element().type() != ElementType.PROCESS) ids.add(element.element().id());
    return ids;
  }

  private String whereabouts() {
    return seen.state() == InstanceState.ACTIVE
        ? "waits at " + quoted(waitingAt())
        : "is " + seen.state().word();
  }

  /// Describes the tested instance, except for what the failures already show.
  List<String> situation(List<Failure> failures) {
    if (seen.instanceKey() == 0) return List.of();
    String shown = failures.stream().map(Failure::message).collect(joining());
    var lines = new ArrayList<String>();
    String path = Paths.around(seen.path(), seen.path().size());
    if (!shown.contains("actual:   " + path)) lines.add("Path: " + path);
    if (!shown.contains("it " + whereabouts())) lines.add("The instance " + whereabouts());
    for (Waiting incident : Waiting.incidents(sandbox))
      if (!shown.contains(text(incident))) lines.add("Incident at " + text(incident));
    return lines;
  }

  static String quoted(Collection<String> names) {
    if (names.isEmpty()) return "no element";
    return names.stream().map(name -> "'" + name + "'").collect(joining(", "));
  }

  static String withLines(String heading, List<String> lines) {
    return heading + "\n  " + String.join("\n  ", lines);
  }
}
