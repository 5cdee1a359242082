package io.skep.domain.engine.kernel.permission;

import static io.skep.domain.engine.kernel.permission.CommandPermits.CREATE_INSTANCE;
import static io.skep.domain.engine.kernel.permission.CommandPermits.MODIFY_INSTANCE;
import static io.skep.domain.engine.kernel.permission.CommandPermits.UPDATE_INSTANCE;

import io.skep.domain.access.Permit;
import io.skep.domain.access.TaskAction;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandRules;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.condition.ConditionCommand.EvaluateConditional;
import io.skep.domain.engine.process.condition.ConditionalStarts;
import io.skep.domain.engine.process.decision.DecisionCommand.EvaluateDecision;
import io.skep.domain.engine.process.deployment.DecisionDefinition;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Part;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAtOnce;
import io.skep.domain.engine.process.message.Correlations;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.engine.process.signal.Signals;
import io.skep.domain.engine.process.timer.TimerControls;
import io.skep.domain.engine.process.usertask.UserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand;
import io.skep.domain.engine.process.usertask.UserTaskCommand.AssignUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.SaveTaskDraft;
import io.skep.domain.engine.process.usertask.UserTaskCommand.UpdateUserTask;
import io.skep.domain.engine.process.usertask.UserTaskDetails;
import io.skep.domain.engine.process.usertask.UserTasks;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Checks a client's command against its sender's permissions, before anything else is said about
/// its target. What does not exist, or belongs to another tenant, needs no permission: the decider
/// does not find it.
///
/// A command declares in its [io.skep.domain.engine.CommandRules] which of the public methods finds
/// its resources.
public final class PermissionGate {
  private static final Rejection NO_RULE =
      new Rejection(
          Rejection.Reason.FORBIDDEN,
          "Expected a command that a permission allows, but this one takes a role");

  private final Permissions permissions;
  private final Turn turn;

  /// All resources that the command is about, if the permissions are partial.
  private final List<String> resourceIds = new ArrayList<>(0);

  /// The first that the sender lacks.
  private @Nullable Need lacking;

  private PermissionGate(Permissions permissions, Turn turn) {
    this.permissions = permissions;
    this.turn = turn;
  }

  /// Why a command is not to be run: a [Rejection], or [Answer.ResourcesNeeded].
  ///
  /// @return `null` if it is
  public static @Nullable Answer objection(Command command, Permissions permissions, Turn turn) {
    var gate = new PermissionGate(permissions, turn);
    if (!gate.check(command)) return NO_RULE;
    if (gate.lacking == null) return null;
    return permissions.isPartial()
        ? new Answer.ResourcesNeeded(gate.resourceIds.stream().distinct().toList())
        : gate.lacking.refusal();
  }

  /// Returns whether there is a rule for it.
  private boolean check(Command command) {
    CommandRules<Command> rules = command.rules();
    Need named = rules.named(command);
    if (named != null) need(named.permits().getFirst(), named.resourceId());
    var finder = rules.check();
    if (finder != null) finder.accept(this, command);
    return named != null || finder != null;
  }

  private void need(Permit permit, String resourceId) {
    if (permissions.isPartial()) resourceIds.add(resourceId);
    if (lacking == null && !permissions.has(permit, resourceId))
      lacking = new Need(permit, resourceId);
  }

  private void needAll(Permit permit, List<String> ids) {
    for (String id : ids) need(permit, id);
  }

  /// Checks the resources whose ids `finder` looks up in the state.
  public void resources(Permit permit, Function<Turn, List<String>> finder) {
    needAll(permit, finder.apply(turn));
  }

  /// Checks the processes that a signal starts. For waiting instances see `ListSignalTakers`.
  public void signalStarts(BroadcastSignal signal) {
    needAll(CREATE_INSTANCE, Signals.started(signal.name(), signal.tenantId(), turn));
  }

  /// Checks the processes that a message continues or starts.
  public void correlation(CorrelateAtOnce correlate) {
    needAll(UPDATE_INSTANCE, Correlations.waiting(correlate, turn));
    needAll(CREATE_INSTANCE, Correlations.started(correlate, turn));
  }

  /// Checks the processes whose start conditions hold.
  public void conditionalStarts(EvaluateConditional evaluate) {
    needAll(CREATE_INSTANCE, ConditionalStarts.started(evaluate, turn));
  }

  /// Checks the process of a timer or a start timer.
  public void timer(long key) {
    ProcessDefinition definition = TimerControls.definitionOf(key, turn);
    if (definition != null) need(MODIFY_INSTANCE, definition.bpmnProcessId());
  }

