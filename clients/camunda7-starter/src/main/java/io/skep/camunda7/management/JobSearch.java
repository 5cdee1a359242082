package io.skep.camunda7.management;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.Job;
import io.skep.camunda7.query.InstanceQuery;
import io.skep.camunda7.query.Values;
import io.skep.camunda7.services.Cluster;
import io.skep.spring.client.InstanceIds;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A `JobQuery`. It searches open jobs, and adds the timers and incidents of the same instances.
@SuppressWarnings("JavaUtilDate") // The engine's API has this type.
final class JobSearch extends InstanceQuery<PendingJob> {
  private final PendingJobs jobs;
  private final Map<String, Object> definition = new HashMap<>();
  private Map<String, Object> common = Map.of();
  private List<String> instanceKeys = List.of();
  private @Nullable String id;

  JobSearch(PendingJobs jobs) {
    super(jobs.definitions.cluster, "engine.runtime.Job", "jobs");
    ignoresFailures = true;
    this.jobs = jobs;
  }

  /// Returns the job with this ID, or null if there is none.
  static @Nullable PendingJob find(PendingJobs jobs, String id) {
    var search = new JobSearch(jobs);
    search.jobId(id);
    return search.candidates().stream().filter(each -> has(each, id)).findFirst().orElse(null);
  }

  /// An incident names its job by the key.
  private static boolean has(PendingJob job, String id) {
    return job.id().equals(id) || job.key().equals(id);
  }

  @Override
  protected boolean hasRowPerItem() {
    return false;
  }

  /// A job can have failed in an instance that its own has called.
  @Override
  protected void restrict(Map<String, Object> filter, List<String> keys) {
    instanceKeys = keys;
    filter.put("$or", Cluster.inOrBelow(keys));
  }

  @Override
  protected boolean complete(Map<String, Object> filter) {
    if (!super.complete(filter) || (id != null && !InstanceIds.isKey(id))) return false;
    var own = new HashMap<>(filter);
    own.putAll(definition);
    jobs.control.beforeQuery(own);
    if (!definition.isEmpty() && !hasOpenCall(own)) filter.putAll(definition);
    common = new HashMap<>(filter);
    filter.put("endTime", Map.of("$exists", false));
    filter.putAll(byKey("jobKey"));
    return true;
  }

  /// The code of a job can run or fail in a called instance, which has another definition.
  private boolean hasOpenCall(Map<String, Object> instances) {
    var calls = new HashMap<>(instances);
    calls.put("type", "CALL_ACTIVITY");
    calls.put("state", "ACTIVE");
    return cluster.first("element-instances", calls) != null;
  }

  private Map<String, ?> byKey(String field) {
    return id == null || jobs.isKept(id) ? Map.of() : Map.of(field, id);
  }

  @Override
  protected List<PendingJob> rows(List<JsonNode> items) {
    var rows = new ArrayList<PendingJob>();
    var running = new HashSet<String>();
    for (JsonNode each : items) {
      add(rows, jobs.ofJob(each));
      var job = new Job(each);
      if (job.kind().equals("BPMN_ELEMENT")
          && jobs.definitions.call(() -> jobs.executor.isCode(job)))
        running.add(job.elementInstanceKey());
    }
    // Camunda 7 never commits the boundary timers of a task that runs code.
    for (JsonNode each : search("timers", "timerKey", Map.of()))
      if (!running.contains(new Job(each).elementInstanceKey())) add(rows, jobs.ofTimer(each));
    Map<String, ?> open = Map.of("state", Map.of("$neq", "RESOLVED"));
    for (JsonNode each : search("incidents", "incidentKey", open)) add(rows, jobs.ofIncident(each));
    return rows;
  }

  private void add(List<PendingJob> rows, @Nullable PendingJob job) {
    if (job != null
        && (instanceKeys.isEmpty() || instanceKeys.contains(job.transaction().instanceKey())))
      rows.add(job);
  }

