package io.skep.camunda7.management;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.Incident;
import io.skep.api.model.Job;
import io.skep.api.model.Timer;
import io.skep.camunda7.api.JobControl;
import io.skep.camunda7.deployment.OriginalFile;
import io.skep.camunda7.jobs.JobExecutor;
import io.skep.camunda7.jobs.Origins.Found;
import io.skep.camunda7.management.PendingJob.Source;
import io.skep.camunda7.model.Origin;
import io.skep.camunda7.query.Values;
import io.skep.camunda7.repository.Definitions;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Derives Camunda 7's jobs from the items of Skep's searches. Thread-safe.
///
/// A job's ID is the item's key. If a call of this replica replaces the item, as a new due date or
/// a failure in later code does, the new item keeps the ID.
@SuppressWarnings("JavaUtilDate") // The engine's API has this type.
final class PendingJobs {
  private static final int MAX_KEPT_IDS = 1_000;

  final Definitions definitions;
  final JobExecutor executor;
  final JobControl control;

  /// By a text that identifies an item even if a purged cluster uses its key again.
  private final Map<String, String> keptIds = new LinkedHashMap<>();

  PendingJobs(Definitions definitions, JobExecutor executor, JobControl control) {
    this.definitions = definitions;
    this.executor = executor;
    this.control = control;
  }

  /// Returns null unless the open job was one in Camunda 7 too.
  @Nullable PendingJob ofJob(JsonNode item) {
    var job = new Job(item);
    if (job.state().equals("ERROR_THROWN")) return null;
    Found found = definitions.call(() -> executor.transactionOf(job));
    if (found == null) return null;
    Origin origin = found.origin();
    String due = job.nextRetryTime();
    if (due.isEmpty() && job.failureCount() > 0 && executor.hasCycle(origin))
      due = job.lastUpdateTime();
    if (due.isEmpty() && origin.kind() == Origin.Kind.TIMER) due = job.creationTime();
    return new PendingJob(
        definitions,
        Source.CODE,
        idOf(stampOf(job, job.jobKey()), job.jobKey()),
        job.jobKey(),
        job,
        origin.isJob() ? found : new Found(origin, job.processInstanceKey()),
        executor.retriesOf(job, origin),
        job.errorMessage(),
        Values.date(due));
  }

  /// Returns null for a timer that the converter has added.
  @Nullable PendingJob ofTimer(JsonNode item) {
    var timer = new Timer(item);
    OriginalFile file = definitions.findProcessFile(timer.processDefinitionKey());
    if (file != null && file.element(timer.elementId()) == null) return null;
    Origin origin =
        definitions.call(
            () ->
                executor.originOfTimer(
                    timer.processDefinitionKey(), timer.processDefinitionId(), timer.elementId()));
    Instant stored = OffsetDateTime.parse(timer.dueDate()).toInstant();
    var place = new Job(item);
    return new PendingJob(
        definitions,
        Source.TIMER,
        idOf(stampOf(place, stored), timer.timerKey()),
        timer.timerKey(),
        place,
        new Found(origin, timer.processInstanceKey()),
        executor.attemptsOf(origin),
        "",
        Date.from(control.toDueDate(stored)));
  }

  /// Returns null if the incident is that of a job without retries, or has no continuation.
  @Nullable PendingJob ofIncident(JsonNode item) {
    var incident = new Incident(item);
    if (incident.errorType().endsWith("_NO_RETRIES")) return null;
    Found found = definitions.call(() -> executor.transactionOf(incident));
    if (found == null || !found.origin().isJob()) return null;
    var place = new Job(item);
    String key = incident.incidentKey();
    return new PendingJob(
        definitions,
        Source.INCIDENT,
        idOf(stampOf(place, key), key),
        key,
        place,
        found,
        0,
        incident.errorMessage(),
        null);
  }

  private static String stampOf(Job item, String key) {
    return key + " " + item.creationTime();
  }

  private static String stampOf(Job timer, Instant stored) {
    return "%s %s %s %d"
        .formatted(
            timer.processDefinitionKey(),
            timer.elementInstanceKey(),
            timer.elementId(),
            stored.toEpochMilli());
  }

  private synchronized String idOf(String stamp, String key) {
    return keptIds.getOrDefault(stamp, key);
  }

  /// Returns whether an item with another key may have this ID.
  synchronized boolean isKept(String id) {
    return keptIds.containsValue(id);
  }

  /// Passes a job's ID on to the failed job or the incident that continues it.
  void keepId(PendingJob job, PendingJob successor) {
    keep(stampOf(successor.item(), successor.key()), job.id());
  }

  /// Passes a timer's ID on to the one that Skep will create for another time.
  void keepId(PendingJob timer, Instant stored) {
    keep(stampOf(timer.item(), stored), timer.id());
  }

  private synchronized void keep(String stamp, String id) {
    keptIds.put(stamp, id);
    if (keptIds.size() > MAX_KEPT_IDS) keptIds.remove(keptIds.keySet().iterator().next());
  }
}
