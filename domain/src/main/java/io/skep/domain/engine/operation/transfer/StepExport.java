package io.skep.domain.engine.operation.transfer;

import io.skep.domain.encoding.SealedForm;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.State;
import io.skep.domain.engine.process.condition.ConditionCommand.CheckCondition;
import io.skep.domain.engine.process.element.ElementCommand.ActivateElement;
import io.skep.domain.engine.process.element.ElementCommand.BeginElement;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.element.ElementCommand.ContinueListeners;
import io.skep.domain.engine.process.element.ElementCommand.ContinueLoop;
import io.skep.domain.engine.process.element.ElementCommand.EnterElement;
import io.skep.domain.engine.process.element.ElementCommand.EnterEvent;
import io.skep.domain.engine.process.element.ElementCommand.ResumeElement;
import io.skep.domain.engine.process.element.ElementCommand.TerminateElement;
import io.skep.domain.engine.process.element.ElementCommand.TerminateEmptied;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementStep;
import io.skep.domain.engine.process.element.EventDelivery;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ContinueAdHoc;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.engine.process.message.CatchUpCommand.ContinueCatchUp;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAwaited;
import io.skep.domain.engine.process.message.MessageCommand.CorrelateMessage;
import io.skep.domain.engine.process.message.MessageCommand.ReopenSubscription;
import io.skep.domain.engine.process.queue.DelayCommand;
import io.skep.domain.engine.process.queue.DelayCommand.OfferJob;
import io.skep.domain.engine.process.queue.DelayCommand.TriggerQueuedTimer;
import io.skep.domain.engine.process.queue.QueuedCause;
import io.skep.domain.engine.process.signal.SignalCommand.ReachListeners;
import io.skep.domain.engine.process.signal.SignalCommand.ReceiveQueuedSignal;
import io.skep.domain.engine.process.usertask.TaskListenerCommand.ContinueTask;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Exports the pending steps of an instance: those that a suspension or an incident holds back, and
/// those that wait for a turn. Steps without an effect are omitted.
final class StepExport {
  private final State state;

  /// The exported element instances, by their keys and by the keys of their parts.
  private final Map<Long, ElementInstance> elements = new HashMap<>();

  private final List<Command> held = new ArrayList<>();
  private final List<Command> queued = new ArrayList<>();
  private final List<QueuedCause> later = new ArrayList<>();
  private final List<Long> signals = new ArrayList<>();

  StepExport(State state) {
    this.state = state;
  }

  void know(ElementInstance self) {
    elements.put(self.key(), self);
    for (int i = 0; i < self.partCount(); i++) {
      elements.put(self.partKey(i), self);
      if (self.partKind(i) == PartKind.SIGNAL_SUBSCRIPTION) signals.add(self.partKey(i));
      if (self.partKind(i) == PartKind.MESSAGE_SUBSCRIPTION
          && state.processSubscriptions().get(self.partKey(i)).held() != null)
        throw beingDelivered();
    }
    if (self.isSuspended()) held.addAll(self.heldSteps());
    if (self.queuedSteps() != null) queued.addAll(self.queuedSteps().commands());
    if (self.delay() != null && !self.delay().overwritten().isEmpty())
      throw new NotExportable(
          Reason.INVALID_STATE, "a hold has stopped its loop: try again after the hold has ended");
    later.addAll(self.laterCauses().all());
  }

  /// Returns the held and waiting steps. Call it after [#know] has seen all elements.
  List<JsonObject> pending() {
    List<Command> left = state.backlog().commands();
    for (Command step : left)
      if (step instanceof EventDelivery delivery && bringsEvent(delivery)) throw beingDelivered();
    held.addAll(left);
    held.addAll(queued);
    var waiting = new ArrayList<>(queued);
    later.forEach(cause -> waiting.addAll(cause.steps()));
    checkExportable(waiting);
    var written = new ArrayList<>(write(held, false));
    for (QueuedCause cause : later) written.addAll(write(cause.steps(), true));
    return written;
  }

  /// An import opens the subscriptions, offers the jobs and fires the due timers by itself. A timer
  /// would lose its place before a later cause.
  private void checkExportable(List<Command> waiting) {
    boolean hasTimer = false;
    for (Command step : waiting) {
      if (step instanceof EventDelivery delivery && bringsEvent(delivery)) throw beingDelivered();
      if (step instanceof TriggerQueuedTimer(_, boolean isManual, _) && !isManual) hasTimer = true;
      else if (step.kind().isOfClients()
          || step instanceof ReceiveQueuedSignal
          || (step instanceof DelayCommand && !(step instanceof OfferJob))
          || (hasTimer && step instanceof ElementStep))
        throw new NotExportable(
            Reason.INVALID_STATE,
            "events or requests wait behind its next step: resume it and its process, and try again");
    }
  }

  private static NotExportable beingDelivered() {
    return new NotExportable(
        Reason.INVALID_STATE, "a message or signal is being delivered to it: try again");
  }

  private boolean bringsEvent(EventDelivery step) {
    return switch (step) {
      case CorrelateMessage message -> elements.containsKey(message.subscriptionKey());
      case CorrelateAwaited message -> elements.containsKey(message.subscriptionKey());
      case ReachListeners to -> signals.stream().anyMatch(key -> reaches(to, key));
    };
  }

