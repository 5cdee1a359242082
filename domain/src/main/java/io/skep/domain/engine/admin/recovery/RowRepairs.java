package io.skep.domain.engine.admin.recovery;

import static java.util.Objects.requireNonNull;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.recovery.RecoveryCommand.CheckSubscription;
import io.skep.domain.engine.admin.recovery.RecoveryCommand.SettleCorrelation;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.process.businessid.HolderRecounts;
import io.skep.domain.engine.process.message.MessageCommand;
import io.skep.domain.engine.process.message.MessageSubscription;
import io.skep.domain.engine.process.message.ProcessSubscription;
import io.skep.domain.engine.process.message.SubscriptionRepairs;

/// Compares both sides of the message subscriptions between partitions that disagree after a forced
/// recovery. The checks are delivered after all earlier messages, so an answer that has not arrived
/// by then is lost.
final class RowRepairs {
  private RowRepairs() {}

  /// @param key of any aggregate
  static void repair(long key, RecoveryMark mark, Turn turn) {
    HolderRecounts.begin(key, turn);
    SubscriptionRepairs.announceAgain(key, mark::disagreesWith, turn);
    MessageSubscription subscription = SubscriptionRepairs.atHome(key, turn.state());
    if (subscription == null) return;
    long subscriptionKey = subscription.waiting().subscriptionKey();
    int other = Routing.ofKey(subscriptionKey);
    if (!mark.disagreesWith(other)) return;
    boolean wasDelivered = !mark.wasInterrupted() && requireNonNull(mark.peer(other)).isAhead();
    Mail.send(
        other,
        new CheckSubscription(
            turn.state().partitionId(),
            subscriptionKey,
            Math.max(0, subscription.messageKey()),
            wasDelivered),
        turn);
  }

  static void check(CheckSubscription check, Turn turn) {
    long key = check.subscriptionKey();
    ProcessSubscription own = turn.state().processSubscriptions().get(key);
    if (check.messageKey() != 0 && (own == null || own.held() == null))
      Mail.send(
          check.homePartition(),
          new SettleCorrelation(key, check.messageKey(), check.wasDelivered()),
          turn);
    if (own == null)
      Mail.send(check.homePartition(), new MessageCommand.CloseSubscription(key), turn);
  }
}
