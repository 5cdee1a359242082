package io.skep.camunda7.history;

import io.skep.api.model.UserTask;
import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.deployment.OriginalFile;
import io.skep.camunda7.query.Values;
import io.skep.camunda7.repository.Definitions;
import java.util.Date;
import org.jspecify.annotations.Nullable;

/// A `HistoricTaskInstance`.
final class PastTask extends PastItem {
  private final UserTask item;

  PastTask(Definitions definitions, UserTask item) {
    super(definitions, item.processInstanceKey(), item.tenantId());
    this.item = item;
  }

  @Override
  String definitionKey() {
    return item.processDefinitionKey();
  }

  public String getId() {
    return item.userTaskKey();
  }

  public String getExecutionId() {
    return item.elementInstanceKey();
  }

  public String getActivityInstanceId() {
    return activityInstanceId(item.elementId(), item.elementInstanceKey());
  }

  public String getTaskDefinitionKey() {
    return item.elementId();
  }

  public @Nullable String getName() {
    return literal("name", Values.orNull(item.name()));
  }

  public @Nullable String getDescription() {
    OriginalFile file =
        definitions.processFile("HistoricTaskInstance.getDescription", definitionKey());
    return literal("description", file.require(item.elementId()).documentation());
  }

  private static @Nullable String literal(String property, @Nullable String text) {
    if (text == null || !(text.contains("${") || text.contains("#{"))) return text;
    throw new UnsupportedCallException(
        "Reading a task's %s that has an expression".formatted(property),
        "Use the task's definition key, and read the variables of the expression.");
  }

  public @Nullable String getAssignee() {
    return Values.orNull(item.assignee());
  }

  public int getPriority() {
    return (int) item.priority();
  }

  public @Nullable Date getStartTime() {
    return Values.date(item.creationDate());
  }

  public @Nullable Date getEndTime() {
    return Values.date(item.completionDate());
  }

  public @Nullable Long getDurationInMillis() {
    return Values.duration(item.creationDate(), item.completionDate());
  }

  public @Nullable Date getDueDate() {
    return Values.date(item.dueDate());
  }

  public @Nullable Date getFollowUpDate() {
    return Values.date(item.followUpDate());
  }

  /// A task that ends with its instance has the instance's reason.
  public @Nullable String getDeleteReason() {
    if (item.state().equals("COMPLETED")) return "completed";
    if (!item.state().equals("CANCELED")) return null;
    var owner = new PastInstance(definitions, instance());
    String reason = owner.deletionEnded(item.elementInstanceKey()) ? owner.getDeleteReason() : null;
    return reason == null || reason.isEmpty() ? "deleted" : reason;
  }

  public @Nullable String getOwner() {
    return null;
  }

  public @Nullable String getParentTaskId() {
    return null;
  }

  @Override
  public String toString() {
    return "HistoricTaskInstance[" + getId() + "]";
  }
}
