package io.skep.cli.instance;

import io.skep.api.Search;
import io.skep.api.model.ElementInstance;
import io.skep.api.model.Job;
import io.skep.api.model.UserTask;
import io.skep.api.model.WaitState;
import io.skep.api.model.WaitStateDetails;
import io.skep.cli.connection.Server;
import io.skep.cli.job.JobControls;
import io.skep.cli.output.Output;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Describes the wait states of an instance's elements as text.
final class WaitDescriptions {
  private final Map<String, String> byElement = new HashMap<>();
  private final String instance;
  private final JobControls controls;
  private final Map<String, Job> jobs = new HashMap<>();
  private final Map<String, UserTask> tasks = new HashMap<>();

  WaitDescriptions(Server server, String instance) {
    this.instance = instance;
    controls = new JobControls(server);
    for (var job : of("jobs", instance).without("endTime").all(server, Job::new))
      jobs.put(job.jobKey(), job);
    for (var task : of("user-tasks", instance).without("completionDate").all(server, UserTask::new))
      tasks.put(task.userTaskKey(), task);
    for (var state : of("element-instances/wait-states", instance).all(server, WaitState::new)) {
      String words = words(state.details());
      if (!words.isEmpty())
        byElement.merge(state.elementInstanceKey(), words, (a, b) -> a + "; " + b);
    }
  }

  /// Whether any element, or the process itself, waits for something.
  boolean hasAny() {
    return !byElement.isEmpty();
  }

  /// What the process itself waits for, such as its listener's job; empty if there is nothing.
  String ofProcess() {
    return byElement.getOrDefault(instance, "");
  }

  /// Empty if the element is just there for others.
  String of(ElementInstance element) {
    String known = byElement.get(element.elementInstanceKey());
    if (element.hasIncident())
      return "its incident to be resolved" + (known == null ? "" : "; " + known);
    if (known != null) return known;
    boolean isCall = element.type().equals("CALL_ACTIVITY");
    return isCall ? "its child instance" : "";
  }

  private String words(WaitStateDetails details) {
    return switch (details.waitStateType()) {
      case "JOB" -> "job " + details.jobType() + job(jobs.get(details.jobKey()));
      case "USER_TASK" -> task(tasks.get(details.taskKey()));
      case "MESSAGE" -> message(details.messageName(), details.correlationKey());
      case "TIMER" -> "timer, due " + Output.time(details.dueDate().asLong());
      case "SIGNAL" -> "signal " + details.signalName();
      case "CONDITION" -> ("condition " + details.expression()).strip();
      case "AD_HOC_ACTIVATION" -> "one of its activities to be activated";
      case "BUFFERED_MESSAGES" -> "other partitions to report buffered messages";
      default -> "";
    };
  }

  static String message(String name, String correlationKey) {
    return "message %s with key %s".formatted(name, correlationKey);
  }

  private String job(@Nullable Job job) {
    if (job == null) return "";
    return jobState(job)
        + (job.hasNextRetryTime() ? "; next retry at " + Output.time(job.nextRetryTime()) : "")
        + (job.isLeased() ? "; only workers with leases can activate it" : "");
  }

  /// A job keeps its last worker and deadline when it fails, and its state when it is activated
  /// again. So nothing tells whether a worker has one that has failed.
  private String jobState(Job job) {

    String state = job.state();
    String worker = job.worker();
    long retries = job.retries();
    if (state.equals("ERROR_THROWN")) return ", which has thrown an error";
    if (retries == 0) return ", which has no retries left";
    boolean isWithinDeadline =
        job.hasDeadline() && Instant.parse(job.deadline()).isAfter(Instant.now());
    boolean hasFailed =
        state.equals("FAILED") || (state.equals("RETRIES_UPDATED") && job.hasErrorMessage());
    if (hasFailed)
      return ", which has failed and has %d %s left"
          .formatted(retries, retries == 1 ? "retry" : "retries");
    String who = worker.isEmpty() ? "a worker" : "worker " + worker;
    if (isWithinDeadline) return ", activated by %s".formatted(who);
    String waits =
        state.equals("TIMED_OUT")
            ? ", which %s did not finish in time".formatted(who)
            : ", not activated by any worker";
    return waits + controls.ofJob(job);
  }

  /// Empty while its listeners run, whose jobs are what is waited for then.
  private static String task(@Nullable UserTask task) {
    if (task == null || !task.state().equals("CREATED")) return "";
    String assignee = task.assignee();
    return assignee.isEmpty() ? "the task to be claimed" : assignee + " to complete the task";
  }

  private static Search of(String entity, String instance) {
    return new Search(entity).where("processInstanceKey", instance);
  }
}
