package io.skep.domain.engine;

import io.skep.domain.engine.ModelDraft.Draft;
import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.element.adhoc.AdHocActivation;
import io.skep.domain.engine.process.element.container.SubProcess;
import io.skep.domain.engine.process.element.event.definition.MessageDefinition;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.element.task.DecisionTask;
import io.skep.domain.engine.process.element.task.JobTask;
import io.skep.domain.engine.process.element.task.LinkedFile;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.engine.process.element.task.PassThrough;
import io.skep.domain.engine.process.element.task.ReceiveTask;
import io.skep.domain.engine.process.element.task.ScriptTask;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.StaticText;
import io.skep.domain.json.JsonObject;
import java.util.List;

/// Draws tasks, sub-processes and calls, and says what they are like.
interface ActivityDrawing {

  /// Draws what the methods here describe.
  Pen pen();

  /// The next activity is run several times.
  default ModelBuilder each(Each how) {
    pen().each = how;
    return pen().model;
  }

  /// A call of a decision, whose id is a text.
  default ModelBuilder decision(String id, String decisionId, Binding binding, String variable) {
    return pen()
        .next(
            id,
            ElementType.BUSINESS_RULE_TASK,
            (_, node, _) ->
                new DecisionTask(node, StaticText.string(decisionId), binding, null, variable));
  }

  /// A call of the version of a decision that has a tag.
  default ModelBuilder decision(
      String id, String decisionId, Expression versionTag, String variable) {
    return pen()
        .next(
            id,
            ElementType.BUSINESS_RULE_TASK,
            (_, node, _) ->
                new DecisionTask(
                    node,
                    StaticText.string(decisionId),
                    Binding.taggedWith(""),
                    versionTag,
                    variable));
  }

  /// A task that gives a variable the value of an expression.
  default ModelBuilder script(String id, Expression script, String variable) {
    return pen()
        .next(id, ElementType.SCRIPT_TASK, (_, node, _) -> new ScriptTask(node, script, variable));
  }

  /// A task that passes on.
  default ModelBuilder pass(String id) {
    return pen().next(id, ElementType.MANUAL_TASK, (_, node, _) -> new PassThrough(node));
  }

  /// A service task with three retries whose job type is its id.
  default ModelBuilder task(String id) {
    return pen()
        .next(
            id,
            ElementType.SERVICE_TASK,
            (draft, node, _) ->
                new JobTask(
                    node,
                    draft.jobType,
                    draft.retries,
                    draft.headers,
                    draft.linked,
                    draft.priority));
  }

  /// A task for people that the engine knows as such.
  default ModelBuilder userTask(String id, Assignment assignment) {
    return pen()
        .next(
            id,
            ElementType.USER_TASK,
            (draft, node, _) ->
                new NativeUserTask(node, draft.headers, assignment, draft.taskListeners));
  }

  /// A task for people that a worker brings to them.
  default ModelBuilder ask(String id, Assignment assignment) {
    return pen()
        .next(
            id,
            ElementType.USER_TASK,
            (draft, node, _) -> new UserJobTask(node, draft.headers, assignment));
  }

  /// Runs another process, with all variables both ways.
  default ModelBuilder call(String id, Expression processId) {
    return call(id, processId, true, true);
  }

  default ModelBuilder call(String id, String processId) {
    return call(id, StaticText.string(processId));
  }

  default ModelBuilder call(String id, Expression processId, boolean givesAll, boolean takesAll) {
    return call(id, processId, Binding.LATEST, givesAll, takesAll);
  }

  /// Runs another process that is about something of its own.
  default ModelBuilder callAbout(String id, String processId, Expression businessId) {
    return pen()
        .next(
            id,
            ElementType.CALL_ACTIVITY,
            (_, node, _) ->
                new CallActivity(
                    node, StaticText.string(processId), Binding.LATEST, true, true, businessId));
  }

