package io.skep.devtools.scenario;

import io.skep.analysis.scenario.Response;
import io.skep.analysis.scenario.Step;
import io.skep.analysis.scenario.Target;
import io.skep.cli.output.NearestName;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Reads the steps of a scenario and the responses of its workers.
final class StepReader {
  /// The keys that each action allows next to it.
  private static final Map<String, List<String>> ACTIONS = new LinkedHashMap<>();

  static {
    ACTIONS.put(
        "complete", List.of("variables", "formFields", "result", "input", "where", "index"));
    ACTIONS.put(
        "fail", List.of("message", "retries", "backoff", "variables", "input", "where", "index"));
    ACTIONS.put("throw", List.of("error", "message", "variables", "input", "where", "index"));
    ACTIONS.put("publish", List.of("correlationKey", "variables", "timeToLive"));
    ACTIONS.put("broadcast", List.of("variables"));
    ACTIONS.put("wait", List.of());
    ACTIONS.put("waitUntil", List.of());
    ACTIONS.put("fire", List.of("where", "index"));
    ACTIONS.put("set", List.of("in", "local", "where", "index"));
    ACTIONS.put("retry", List.of("where", "index"));
    ACTIONS.put("assign", List.of("to", "where", "index"));
    ACTIONS.put("activate", List.of("in", "cancelRemaining", "where", "index"));
    ACTIONS.put("cancel", List.of());
    ACTIONS.put("expect", List.of());
  }

  private StepReader() {}

  static Step read(YamlValue step) {
    int line = step.line();
    if (step.kind() == YamlValue.Kind.TEXT && step.text().equals("cancel"))
      return new Step.Cancel(line);
    String action = actionOf(step);
    YamlValue value = step.get(action);
    return switch (action) {
      case "complete" -> work(step, value, completion(step));
      case "fail" -> work(step, value, failure(step, step.text("message")));
      case "throw" -> work(step, value, error(step));
      case "publish" ->
          new Step.Publish(
              line,
              value.id(),
              step.has("correlationKey") ? step.get("correlationKey").text() : null,
              step.variables("variables"),
              step.has("timeToLive") ? Times.duration(step.get("timeToLive")) : null);
      case "broadcast" -> new Step.Broadcast(line, value.id(), step.variables("variables"));
      case "wait" -> new Step.Wait(line, Times.duration(value));
      case "waitUntil" -> new Step.WaitUntil(line, Times.instant(value));
      case "fire" -> new Step.Fire(line, target(step, value));
      case "set" -> {
        boolean hasScope =
            step.has("in") || step.has("local") || step.has("where") || step.has("index");
        yield new Step.SetVariables(
            line,
            hasScope ? target(step, step.get("in")) : null,
            value.variables(),
            step.get("local", YamlValue::bool, true));
      }
      case "retry" -> new Step.Retry(line, target(step, value));
      case "assign" -> new Step.Assign(line, target(step, value), step.get("to").text());
      case "activate" ->
          new Step.Activate(
              line, target(step, step.get("in")), activities(value), step.flag("cancelRemaining"));
      case "expect" -> new Step.Expect(line, CheckReader.read(value));
      default -> throw new MalformedScenario(line, "Write '- cancel' without a colon");
    };
  }

  private static String actionOf(YamlValue step) {
    if (step.kind() != YamlValue.Kind.MAP)
      throw step.unexpected("a step such as 'complete: ELEMENT'");
    List<String> actions = step.map().keySet().stream().filter(ACTIONS::containsKey).toList();
    if (actions.size() > 1)
      throw new MalformedScenario(
          step.get(actions.get(1)).line(),
          "The step has two actions, '%s' and '%s'. Begin each step with '- '"
              .formatted(actions.get(0), actions.get(1)));
    if (actions.isEmpty()) {
      String first = step.map().keySet().stream().findFirst().orElse("");
      throw new MalformedScenario(
          step.line(),
          "Unknown action '%2$s'. Use one of %1$s.%3$s"
              .formatted(
                  String.join(", ", ACTIONS.keySet()),
                  first,
                  NearestName.hint(first, ACTIONS.keySet())));
    }
    var keys = new ArrayList<>(actions);
    keys.addAll(ACTIONS.getOrDefault(actions.getFirst(), List.of()));
    step.allowing(keys);
    return actions.getFirst();
  }

  /// Reads what a worker or a mocked process does with one job.
  static Response response(YamlValue value) {
    if (value.kind() != YamlValue.Kind.MAP) {
      if (value.kind() == YamlValue.Kind.TEXT && value.text().equals("wait"))
        return new Response.Wait();
      if (value.kind() == YamlValue.Kind.TEXT && value.text().equals("complete"))
        return new Response.Complete(JsonObject.empty(), null);
      throw value.unexpected("complete, wait, or a map with variables, error or fail");
    }
    if (value.has("error")) return error(value.allowing(List.of("error", "message", "variables")));
    if (value.has("fail"))
      return failure(
          value.allowing(List.of("fail", "retries", "backoff", "variables")),
          value.get("fail").text());
    return completion(value.allowing(List.of("variables", "result", "error", "fail")));
  }

  private static Step work(YamlValue step, YamlValue name, Response response) {
    return new Step.Work(
        step.line(),
        target(step, name),
        step.variables("input"),
        response,
        step.get("formFields", YamlValue::ids, List.of()));
  }

  private static Target target(YamlValue step, YamlValue name) {
    return new Target(
        name.id(), step.variables("where"), step.get("index", one -> one.number(1), 1));
  }

  private static Response completion(YamlValue map) {
    return new Response.Complete(
        map.variables("variables"), map.has("result") ? result(map.get("result")) : null);
  }

  private static JobResult result(YamlValue result) {
    result.allowing(
        List.of("denied", "deniedReason", "corrections", "activate", "done", "cancelRemaining"));
    return new JobResult(
        result.flag("denied"),
        deniedReason(result),
        result.variables("corrections"),
        result.get("activate", StepReader::activities, List.of()),
        result.flag("done"),
        result.flag("cancelRemaining"));
  }

  private static Response failure(YamlValue map, String message) {
    return new Response.Fail(
        message,
        map.has("retries") ? map.get("retries").number(0) : null,
        map.get("backoff", Times::duration, 0L),
        map.variables("variables"));
  }

  private static Response error(YamlValue map) {
    return new Response.Throw(
        map.get("error").text(), map.text("message"), map.variables("variables"));
  }

  private static List<Activity> activities(YamlValue value) {
    var activities = new ArrayList<Activity>();
    for (YamlValue item : value.kind() == YamlValue.Kind.LIST ? value.list() : List.of(value)) {
      if (item.kind() != YamlValue.Kind.MAP)
        activities.add(new Activity(item.id(), JsonObject.empty()));
      else {
        item.allowing(List.of("element", "variables"));
        activities.add(new Activity(item.get("element").id(), item.variables("variables")));
      }
    }
    return activities;
  }

  static String deniedReason(YamlValue result) {
    String reason = result.text("deniedReason");
    if (reason.isEmpty() || result.has("denied")) return reason;
    throw new MalformedScenario(result.line(), "Add 'denied' next to 'deniedReason'");
  }
}
