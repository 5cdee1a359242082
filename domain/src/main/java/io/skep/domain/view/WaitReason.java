package io.skep.domain.view;

import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.job.type.JobLimit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Why an element or a process instance waits. This class has the wording of all reasons, and
/// clients only show it.
///
/// @param text completes the sentence "It waits for ..."
/// @param details further facts, each a phrase
/// @param time the ISO 8601 time that occurs in the text or a detail, so that a client can replace
///   it with its own format; `null` if there is none
public record WaitReason(Code code, String text, List<String> details, @Nullable String time) {
  /// The kind of a reason. The names are part of the REST API, and do not change.
  public enum Code {
    INCIDENT,
    JOB_NOT_ACTIVATED,
    JOB_ACTIVATED,
    JOB_TIMED_OUT,
    JOB_FAILED,
    JOB_BACKOFF,
    JOB_NO_RETRIES,
    JOB_ERROR_THROWN,
    JOB_PAUSED,
    JOB_LIMITED,
    JOB,
    USER_TASK_UNASSIGNED,
    USER_TASK_ASSIGNED,
    USER_TASK_LISTENER,
    USER_TASK,
    CHILD_INSTANCE,
    MESSAGE,
    TIMER,
    SIGNAL,
    CONDITION,
    AD_HOC_ACTIVATION,
    BUFFERED_MESSAGES,
    CHILD_ELEMENTS,
    JOINING_GATEWAY,
    SUSPENDED,
    PROCESS_PAUSED,
    PROCESS_HELD,
    SAFE_MODE
  }

  public static final WaitReason INCIDENT = of(Code.INCIDENT, "its incident to be resolved");

  /// A user task whose assignment is not known, or may not be shown.
  public static final WaitReason USER_TASK = of(Code.USER_TASK, "a user to complete the task");

  public static final WaitReason HIDDEN_USER_TASK =
      of(Code.USER_TASK, "a user task that you do not have permission to view");
  public static final WaitReason USER_TASK_LISTENER =
      of(Code.USER_TASK_LISTENER, "the listeners of the task");
  public static final WaitReason CHILD_INSTANCE = of(Code.CHILD_INSTANCE, "its child instance");
  public static final WaitReason AD_HOC_ACTIVATION =
      of(Code.AD_HOC_ACTIVATION, "one of its activities to be activated");
  public static final WaitReason BUFFERED_MESSAGES =
      of(Code.BUFFERED_MESSAGES, "other partitions to report buffered messages");
  public static final WaitReason CHILD_ELEMENTS = of(Code.CHILD_ELEMENTS, "its child elements");
  public static final WaitReason JOINING_GATEWAY =
      of(Code.JOINING_GATEWAY, "a branch that has not arrived at a joining gateway");
  public static final WaitReason SUSPENDED = of(Code.SUSPENDED, "the instance to be resumed");
  public static final WaitReason PROCESS_PAUSED =
      of(Code.PROCESS_PAUSED, "its paused process to be resumed");
  public static final WaitReason PROCESS_HELD =
      of(Code.PROCESS_HELD, "free memory, because its partition holds the process");
  public static final WaitReason SAFE_MODE = of(Code.SAFE_MODE, "its partition to leave safe mode");

  public WaitReason {
    details = List.copyOf(details);
  }

  /// An open incident with its error type and message.
  public static WaitReason incident(String errorType, String message) {
    return INCIDENT.with(errorType + ": " + message);
  }

  /// A job that no worker has activated yet.
  public static WaitReason job(String type) {
    return type.equals(UserJobTask.JOB_TYPE)
        ? USER_TASK.and(Code.USER_TASK, "job " + type)
        : ofJob(Code.JOB_NOT_ACTIVATED, type, "not activated by any worker");
  }

  /// A job that a worker has until a deadline, in epoch milliseconds. The name may be empty.
  public static WaitReason activatedJob(String type, String worker, long deadlineMs) {
    return ofJob(Code.JOB_ACTIVATED, type, "activated by " + worker(worker))
        .withTime("timeout at ", deadlineMs);
  }

