package io.skep.test;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/// A job worker for one job type. Each job is handled on a thread of its own.
public final class Worker {
  private final String jobType;
  private final Skep skep;

  Worker(String jobType, Skep skep) {
    this.jobType = jobType;
    this.skep = skep;
  }

  /// A job as its worker gets it.
  ///
  /// @param variables that it sees; numbers are [java.math.BigDecimal]
  /// @param headers from the model
  public record Job(
      long key,
      String elementId,
      long processInstanceKey,
      int retries,
      Map<String, Object> variables,
      Map<String, Object> headers) {}

  public void completes() {
    completesWith(Map.of());
  }

  /// Completes each job.
  ///
  /// @param variables for the process instance
  public void completesWith(Map<String, ?> variables) {
    does(_ -> variables);
  }

  /// Completes jobs with what a function makes of them. If it throws, the job fails and is tried
  /// again while it has retries.
  public void does(Function<Job, Map<String, ?>> work) {
    answers(job -> Map.of("variables", Json.write(work.apply(job))));
  }

  /// Fails each job.
  ///
  /// @param retries that are left; 0 raises an incident
  public void fails(String message, int retries) {
    answers(_ -> Map.of("message", message, "retries", retries));
  }

  /// Throws a BPMN error, which the process may catch.
  public void throwsError(String code) {
    answers(_ -> Map.of("errorCode", code));
  }

  private void answers(Function<Job, Map<String, Object>> work) {
    AutoCloseable worker =
        skep.broker().work(jobType, job -> new LinkedHashMap<>(work.apply(job(job))));
    skep.closeAfterTest(worker);
  }

  @SuppressWarnings("NullAway") // The broker describes every job with all of these.
  private static Job job(Map<String, Object> described) {
    return new Job(
        (Long) described.get("key"),
        (String) described.get("elementId"),
        (Long) described.get("processInstanceKey"),
        (Integer) described.get("retries"),
        Json.readObject((String) described.get("variables")),
        Json.readObject((String) described.get("headers")));
  }
}
