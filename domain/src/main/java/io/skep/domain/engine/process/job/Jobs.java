package io.skep.domain.engine.process.job;

import static io.skep.domain.engine.Rejection.Reason.INVALID_ARGUMENT;
import static io.skep.domain.engine.Rejection.Reason.INVALID_STATE;
import static io.skep.domain.engine.Rejection.Reason.NOT_FOUND;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.camunda7.Camunda7Rules;
import io.skep.domain.engine.process.camunda7.Camunda7Variables;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementCommand.ContinueListeners;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ContinueAdHoc;
import io.skep.domain.engine.process.element.adhoc.AdHocJobs;
import io.skep.domain.engine.process.element.event.Catcher;
import io.skep.domain.engine.process.element.event.definition.ErrorDefinition;
import io.skep.domain.engine.process.element.lifecycle.Extraction;
import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.element.task.JobTask;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.incident.Incidents;
import io.skep.domain.engine.process.instance.BusinessIds;
import io.skep.domain.engine.process.job.JobCommand.*;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobDecisionCommand.ChangeJob;
import io.skep.domain.engine.process.job.JobDecisionCommand.UpdateJob;
import io.skep.domain.engine.process.job.JobEvent.*;
import io.skep.domain.engine.process.message.CatchUps;
import io.skep.domain.engine.process.queue.DelayCommand.CatchJobError;
import io.skep.domain.engine.process.queue.DelayCommand.SetJobVariables;
import io.skep.domain.engine.process.queue.Delays;
import io.skep.domain.engine.process.queue.QueuedInterruptions;
import io.skep.domain.engine.process.queue.StepGate;
import io.skep.domain.engine.process.usertask.TaskEntry;
import io.skep.domain.engine.process.usertask.TaskListenerCommand.ContinueTask;
import io.skep.domain.engine.process.usertask.TaskListeners;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.expression.Expression;
import io.skep.domain.json.JsonObject;

/// Decides what becomes of jobs.
public final class Jobs {
  /// Longer error messages are cut, so that a worker's stack trace does not fill the state.
  private static final int MAX_MESSAGE = 10_000;

  private Jobs() {}

  public static void process(JobCommand command, Turn turn) {
    switch (command) {
      case ActivateJobs activate -> JobActivations.activate(activate, turn);
      case StreamJobs stream -> JobActivations.activate(stream, turn);
      case EndJobStream _ -> turn.answer(new Answer.Done(0));
      case CompleteJob complete -> complete(complete, turn);
      case FailJob fail -> fail(fail, turn);
      case ThrowError thrown -> throwError(thrown, turn);
      case YieldJobs(var activations) -> activations.forEach(each -> giveBack(each, turn));
      case UpdateJobRetries(long key, int retries) -> JobUpdates.retries(key, retries, turn);
      case UpdateJobTimeout(long key, long timeoutMs) -> JobUpdates.timeout(key, timeoutMs, turn);
      case ReleaseJob(long key) -> release(key, turn);
    }
  }

  /// What a task would offer.
  ///
  /// @param details as in [JobOrigin]
  public record Offer(String type, int retries, JobOrigin.Details details) {}

  /// Finds out what a task offers.
  ///
  /// @return `null` if that cannot be found out: there is an incident then
  public static Offer offer(ElementInstance self, JobTask task, Turn turn) {
    return offer(self, task, null, turn);
  }

  /// As above.
  ///
  /// @param headers instead of those of the task, `null` for these
  public static Offer offer(ElementInstance self, JobTask task, JsonObject headers, Turn turn) {
    JobOrigin.Details details = null;
    if (task.priority() != null) {
      Integer priority = Extraction.wholeNumber(self, task.priority(), turn);
      if (priority == null) return null;
      if (priority != 0) details = details(headers == null ? task.headers() : headers, priority);
    }
    if (details == null && headers != null) details = details(headers, 0);
    return offer(self, task.jobType(), task.retries(), details, turn);
  }

  private static JobOrigin.Details details(JsonObject headers, int priority) {
    return new JobOrigin.Details(JobKind.BPMN_ELEMENT, headers, priority);
  }

  /// Finds out what somebody is offered who listens to an element. As above.
  public static Offer offer(ElementInstance self, Listener listener, Turn turn) {
    return offer(self, listener, listener.headers(), turn);
  }