  /// A job that is available again after its timeout. The worker's name may be empty.
  public static WaitReason timedOutJob(String type, String worker) {
    return ofJob(Code.JOB_TIMED_OUT, type, "which " + worker(worker) + " did not finish in time");
  }

  /// A job that a worker has failed.
  ///
  /// @param nextRetryMs the end of its backoff in epoch milliseconds; 0 without a backoff
  /// @param error the worker's message; may be empty
  public static WaitReason failedJob(String type, long retries, long nextRetryMs, String error) {
    if (retries <= 0) return ofJob(Code.JOB_NO_RETRIES, type, "which has no retries left");
    WaitReason failed =
        ofJob(Code.JOB_FAILED, type, "which has failed and has " + retriesLeft(retries));
    if (nextRetryMs > 0) {
      String time = iso(nextRetryMs);
      failed =
          new WaitReason(
              Code.JOB_BACKOFF, failed.text + "; next retry at " + time, List.of(), time);
    }
    return error.isEmpty() ? failed : failed.with("last error: " + error);
  }

  /// A token at one of these joining gateways; an empty list if they are not known.
  public static WaitReason join(List<String> gatewayLabels) {
    if (gatewayLabels.isEmpty()) return JOINING_GATEWAY;
    String gateways = String.join(" or ", gatewayLabels);
    return of(Code.JOINING_GATEWAY, "a branch that has not arrived at joining gateway " + gateways);
  }

  /// A job at an earlier time, of which the history knows only the failures.
  ///
  /// @param failures how often it had failed by then
  /// @param error the message of the last of those failures; may be empty
  public static WaitReason pastJob(String type, long failures, String error) {
    if (type.equals(UserJobTask.JOB_TYPE)) return USER_TASK;
    if (failures == 0) return of(Code.JOB, "job " + type);
    String times = failures == 1 ? "once" : failures + " times";
    WaitReason failed = ofJob(Code.JOB, type, "which has failed " + times);
    return error.isEmpty() ? failed : failed.with("last error: " + error);
  }

  /// A job with a BPMN error that no event catches.
  public static WaitReason jobWithError(String type) {
    return ofJob(Code.JOB_ERROR_THROWN, type, "which has thrown an error");
  }

  /// A user task that is ready to be worked on. The assignee is empty if it has none.
  public static WaitReason userTask(String assignee, List<String> users, List<String> groups) {
    if (!assignee.isEmpty()) return of(Code.USER_TASK_ASSIGNED, assignee + " to complete the task");
    WaitReason reason = of(Code.USER_TASK_UNASSIGNED, "the task to be claimed");
    if (!users.isEmpty()) reason = reason.with("candidate users: " + String.join(", ", users));
    return groups.isEmpty()
        ? reason
        : reason.with("candidate groups: " + String.join(", ", groups));
  }

  /// A message subscription. The correlation key may be empty.
  public static WaitReason message(String name, String correlationKey) {
    String key = correlationKey.isEmpty() ? "" : " with key " + correlationKey;
    return of(Code.MESSAGE, "message " + name + key);
  }

  /// A timer that is due at a time in epoch milliseconds.
  ///
  /// @param repetitions how often it will still fire, including this time; -1 for no end
  public static WaitReason timer(long dueMs, long repetitions) {
    String time = iso(dueMs);
    String again = "";
    if (repetitions < 0) again = ", repeating indefinitely";
    if (repetitions > 1)
      again = ", then " + (repetitions - 1) + (repetitions == 2 ? " more time" : " more times");
    return new WaitReason(Code.TIMER, "timer, due " + time + again, List.of(), time);
  }

  public static WaitReason signal(String name) {
    return of(Code.SIGNAL, "signal " + name);
  }