  /// Runs a version of another process, with all variables both ways.
  default ModelBuilder call(String id, String processId, Binding binding) {
    return call(id, StaticText.string(processId), binding, true, true);
  }

  private ModelBuilder call(
      String id, Expression processId, Binding binding, boolean givesAll, boolean takesAll) {
    return pen()
        .next(
            id,
            ElementType.CALL_ACTIVITY,
            (_, node, _) -> new CallActivity(node, processId, binding, givesAll, takesAll, null));
  }

  default ModelBuilder receive(String id, MessageDefinition message) {
    return pen().next(id, ElementType.RECEIVE_TASK, (_, node, _) -> new ReceiveTask(node, message));
  }

  /// What follows lies in the sub-process, until [#endSubProcess].
  default ModelBuilder subProcess(String id) {
    pen()
        .next(
            id,
            ElementType.SUB_PROCESS,
            (draft, node, _) -> new SubProcess(node, draft.startEvent, draft.handlers));
    pen().scopes.push(pen().activity());
    pen().current = null;
    return pen().model;
  }

  default ModelBuilder endSubProcess() {
    pen().current = pen().scopes.pop();
    while (pen().current.outer != null) pen().current = pen().current.outer;
    return pen().model;
  }

  /// What follows lies in the ad-hoc sub-process, until [#endSubProcess].
  default ModelBuilder adHoc(String id, AdHocDraft how) {
    pen().next(id, ElementType.AD_HOC_SUB_PROCESS, how.maker());
    Draft whole = pen().activity();
    Draft activation =
        pen()
            .drawn
            .add(
                id + "#innerInstance",
                ElementType.AD_HOC_SUB_PROCESS_INNER_INSTANCE,
                whole,
                (_, node, _) -> new AdHocActivation(node));
    activation.outer = whole;
    pen().scopes.push(activation);
    return pen().model.alone();
  }

  /// Adds a listener to the current element.
  default ModelBuilder heardBy(JobKind kind, Expression jobType) {
    return heardBy(new Listener(kind, jobType, StaticText.of("3"), JsonObject.empty()));
  }

  default ModelBuilder heardBy(Listener listener) {
    Draft activity = pen().activity();
    if (listener.kind().isTaskListener()) activity.taskListeners.add(listener);
    else if (listener.kind() == JobKind.BEFORE_ALL_LISTENER) activity.outer.listeners.add(listener);
    else activity.listeners.add(listener);
    return pen().model;
  }

  /// Adds a listener to the process.
  default ModelBuilder processHeardBy(JobKind kind, Expression jobType) {
    pen()
        .process
        .listeners
        .add(new Listener(kind, jobType, StaticText.of("3"), JsonObject.empty()));
    return pen().model;
  }

  default ModelBuilder processHeardBy(JobKind kind, String jobType) {
    return processHeardBy(kind, StaticText.string(jobType));
  }

  default ModelBuilder heardBy(JobKind kind, String jobType) {
    return heardBy(kind, StaticText.string(jobType));
  }

  default ModelBuilder inputs(Expression inputs) {
    pen().activity().inputs = inputs;
    return pen().model;
  }

  default ModelBuilder outputs(Expression outputs) {
    pen().activity().outputs = outputs;
    return pen().model;
  }

  default ModelBuilder type(Expression type) {
    pen().activity().jobType = type;
    return pen().model;
  }

  default ModelBuilder type(String type) {
    return type(StaticText.string(type));
  }

  default ModelBuilder retries(Expression retries) {
    pen().activity().retries = retries;
    return pen().model;
  }

  /// Of the task's jobs.
  default ModelBuilder priority(Expression priority) {
    pen().activity().priority = priority;
    return pen().model;
  }

  /// Files that the task's worker needs.
  default ModelBuilder linked(LinkedFile... files) {
    pen().activity().linked = List.of(files);
    return pen().model;
  }

  default ModelBuilder headers(String json) {
    pen().activity().headers = EngineFixture.json(json);
    return pen().model;
  }
}
