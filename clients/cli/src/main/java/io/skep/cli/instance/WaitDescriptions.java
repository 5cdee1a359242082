package io.skep.cli.instance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.skep.api.Search;
import io.skep.cli.connection.Server;
import io.skep.cli.job.JobControls;
import io.skep.cli.output.Output;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/// Describes the wait states of an instance's elements as text.
final class WaitDescriptions {
  private final Map<String, String> byElement = new HashMap<>();
  private final String instance;
  private final JobControls controls;
  private final Map<String, JsonNode> jobs;
  private final Map<String, JsonNode> tasks;

  WaitDescriptions(Server server, String instance) {
    this.instance = instance;
    controls = new JobControls(server);
    jobs = byKey(of("jobs", instance).without("endTime"), "jobKey", server);
    tasks = byKey(of("user-tasks", instance).without("completionDate"), "userTaskKey", server);
    for (JsonNode state : of("element-instances/wait-states", instance).all(server)) {
      String words = words(state.path("details"));
      if (!words.isEmpty())
        byElement.merge(Output.text(state, "elementInstanceKey"), words, (a, b) -> a + "; " + b);
    }
  }

  /// Whether any element, or the process itself, waits for something.
  boolean hasAny() {
    return !byElement.isEmpty();
  }

  /// The job of the process' own listener; empty if there is none.
  String ofProcess() {
    return byElement.getOrDefault(instance, "");
  }

  /// Empty if the element is just there for others.
  String of(JsonNode element) {
    String known = byElement.get(Output.text(element, "elementInstanceKey"));
    if (element.path("hasIncident").asBoolean())
      return "its incident to be resolved" + (known == null ? "" : "; " + known);
    if (known != null) return known;
    boolean isCall = Output.text(element, "type").equals("CALL_ACTIVITY");
    return isCall ? "the instance that it has called" : "";
  }

  private String words(JsonNode details) {
    return switch (Output.text(details, "waitStateType")) {
      case "JOB" -> "job " + Output.text(details, "jobType") + job(find(jobs, details, "jobKey"));
      case "USER_TASK" -> task(find(tasks, details, "taskKey"));
      case "MESSAGE" -> message(details);
      case "TIMER" -> "the time " + Output.time(details.path("dueDate").asLong());
      case "SIGNAL" -> "signal " + Output.text(details, "signalName");
      case "CONDITION" -> ("condition " + Output.text(details, "expression")).strip();
      case "AD_HOC_ACTIVATION" -> "somebody to activate one of its activities";
      default -> "";
    };
  }

  static String message(JsonNode subscription) {
    return "message %s with key %s"
        .formatted(
            Output.text(subscription, "messageName"), Output.text(subscription, "correlationKey"));
  }

  private String job(JsonNode job) {
    return jobState(job)
        + (job.hasNonNull("nextRetryTime")
            ? "; next try at " + Output.text(job, "nextRetryTime")
            : "")
        + (job.path("isLeased").asBoolean() ? "; only workers with leases get it" : "");
  }

  /// A job keeps its last worker and deadline when it fails, and its state when it is activated
  /// again. So nothing tells whether a worker has one that has failed.
  private String jobState(JsonNode job) {
    if (job.isMissingNode()) return "";
    String state = Output.text(job, "state");
    String worker = Output.text(job, "worker");
    int retries = job.path("retries").asInt();
    if (state.equals("ERROR_THROWN")) return ", which has thrown an error";
    if (retries == 0) return ", which has no retries left";
    boolean isWithinDeadline =
        job.path("deadline").isTextual()
            && Instant.parse(job.get("deadline").textValue()).isAfter(Instant.now());
    boolean hasFailed =
        state.equals("FAILED")
            || (state.equals("RETRIES_UPDATED") && job.hasNonNull("errorMessage"));
    if (hasFailed)
      return ", which has failed and has %d %s left"
          .formatted(retries, retries == 1 ? "retry" : "retries");
    String who = worker.isEmpty() ? "a worker" : "worker " + worker;
    if (isWithinDeadline) return ", which %s has".formatted(who);
    String waits =
        state.equals("TIMED_OUT")
            ? ", which %s did not finish in time".formatted(who)
            : ", which no worker has";
    return waits + controls.ofJob(job);
  }

  /// Empty while its listeners run, whose jobs are what is waited for then.
  private static String task(JsonNode task) {
    if (!Output.text(task, "state").equals("CREATED")) return "";
    String assignee = Output.text(task, "assignee");
    return assignee.isEmpty() ? "somebody to take the task" : assignee + " to do the task";
  }

  private static JsonNode find(Map<String, JsonNode> byKey, JsonNode details, String key) {
    return byKey.getOrDefault(Output.text(details, key), MissingNode.getInstance());
  }

  private static Map<String, JsonNode> byKey(Search search, String key, Server server) {
    var byKey = new HashMap<String, JsonNode>();
    for (JsonNode item : search.all(server)) byKey.put(Output.text(item, key), item);
    return byKey;
  }

  private static Search of(String entity, String instance) {
    return new Search(entity).where("processInstanceKey", instance);
  }
}
