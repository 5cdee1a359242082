package io.skep.camunda7.services;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.OffsetDateTime;
import java.util.Date;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A `Task`, as it was when a query found it.
public final class UserTask {
  static final List<String> OPEN = List.of("CREATED", "ASSIGNING", "UPDATING");

  private final Cluster cluster;
  private final JsonNode item;

  UserTask(Cluster cluster, JsonNode item) {
    this.cluster = cluster;
    this.item = item;
  }

  public String getId() {
    return item.path("userTaskKey").asText();
  }

  public @Nullable String getName() {
    return Cluster.text(item, "name");
  }

  public @Nullable String getAssignee() {
    return Cluster.text(item, "assignee");
  }

  public int getPriority() {
    return item.path("priority").asInt();
  }

  public String getTaskDefinitionKey() {
    return item.path("elementId").asText();
  }

  public String getProcessInstanceId() {
    return cluster.instanceIdOf(item);
  }

  public String getExecutionId() {
    return item.path("elementInstanceKey").asText();
  }

  public String getProcessDefinitionId() {
    return Cluster.definitionIdOf(item);
  }

  public @Nullable String getTenantId() {
    return Cluster.tenantOf(item);
  }

  public @Nullable String getFormKey() {
    return Cluster.text(item, "externalFormReference");
  }

  public @Nullable Date getCreateTime() {
    return date("creationDate");
  }

  public @Nullable Date getDueDate() {
    return date("dueDate");
  }

  public @Nullable Date getFollowUpDate() {
    return date("followUpDate");
  }

  public @Nullable Object getOwner() {
    return null;
  }

  public @Nullable Object getDelegationState() {
    return null;
  }

  public @Nullable Object getParentTaskId() {
    return null;
  }

  public @Nullable Object getCaseInstanceId() {
    return null;
  }

  public @Nullable Object getCaseExecutionId() {
    return null;
  }

  public @Nullable Object getCaseDefinitionId() {
    return null;
  }

  public @Nullable String getDescription() {
    JsonNode found = cluster.get("tasks", getId(), "/documentation");
    String text = found == null ? null : Cluster.text(found, "documentation");
    return text == null || text.isEmpty() ? null : text;
  }

  public boolean isSuspended() {
    JsonNode task = cluster.get("tasks", getId());
    return task != null && task.path("isSuspended").asBoolean();
  }

  private @Nullable Date date(String field) {
    String text = Cluster.text(item, field);
    return text == null ? null : Date.from(OffsetDateTime.parse(text).toInstant());
  }

  @Override
  public String toString() {
    return "Task[" + getId() + "]";
  }
}
