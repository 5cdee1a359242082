package io.skep.domain.engine.process.message;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.StartSubscription;
import io.skep.domain.engine.process.element.event.SubscribedStartEvent.Trigger;
import io.skep.domain.engine.process.message.MessageCommand.MigrateSubscription;
import io.skep.domain.engine.process.message.MessageEvent.MessageMigrated;
import io.skep.domain.engine.process.message.MessageEvent.StartLockCopied;
import io.skep.domain.engine.process.message.MessageEvent.StartMigrated;
import io.skep.domain.engine.process.message.MessageEvent.SubscriptionMigrated;
import io.skep.domain.engine.process.message.StartLockTable.Subject;
import io.skep.domain.engine.process.slot.Homes;

/// Moves the message state of an instance that is migrated to a process with another ID. Each
/// process receives a message at most once, so the instance's subscriptions and start lock have to
/// count for the new process.
public final class MigratedMessages {
  private MigratedMessages() {}

  /// Why an instance cannot be migrated to another process, `null` if it can.
  public static String problemOf(long processInstanceKey, String bpmnProcessId, Turn turn) {
    Subject needed = neededLock(processInstanceKey, bpmnProcessId, turn);
    if (needed == null) return null;
    StartLockTable locks = turn.state().startLocks();
    boolean isInUse = locks.isHeldByAnother(needed, processInstanceKey);
    return isInUse ? inUse(processInstanceKey, bpmnProcessId, turn) : null;
  }

  /// The start lock that an instance needs in the target process, `null` if it needs none.
  public static Subject neededLock(long processInstanceKey, String bpmnProcessId, Turn turn) {
    Subject held = turn.state().startLocks().heldBy(processInstanceKey);
    if (held == null || held.bpmnProcessId().equals(bpmnProcessId)) return null;
    return of(bpmnProcessId, held);
  }

  /// The rejection text for an instance whose [#neededLock] is held by another instance.
  public static String inUse(long processInstanceKey, String bpmnProcessId, Turn turn) {
    Subject held = turn.state().startLocks().heldBy(processInstanceKey);
    return "a message with correlation key '%s' has started it, and process '%s' has a running instance that a message with the same key has started. Only one may run at a time."
        .formatted(held.correlationKey(), bpmnProcessId);
  }

  /// On the partition of the correlation key: holds a start lock for an instance before its
  /// migration, and returns whether the lock was free.
  public static boolean reserveStartLock(Subject subject, long processInstanceKey, Turn turn) {
    StartLockTable locks = turn.state().startLocks();
    if (locks.isHeldByAnother(subject, processInstanceKey)) return false;
    if (locks.keyOf(subject, processInstanceKey) == 0)
      turn.append(new StartLockCopied(turn.nextKey(), subject, processInstanceKey));
    return true;
  }

  /// Releases a start lock that was reserved for a migration that has not happened.
  public static void cancelReservation(Subject subject, long processInstanceKey, Turn turn) {
    var release = new MessageMoveCommand.ReleaseStartLock(subject, processInstanceKey);
    Homes.deliver(subject.correlationKey(), release, turn);
  }

  /// Moves the start lock of an instance that a message has started. The former process may then
  /// start another instance with that correlation key, and the new process may not.
  public static void moveStartLock(long processInstanceKey, String bpmnProcessId, Turn turn) {
    Subject held = turn.state().startLocks().heldBy(processInstanceKey);
    if (held == null || held.bpmnProcessId().equals(bpmnProcessId)) return;
    Subject next = of(bpmnProcessId, held);
    int slot = Homes.slotOf(held.correlationKey(), turn);
    int here = turn.state().partitionId();
    boolean isHere = Homes.isHere(slot, here, turn);
    // Before the release, which lets the former process take further messages.
    if (!isHere) {
      var hold =
          new MessageMoveCommand.HoldStartLock(next, processInstanceKey, held.bpmnProcessId());
      Homes.deliver(slot, here, hold, turn);
    }
    Messages.release(processInstanceKey, turn);
    turn.append(new StartMigrated(processInstanceKey, next));
    if (isHere) moveStartMessages(next, held.bpmnProcessId(), turn);
  }

  /// On the partition of the correlation key: the start messages that the former process has had
  /// count as given to the process that holds the lock now.
  static void moveStartMessages(Subject held, String formerProcessId, Turn turn) {
    for (StartSubscription start :
        turn.state().startSubscriptions().of(held.bpmnProcessId(), held.tenantId())) {
      if (start.trigger() != Trigger.MESSAGE) continue;
      var address = new Address(held.tenantId(), start.name(), held.correlationKey());
      moveTaken(address, formerProcessId, held.bpmnProcessId(), turn);
    }
  }

  private static Subject of(String bpmnProcessId, Subject held) {
    return new Subject(held.tenantId(), bpmnProcessId, held.correlationKey());
  }

  /// Notifies the correlation key's partition that a subscription now belongs to another process.
  public static void moveSubscription(long key, Turn turn) {
    ProcessSubscription subscription = turn.state().processSubscriptions().get(key);
    var migrate = new MigrateSubscription(key, subscription.place().definition().bpmnProcessId());
    Homes.deliver(subscription.start().correlationKey(), migrate, turn);
  }

  /// On the partition of the correlation key. The subscription keeps its age.
  static void migrate(MigrateSubscription command, Turn turn) {
    MessageSubscription subscription =
        turn.state().messageSubscriptions().get(command.subscriptionKey());
    if (subscription == null) return;
    Waiting before = subscription.waiting();
    String to = command.bpmnProcessId();
    if (before.bpmnProcessId().equals(to)) return;
    turn.append(new SubscriptionMigrated(subscription.key(), before.of(to)));
    Message underWay =
        subscription.messageKey() <= 0
            ? null
            : turn.state().messages().get(subscription.messageKey());
    if (underWay != null && underWay.isFor(to))
      turn.append(new MessageMigrated(underWay.key(), to));
    if (!before.interrupting()) moveTaken(before.address(), before.bpmnProcessId(), to, turn);
  }

  /// Marks the buffered messages that the former process has received as received by the new one.
  /// Otherwise the instance would get them again, or they would start another instance when it
  /// ends.
  private static void moveTaken(Address address, String from, String to, Turn turn) {
    for (long key : turn.state().messages().givenToOnly(address, from, to))
      turn.append(new MessageMigrated(key, to));
  }
}
