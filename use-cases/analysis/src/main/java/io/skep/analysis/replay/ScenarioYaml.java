package io.skep.analysis.replay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.skep.analysis.scenario.Check;
import io.skep.analysis.scenario.InheritedRules;
import io.skep.analysis.scenario.Response;
import io.skep.analysis.scenario.Scenario;
import io.skep.analysis.scenario.Step;
import io.skep.analysis.scenario.Target;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/// Writes a scenario without workers and mocks in the format that `skep test` reads.
public final class ScenarioYaml {
  /// Lists and maps up to this length stay on one line.
  private static final int MAX_INLINE_CHARACTERS = 100;

  /// YAML needs `? ` before a key of more than 1,024 characters.
  private static final int MAX_SIMPLE_KEY_CHARACTERS = 500;

  private static final Pattern PLAIN =
      Pattern.compile("(?!(?i:null|true|false)$)[A-Za-z_][\\w./-]*");

  private static final Pattern WORDS = Pattern.compile("[A-Za-z][\\w ]* \\w+");

  private final StringBuilder yaml = new StringBuilder();

  private ScenarioYaml() {}

  /// Returns the content of a file.
  ///
  /// @param notes become comments
  /// @param inherited the rules of the models that the scenario uses
  /// @throws IllegalArgumentException for a step or check that no saved scenario has
  public static String of(Scenario scenario, List<String> notes, List<InheritedRules> inherited) {
    var writer = new ScenarioYaml();
    writer.yaml.append("# Put this file next to the models, and run: skep test\n");
    for (String note : notes) writer.yaml.append("# ").append(printable(note)).append('\n');
    writer.write(scenario);
    if (!inherited.isEmpty())
      writer.yaml.append(
          "# Unchanged files keep these rules, as in the cluster\ninheritedRules:\n");
    inherited.forEach(writer::write);
    return writer.yaml.toString();
  }

  private void write(Scenario scenario) {
    Scenario.Start start = scenario.start();
    line(
        "name", WORDS.matcher(scenario.name()).matches() ? scenario.name() : text(scenario.name()));
    line("process", text(start.processId()));
    List<String> at = start.elementIds().stream().map(ScenarioYaml::text).toList();
    if (!at.isEmpty()) line("startAt", at.size() == 1 ? at.getFirst() : at.toString());
    if (!start.businessId().isEmpty()) line("businessId", text(start.businessId()));
    line("time", Instant.ofEpochMilli(start.timeMs()).toString());
    if (scenario.environment().hasManualTimers()) line("timers", "manual");
    variables("clusterVariables", scenario.environment().clusterVariables());
    variables("tenantVariables", scenario.environment().tenantVariables());
    variables("variables", start.variables());
    if (!start.formFields().isEmpty()) list("formFields", start.formFields());
    if (!scenario.steps().isEmpty()) yaml.append("steps:\n");
    scenario.steps().forEach(this::write);
    yaml.append("expect:\n");
    scenario.checks().forEach(this::write);
  }

  private void write(InheritedRules inherited) {
    line("  - model", text(inherited.modelId()));
    line("    rules", text(inherited.rules().release()));
    line("    checksum", '"' + inherited.checksum() + '"');
  }

  private void write(Step step) {
    switch (step) {
      case Step.Work(
              _,
              Target target,
              _,
              Response.Complete(var variables, JobResult result),
              var formFields) -> {
        target("  - complete", target);
        variables("    variables", variables);
        if (!formFields.isEmpty()) list("    formFields", formFields);
        if (result != null) line("    result", result(result));
      }
      case Step.Work(
              _,
              Target target,
              _,
              Response.Throw(String code, String message, var variables),
              _) -> {
        target("  - throw", target);
        line("    error", text(code));
        if (!message.isEmpty()) line("    message", text(message));
        variables("    variables", variables);
      }
      case Step.Work(
              _,
              Target target,
              _,
              Response.Fail(String message, Integer retries, long backoffMs, var variables),
              _)
          when backoffMs == 0 -> {
        target("  - fail", target);
        if (!message.isEmpty()) line("    message", text(message));
        if (retries != null) line("    retries", retries.toString());
        variables("    variables", variables);
      }
      case Step.Publish(_, String name, String key, var variables, _) -> {
        line("  - publish", text(name));
        if (key != null) line("    correlationKey", text(key));
        variables("    variables", variables);
      }
      case Step.Broadcast(_, String name, var variables) -> {
        line("  - broadcast", text(name));
        variables("    variables", variables);
      }
      case Step.Wait(_, long ms) -> line("  - wait", duration(ms));
      case Step.Fire(_, Target event) -> target("  - fire", event);
      case Step.SetVariables(_, Target scope, var variables, boolean isLocal) -> {
        line("  - set", object(variables));
        if (scope != null) target("    in", scope);
        if (!isLocal) line("    local", "false");
      }
      case Step.Assign(_, Target task, String assignee) -> {
        target("  - assign", task);
        line("    to", text(assignee));
      }
      case Step.Retry(_, Target element) -> target("  - retry", element);
      case Step.Activate(_, Target subProcess, var activities, boolean cancelsRemaining) -> {
        line("  - activate", activities(activities));
        target("    in", subProcess);
        if (cancelsRemaining) line("    cancelRemaining", "true");
      }
      case Step.Cancel _ -> yaml.append("  - cancel\n");
      default ->
          throw new IllegalArgumentException(
              "Expected a step of a draft, but got " + step.getClass());
    }
  }