  private boolean reaches(ReachListeners to, long key) {
    return key > to.afterKey()
        && key <= to.upToKey()
        && state.signalSubscriptions().get(key).start().signalName().equals(to.name());
  }

  /// Writes the steps that an incident has stopped. Call it after [#know] has seen the process's
  /// elements.
  void stopped(ElementInstance process, Members out) {
    if (!process.isStopped()) return;
    List<Command> steps = process.stoppedSteps().commands();
    // An import reopens every subscription.
    for (Command step : steps)
      if (!(step instanceof ElementStep
          || step instanceof ReopenSubscription
          || step instanceof ContinueCatchUp))
        throw new NotExportable(
            Reason.INVALID_STATE,
            "an incident blocks a step %s, which cannot be exported: resolve it, and try again"
                .formatted(SealedForm.nameOf(step)));
    List<JsonObject> written = write(steps, false);
    if (written.isEmpty()) out.json("stoppedSteps", new byte[] {'[', ']'});
    else out.list("stoppedSteps", written);
  }

  /// @param isLaterCause whether the steps begin only after those before them have come to wait
  private List<JsonObject> write(List<Command> steps, boolean isLaterCause) {
    var written = new ArrayList<JsonObject>();
    for (Command step : steps) {
      Members members = step instanceof ElementStep own ? write(own) : null;
      if (members != null)
        written.add(members.flag("beginsCause", isLaterCause && written.isEmpty()).build());
    }
    return written;
  }

  private @Nullable Members write(ElementStep command) {
    return switch (command) {
      case CheckCondition(long key) ->
          at(
              key,
              self ->
                  step(StepKind.CHECK_CONDITION, self)
                      .text("eventId", idOf(state.conditions().get(key).event(), self)));
      case ContinueTask(long key, JobResult result) -> at(key, self -> taskResult(result, self));
      case ContinueAdHoc(long key, JobResult result) ->
          inActive(key, self -> adHocResult(result, self));
      case ActivateElement(long key, int element, int flow) when flow < 0 ->
          inActive(key, self -> entry(StepKind.BEGIN_SCOPE, element, self));
      case ActivateElement(long key, _, int flow) ->
          inActive(
              key,
              self ->
                  step(StepKind.TAKE_FLOW, self)
                      .text("flowId", self.definition().model().flows().get(flow).id()));
      case EnterEvent(long key, int element, JsonObject variables) ->
          inActive(
              key,
              self -> entry(StepKind.ENTER_EVENT, element, self).object("variables", variables));
      case EnterElement(long key, int element, JsonObject variables, int steps) ->
          inActive(
              key,
              self ->
                  entry(StepKind.ENTER_ELEMENT, element, self)
                      .object("variables", variables)
                      .flag("afterTerminations", steps != 0));
      case CompleteElement(long key, JsonObject variables) ->
          inActive(key, self -> step(StepKind.COMPLETE, self).object("variables", variables));
      case ContinueListeners(long key, JsonObject variables) ->
          at(key, self -> step(StepKind.CONTINUE_LISTENERS, self).object("variables", variables));
      case ContinueLoop(long key) -> inActive(key, self -> step(StepKind.CONTINUE_LOOP, self));
      case BeginElement(long key) -> at(key, self -> step(StepKind.RETRY, self));
      case ResumeElement(long key) -> at(key, self -> step(StepKind.RETRY, self));
      case TerminateElement(long key) -> at(key, self -> step(StepKind.TERMINATE, self));
      case TerminateEmptied(long key) -> at(key, self -> step(StepKind.TERMINATE_EMPTIED, self));
      case ContinueFollowUps _ -> null;
    };
  }

  private @Nullable Members at(long key, Function<ElementInstance, @Nullable Members> write) {
    ElementInstance self = elements.get(key);
    return self == null ? null : write.apply(self);
  }

  private @Nullable Members inActive(long key, Function<ElementInstance, Members> write) {
    return at(key, self -> self.isActive() ? write.apply(self) : null);
  }

  private static Members step(StepKind kind, ElementInstance at) {
    return new Members().text("step", kind.name()).text("at", Long.toString(at.key()));
  }

  private static Members entry(StepKind kind, int element, ElementInstance scope) {
    return step(kind, scope).text("elementId", idOf(element, scope));
  }

  private static String idOf(int element, ElementInstance in) {
    return in.definition().model().element(element).id();
  }

  private @Nullable Members taskResult(JobResult result, ElementInstance self) {
    long key = self.part(PartKind.USER_TASK);
    if (key == 0 || state.userTasks().get(key).waiting() == null) return null;
    return step(StepKind.CONTINUE_TASK, self)
        .flag("denied", result.denied())
        .text("deniedReason", result.deniedReason())
        .object("corrections", result.corrections());
  }

  private static Members adHocResult(JobResult result, ElementInstance self) {
    List<JsonObject> activities =
        result.activities().stream()
            .map(
                each ->
                    new Members()
                        .text("elementId", each.elementId())
                        .object("variables", each.variables())
                        .build())
            .toList();
    return step(StepKind.CONTINUE_AD_HOC, self)
        .list("activities", activities)
        .flag("conditionMet", result.done())
        .flag("cancelRemaining", result.endsRest());
  }
}
