package io.skep.domain.engine.process.message;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.process.element.CatchUp;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.instance.Children;
import io.skep.domain.engine.process.queue.Delays;
import io.skep.domain.engine.process.slot.Homes;
import io.skep.domain.engine.process.slot.SlotTable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Repairs message subscriptions after a forced recovery, in which a partition may have lost
/// commands that open them or acknowledge a delivery.
@NullMarked
public final class SubscriptionRepairs {
  private SubscriptionRepairs() {}

  /// The subscription with this aggregate key on the partition of its correlation key, or `null`.
  public static @Nullable MessageSubscription atHome(long key, State state) {
    return state.messageSubscriptions().row(key);
  }

  /// Opens the subscriptions of a process instance again, and repeats the queries of its catch-up.
  /// Does nothing for the key of anything else.
  ///
  /// @param isAffected whether a home may have lost subscriptions, by partition ID
  public static void announceAgain(long key, IntPredicate isAffected, Turn turn) {
    ElementInstance root = turn.state().elements().get(key);
    // The reports that a delayed instance waits for may be lost.
    if (root != null) Delays.awaitReports(root, 0, turn);
    // A suspended instance opens its subscriptions when it resumes.
    if (root == null || root.scopeKey() != 0 || root.isSuspended()) return;
    var subscriptionKeys = new ArrayList<Long>();
    for (ElementInstance element : Children.withDescendants(root, turn))
      for (long each : element.parts(PartKind.MESSAGE_SUBSCRIPTION)) subscriptionKeys.add(each);
    for (long each : subscriptionKeys)
      if (isAffected.test(homeOf(each, turn))) ProcessSubscriptions.reopen(each, turn);
    CatchUp catchUp = root.catchUp();
    if (catchUp == null || catchUp.pendingReports() == 0) return;
    // With a new key, the reports that are still coming are not counted.
    turn.append(new ElementEvent.CatchUpEnded(key, List.of()));
    turn.append(
        new ElementEvent.CatchUpStarted(
            root.place(),
            new CatchUp(turn.nextKey(), catchUp.heldAfterKey(), catchUp.startedAtMs(), 0)));
    for (long each : subscriptionKeys) CatchUps.query(key, each, turn);
    turn.then(new CatchUpCommand.ContinueCatchUp(key));
  }

  private static int homeOf(long subscriptionKey, Turn turn) {
    String correlationKey =
        turn.state().processSubscriptions().get(subscriptionKey).start().correlationKey();
    return SlotTable.of(turn.state()).owner(turn.slots().of(correlationKey), turn.slots());
  }

  /// Ends the wait for the answer to a message, if that message is still in transit.
  ///
  /// @param wasDelivered whether the instance has had it; otherwise it is sent again
  public static void settle(
      long subscriptionKey, long messageKey, boolean wasDelivered, Turn turn) {
    MessageSubscription subscription = turn.state().messageSubscriptions().get(subscriptionKey);
    if (subscription == null || subscription.messageKey() != messageKey) return;
    if (wasDelivered) {
      MessageSubscriptions.accept(subscriptionKey, messageKey, turn);
      return;
    }
    int slot = Homes.slotOf(subscription.waiting().address().correlationKey(), turn);
    Mail.deliver(
        Routing.ofKey(subscriptionKey),
        new MessageCommand.CorrelateMessage(
            subscriptionKey, messageKey, subscription.variables, null, slot),
        turn);
  }
}