  /// As above.
  ///
  /// @param headers instead of those of the listener
  public static Offer offer(
      ElementInstance self, Listener listener, JsonObject headers, Turn turn) {
    var details = new JobOrigin.Details(listener.kind(), headers);
    return offer(self, listener.jobType(), listener.retries(), details, turn);
  }

  private static Offer offer(
      ElementInstance self,
      Expression jobType,
      Expression retries,
      JobOrigin.Details details,
      Turn turn) {
    String type = Extraction.text(self, jobType, turn);
    if (type == null) return null;
    Integer attempts = Extraction.number(self, retries, turn);
    return attempts == null ? null : new Offer(type, attempts, details);
  }

  public static void create(ElementInstance self, Offer offer, Turn turn) {
    var origin = new JobOrigin(turn.nextKey(), offer.type(), self.place(), offer.details());
    turn.append(new JobCreated(origin, offer.retries()));
  }

  /// Its element instance has to end.
  public static void cancel(long key, Turn turn) {
    Job job = turn.state().jobs().get(key);
    turn.append(new JobCanceled(job.origin()));
    if (job.incidentKey() != 0) Incidents.end(job.incidentKey(), turn);
  }

  /// Cancels the job of a listener, and continues as if it had completed without a result.
  public static void skip(Job job, Turn turn) {
    Command next = next(job.origin(), Turn.nothing(), JobResult.NONE);
    cancel(job.key(), turn);
    turn.then(next);
  }

  /// Its process instance was suspended just now.
  public static void suspend(long key, Turn turn) {
    Job job = turn.state().jobs().get(key);
    if (job.state() == JobState.ACTIVATABLE) turn.append(new JobSuspended(job.origin()));
  }

  /// Its process instance was resumed just now.
  public static void resume(long key, Turn turn) {
    Job job = turn.state().jobs().get(key);
    if (job.state() == JobState.ACTIVATABLE) turn.append(new JobResumed(job.origin()));
  }

  public static void process(JobDecisionCommand command, Turn turn) {
    switch (command) {
      case UpdateJob both -> JobUpdates.both(both, turn);
      case ChangeJob change -> JobUpdates.change(change, turn);
      case JobDecisionCommand.EndBackoff(long key) -> Retries.endBackoff(key, turn);
    }
  }

  private static void complete(CompleteJob command, Turn turn) {
    long key = command.jobKey();
    JsonObject variables = command.variables();
    JobResult result = command.result() == null ? JobResult.NONE : command.result();
    Job job = findWorkable(key, command.leaseToken(), "complete", turn);
    if (job == null || StepGate.defers(job, turn) || isInterrupted(job, turn)) return;
    String problem = problemOf(job.origin(), variables, result, turn);
    if (problem != null) {
      turn.reject(
          INVALID_ARGUMENT,
          "Expected to complete job with key '%d', but %s".formatted(key, problem));
      return;
    }
    boolean setsTaskVariables = job.origin().kind().isTaskListener() && !variables.isEmpty();
    if (setsTaskVariables && Delays.refuses(elementOf(job, turn), "complete the job", turn)) return;
    if (!command.businessId().isEmpty() && !assigns(job, command.businessId(), turn)) return;
    boolean isOfPeople = job.type().equals(UserJobTask.JOB_TYPE);
    TaskEntry entry = isOfPeople ? new TaskEntry(turn.sender().username(), variables) : null;
    turn.append(new JobCompleted(job.origin(), entry));
    if (job.origin().kind() == JobKind.AD_HOC_SUB_PROCESS)
      setVariables(job.elementInstanceKey(), variables, /* hasFailed= */ false, turn);
    if (setsTaskVariables)
      TaskListeners.takeVariables(job.origin().elementInstanceKey(), variables, turn);
    turn.then(next(job.origin(), variables, result));
    turn.answer(new Answer.Done(key));
  }

  /// The listeners of a cancellation outlast further interruptions.
  private static boolean isInterrupted(Job job, Turn turn) {
    JobKind kind = job.origin().kind();
    return kind != JobKind.CANCEL_LISTENER
        && kind != JobKind.CANCELING_LISTENER
        && QueuedInterruptions.refuse(job.elementInstanceKey(), "end a job", turn);
  }

  /// Gives the job's process instance a business id, or rejects the command.
  private static boolean assigns(Job job, String businessId, Turn turn) {
    long instanceKey = job.place().processInstanceKey();
    Rejection objection = BusinessIds.objection(instanceKey, businessId, turn);
    if (objection == null) BusinessIds.assign(instanceKey, businessId, turn);
    else turn.reject(objection.reason(), objection.message());
    return objection == null;
  }