  /// A conditional event. The expression is empty if it is not known.
  public static WaitReason condition(String expression) {
    return of(Code.CONDITION, ("condition " + expression).strip());
  }

  /// Whether this is a job that a worker has to activate next, now or after a backoff.
  public boolean needsWorker() {
    return code == Code.JOB_NOT_ACTIVATED
        || code == Code.JOB_TIMED_OUT
        || code == Code.JOB_FAILED
        || code == Code.JOB_BACKOFF;
  }

  /// Adds that the job was once activated with a lease.
  public WaitReason leased() {
    return and(code, "only workers with leases can activate it");
  }

  /// Adds that a job is kept from workers because its whole process is paused.
  public WaitReason pausedWithProcess() {
    return and(Code.JOB_PAUSED, "its process is paused");
  }

  /// Adds the pauses and the limit that keep a job from workers.
  public WaitReason heldBy(
      boolean isProcessPaused, boolean isTypePaused, @Nullable JobLimit limit) {
    WaitReason held =
        isProcessPaused ? and(Code.JOB_PAUSED, "the jobs of its process are paused") : this;
    if (isTypePaused) return held.and(Code.JOB_PAUSED, "its type is paused");
    return limit == null ? held : held.and(held.code, "its type is limited to " + words(limit));
  }

  /// Says that the limit of its type has been reached, unless something else keeps the job waiting.
  public WaitReason atLimit() {
    return needsWorker() && code != Code.JOB_BACKOFF
        ? new WaitReason(Code.JOB_LIMITED, text, details, time)
        : this;
  }

  /// Adds a job's retries, unless the text already has them or they no longer matter.
  public WaitReason withRetries(long retries) {
    boolean isMissing =
        code == Code.JOB_NOT_ACTIVATED || code == Code.JOB_TIMED_OUT || code == Code.JOB_ACTIVATED;
    return isMissing ? with(retriesLeft(retries)) : this;
  }

  /// Adds a detail.
  public WaitReason with(String detail) {
    var all = new ArrayList<>(details);
    all.add(detail);
    return new WaitReason(code, text, all, time);
  }

  /// Adds a detail that ends with a time in epoch milliseconds. A reason has at most one time.
  public WaitReason withTime(String prefix, long timeMs) {
    return new WaitReason(code, text, details, iso(timeMs)).with(prefix + iso(timeMs));
  }

  /// The text followed by the details.
  public String fullText() {
    return details.isEmpty() ? text : text + "; " + String.join("; ", details);
  }

  private WaitReason and(Code newCode, String clause) {
    return new WaitReason(newCode, text + "; " + clause, details, time);
  }

  private static WaitReason of(Code code, String text) {
    return new WaitReason(code, text, List.of(), null);
  }

  private static WaitReason ofJob(Code code, String type, String state) {
    return of(code, "job " + type + ", " + state);
  }

  private static String worker(String name) {
    return name.isEmpty() ? "a worker" : "worker " + name;
  }

  private static String retriesLeft(long retries) {
    return retries + (retries == 1 ? " retry left" : " retries left");
  }

  private static String iso(long epochMs) {
    return Instant.ofEpochMilli(epochMs).toString();
  }

  private static String words(JobLimit limit) {
    long ms = limit.periodMs();
    String period = " in " + (ms % 1_000 == 0 ? ms / 1_000 + "s" : ms + "ms");
    String each = " for each " + limit.key();
    var parts = new ArrayList<String>();
    if (limit.maxActive() > 0) parts.add(limit.maxActive() + " at once");
    if (limit.rate() > 0) parts.add(limit.rate() + period);
    int ofType = parts.size();
    if (limit.maxActivePerKey() > 0) parts.add(limit.maxActivePerKey() + " at once" + each);
    if (limit.ratePerKey() > 0) parts.add(limit.ratePerKey() + period + each);
    if (limit.isKeyed() && parts.size() == ofType) parts.add("round-robin by " + limit.key());
    return String.join(", ", parts);
  }
}
