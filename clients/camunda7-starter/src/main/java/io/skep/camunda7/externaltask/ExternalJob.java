package io.skep.camunda7.externaltask;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.skep.api.model.Job;
import io.skep.api.model.ProcessInstance;
import io.skep.camunda7.query.Values;
import io.skep.camunda7.repository.Definitions;
import java.util.Collections;
import java.util.Date;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An `ExternalTask` or a `LockedExternalTask`.
public final class ExternalJob {
  /// Separates the message from the details in a job's error text, as `/engine-rest` does.
  static final String BEFORE_DETAILS = "\n\n";

  private static final Set<String> CODE_HEADERS =
      Set.of("class", "delegateExpression", "expression", "script", "resource", "evaluate");

  final Job job;
  private final Definitions definitions;
  private final JsonNode variables;
  private final boolean hasProperties;

  ExternalJob(Definitions definitions, Job job) {
    this(definitions, job, NullNode.getInstance(), false);
  }

  ExternalJob(Definitions definitions, Job job, JsonNode variables, boolean hasProperties) {
    this.definitions = definitions;
    this.job = job;
    this.variables = variables;
    this.hasProperties = hasProperties;
  }

  /// Returns false for the jobs of the application's code and of connectors.
  public static boolean isExternal(Job job) {
    return job.kind().equals("BPMN_ELEMENT")
        && !job.type().startsWith("io.camunda")
        && Collections.disjoint(CODE_HEADERS, job.customHeaders().keySet());
  }

  /// Returns the message in a job's error text, or null if there is none.
  public static @Nullable String messageIn(String errorText) {
    return Values.orNull(errorText.split(BEFORE_DETAILS, 2)[0]);
  }

  public String getId() {
    return job.jobKey();
  }

  public String getTopicName() {
    return job.type();
  }

  public @Nullable String getWorkerId() {
    return job.hasDeadline() ? Values.orNull(job.worker()) : null;
  }

  /// In Camunda 7, a failure locks the task until it may be retried.
  public @Nullable Date getLockExpirationTime() {
    if (job.hasNextRetryTime()) return Values.date(job.nextRetryTime());
    // The job keeps its old deadline until it is activated again, which is a later update.
    boolean isReleased =
        variables.isNull()
            && job.failures().stream().anyMatch(each -> each.time().equals(job.lastUpdateTime()));
    return Values.date(isReleased ? job.lastUpdateTime() : job.deadline());
  }

  public @Nullable Date getCreateTime() {
    return Values.date(job.creationTime());
  }

  public String getProcessInstanceId() {
    return definitions.cluster.instanceIdOf(job.json());
  }

  public String getExecutionId() {
    return job.elementInstanceKey();
  }

  public String getActivityId() {
    return job.elementId();
  }

  public String getActivityInstanceId() {
    return job.elementId() + ":" + job.elementInstanceKey();
  }

  public String getProcessDefinitionId() {
    return definitions.processIdOf(job.processDefinitionKey());
  }

  public String getProcessDefinitionKey() {
    return job.processDefinitionId();
  }

  public @Nullable String getProcessDefinitionVersionTag() {
    return Values.orNull(definitions.process(job.processDefinitionKey()).versionTag());
  }

  /// Workers recognize the first attempt by null.
  public @Nullable Integer getRetries() {
    boolean isFirst = job.failureCount() == 0 && !job.state().equals("RETRIES_UPDATED");
    return isFirst ? null : Integer.valueOf((int) job.retries());
  }

  public @Nullable String getErrorMessage() {
    return messageIn(job.errorMessage());
  }

  public @Nullable String getErrorDetails() {
    String[] parts = job.errorMessage().split(BEFORE_DETAILS, 2);
    return parts.length > 1 ? parts[1] : null;
  }

  public boolean isSuspended() {
    JsonNode instance = definitions.cluster.get("process-instances", job.processInstanceKey());
    return instance != null && new ProcessInstance(instance).state().equals("SUSPENDED");
  }

  public @Nullable String getTenantId() {
    return Values.tenant(job.tenantId());
  }

  public long getPriority() {
    return job.priority();
  }

  public @Nullable String getBusinessKey() {
    return Values.orNull(job.businessId());
  }

  public Map<String, String> getExtensionProperties() {
    return hasProperties ? job.customHeaders() : Map.of();
  }

  public Object getVariables() {
    return definitions.cluster.variables.variableMap(variables);
  }

  @Override
  public String toString() {
    return "ExternalTask[" + getId() + "]";
  }
}