  private List<JsonNode> search(String resource, String keyField, Map<String, ?> further) {
    var filter = new HashMap<>(common);
    filter.putAll(further);
    filter.putAll(byKey(keyField));
    return searchAll(resource, filter);
  }

  public Object jobId(String value) {
    id = required(value);
    return keep("id", each -> has(each, value));
  }

  public Object jobIds(Set<String> values) {
    Set<String> ids = Set.copyOf(notEmpty(values));
    return keep("ids", each -> ids.contains(each.id()) || ids.contains(each.key()));
  }

  public Object processInstanceIds(Collection<String> ids) {
    return whereInstanceIn("ids", notEmpty(ids));
  }

  public Object rootProcessInstanceId(String value) {
    return keepEqual("root", PendingJob::getRootProcessInstanceId, value);
  }

  public Object processDefinitionId(String value) {
    definition.put("processDefinitionKey", keyIn(value));
    return keepEqual("definitionId", PendingJob::getProcessDefinitionId, value);
  }

  public Object processDefinitionKey(String key) {
    definition.put("processDefinitionId", required(key));
    return keepEqual("definitionKey", PendingJob::getProcessDefinitionKey, key);
  }

  public Object executionId(String value) {
    return keepEqual("execution", PendingJob::getExecutionId, value);
  }

  public Object activityId(String value) {
    return keepEqual("activity", PendingJob::activityId, value);
  }

  public Object failedActivityId(String value) {
    return keepEqual("failedActivity", PendingJob::getFailedActivityId, value);
  }

  public Object timers() {
    return keep("timers", PendingJob::isTimer);
  }

  public Object messages() {
    return keep("messages", each -> !each.isTimer());
  }

  public Object withRetriesLeft() {
    return keep("retries", each -> each.retries() > 0);
  }

  public Object noRetriesLeft() {
    return keep("noRetries", each -> each.retries() == 0);
  }

  public Object executable() {
    return keep(
        "executable",
        each -> {
          Date due = each.dueDate();
          return each.retries() > 0
              && (due == null || due.getTime() <= Values.nowMs(api))
              && !each.isSuspended();
        });
  }

  public Object withException() {
    return keep("exception", PendingJob::hasFailed);
  }

  public Object exceptionMessage(String message) {
    return keepEqual("message", PendingJob::getExceptionMessage, message);
  }

  public Object active() {
    return keep("suspension", each -> !each.isSuspended());
  }

  public Object suspended() {
    return keep("suspension", PendingJob::isSuspended);
  }

  public Object duedateLowerThan(Date date) {
    return keepBetween("dueBefore", PendingJob::dueDate, Long.MIN_VALUE, millis(date) - 1);
  }

  public Object duedateHigherThan(Date date) {
    return keepBetween("dueAfter", PendingJob::dueDate, millis(date) + 1, Long.MAX_VALUE);
  }

  public Object createdBefore(Date date) {
    return keepBetween("createdBefore", PendingJob::getCreateTime, Long.MIN_VALUE, millis(date));
  }

  public Object createdAfter(Date date) {
    return keepBetween("createdAfter", PendingJob::getCreateTime, millis(date) + 1, Long.MAX_VALUE);
  }

  public Object orderByJobId() {
    return orderBy(each -> Long.valueOf(each.id()));
  }

  public Object orderByJobDuedate() {
    return orderBy(PendingJob::dueDate);
  }

  public Object orderByJobRetries() {
    return orderBy(PendingJob::retries);
  }

  public Object orderByProcessInstanceId() {
    return orderBy(PendingJob::getProcessInstanceId);
  }

  public Object orderByProcessDefinitionId() {
    return orderBy(PendingJob::getProcessDefinitionId);
  }

  public Object orderByProcessDefinitionKey() {
    return orderBy(PendingJob::getProcessDefinitionKey);
  }

  public Object orderByExecutionId() {
    return orderBy(PendingJob::getExecutionId);
  }

  public Object orderByTenantId() {
    return orderBy(PendingJob::getTenantId);
  }
}
