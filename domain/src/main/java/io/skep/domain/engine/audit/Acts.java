package io.skep.domain.engine.audit;

import static io.skep.domain.engine.audit.Subject.BATCH;
import static io.skep.domain.engine.audit.Subject.DECISION;
import static io.skep.domain.engine.audit.Subject.INCIDENT;
import static io.skep.domain.engine.audit.Subject.JOB;
import static io.skep.domain.engine.audit.Subject.PROCESS_INSTANCE;
import static io.skep.domain.engine.audit.Subject.RESOURCE;
import static io.skep.domain.engine.audit.Subject.USER;
import static io.skep.domain.engine.audit.Subject.USER_TASK;
import static io.skep.domain.engine.audit.Subject.VARIABLE;
import static io.skep.domain.engine.audit.Verb.ASSIGN;
import static io.skep.domain.engine.audit.Verb.CANCEL;
import static io.skep.domain.engine.audit.Verb.COMPLETE;
import static io.skep.domain.engine.audit.Verb.CREATE;
import static io.skep.domain.engine.audit.Verb.DELETE;
import static io.skep.domain.engine.audit.Verb.EVALUATE;
import static io.skep.domain.engine.audit.Verb.MIGRATE;
import static io.skep.domain.engine.audit.Verb.MODIFY;
import static io.skep.domain.engine.audit.Verb.RESOLVE;
import static io.skep.domain.engine.audit.Verb.RESUME;
import static io.skep.domain.engine.audit.Verb.SUSPEND;
import static io.skep.domain.engine.audit.Verb.UNASSIGN;
import static io.skep.domain.engine.audit.Verb.UNKNOWN;
import static io.skep.domain.engine.audit.Verb.UPDATE;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.audit.AuditCommand.NoteBatchChange;
import io.skep.domain.engine.batch.BatchCommand.ChangeBatch;
import io.skep.domain.engine.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.batch.BatchStatus;
import io.skep.domain.engine.decision.DecisionCommand.EvaluateDecision;
import io.skep.domain.engine.deployment.DeploymentCommand.DeleteResource;
import io.skep.domain.engine.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.directory.DirectoryCommand;
import io.skep.domain.engine.element.adhoc.AdHocCommand.ActivateActivities;
import io.skep.domain.engine.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.instance.InstanceCommand;
import io.skep.domain.engine.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.instance.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.instance.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.job.JobCommand.CompleteJob;
import io.skep.domain.engine.job.JobCommand.FailJob;
import io.skep.domain.engine.job.JobCommand.ThrowError;
import io.skep.domain.engine.job.JobCommand.UpdateJobRetries;
import io.skep.domain.engine.job.JobCommand.UpdateJobTimeout;
import io.skep.domain.engine.job.JobDecisionCommand.ChangeJob;
import io.skep.domain.engine.job.JobDecisionCommand.EndBackoff;
import io.skep.domain.engine.job.JobDecisionCommand.UpdateJob;
import io.skep.domain.engine.job.RetryPolicy;
import io.skep.domain.engine.jobtype.JobLimit;
import io.skep.domain.engine.jobtype.JobTypeCommand.LimitJobType;
import io.skep.domain.engine.jobtype.JobTypeCommand.PauseJobType;
import io.skep.domain.engine.jobtype.JobTypeCommand.PauseProcess;
import io.skep.domain.engine.jobtype.JobTypeCommand.SetRetryPolicy;
import io.skep.domain.engine.timer.TimerCommand.PauseStartTimers;
import io.skep.domain.engine.timer.TimerCommand.ResumeStartTimers;
import io.skep.domain.engine.transfer.ImportCommand.ImportInstance;
import io.skep.domain.engine.usertask.UserTaskCommand.AssignUserTask;
import io.skep.domain.engine.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.usertask.UserTaskCommand.UpdateUserTask;
import io.skep.domain.engine.variable.VariableCommand.SetVariables;
import io.skep.domain.json.JsonObject;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// Says in the audit log's terms what commands do.
public final class Acts {
  private Acts() {}

