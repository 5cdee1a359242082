package io.skep.domain.engine.process.message;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.engine.process.element.ElementEvent.MessageHeld;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.limits.InstanceSizeLimit;
import io.skep.domain.engine.process.message.CorrelationCommand.AnswerAwaited;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAwaited;
import io.skep.domain.engine.process.message.MessageCommand.*;
import io.skep.domain.engine.process.message.ProcessSubscription.Start;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent.*;
import io.skep.domain.engine.process.slot.Homes;
import io.skep.domain.engine.process.trace.Spans;
import io.skep.domain.json.JsonObject;

/// The instance's side of waiting for a message.
public final class ProcessSubscriptions {
  private ProcessSubscriptions() {}

  /// Begins to wait. The partition of the correlation key learns of it in its own time: a message
  /// that is kept is not missed.
  public static void open(ElementInstance self, Start start, Turn turn) {
    long key = turn.nextKey();
    turn.append(new SubscriptionOpening(key, self.key(), start, self.place()));
    announce(key, self, start, turn);
  }

  private static void announce(long key, ElementInstance self, Start start, Turn turn) {
    Waiting waiting = waitingOf(key, self, start, turn);
    Homes.deliver(
        start.correlationKey(), new OpenSubscription(waiting.since(turn.lateMoment())), turn);
    QueuedMessages.awaitHome(key, self.key(), start.correlationKey(), turn);
  }

  static Waiting waitingOf(long key, ElementInstance self, Start start, Turn turn) {
    return new Waiting(
        key,
        self.processInstanceKey(),
        self.key(),
        self.definition().bpmnProcessId(),
        new Address(self.definition().tenantId(), start.messageName(), start.correlationKey()),
        start.interrupting(),
        turn.replays(Replayed.NO_BUSINESS_IDS)
            ? ""
            : turn.state().elements().detailed().of(self.processInstanceKey()).businessIdOf(key));
  }

  /// Waits no longer. A message that is on its way is refused when it comes.
  public static void close(long key, ElementInstance self, Turn turn) {
    ProcessSubscription subscription = turn.state().processSubscriptions().get(key);
    Start start = subscription.start();
    HeldMessage held = subscription.held();
    if (held != null)
      answer(key, held.messageKey(), held.request(), slotOf(start, turn), false, turn);
    turn.append(new SubscriptionClosed(key, self.key(), start, self.place()));
    Homes.deliver(start.correlationKey(), new CloseSubscription(key), turn);
    // Another subscription of the instance may get the message next.
    if (held != null) QueuedMessages.awaitHome(key, self.key(), start.correlationKey(), turn);
  }

  /// Its process instance was suspended just now.
  public static void pause(long key, Turn turn) {
    if (turn.replays(Replayed.REOPENED_SUBSCRIPTIONS)) return;
    Start start = turn.state().processSubscriptions().get(key).start();
    Homes.deliver(start.correlationKey(), new MessageCommand.PauseSubscription(key), turn);
  }

  /// Waits again once its process instance goes on. The partition of the correlation key has paused
  /// the subscription, or has forgotten it when a message was refused, and may have kept messages.
  public static void reopen(long key, Turn turn) {
    ProcessSubscription subscription = turn.state().processSubscriptions().get(key);
    if (subscription == null) return;
    ElementInstance self = turn.state().elements().get(subscription.elementInstanceKey());
    Start start = subscription.start();
    if (!turn.replays(Replayed.REOPENED_SUBSCRIPTIONS)) {
      announce(key, self, start, turn);
      return;
    }
    close(key, self, turn);
    open(self, start, turn);
  }

  private static int slotOf(Start start, Turn turn) {
    return Homes.slotOf(start.correlationKey(), turn);
  }

  static void confirm(long key, int partitionId, Turn turn) {
    ProcessSubscription subscription = turn.state().processSubscriptions().get(key);
    if (subscription == null) {
      // Within one partition the closing may have overtaken the opening, if that was left for a
      // later turn. After a message that ended the waiting there is nothing left to close.
      Mail.deliver(partitionId, new CloseSubscription(key), turn);
      return;
    }
    ElementInstance holder = turn.state().elements().get(subscription.elementInstanceKey());
    turn.append(new SubscriptionOpened(key, holder.key(), subscription.start(), holder.place()));
  }