  /// Why a worker cannot say this, `null` if it can.
  private static String problemOf(
      JobOrigin job, JsonObject variables, JobResult result, Turn turn) {
    if (job.kind() == JobKind.AD_HOC_SUB_PROCESS)
      return AdHocJobs.problemOf(result, job.elementInstanceKey(), turn);
    if (!job.kind().isTaskListener()) return null;
    ElementInstance task = turn.state().elements().get(job.elementInstanceKey());
    return variables.isEmpty() || Camunda7Rules.applyTo(task, turn)
        ? TaskListeners.problemOf(result, job.elementInstanceKey(), turn)
        : "it listens to a user task, and cannot set variables";
  }

  /// How the element instance goes on that has waited for a job.
  private static Command next(JobOrigin job, JsonObject variables, JobResult result) {
    long key = job.elementInstanceKey();
    return switch (job.kind()) {
      case BPMN_ELEMENT -> new CompleteElement(key, variables);
      case START_LISTENER, END_LISTENER, BEFORE_ALL_LISTENER, CANCEL_LISTENER ->
          new ContinueListeners(key, variables);
      case CREATING_LISTENER,
          ASSIGNING_LISTENER,
          UPDATING_LISTENER,
          COMPLETING_LISTENER,
          CANCELING_LISTENER ->
          new ContinueTask(key, result);
      case AD_HOC_SUB_PROCESS -> new ContinueAdHoc(key, result);
    };
  }

  private static void fail(FailJob command, Turn turn) {
    Job job = findWorkable(command.jobKey(), command.leaseToken(), "fail", turn);
    if (job == null) return;
    String message = cut(command.errorMessage(), turn);
    JobFailed failed = Retries.failure(job, command, message, turn);
    turn.append(failed);
    setVariables(job.elementInstanceKey(), command.variables(), /* hasFailed= */ true, turn);
    if (failed.retries() <= 0) {
      Incidents.raise(
          job,
          noRetries(job.origin().kind()),
          message.isEmpty() ? "No more retries left." : message,
          turn);
    }
    turn.answer(new Answer.Done(job.key()));
  }

  /// What there is when a job has used up its retries.
  public static IncidentType noRetries(JobKind kind) {
    if (kind.isTaskListener()) return IncidentType.TASK_LISTENER_NO_RETRIES;
    if (kind == JobKind.AD_HOC_SUB_PROCESS) return IncidentType.AD_HOC_SUB_PROCESS_NO_RETRIES;
    return kind.isListener()
        ? IncidentType.EXECUTION_LISTENER_NO_RETRIES
        : IncidentType.JOB_NO_RETRIES;
  }

  private static void throwError(ThrowError command, Turn turn) {
    Job job = findWorkable(command.jobKey(), command.leaseToken(), "throw an error for", turn);
    if (job == null) return;
    JobKind kind = job.origin().kind();
    String code = command.errorCode();
    boolean isOfTaskListener = isCaughtFromTaskListener(job, code, turn);
    boolean mayThrow =
        kind == JobKind.BPMN_ELEMENT
            || isOfTaskListener
            || (kind == JobKind.AD_HOC_SUB_PROCESS && !turn.replays(Replayed.NO_AD_HOC_JOB_ERRORS));
    if (!mayThrow) {
      turn.reject(
          INVALID_STATE,
          "Cannot throw BPMN error from %s job with key '%d', type '%s' and processInstanceKey '%d'"
              .formatted(
                  kind.category(),
                  job.key(),
                  job.type(),
                  job.origin().place().processInstanceKey()));
      return;
    }
    if (isInterrupted(job, turn)) return;
    ElementInstance thrower = elementOf(job, turn);
    if (isOfTaskListener && Delays.refuses(thrower, "throw an error", turn)) return;
    String message = cut(command.errorMessage(), turn);
    turn.append(new JobErrorThrown(job.origin(), code, message));
    if (isOfTaskListener) TaskListeners.endByError(thrower, turn);
    if (Delays.isBehind(thrower, turn))
      turn.then(new CatchJobError(job.key(), code, message, command.variables()));
    else catchError(job, thrower, code, message, command.variables(), turn);
    turn.answer(new Answer.Done(job.key()));
  }

  /// Continues with an error that has waited for earlier causes, unless they have ended its job.
  public static void catchError(
      long jobKey, String code, String message, JsonObject variables, Turn turn) {
    Job job = turn.state().jobs().get(jobKey);
    if (job != null) catchError(job, elementOf(job, turn), code, message, variables, turn);
  }

