package io.skep.domain.engine.admin.audit;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Sender;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.audit.AuditCommand.NoteAttempts;
import io.skep.domain.engine.admin.audit.AuditCommand.NoteBatchChange;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand;
import io.skep.domain.engine.admin.directory.DirectoryEvent.AuthorizationChanged;
import io.skep.domain.engine.admin.envelope.CommandContext;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.AuditActions;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchCommand.EndBatchItem;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.RunningBatch;
import io.skep.domain.engine.operation.restart.RestartCommand.RestartProcessInstance;
import io.skep.domain.engine.operation.transfer.ImportCommand.ImportInstance;
import io.skep.domain.engine.process.audit.Context;
import io.skep.domain.engine.process.decision.DecisionCommand.EvaluateDecision;
import io.skep.domain.engine.process.decision.DecisionEvent.DecisionEvaluated;
import io.skep.domain.engine.process.decision.DecisionResult;
import io.skep.domain.engine.process.deployment.DeployedDecision;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.DeploymentEvent.DecisionDeleted;
import io.skep.domain.engine.process.deployment.DeploymentEvent.DecisionDeployed;
import io.skep.domain.engine.process.deployment.DeploymentEvent.ProcessDeployed;
import io.skep.domain.engine.process.deployment.DeploymentEvent.VersionDeployed;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.instance.InstanceEvent.InstanceCreated;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.JobOutcome;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.job.JobState;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerCommand;
import io.skep.domain.engine.process.variable.VariableEvent.Assignment;
import io.skep.domain.engine.process.variable.VariableEvent.VariableCreated;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes the audit log entries of one command. The engine calls [#begin] before it decides the
/// command, while entities that the command removes still exist, and [#finish] once the outcome is
/// known.
public final class Audit {
  /// The maximum number of variables per command that get their own entry. One more entry
  /// summarizes the rest.
  static final int MOST_VARIABLES = 100;

  private final Command command;
  private final Act act;
  private final Context context;
  private final Turn turn;
  private long batchKey;
  private @Nullable BatchType batchType;

  private Audit(Command command, Act act, Turn turn) {
    this.command = command;
    this.act = act;
    this.turn = turn;
    Context declared = command.rules().context(command, turn.state());
    context = declared != null ? declared : Contexts.of(act, turn.state());
    batchKey = act.subject() == Subject.BATCH ? act.key() : turn.sender().batchKey();
    RunningBatch batch = turn.state().batches().get(batchKey);
    if (batch != null) batchType = batch.work().type();
  }

  /// Starts auditing a command of the turn's sender; returns `null` if the command gets no entry.
  public static @Nullable Audit begin(Command command, Turn turn) {
    if (turn.sender().audited() == 0) return null;
    Act act = actOf(command, turn);
    return act == null ? null : new Audit(command, act, turn);
  }

  private static @Nullable Act actOf(Command command, Turn turn) {
    if (command instanceof EndBatchItem end)
      return deletion(turn.state().batches().get(end.batchKey()));
    Act declared = command.rules().done(command, turn.state());
    if (turn.replays(Replayed.UNAUDITED_SETTINGS_AND_JOBS))
      return isSetting(command) ? null : declared;
    return declared == null && command instanceof JobOutcome outcome
        ? byHand(outcome, turn)
        : declared;
  }

  private static boolean isSetting(Command command) {
    return command instanceof ClusterVariableCommand || command instanceof GlobalListenerCommand;
  }

  /// The entry for a job that is ended manually or without an activation. Returns `null` for the
  /// normal case, in which a worker ends a job that it has activated.
  private static @Nullable Act byHand(JobOutcome outcome, Turn turn) {
    Job job = turn.state().jobs().get(outcome.jobKey());
    if (job == null) return null;
    boolean isByHand = (turn.sender().audited() & CommandContext.BY_HAND) != 0;
    if (!isByHand && job.state() == JobState.ACTIVATED) return null;
    String what =
        switch (outcome) {
          case CompleteJob _ -> "completed";
          case FailJob _ -> "failed";
          case ThrowError _ -> "BPMN error thrown";
        };
    return AuditActions.tried(outcome)
        .described(what + (isByHand ? " by hand" : " without an activation"));
  }

  /// The entry for a batch item that deletes history, because such an item runs no command.
  private static @Nullable Act deletion(@Nullable RunningBatch batch) {
    BatchItem item = batch == null ? null : batch.next();
    if (batch == null || item == null) return null;
    return switch (batch.work().type()) {
      case DELETE_PROCESS_INSTANCE -> Act.on(Subject.PROCESS_INSTANCE, Verb.DELETE, item.key());
      case DELETE_DECISION_INSTANCE -> Act.on(Subject.DECISION, Verb.DELETE, item.key());
      default -> null;
    };
  }

  /// Appends the audit events.
  ///
  /// @param answer `null` if the command was accepted and is answered later
  /// @param events the events of the command's own step
  public void finish(@Nullable Answer answer, List<Event> events) {
    // The command did not run, and is sent again.
    if (answer instanceof Answer.ResourcesNeeded || answer instanceof Answer.Redirected) return;
    if (answer instanceof Rejection rejection) {
      // Gateways audit missing permissions themselves, and aggregate repeated attempts.
      if (isOfState(rejection)) write(act, context, Failure.INVALID_STATE);
    } else if (isSetting(command)) {
      write(act, context);
    } else if (command instanceof NoteBatchChange note) {
      write(act, context, note.isDone() ? null : Failure.INVALID_STATE);
    } else if (command instanceof CreateBatch create && answer instanceof Answer.Done(long key)) {
      batchKey = key;
      batchType = create.work().type();
      write(act.at(key), context);
    } else if (act.subject() == Subject.VARIABLE && answer != null) {
      writeVariables(events);
    } else if (command instanceof DeployResources) {
      events.forEach(this::writeDeployed);
    } else if (command instanceof CreateProcessInstance || command instanceof EvaluateDecision) {
      events.forEach(this::writeStart);
    } else if (command instanceof ImportInstance || command instanceof RestartProcessInstance) {
      events.forEach(this::writeStart);
    } else if (act.subject() == Subject.AUTHORIZATION) {
      // Only the events have the key of a new authorization, and the content of a deleted one.
      for (Event event : events)
        if (event instanceof AuthorizationChanged changed)
          write(DirectoryActs.of(act.verb(), changed.authorization()), context);
    } else {
      write(act, context);
      if (act.subject() == Subject.RESOURCE) events.forEach(this::writeDeployed);
    }
  }

  /// Whether a rejection is due to the target's state. That includes NOT_FOUND for an incident
  /// whose job has no retries, which is the reason that clients expect.
  private boolean isOfState(Rejection rejection) {
    return rejection.reason() == Rejection.Reason.INVALID_STATE
        || (rejection.reason() == Rejection.Reason.NOT_FOUND
            && act.subject() == Subject.INCIDENT
            && context instanceof Context.InInstance in
            && turn.sender().sees(in.place().definition().tenantId()));
  }

  private void writeStart(Event event) {
    if (event instanceof InstanceCreated created) {
      long key = created.processInstanceKey();
      var place = new Place(key, key, 0, created.definition(), created.definition().model().root());
      write(
          command instanceof CreateProcessInstance
              ? Act.on(Subject.PROCESS_INSTANCE, Verb.CREATE, key)
              : act.at(key),
          new Context.InInstance(place, key, 0));
    } else if (event instanceof DecisionEvaluated(DecisionResult result, _, var place)
        && place == null) {
      writeDecision(Verb.EVALUATE, result.decision(), result.requirements(), result.key());
    }
  }

  /// Writes an entry per changed variable. An unchanged value has no event, and gets no entry.
  private void writeVariables(List<Event> events) {
    int count = 0;
    for (Event event : events) {
      if (!(event instanceof Assignment set) || ++count > MOST_VARIABLES) continue;
      Verb verb = set instanceof VariableCreated ? Verb.CREATE : Verb.UPDATE;
      write(Act.on(Subject.VARIABLE, verb, set.key()).described(set.name()), context);
    }
    if (count > MOST_VARIABLES)
      write(act.described("%d more variables".formatted(count - MOST_VARIABLES)), context);
  }

  /// Writes the entry of a deployment event. An unchanged file has no event, and gets no entry.
  private void writeDeployed(Event event) {
    switch (event) {
      case ProcessDeployed(var process) ->
          write(
              act.at(process.key()),
              new Context.OfProcess(process.deployed(), process.deploymentKey()));
      case VersionDeployed(var resource) ->
          write(act.at(resource.key()), new Context.OfResource(resource));
      case DecisionDeployed(var decision, var requirements) ->
          writeDecision(Verb.CREATE, decision, requirements, 0);
      case DecisionDeleted(var decision, var requirements) ->
          writeDecision(Verb.DELETE, decision, requirements, 0);
      default -> {}
    }
  }

  private void writeDecision(
      Verb verb, DeployedDecision decision, DeployedResource requirements, long evaluationKey) {
    write(
        Act.on(Subject.DECISION, verb, decision.key()),
        new Context.OfDecision(decision, requirements, evaluationKey));
  }

  private void write(Act done, Context where) {
    write(done, where, null);
  }

  private void write(Act tried, Context where, @Nullable Failure failure) {
    Sender sender = turn.sender();
    if (!tried.subject().isIn(sender.audited())) return;
    var actor = new Actor(sender.username(), sender.isClient(), sender.tenantIds(), sender.tool());
    turn.append(new AuditEvent(new Attempt(actor, tried, failure, 1), where, batchKey, batchType));
  }

  public static void process(AuditCommand command, Turn turn) {
    if (!(command instanceof NoteAttempts note)) return;
    for (Attempt attempt : note.attempts()) {
      Act act = attempt.act();
      long batchKey = act.subject() == Subject.BATCH ? act.key() : 0;
      turn.append(new AuditEvent(attempt, Contexts.of(act, turn.state()), batchKey, null));
    }
  }
}
