package io.skep.camunda7.externaltask;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.model.ActivatedJob;
import io.skep.api.model.ActivatedJobs;
import io.skep.api.model.Job;
import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.repository.Definitions;
import io.skep.camunda7.services.Cluster;
import io.skep.camunda7.variables.VariableConverter;
import io.skep.spring.client.InstanceIds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An `ExternalTaskQueryTopicBuilder`, which activates the jobs of one topic after the other.
final class Fetch {
  private static final class Topic {
    final Map<String, Object> request = new HashMap<>();
    @Nullable List<String> names;
    boolean hasProperties;
  }

  private final Definitions definitions;
  private final Cluster cluster;
  private final int maxTasks;
  private final String worker;
  private final boolean usesPriority;
  private final List<Topic> topics = new ArrayList<>();

  Fetch(Definitions definitions, int maxTasks, String worker, boolean usesPriority) {
    this.definitions = definitions;
    this.cluster = definitions.cluster;
    this.maxTasks = maxTasks;
    this.worker = cluster.required("a worker ID", worker);
    this.usesPriority = usesPriority;
  }

  public Object topic(String name, long lockMs) {
    if (usesPriority && !topics.isEmpty())
      throw new UnsupportedCallException(
          "Fetching several topics by priority", "Fetch each topic with its own call.");
    var topic = new Topic();
    topic.request.put("type", cluster.required("a topic name", name));
    topic.request.put("timeout", lockMs);
    topic.request.put("worker", worker);
    topic.request.put("requestTimeout", -1);
    topic.request.put("tenantIds", List.of(cluster.tenantOr(null)));
    topics.add(topic);
    return this;
  }

  private Topic last() {
    return topics.get(topics.size() - 1);
  }

  public Object variables(String @Nullable [] names) {
    return variables(names == null ? null : Arrays.asList(names));
  }

  public Object variables(@Nullable List<String> names) {
    last().names = names;
    return this;
  }

  public Object tenantIdIn(String[] ids) {
    last().request.put("tenantIds", List.of(ids));
    return this;
  }

  public Object withoutTenantId() {
    return tenantIdIn(new String[] {Cluster.DEFAULT_TENANT});
  }

  /// Objects always come with both their value and their JSON.
  public Object enableCustomObjectDeserialization() {
    return this;
  }

  public Object includeExtensionProperties() {
    last().hasProperties = true;
    return this;
  }

  public List<Object> execute() {
    cluster.beforeRead("ExternalTaskService.fetchAndLock", true, null, null);
    var tasks = new ArrayList<Object>();
    var shuffled = new ArrayList<>(topics);
    // A backlog in one topic must not starve the others.
    Collections.shuffle(shuffled);
    for (Topic topic : shuffled) {
      if (tasks.size() >= maxTasks) break;
      topic.request.put("maxJobsToActivate", maxTasks - tasks.size());
      JsonNode response =
          definitions.call(() -> definitions.client.post("/v2/jobs/activation", topic.request));
      for (ActivatedJob each : new ActivatedJobs(response).jobs()) {
        // Only the history knows whether the job has failed before.
        JsonNode job =
            cluster.first("jobs", Map.of("jobKey", each.jobKey(), "tenantId", each.tenantId()));
        if (job == null)
          throw cluster.failure(
              "Expected to read the job %s, but it is not visible. Allow the application's user to read its process instance",
              each.jobKey());
        var task =
            new ExternalJob(
                definitions, new Job(job), variablesOf(each, topic), topic.hasProperties);
        tasks.add(cluster.api.proxy("engine.externaltask.LockedExternalTask", task));
      }
    }
    return tasks;
  }

  private ObjectNode variablesOf(ActivatedJob job, Topic topic) {
    ObjectNode variables = job.variables().deepCopy();
    List<String> wanted = topic.names;
    for (String name : VariableConverter.names(variables))
      if (name.equals(InstanceIds.VARIABLE)
          || name.startsWith("_evaluated")
          || (wanted != null && !wanted.contains(name))) variables.remove(name);
    JsonNode counter = variables.path("loopCounter");
    if (!counter.isInt()) return variables;
    // Skep counts from 1, and Camunda 7 from 0. At the top level, the name is the application's.
    Map<String, ?> local =
        Map.of(
            "processInstanceKey", job.processInstanceKey(),
            "scopeKey", Map.of("$neq", job.processInstanceKey()),
            "name", "loopCounter",
            "tenantId", job.tenantId());
    return cluster.first("variables", local) == null
        ? variables
        : variables.put("loopCounter", counter.asInt() - 1);
  }
}
