package io.skep.domain.engine.permission;

import static io.skep.domain.access.ResourceType.BATCH;
import static io.skep.domain.access.ResourceType.CLUSTER_VARIABLE;
import static io.skep.domain.access.ResourceType.DECISION_DEFINITION;
import static io.skep.domain.access.ResourceType.EXPRESSION;
import static io.skep.domain.access.ResourceType.GLOBAL_LISTENER;
import static io.skep.domain.access.ResourceType.MESSAGE;
import static io.skep.domain.access.ResourceType.PROCESS_DEFINITION;
import static io.skep.domain.access.ResourceType.RESOURCE;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.Reach;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.TaskAction;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.batch.BatchCommand.ChangeBatch;
import io.skep.domain.engine.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.batch.BatchType;
import io.skep.domain.engine.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.clustervariable.ClusterVariableCommand.DeleteClusterVariable;
import io.skep.domain.engine.clustervariable.ClusterVariableCommand.UpdateClusterVariable;
import io.skep.domain.engine.condition.ConditionCommand.EvaluateConditional;
import io.skep.domain.engine.decision.DecisionCommand.EvaluateDecision;
import io.skep.domain.engine.deployment.DeploymentCommand.DeleteResource;
import io.skep.domain.engine.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.dryrun.DryRun;
import io.skep.domain.engine.element.adhoc.AdHocCommand.ActivateActivities;
import io.skep.domain.engine.evaluation.EvaluationCommand.EvaluateExpression;
import io.skep.domain.engine.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.instance.InstanceCommand;
import io.skep.domain.engine.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.instance.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.instance.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.instance.SuspensionCommand;
import io.skep.domain.engine.job.JobCommand.CompleteJob;
import io.skep.domain.engine.job.JobCommand.FailJob;
import io.skep.domain.engine.job.JobCommand.ThrowError;
import io.skep.domain.engine.job.JobCommand.UpdateJobRetries;
import io.skep.domain.engine.job.JobCommand.UpdateJobTimeout;
import io.skep.domain.engine.job.JobDecisionCommand.ChangeJob;
import io.skep.domain.engine.job.JobDecisionCommand.EndBackoff;
import io.skep.domain.engine.job.JobDecisionCommand.UpdateJob;
import io.skep.domain.engine.jobtype.JobTypeCommand.ChangeJobType;
import io.skep.domain.engine.jobtype.JobTypeCommand.PauseProcess;
import io.skep.domain.engine.listener.GlobalListenerCommand.CreateGlobalListener;
import io.skep.domain.engine.listener.GlobalListenerCommand.DeleteGlobalListener;
import io.skep.domain.engine.listener.GlobalListenerCommand.ReadGlobalListeners;
import io.skep.domain.engine.listener.GlobalListenerCommand.UpdateGlobalListener;
import io.skep.domain.engine.message.CorrelationCommand.CorrelateAtOnce;
import io.skep.domain.engine.message.MessageCommand.ImportMessage;
import io.skep.domain.engine.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.engine.timer.TimerCommand.FireTimer;
import io.skep.domain.engine.timer.TimerCommand.PauseStartTimers;
import io.skep.domain.engine.timer.TimerCommand.RescheduleTimer;
import io.skep.domain.engine.timer.TimerCommand.ResumeStartTimers;
import io.skep.domain.engine.transfer.ImportCommand.ImportInstance;
import io.skep.domain.engine.usertask.UserTaskCommand.AssignUserTask;
import io.skep.domain.engine.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.usertask.UserTaskCommand.SaveTaskDraft;
import io.skep.domain.engine.usertask.UserTaskCommand.UpdateUserTask;
import io.skep.domain.engine.variable.VariableCommand.SetVariables;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Which permissions each command of clients needs, as far as the command itself says.
/// [PermissionGate] finds the resources that it names by a key.
public final class CommandPermits {
  public static final Permit CREATE_INSTANCE = onProcess(PermissionType.CREATE_PROCESS_INSTANCE);
  public static final Permit UPDATE_INSTANCE = onProcess(PermissionType.UPDATE_PROCESS_INSTANCE);
  public static final Permit CANCEL_INSTANCE = onProcess(PermissionType.CANCEL_PROCESS_INSTANCE);
  public static final Permit READ_CLUSTER_VARIABLE =
      new Permit(CLUSTER_VARIABLE, PermissionType.READ);
  public static final Permit READ_INSTANCE = onProcess(PermissionType.READ_PROCESS_INSTANCE);
  static final Permit MODIFY_INSTANCE = onProcess(PermissionType.MODIFY_PROCESS_INSTANCE);
  static final Permit SUSPEND_INSTANCE = onProcess(PermissionType.SUSPEND_PROCESS_INSTANCE);
  static final Permit EVALUATE_DECISION =
      new Permit(DECISION_DEFINITION, PermissionType.CREATE_DECISION_INSTANCE);
  static final Permit DEPLOY = new Permit(RESOURCE, PermissionType.CREATE);
  static final Permit DELETE_PROCESS = new Permit(RESOURCE, PermissionType.DELETE_PROCESS);
  static final Permit DELETE_DRD = new Permit(RESOURCE, PermissionType.DELETE_DRD);
  static final Permit DELETE_FORM = new Permit(RESOURCE, PermissionType.DELETE_FORM);
  static final Permit DELETE_FILE = new Permit(RESOURCE, PermissionType.DELETE_RESOURCE);

  private static final List<Permit> UPDATING = List.of(UPDATE_INSTANCE);
  private static final List<Permit> ASSIGNING =
      Stream.of(TaskAction.CLAIM, TaskAction.UPDATE)
          .flatMap(action -> action.permits().stream())
          .distinct()
          .toList();