  /// Checks the process of a job, an incident or another part of an element instance.
  public void part(Permit permit, PartKind kind, long key) {
    Part part = turn.sender().visible(turn.state().elements().parts(kind).get(key));
    if (part != null) need(permit, processOf(part));
  }

  private static String processOf(Part part) {
    return part.place().definition().bpmnProcessId();
  }

  /// Checks the process of an element instance.
  public void element(Permit permit, long key) {
    if (key == 0) return;
    ElementInstance instance = turn.sender().visible(turn.state().elements().get(key));
    if (instance != null) need(permit, instance.definition().bpmnProcessId());
  }

  /// Checks the target process of a migration.
  public void target(long definitionKey) {
    ProcessDefinition target = turn.state().processes().get(definitionKey);
    if (target != null && turn.sender().sees(target.tenantId()))
      need(UPDATE_INSTANCE, target.bpmnProcessId());
  }

  /// Checks the process that a creation names by its key.
  public void creation(CreateProcessInstance create) {
    ProcessDefinition definition = turn.state().processes().get(create.processDefinitionKey());
    if (definition != null && Tenants.same(definition.tenantId(), create.tenantId()))
      need(CREATE_INSTANCE, definition.bpmnProcessId());
  }

  /// Checks the decision that an evaluation names by its key.
  public void decision(EvaluateDecision evaluate) {
    DecisionDefinition found = turn.state().resources().decision(evaluate.decisionKey());
    if (found != null && Tenants.same(found.requirements().tenantId(), evaluate.tenantId()))
      need(CommandPermits.EVALUATE_DECISION, found.decision().id());
  }

  /// Checks the resource that is to be deleted.
  public void deletion(long key) {
    ProcessDefinition definition = turn.state().processes().get(key);
    if (definition != null && turn.sender().sees(definition.tenantId()))
      need(CommandPermits.DELETE_PROCESS, definition.bpmnProcessId());
    DeployedResource resource = turn.state().resources().get(key);
    if (resource == null || !turn.sender().sees(resource.tenantId())) return;
    need(
        switch (resource.kind()) {
          case DECISION_REQUIREMENTS -> CommandPermits.DELETE_DRD;
          case FORM -> CommandPermits.DELETE_FORM;
          case FILE -> CommandPermits.DELETE_FILE;
        },
        resource.id());
  }

  /// Permissions on tasks count for the job of a task, and only if it is completed as one.
  public void completion(long jobKey) {
    Job job = turn.sender().visible(turn.state().jobs().get(jobKey));
    if (job == null) return;
    if (permissions.isFor(TaskAction.COMPLETE) && job.type().equals(UserJobTask.JOB_TYPE))
      need(TaskAction.COMPLETE, processOf(job), UserJobTask.peopleOf(job.origin().headers()));
    else need(UPDATE_INSTANCE, processOf(job));
  }

  /// Checks a user task, or the job that implements it.
  public void task(UserTaskCommand command) {
    UserTask task = turn.sender().visible(turn.state().userTasks().get(command.userTaskKey()));
    Job job = task == null ? UserTasks.jobOf(command, turn) : null;
    if (task != null) task(command, task, task.details());
    else if (job != null) task(command, job, UserJobTask.peopleOf(job.origin().headers()));
  }

  private void task(UserTaskCommand command, Part task, UserTaskDetails details) {
    TaskAction action =
        switch (command) {
          case CompleteUserTask _, SaveTaskDraft _ -> TaskAction.COMPLETE;
          case UpdateUserTask _ -> TaskAction.UPDATE;
          case AssignUserTask assign ->
              isClaim(assign, details) && !may(TaskAction.UPDATE, processOf(task), details)
                  ? TaskAction.CLAIM
                  : TaskAction.UPDATE;
        };
    need(action, processOf(task), details);
  }

  /// For oneself and over nobody. Without `allowOverride` the decider refuses a task that somebody
  /// has, and tells who was quicker.
  private boolean isClaim(AssignUserTask assign, UserTaskDetails task) {
    String self = permissions.username();
    return !self.isEmpty()
        && assign.assignee().equals(self)
        && (!assign.allowOverride() || task.assignee().isEmpty() || task.assignee().equals(self));
  }

  private void need(TaskAction action, String processId, UserTaskDetails task) {
    if (permissions.isPartial()) resourceIds.add(processId);
    if (!may(action, processId, task)) lacking = new Need(action.permits(), processId);
  }

  private boolean may(TaskAction action, String processId, UserTaskDetails task) {
    return permissions
        .tasks(action)
        .has(processId, task.assignee(), task.candidateUsers(), task.candidateGroups());
  }
}