  private void write(Check check) {
    switch (check) {
      case Check.HasState(_, var state) -> line("  state", state.word());
      case Check.HasPath(_, var ids) -> ids("path", ids);
      case Check.WaitsAt(_, var ids) -> ids("waitsAt", ids);
      case Check.Visited(_, var ids) -> ids("visited", ids);
      case Check.HasVariables(_, var variables) -> variables("  variables", variables);
      case Check.HasIncidents(_, var incidents) ->
          ids("incidents", incidents.stream().map(Check.ExpectedIncident::elementId).toList());
      default ->
          throw new IllegalArgumentException(
              "Expected a check of a draft, but got " + check.getClass());
    }
  }

  private void line(String key, String value) {
    yaml.append(key).append(": ").append(value).append('\n');
  }

  private void target(String key, Target target) {
    line(key, text(target.name()));
    if (target.index() > 1) line("    index", Integer.toString(target.index()));
  }

  private void ids(String key, List<String> ids) {
    list("  " + key, ids);
  }

  /// @param key with its indentation
  private void list(String key, List<String> ids) {
    String inline = ids.stream().map(ScenarioYaml::text).collect(joining(", ", "[", "]"));
    if (inline.length() <= MAX_INLINE_CHARACTERS) line(key, inline);
    else {
      yaml.append(key).append(":\n");
      String indentation = " ".repeat(key.length() - key.stripLeading().length() + 2);
      for (String id : ids) yaml.append(indentation).append("- ").append(text(id)).append('\n');
    }
  }

  /// @param key with its indentation
  private void variables(String key, JsonObject variables) {
    if (variables.isEmpty()) return;
    String inline = object(variables);
    if (inline.length() <= MAX_INLINE_CHARACTERS || inline.contains("? ")) line(key, inline);
    else {
      yaml.append(key).append(":\n");
      String indentation = " ".repeat(key.length() - key.stripLeading().length() + 2);
      for (int i = 0; i < variables.size(); i++)
        line(indentation + text(variables.name(i)), value(variables.value(i)));
    }
  }

  private static String result(JobResult result) {
    var members = new StringJoiner(", ", "{", "}");
    if (result.denied()) members.add("denied: true");
    if (!result.deniedReason().isEmpty())
      members.add("deniedReason: " + text(result.deniedReason()));
    if (!result.corrections().isEmpty())
      members.add("corrections: " + object(result.corrections()));
    if (!result.activities().isEmpty()) members.add("activate: " + activities(result.activities()));
    if (result.done()) members.add("done: true");
    if (result.endsRest()) members.add("cancelRemaining: true");
    return members.toString();
  }

  private static String activities(List<Activity> activities) {
    var items = new StringJoiner(", ", "[", "]");
    for (Activity one : activities)
      items.add(
          one.variables().isEmpty()
              ? text(one.elementId())
              : "{element: %s, variables: %s}"
                  .formatted(text(one.elementId()), object(one.variables())));
    return items.toString();
  }

  private static String object(JsonObject object) {
    var members = new StringJoiner(", ", "{", "}");
    for (int i = 0; i < object.size(); i++) {
      String key = text(object.name(i));
      members.add(
          (key.length() > MAX_SIMPLE_KEY_CHARACTERS ? "? " + key + " " : key)
              + ": "
              + value(object.value(i)));
    }
    return members.toString();
  }

  private static String value(byte[] json) {
    if (json[0] == '{') return object(JsonObject.ofCanonical(json));
    if (json[0] != '[') return printable(new String(json, UTF_8));
    var items = new StringJoiner(", ", "[", "]");
    for (byte[] item : JsonArray.items(json)) items.add(value(item));
    return items.toString();
  }

  private static String text(String text) {
    return PLAIN.matcher(text).matches() ? text : printable(new String(Json.quote(text), UTF_8));
  }

  /// Escapes what JSON allows in a string, but YAML refuses or takes for the end of a line.
  private static String printable(String text) {
    var escaped = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char unit = text.charAt(i);
      boolean isSpecial =
          switch (Character.getType(unit)) {
            case Character.CONTROL,
                Character.FORMAT,
                Character.LINE_SEPARATOR,
                Character.PARAGRAPH_SEPARATOR,
                Character.UNASSIGNED ->
                true;
            default -> false;
          };
      if (isSpecial) escaped.append("\\u%04x".formatted((int) unit));
      else escaped.append(unit);
    }
    return escaped.toString();
  }

  private static String duration(long ms) {
    Duration span = Duration.ofMillis(ms);
    var parts = new ArrayList<String>();
    if (span.toDays() > 0) parts.add(span.toDays() + "d");
    if (span.toHoursPart() > 0) parts.add(span.toHoursPart() + "h");
    if (span.toMinutesPart() > 0) parts.add(span.toMinutesPart() + "m");
    if (span.toSecondsPart() > 0) parts.add(span.toSecondsPart() + "s");
    if (span.toMillisPart() > 0 || parts.isEmpty()) parts.add(span.toMillisPart() + "ms");
    return String.join(" ", parts);
  }
}