  private CommandPermits() {}

  /// What a command needs that names its resource, or is about all of a type; else `null`.
  public static @Nullable Need named(Command command) {
    return switch (command) {
      case CreateProcessInstance create when !create.bpmnProcessId().isEmpty() ->
          new Need(CREATE_INSTANCE, create.bpmnProcessId());
      case EvaluateDecision evaluate when !evaluate.decisionId().isEmpty() ->
          new Need(EVALUATE_DECISION, evaluate.decisionId());
      case PauseStartTimers pause -> new Need(SUSPEND_INSTANCE, pause.bpmnProcessId());
      case ResumeStartTimers resume -> new Need(SUSPEND_INSTANCE, resume.bpmnProcessId());
      case PublishMessage publish -> on(MESSAGE, PermissionType.CREATE, publish.name());
      case ImportMessage message -> on(MESSAGE, PermissionType.CREATE, message.name());
      case CreateClusterVariable create ->
          on(CLUSTER_VARIABLE, PermissionType.CREATE, create.name());
      case UpdateClusterVariable update ->
          on(CLUSTER_VARIABLE, PermissionType.UPDATE, update.name());
      case DeleteClusterVariable delete ->
          on(CLUSTER_VARIABLE, PermissionType.DELETE, delete.name());
      // A type has jobs in any process.
      case ChangeJobType _ -> new Need(SUSPEND_INSTANCE, Reach.WILDCARD);
      case PauseProcess pause -> new Need(SUSPEND_INSTANCE, pause.process().bpmnProcessId());
      case DeployResources _ -> onAll(RESOURCE, PermissionType.CREATE);
      case EvaluateExpression _ -> onAll(EXPRESSION, PermissionType.EVALUATE);
      case ChangeBatch _ -> onAll(BATCH, PermissionType.UPDATE);
      case CreateGlobalListener _ -> onAll(GLOBAL_LISTENER, PermissionType.CREATE_TASK_LISTENER);
      case ReadGlobalListeners _ -> onAll(GLOBAL_LISTENER, PermissionType.READ_TASK_LISTENER);
      case UpdateGlobalListener _ -> onAll(GLOBAL_LISTENER, PermissionType.UPDATE_TASK_LISTENER);
      case DeleteGlobalListener _ -> onAll(GLOBAL_LISTENER, PermissionType.DELETE_TASK_LISTENER);
      default -> null;
    };
  }

  /// What a command may need of which only the engine knows the resources.
  ///
  /// @return empty if there is no such rule: unless it is [#named], no permission allows it
  public static List<Permit> found(Command command) {
    return switch (command) {
      case CompleteJob _,
          FailJob _,
          ThrowError _,
          UpdateJobRetries _,
          UpdateJobTimeout _,
          UpdateJob _,
          ChangeJob _,
          EndBackoff _,
          SetVariables _,
          ResolveIncident _,
          ActivateActivities _,
          InstanceCommand.AssignBusinessId _,
          MigrateProcessInstance _ ->
          UPDATING;
      case CreateProcessInstance _, EvaluateConditional _ -> List.of(CREATE_INSTANCE);
      case BroadcastSignal _, CorrelateAtOnce _ -> List.of(CREATE_INSTANCE, UPDATE_INSTANCE);
      case ImportInstance _ -> List.of(CREATE_INSTANCE, DEPLOY);
      case CancelProcessInstance _ -> List.of(CANCEL_INSTANCE);
      case ModifyProcessInstance _, FireTimer _, RescheduleTimer _ -> List.of(MODIFY_INSTANCE);
      case SuspensionCommand _ -> List.of(SUSPEND_INSTANCE);
      case DryRun dryRun when dryRun.isPossible() -> found(dryRun.change());
      case EvaluateDecision _ -> List.of(EVALUATE_DECISION);
      case DeleteResource _ -> List.of(DELETE_PROCESS, DELETE_DRD, DELETE_FORM, DELETE_FILE);
      case AssignUserTask _ -> ASSIGNING;
      case UpdateUserTask _ -> TaskAction.UPDATE.permits();
      case CompleteUserTask _, SaveTaskDraft _ -> TaskAction.COMPLETE.permits();
      case CreateBatch create -> List.of(ofItems(create.work().type()));
      default -> List.of();
    };
  }

  /// What a batch operation needs on the process or the decision of each of its items.
  public static Permit ofItems(BatchType type) {
    return switch (type) {
      case CANCEL_PROCESS_INSTANCE -> CANCEL_INSTANCE;
      case RESOLVE_INCIDENT, MIGRATE_PROCESS_INSTANCE, UPDATE_JOB -> UPDATE_INSTANCE;
      case MODIFY_PROCESS_INSTANCE, RESCHEDULE_TIMER, TRIGGER_TIMER -> MODIFY_INSTANCE;
      case SUSPEND_PROCESS_INSTANCE, RESUME_PROCESS_INSTANCE -> SUSPEND_INSTANCE;
      case DELETE_PROCESS_INSTANCE -> onProcess(PermissionType.DELETE_PROCESS_INSTANCE);
      case DELETE_DECISION_INSTANCE ->
          new Permit(DECISION_DEFINITION, PermissionType.DELETE_DECISION_INSTANCE);
    };
  }

  private static Permit onProcess(PermissionType permission) {
    return new Permit(PROCESS_DEFINITION, permission);
  }

  private static Need on(ResourceType type, PermissionType permission, String resourceId) {
    return new Need(new Permit(type, permission), resourceId);
  }

  private static Need onAll(ResourceType type, PermissionType permission) {
    return on(type, permission, Reach.WILDCARD);
  }
}
