package io.skep.domain.engine.process.queue;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementEvent.JobWithheld;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementStep;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ActivateActivities;
import io.skep.domain.engine.process.element.limits.StepOwners;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.Jobs;
import io.skep.domain.engine.process.message.CatchUpCommand.ContinueCatchUp;
import io.skep.domain.engine.process.message.CatchUpCommand.QueryBuffer;
import io.skep.domain.engine.process.message.CatchUpCommand.ReportBuffer;
import io.skep.domain.engine.process.message.CorrelationCommand.AnswerAwaited;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAwaited;
import io.skep.domain.engine.process.message.MessageCommand.AcceptMessage;
import io.skep.domain.engine.process.message.MessageCommand.CloseSubscription;
import io.skep.domain.engine.process.message.MessageCommand.ConfirmSubscription;
import io.skep.domain.engine.process.message.MessageCommand.CorrelateMessage;
import io.skep.domain.engine.process.message.MessageCommand.OpenSubscription;
import io.skep.domain.engine.process.message.MessageCommand.RejectMessage;
import io.skep.domain.engine.process.message.MessageCommand.ReopenSubscription;
import io.skep.domain.engine.process.message.MessageSubscription;
import io.skep.domain.engine.process.message.ProcessSubscription;
import io.skep.domain.engine.process.message.QueuedMessages;
import io.skep.domain.engine.process.message.Waiting;
import io.skep.domain.engine.process.queue.DelayCommand.AdvanceDeadline;
import io.skep.domain.engine.process.queue.DelayCommand.AnnounceLags;
import io.skep.domain.engine.process.queue.DelayCommand.CatchJobError;
import io.skep.domain.engine.process.queue.DelayCommand.OfferJob;
import io.skep.domain.engine.process.queue.DelayCommand.SetJobVariables;
import io.skep.domain.engine.process.queue.DelayCommand.TakeQueuedMessage;
import io.skep.domain.engine.process.queue.DelayCommand.TriggerQueuedTimer;
import io.skep.domain.engine.process.signal.SignalCommand.ReceiveQueuedSignal;
import io.skep.domain.engine.process.timer.LateTimers;
import io.skep.domain.engine.process.timer.QueuedTimers;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Runs the steps of [DelayCommand], and finds the element instance of any step that can wait.
public final class QueuedSteps {
  private QueuedSteps() {}

  public static void process(DelayCommand command, Turn turn) {
    switch (command) {
      case TriggerQueuedTimer(long key, boolean isManual, long seenAtMs) ->
          QueuedTimers.trigger(key, isManual, seenAtMs, turn);
      case AdvanceDeadline(long key, long atMs) -> LateTimers.advance(key, atMs, turn);
      case TakeQueuedMessage(long key, long messageKey) ->
          QueuedMessages.take(key, messageKey, turn);
      case OfferJob(long key) -> {
        Job job = turn.state().jobs().get(key);
        if (job != null && job.isWithheld()) turn.append(new JobWithheld(key, false));
      }
      case CatchJobError(long key, String code, String message, JsonObject variables) ->
          Jobs.catchError(key, code, message, variables, turn);
      case SetJobVariables(long key, JsonObject variables, boolean hasFailed) ->
          Jobs.setVariables(key, variables, hasFailed, turn);
      case AnnounceLags(int partitionId, List<Lag> lags) -> Lags.receive(partitionId, lags, turn);
    }
  }

  /// Whether a step only releases a job or sets a date, and so changes no path and no value.
  static boolean isUpkeep(Command step) {
    return step instanceof OfferJob || step instanceof AdvanceDeadline;
  }

  /// The element instance that a step acts on, `null` if it has ended or the step has none.
  static @Nullable ElementInstance elementOf(Command step, Turn turn) {
    long key = step instanceof ElementStep ? StepOwners.elementOf(step, turn) : keyOf(step, turn);
    return key == 0 ? null : turn.state().elements().get(key);
  }

  private static long keyOf(Command step, Turn turn) {
    State state = turn.state();
    if (step instanceof ContinueCatchUp(long key)) return key;
    if (step instanceof ReopenSubscription(long key))
      return PartKind.MESSAGE_SUBSCRIPTION.holderOf(key, state);
    if (step instanceof SetVariables set) return set.elementInstanceKey();
    if (step instanceof InstanceChange change) return change.processInstanceKey();
    if (step instanceof ReceiveQueuedSignal(long rootKey, long key, _))
      return key == 0 ? rootKey : PartKind.SIGNAL_SUBSCRIPTION.holderOf(key, state);
    if (step instanceof ActivateActivities activate) return activate.elementInstanceKey();
    if (!(step instanceof DelayCommand own)) return 0;
    return switch (own) {
      case TriggerQueuedTimer(long key, _, _) -> PartKind.TIMER.holderOf(key, state);
      case AdvanceDeadline(long key, _) -> PartKind.TIMER.holderOf(key, state);
      case TakeQueuedMessage(long key, _) -> PartKind.MESSAGE_SUBSCRIPTION.holderOf(key, state);
      case OfferJob(long key) -> PartKind.JOB.holderOf(key, state);
      case CatchJobError(long key, _, _, _) -> PartKind.JOB.holderOf(key, state);
      case SetJobVariables(long key, _, _) -> key;
      case AnnounceLags _ -> 0;
    };
  }

  /// The process instance for which a step opens, serves or closes a message subscription on this
  /// partition; `null` for other steps. Such a step keeps its place within a cause, but begins
  /// none.
  static @Nullable ElementInstance subscriberOf(Command step, Turn turn) {
    long key = subscriberKeyOf(step, turn.state());
    if (key == 0 || Routing.ofKey(key) != turn.state().partitionId()) return null;
    return turn.state().elements().get(key);
  }

  private static long subscriberKeyOf(Command step, State state) {
    if (step instanceof OpenSubscription(Waiting waiting)) return waiting.processInstanceKey();
    if (step instanceof QueryBuffer query) return query.processInstanceKey();
    if (step instanceof ReportBuffer report) return report.processInstanceKey();
    long key = subscriptionKeyOf(step);
    if (key == 0) return 0;
    ProcessSubscription open = state.processSubscriptions().get(key);
    if (open != null) return open.place().processInstanceKey();
    MessageSubscription atHome = state.messageSubscriptions().get(key);
    return atHome == null ? 0 : atHome.waiting().processInstanceKey();
  }

  private static long subscriptionKeyOf(Command step) {
    if (step instanceof ConfirmSubscription confirm) return confirm.subscriptionKey();
    if (step instanceof CorrelateMessage message) return message.subscriptionKey();
    if (step instanceof CorrelateAwaited message) return message.subscriptionKey();
    if (step instanceof AcceptMessage accept) return accept.subscriptionKey();
    if (step instanceof RejectMessage reject) return reject.subscriptionKey();
    if (step instanceof AnswerAwaited answer) return answer.subscriptionKey();
    return step instanceof CloseSubscription close ? close.subscriptionKey() : 0;
  }
}
