package io.skep.camunda7.code;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.model.ActivatedJob;
import io.skep.camunda7.model.Code;
import io.skep.camunda7.model.ModelElement;
import io.skep.camunda7.model.ProcessModel;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The state of one run of a job's code.
final class JobContext {
  private static final Map<String, String> EVENTS =
      Map.of(
          "START", "start",
          "BEFORE_ALL", "start",
          "END", "end",
          "CANCEL", "end",
          "CREATING", "create",
          "ASSIGNING", "assignment",
          "UPDATING", "update",
          "COMPLETING", "complete",
          "CANCELING", "delete");

  final Application application;
  final ActivatedJob job;
  final ModelElement element;
  final JobVariables variables;

  /// The variables that the model defines in the element and in the subprocesses around it.
  final Set<String> localNames;

  /// The engine's `DelegateExecution`.
  final Object execution;

  /// The engine's `DelegateTask`, in a task listener.
  final @Nullable Object task;

  /// The attributes of the user task that the listener has changed.
  final Map<String, Object> corrections = new HashMap<>();

  @Nullable String assignedBusinessKey;

  /// What runs now, and for which listener event. See [#continueWith].
  Code code;

  private String event;
  private final ProcessModel model;

  JobContext(
      Application application,
      ActivatedJob job,
      ModelElement element,
      Code code,
      ProcessModel model) {
    this(application, job, element, code, model, null);
  }

  /// @param called the variables of a called instance, which replace the job's own
  private JobContext(
      Application application,
      ActivatedJob job,
      ModelElement element,
      Code code,
      ProcessModel model,
      @Nullable ObjectNode called) {
    this.model = model;
    this.application = application;
    this.job = job;
    this.element = element;
    this.code = code;
    event = job.listenerEventType();
    boolean isInLoop = isEvent("BEFORE_ALL") ? element.isInOuterLoop() : element.isInLoop();
    variables =
        new JobVariables(
            application.converter(),
            called == null ? (ObjectNode) job.variables() : called,
            isInLoop && called == null,
            model.hasCamunda7Rules());
    localNames = model.localNames(element.id());
    if (called == null) element.loopItems().forEach(variables::inferType);
    execution =
        application.api().proxy("engine.delegate.DelegateExecution", new JobExecution(this, false));
    // The end listeners of a canceled user task run in the jobs of task listeners.
    task =
        job.kind().equals("TASK_LISTENER") && !"end".equals(eventName())
            ? application.api().proxy("engine.delegate.DelegateTask", new JobTask(this))
            : null;
  }

  /// Returns the context for a `camunda:out`.
  ///
  /// @param name of the variable in which the called instance has passed its own variables
  JobContext ofCalledInstance(String name) {
    return new JobContext(application, job, element, code, model, variables.storedObject(name));
  }

  /// Switches to a task listener that runs in the same job, with the changes made so far.
  void continueWith(Code listener, String listenerEventType) {
    code = listener;
    event = listenerEventType;
  }

  boolean isEvent(String listenerEventType) {
    return event.equals(listenerEventType);
  }

  /// Returns the event's name in Camunda 7, or null if the job is not a listener's.
  @Nullable String eventName() {
    if (!job.kind().endsWith("_LISTENER")) return null;
    String original = code.listsFields() ? code.header("event") : null;
    return original != null ? original : EVENTS.get(event);
  }

  /// Returns whether expressions and scripts can use this name.
  boolean knows(String name) {
    return name.equals("execution")
        || (name.equals("task") && task != null)
        || variables.has(name)
        || application.beans().containsBean(name);
  }

  /// Returns the value of a name that [#knows] accepts. A variable hides a bean.
  @Nullable Object resolve(String name) {
    if (name.equals("execution")) return execution;
    if (name.equals("task") && task != null) return task;
    return variables.has(name)
        ? application.converter().plain(variables.get(name))
        : application.beans().getBean(name);
  }
}
