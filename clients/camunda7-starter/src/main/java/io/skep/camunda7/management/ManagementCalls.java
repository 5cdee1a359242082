package io.skep.camunda7.management;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.Incident;
import io.skep.camunda7.api.JobControl;
import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.jobs.JobExecutor;
import io.skep.camunda7.management.PendingJob.Source;
import io.skep.camunda7.query.Values;
import io.skep.camunda7.repository.Definitions;
import io.skep.camunda7.services.Cluster;
import io.skep.spring.transaction.Command;
import io.skep.spring.transaction.Inbox;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The `ManagementService`.
@SuppressWarnings("JavaUtilDate") // The engine's API has this type.
public final class ManagementCalls {
  /// The ID of Camunda 7's history level `full`.
  private static final int FULL_HISTORY = 3;

  private final PendingJobs jobs;
  private final Cluster cluster;

  /// Creates the service.
  public ManagementCalls(Definitions definitions, JobExecutor executor, JobControl control) {
    jobs = new PendingJobs(definitions, executor, control);
    cluster = definitions.cluster;
  }

  public Object createJobQuery() {
    return new JobSearch(jobs).proxy();
  }

  public int getHistoryLevel() {
    return FULL_HISTORY;
  }

  private PendingJob job(@Nullable String jobId) {
    String id = cluster.required("a job ID", jobId);
    PendingJob found = JobSearch.find(jobs, id);
    if (found != null) return found;
    throw cluster.api.exception(
        "engine.exception.NotFoundException",
        "Expected a job with the ID '%s', but there is none".formatted(id));
  }

  public void executeJob(String id) {
    if (cluster.outbox.wouldStore() || Inbox.isRunningJob())
      throw new UnsupportedCallException(
          "ManagementService.executeJob inside a transaction",
          "The job's code commits by itself. Call it after the commit.");
    PendingJob job = job(id);
    if (job.isSuspended())
      throw new UnsupportedCallException(
          "ManagementService.executeJob for a suspended job", "Activate the instance first.");
    jobs.control.execute(new Execution(jobs, job)::run);
  }

  public @Nullable String getJobExceptionStacktrace(String id) {
    return Values.orNull(job(id).error());
  }

  public void setJobRetries(List<String> ids, int retries) {
    // All jobs are read first, because a read cannot follow a change in one transaction.
    List<PendingJob> all = cluster.required("job IDs", ids).stream().map(this::job).toList();
    all.forEach(each -> setRetries(each, retries));
  }

  public void setJobRetries(String id, int retries) {
    setRetries(job(id), retries);
  }

  private void setRetries(PendingJob job, int retries) {
    if (retries < 0) throw cluster.failure("Expected 0 or more retries, but got %d", retries);
    if (job.source() == Source.TIMER)
      throw new UnsupportedCallException(
          "ManagementService.setJobRetries for a timer that has not fired",
          "Set failedJobRetryTimeCycle on the timer event.");
    String path = "/v2/jobs/" + job.key();
    if (retries == 0) {
      if (job.retries() == 0) return;
      endBackoff(job);
      send(
          job,
          Command.of("POST", path + "/failure")
              .with("retries", 0)
              .with("errorMessage", job.error()));
    } else if (job.source() == Source.INCIDENT) {
      resolve(job, job.key());
    } else {
      Map<String, ?> open = Map.of("jobKey", job.key(), "state", Map.of("$neq", "RESOLVED"));
      JsonNode incident = cluster.first("incidents", open);
      send(job, Command.of("PATCH", path).with("changeset", Map.of("retries", retries)));
      if (incident != null) resolve(job, new Incident(incident).incidentKey());
    }
  }

  private void resolve(PendingJob job, String incidentKey) {
    send(job, Command.of("POST", "/v2/incidents/" + incidentKey + "/resolution"));
  }

  private void endBackoff(PendingJob job) {
    if (job.item().hasNextRetryTime())
      send(job, Command.of("POST", "/v2/jobs/" + job.key() + "/retry"));
  }

  /// A null date means now.
  public void setJobDuedate(String id, @Nullable Date date) {
    PendingJob job = job(id);
    long nowMs = Values.nowMs(cluster.api);
    long dueMs = date == null ? nowMs : date.getTime();
    if (job.source() == Source.TIMER) {
      Instant stored = jobs.control.toStored(Instant.ofEpochMilli(dueMs));
      jobs.keepId(job, stored);
      send(
          job,
          Command.of("POST", "/v2/timers/" + job.key() + "/rescheduling")
              .with("dueDate", stored.toString()));
    } else if (dueMs <= nowMs) {
      endBackoff(job);
    } else {
      throw new UnsupportedCallException(
          "ManagementService.setJobDuedate with a future date for a job that is not a timer",
          "Add a timer event before the task, or suspend the instance.");
    }
  }

  private void send(PendingJob job, Command command) {
    cluster.send(command.orderedBy(job.getProcessInstanceId(), null));
  }
}
