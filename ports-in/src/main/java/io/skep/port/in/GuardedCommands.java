package io.skep.port.in;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.envelope.ReferencedCommand;
import io.skep.domain.engine.admin.envelope.TracedCommand;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.operation.dryrun.DryRun;
import io.skep.domain.engine.operation.modification.ModificationCommand.Activation;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.Move;
import io.skep.domain.engine.operation.modification.ModificationCommand.ScopeVariables;
import io.skep.domain.engine.process.condition.ConditionCommand.EvaluateConditional;
import io.skep.domain.engine.process.decision.DecisionCommand.EvaluateDecision;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ActivateActivities;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAtOnce;
import io.skep.domain.engine.process.message.MessageCommand.ImportMessage;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.SaveTaskDraft;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Passes all variables of a client's command through a [MaskGuard].
///
/// `GuardedCommandsTest` fails for any command that can carry variables and has no case here.
record GuardedCommands(MaskGuard guard) {

  Command of(Command command) {
    return switch (command) {
      case TracedCommand c -> new TracedCommand(of(c.command()), c.trace());
      case ReferencedCommand c -> new ReferencedCommand(of(c.command()), c.operationReference());
      case DryRun c -> new DryRun(of(c.change()));
      case SetVariables c -> new SetVariables(c.elementInstanceKey(), of(c.variables()), c.local());
      case CompleteUserTask c ->
          new CompleteUserTask(c.userTaskKey(), of(c.variables()), c.action());
      case SaveTaskDraft c -> new SaveTaskDraft(c.userTaskKey(), of(c.variables()));
      case CompleteJob c ->
          new CompleteJob(
              c.jobKey(), of(c.variables()), of(c.result()), c.leaseToken(), c.businessId());
      case FailJob c ->
          new FailJob(
              c.jobKey(),
              c.retries(),
              c.backoffMs(),
              c.errorMessage(),
              of(c.variables()),
              c.leaseToken());
      case ThrowError c ->
          new ThrowError(
              c.jobKey(), c.errorCode(), c.errorMessage(), of(c.variables()), c.leaseToken());
      case ActivateActivities c ->
          new ActivateActivities(c.elementInstanceKey(), activities(c.activities()), c.endsRest());
      case ModifyProcessInstance c ->
          new ModifyProcessInstance(
              c.processInstanceKey(),
              activations(c.activations()),
              c.terminations(),
              c.terminatedElementIds(),
              moves(c.moves()));
      case CreateBatch c -> new CreateBatch(c.partitionId(), c.batchKey(), of(c.work()), c.items());
      case PublishMessage c ->
          new PublishMessage(
              c.name(),
              c.correlationKey(),
              c.timeToLiveMs(),
              c.messageId(),
              of(c.variables()),
              c.tenantId(),
              c.businessId());
      case ImportMessage c ->
          new ImportMessage(
              c.name(),
              c.correlationKey(),
              c.deadlineMs(),
              c.messageId(),
              of(c.variables()),
              c.tenantId(),
              c.businessId(),
              c.takers());
      case CorrelateAtOnce c ->
          new CorrelateAtOnce(
              c.name(), c.correlationKey(), of(c.variables()), c.tenantId(), c.businessId());
      case BroadcastSignal c -> new BroadcastSignal(c.name(), of(c.variables()), c.tenantId());
      case CreateProcessInstance c ->
          new CreateProcessInstance(
              c.bpmnProcessId(),
              c.version(),
              c.processDefinitionKey(),
              initial(c.variables()),
              c.result(),
              c.tenantId(),
              c.elementIds(),
              c.details());
      case EvaluateConditional c ->
          new EvaluateConditional(initial(c.variables()), c.processDefinitionKey(), c.tenantId());
      case EvaluateDecision c ->
          new EvaluateDecision(
              c.decisionId(), c.decisionKey(), initial(c.variables()), c.tenantId());
      default -> command;
    };
  }

  private JsonObject of(JsonObject variables) {
    return guard.filter(variables);
  }

  /// Variables that cannot replace any others.
  private JsonObject initial(JsonObject variables) {
    return guard.allowingOverwrite().filter(variables);
  }

  private @Nullable JobResult of(@Nullable JobResult result) {
    if (result == null || result.activities().isEmpty()) return result;
    return new JobResult(
        result.denied(),
        result.deniedReason(),
        result.corrections(),
        activities(result.activities()),
        result.done(),
        result.endsRest());
  }

  private BatchWork of(BatchWork work) {
    return new BatchWork(
        work.type(),
        work.targetDefinitionKey(),
        work.mappings(),
        moves(work.moves()),
        work.operationReference(),
        work.jobChanges(),
        work.timerChange());
  }

  private List<Activity> activities(List<Activity> all) {
    return all.stream().map(a -> new Activity(a.elementId(), of(a.variables()))).toList();
  }

  private List<Activation> activations(List<Activation> all) {
    return all.stream()
        .map(a -> new Activation(a.elementId(), a.ancestorKey(), scopes(a.variables())))
        .toList();
  }

  private List<Move> moves(List<Move> all) {
    return all.stream()
        .map(
            m ->
                new Move(
                    m.sourceId(),
                    m.sourceKey(),
                    m.targetId(),
                    m.ancestry(),
                    m.ancestorKey(),
                    scopes(m.variables())))
        .toList();
  }

  private List<ScopeVariables> scopes(List<ScopeVariables> all) {
    return all.stream().map(s -> new ScopeVariables(s.scopeId(), of(s.variables()))).toList();
  }
}