  /// @param request as in [MessageSubscriptions#correlate]
  /// @param slot as in [CorrelateMessage]
  static void correlate(
      long key,
      long messageKey,
      JsonObject variables,
      TraceContext trace,
      long request,
      int slot,
      Turn turn) {
    ProcessSubscription subscription = turn.state().processSubscriptions().get(key);
    if (subscription == null) {
      answer(key, messageKey, request, slot, false, turn);
      return;
    }
    if (turn.gateIfNeeded() == null
        || !QueuedMessages.queues(
            subscription,
            new HeldMessage(messageKey, turn.nowMs(), variables, request, trace, false),
            turn)) correlateNow(key, messageKey, variables, trace, request, turn);
  }

  /// Correlates a message whose turn has come, or leaves it to a catch-up.
  static void correlateNow(
      long key,
      long messageKey,
      JsonObject variables,
      TraceContext trace,
      long request,
      Turn turn) {
    ProcessSubscription subscription = turn.state().processSubscriptions().get(key);
    CatchUpStarts.onMessage(key, turn);
    if (turn.state().elements().get(subscription.place().processInstanceKey()).catchUp() != null)
      turn.append(
          new MessageHeld(
              key, new HeldMessage(messageKey, turn.causeMs(), variables, request, trace, false)));
    else take(key, messageKey, variables, trace, request, turn);
  }

  /// Correlates the message that a subscription holds.
  static void takeHeld(long key, Turn turn) {
    HeldMessage held = turn.state().processSubscriptions().get(key).held();
    turn.append(new MessageHeld(key, null));
    take(key, held.messageKey(), held.variables(), held.trace(), held.request(), turn);
  }

  /// Rejects the message that a subscription holds, if it holds one.
  static void returnHeld(long key, Turn turn) {
    ProcessSubscription subscription = turn.state().processSubscriptions().get(key);
    HeldMessage held = subscription.held();
    if (held == null) return;
    int slot = slotOf(subscription.start(), turn);
    turn.append(new MessageHeld(key, null));
    // As a follow-up, the rejection could be left for a later turn, and then end the subscription
    // after a resumption has reopened it.
    if (!Homes.isHere(slot, Routing.ofKey(held.messageKey()), turn))
      answer(key, held.messageKey(), held.request(), slot, false, turn);
    else if (held.request() == MessageSubscriptions.NOBODY)
      MessageSubscriptions.reject(key, held.messageKey(), held.request(), turn);
    else
      Correlations.answer(new AnswerAwaited(key, held.messageKey(), held.request(), false), turn);
  }

  private static void take(
      long key,
      long messageKey,
      JsonObject variables,
      TraceContext trace,
      long request,
      Turn turn) {
    ProcessSubscription subscription = turn.state().processSubscriptions().get(key);
    ElementInstance holder = turn.state().elements().get(subscription.elementInstanceKey());
    Start start = subscription.start();
    int slot = slotOf(start, turn);
    if (holder == null
        || !Subscriptions.mayOccur(holder, start.event(), turn)
        || InstanceSizeLimit.declines(subscription, start.interrupting(), variables, turn)) {
      answer(key, messageKey, request, slot, false, turn);
      return;
    }
    var taken =
        new MessageCorrelated(key, holder.key(), start, holder.place(), messageKey, variables);
    turn.append(taken);
    if (turn.isTracing()) Spans.link(taken, trace, turn);
    Subscriptions.occur(holder, start.event(), variables, turn);
    answer(key, messageKey, request, slot, true, turn);
    if (!start.interrupting())
      QueuedMessages.awaitHome(key, holder.key(), start.correlationKey(), turn);
  }

  /// A message met a fault in the engine. The instance gets no more of them, but others shall have
  /// this one.
  public static void refuse(Command refused, Turn turn) {
    if (refused instanceof CorrelateMessage message)
      answer(
          message.subscriptionKey(),
          message.messageKey(),
          MessageSubscriptions.NOBODY,
          message.slot(), /* accepted */
          false,
          turn);
    if (refused instanceof CorrelateAwaited message)
      answer(
          message.subscriptionKey(),
          message.messageKey(),
          message.request(),
          message.slot(), /* accepted */
          false,
          turn);
  }

  private static void answer(
      long key, long messageKey, long request, int slot, boolean accepted, Turn turn) {
    Command answer;
    if (request != MessageSubscriptions.NOBODY)
      answer = new AnswerAwaited(key, messageKey, request, accepted);
    else
      answer = accepted ? new AcceptMessage(key, messageKey) : new RejectMessage(key, messageKey);
    Homes.deliver(slot, Routing.ofKey(messageKey), answer, turn);
  }
}