  private static void catchError(
      Job job,
      ElementInstance thrower,
      String code,
      String message,
      JsonObject variables,
      Turn turn) {
    Catcher catcher = Catcher.of(thrower, ErrorDefinition.class, code, turn);
    if (catcher == null) {
      String problem = Catcher.describeUncaught(thrower, code, message, turn);
      Incidents.raise(job, IncidentType.UNHANDLED_ERROR_EVENT, problem, turn);
    } else {
      catcher.take(code, message, variables, turn);
    }
  }

  /// An incident for an uncaught error would leave the task's caller waiting, so such a listener
  /// has to deny the change or fail instead.
  private static boolean isCaughtFromTaskListener(Job job, String code, Turn turn) {
    JobKind kind = job.origin().kind();
    if (!kind.isTaskListener() || kind == JobKind.CANCELING_LISTENER) return false;
    ElementInstance task = turn.state().elements().get(job.origin().elementInstanceKey());
    return !turn.replays(Replayed.UNCAUGHT_TASK_LISTENER_ERRORS)
        && Camunda7Rules.applyTo(task, turn)
        && Catcher.of(task, ErrorDefinition.class, code, turn) != null;
  }

  private static ElementInstance elementOf(Job job, Turn turn) {
    return turn.state().elements().get(job.elementInstanceKey());
  }

  /// Sets the variables of a job that does not end its element, after the earlier causes.
  public static void setVariables(
      long elementInstanceKey, JsonObject variables, boolean hasFailed, Turn turn) {
    ElementInstance self = turn.state().elements().get(elementInstanceKey);
    if (self == null) return;
    if (!variables.isEmpty() && Delays.isBehind(self, turn))
      turn.then(new SetJobVariables(elementInstanceKey, variables, hasFailed));
    else if (hasFailed && Camunda7Rules.applyTo(self, turn))
      Camunda7Variables.set(self, variables, turn);
    else Variables.setLocal(self.key(), self.processInstanceKey(), variables, turn);
  }

  private static void giveBack(Activation activation, Turn turn) {
    Job job = turn.sender().visible(turn.state().jobs().get(activation.jobKey()));
    if (job == null || job.state() != JobState.ACTIVATED) return;
    // What did not reach its worker ends in one of two ways. Its time runs out, and then the next
    // activation ends later; or it is given back, and that happens once.
    if (activation.deadlineMs() != Activation.ANY && activation.deadlineMs() != job.dueAtMs())
      return;
    turn.append(new JobYielded(job.origin()));
  }

  private static void release(long key, Turn turn) {
    Job job = turn.state().jobs().get(key);
    if (job == null || job.dueAtMs() == 0) return;
    if (job.state() == JobState.ACTIVATED) JobTimeouts.timeOut(job, turn);
    else turn.append(new JobRecurred(job.origin()));
  }

  /// A job may be worked on although no worker has it now: the one whose time ran out can still
  /// finish, with a lease until the next activation.
  private static Job findWorkable(long key, String leaseToken, String verb, Turn turn) {
    Job job = turn.sender().visible(turn.state().jobs().get(key));
    if (job == null) {
      rejectUnknown(key, verb, turn);
      return null;
    }
    if (CatchUps.defers(job, turn)) return null;
    return switch (job.state()) {
      case ACTIVATABLE, ACTIVATED -> Leases.admits(job, leaseToken, verb, turn) ? job : null;
      case FAILED, ERROR_THROWN -> {
        turn.reject(
            INVALID_STATE,
            "Expected to %s job with key '%d', but it is in state '%s'"
                .formatted(verb, key, job.state()));
        yield null;
      }
    };
  }

  static void rejectUnknown(long key, String verb, Turn turn) {
    turn.reject(
        NOT_FOUND,
        "Expected to %s job with key '%d', but no such job was found".formatted(verb, key));
  }

  private static String cut(String message, Turn turn) {
    if (message.length() <= MAX_MESSAGE) return message;
    if (turn.replays(Replayed.UNMARKED_CUT_OF_MESSAGES)) return message.substring(0, MAX_MESSAGE);
    boolean splitsPair = Character.isHighSurrogate(message.charAt(MAX_MESSAGE - 1));
    return message.substring(0, splitsPair ? MAX_MESSAGE - 1 : MAX_MESSAGE) + "...";
  }
}