  /// What a command changes; `null` if it gets no entry when it succeeds, as with what workers do.
  static @Nullable Act of(Command command) {
    return switch (command) {
      case CreateProcessInstance c ->
          Act.on(PROCESS_INSTANCE, CREATE, 0).described(c.bpmnProcessId());
      case ImportInstance _ -> Act.on(PROCESS_INSTANCE, CREATE, 0).described("import");
      case CancelProcessInstance c -> Act.on(PROCESS_INSTANCE, CANCEL, c.processInstanceKey());
      case ModifyProcessInstance c -> Act.on(PROCESS_INSTANCE, MODIFY, c.processInstanceKey());
      case MigrateProcessInstance c ->
          Act.on(PROCESS_INSTANCE, MIGRATE, c.processInstanceKey())
              .related(RESOURCE, Long.toString(c.targetDefinitionKey()));
      case SuspendProcessInstance c -> Act.on(PROCESS_INSTANCE, SUSPEND, c.processInstanceKey());
      case ResumeProcessInstance c -> Act.on(PROCESS_INSTANCE, RESUME, c.processInstanceKey());
      case InstanceCommand.AssignBusinessId c ->
          Act.on(PROCESS_INSTANCE, UPDATE, c.processInstanceKey()).described("businessId");
      case ActivateActivities c -> Act.on(PROCESS_INSTANCE, MODIFY, c.elementInstanceKey());
      case SetVariables c ->
          Act.on(VARIABLE, UPDATE, c.elementInstanceKey()).described(names(c.variables()));
      case ResolveIncident c -> Act.on(INCIDENT, RESOLVE, c.incidentKey());
      case UpdateJobRetries c -> Act.on(JOB, UPDATE, c.jobKey());
      case UpdateJobTimeout c -> Act.on(JOB, UPDATE, c.jobKey());
      case ChangeJob c -> Act.on(JOB, UPDATE, c.jobKey());
      case EndBackoff c -> Act.on(JOB, UPDATE, c.jobKey()).described("retried now");
      case UpdateJob c -> Act.on(JOB, UPDATE, c.jobKey());
      case AssignUserTask c when c.assignee().isEmpty() ->
          Act.on(USER_TASK, UNASSIGN, c.userTaskKey());
      case AssignUserTask c ->
          Act.on(USER_TASK, ASSIGN, c.userTaskKey()).related(USER, c.assignee());
      case UpdateUserTask c ->
          Act.on(USER_TASK, UPDATE, c.userTaskKey()).described(names(c.changes()));
      case CompleteUserTask c -> Act.on(USER_TASK, COMPLETE, c.userTaskKey());
      case DeployResources _ -> Act.on(RESOURCE, CREATE, 0);
      case DeleteResource c -> Act.on(RESOURCE, DELETE, c.resourceKey());
      case EvaluateDecision c ->
          Act.on(DECISION, EVALUATE, c.decisionKey()).described(c.decisionId());
      // The other partitions get their parts under the key that the first has made.
      case CreateBatch c when c.batchKey() == 0 -> Act.on(BATCH, CREATE, 0);
      case LimitJobType(_, String type, JobLimit limit) ->
          limit == null
              ? Act.on(JOB, DELETE, type).described("limit")
              : Act.on(JOB, UPDATE, type).described("limit: " + limit.describe());
      case SetRetryPolicy(_, String type, RetryPolicy policy) ->
          policy == null
              ? Act.on(JOB, DELETE, type).described("retry policy")
              : Act.on(JOB, UPDATE, type).described("retry policy: " + policy.describe());
      case PauseStartTimers c ->
          Act.on(RESOURCE, SUSPEND, c.bpmnProcessId()).described("start timers");
      case ResumeStartTimers c ->
          Act.on(RESOURCE, RESUME, c.bpmnProcessId()).described("start timers");
      case PauseJobType c ->
          Act.on(JOB, c.isPaused() ? SUSPEND : RESUME, c.type()).described("job type");
      case PauseProcess c ->
          Act.on(RESOURCE, c.isPaused() ? SUSPEND : RESUME, c.process().bpmnProcessId())
              .described("jobs of the process");
      case DirectoryCommand c -> DirectoryActs.of(c);
      case NoteBatchChange c -> Act.on(BATCH, verbOf(c.status()), c.batchKey());
      default -> null;
    };
  }

  /// What a command tried that was refused for a missing permission.
  ///
  /// @param command without envelopes
  public static Act tried(Command command) {
    Act act = of(command);
    if (act != null) return act;
    return switch (command) {
      case CompleteJob c -> Act.on(JOB, COMPLETE, c.jobKey());
      case FailJob c -> Act.on(JOB, UPDATE, c.jobKey());
      case ThrowError c -> Act.on(JOB, UPDATE, c.jobKey());
      case ChangeBatch c -> Act.on(BATCH, verbOf(c.status()), c.batchKey());
      default -> {
        var kind = command.kind();
        yield Act.on(PROCESS_INSTANCE, UNKNOWN, 0)
            .described(kind.isNamed() ? kind.valueType() + " " + kind.intent() : "");
      }
    };
  }

  private static Verb verbOf(BatchStatus status) {
    if (status == BatchStatus.CANCELED) return CANCEL;
    return status == BatchStatus.SUSPENDED ? SUSPEND : RESUME;
  }

  private static String names(JsonObject members) {
    var names = new StringJoiner(", ");
    for (int i = 0; i < members.size() && names.length() < Act.MOST_CHARS; i++)
      names.add(members.name(i));
    return names.toString();
  }
}
