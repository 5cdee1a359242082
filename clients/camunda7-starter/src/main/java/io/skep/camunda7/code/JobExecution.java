package io.skep.camunda7.code;

import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.query.Values;
import org.jspecify.annotations.Nullable;

/// Implements `DelegateExecution` for a job.
final class JobExecution extends JobScope {
  private final boolean isProcess;

  /// @param isProcessInstance whether this is the result of `getProcessInstance()`
  JobExecution(JobContext context, boolean isProcessInstance) {
    super(context, !isProcessInstance && !isOnProcess(context) && context.element.isScope());
    isProcess = isProcessInstance || isOnProcess(context);
  }

  private static boolean isOnProcess(JobContext context) {
    return context.element.id().equals(context.job.processDefinitionId());
  }

  public String getId() {
    return isProcess ? getProcessInstanceId() : context.job.elementInstanceKey();
  }

  public String getVariableScopeKey() {
    return "execution";
  }

  public @Nullable String getEventName() {
    return context.task == null ? context.eventName() : null;
  }

  public @Nullable String getBusinessKey() {
    return getProcessBusinessKey();
  }

  public @Nullable String getProcessBusinessKey() {
    String assigned = context.assignedBusinessKey;
    return assigned != null ? assigned : Values.orNull(context.job.businessId());
  }

  public void setProcessBusinessKey(String key) {
    String current = Values.orNull(context.job.businessId());
    if (current == null) context.assignedBusinessKey = key;
    else if (!current.equals(key))
      throw new UnsupportedCallException(
          "Changing a business key", "Store the new value in a variable.");
  }

  public @Nullable String getCurrentActivityId() {
    return context.isEvent("CANCEL") ? null : context.element.id();
  }

  public @Nullable String getCurrentActivityName() {
    return context.element.name();
  }

  public String getActivityInstanceId() {
    return context.element.id() + ":" + context.job.elementInstanceKey();
  }

  public @Nullable String getCurrentTransitionId() {
    return context.code.listsFields() ? context.code.header("flow") : null;
  }

  public boolean isCanceled() {
    return context.isEvent("CANCEL") || context.isEvent("CANCELING");
  }

  public Object getProcessInstance() {
    if (isProcess) return this;
    var instance = new JobExecution(context, true);
    return context.application.api().proxy("engine.delegate.DelegateExecution", instance);
  }
}
