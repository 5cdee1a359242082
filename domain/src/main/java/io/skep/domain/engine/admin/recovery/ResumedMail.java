package io.skep.domain.engine.admin.recovery;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.recovery.RecoveryCommand.BeginRecovery;
import io.skep.domain.engine.admin.recovery.RecoveryCommand.MailResumed;
import io.skep.domain.engine.admin.recovery.RecoveryCommand.ResumeMail;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.kernel.outbox.Mailbox;
import io.skep.domain.engine.kernel.outbox.OutboxEvent.MailboxRenumbered;
import io.skep.domain.engine.kernel.outbox.OutboxEvent.MessageReceived;
import java.util.ArrayList;
import java.util.List;

/// Resumes the messages between two partitions whose logs end at different moments.
///
/// All mailboxes count from a new base, so no number is used twice, and a message from a removed
/// broker matches no mailbox. A sender repeats its unacknowledged messages after a [ResumeMail],
/// from which the receiver learns how many of them it already has.
final class ResumedMail {
  /// A recovery's ID is a time in milliseconds, so this leaves a million numbers per second.
  private static final int NUMBERS_PER_ID = 1_024;

  private ResumedMail() {}

  /// Renumbers all mailboxes, and returns where they ended.
  static List<MailPeer> begin(
      BeginRecovery command, RecoveryMark before, long keysUpTo, Turn turn) {
    long id = command.recoveryId();
    int self = turn.state().partitionId();
    var peers = new ArrayList<MailPeer>();
    for (int other = 1; other <= command.partitionCount(); other++) {
      if (other == self) continue;
      Mailbox mailbox = turn.state().mailboxes().get(other);
      MailNumbers own = MailNumbers.of(mailbox);
      var messages = new ArrayList<Command>();
      messages.add(new ResumeMail(id, self, own, keysUpTo));
      for (int i = 0; i < mailbox.unacknowledgedCount(); i++)
        messages.add(mailbox.unacknowledged(i));
      messages.add(new MailResumed(id, self));
      turn.append(new MailboxRenumbered(-1, other, id * NUMBERS_PER_ID));
      for (Command message : messages) Mail.send(other, message, turn);
      MailPeer known = before.peer(other);
      peers.add(
          new MailPeer(
              other,
              own,
              null,
              false,
              known != null && known.other() == null ? known.own() : null));
    }
    return List.copyOf(peers);
  }

  /// Marks those of the following messages as received that had arrived before the recovery.
  static void resume(ResumeMail command, RecoveryMark mark, Turn turn) {
    int from = command.fromPartition();
    MailPeer peer = mark.peer(from);
    if (peer == null) return;
    boolean isCurrent = command.recoveryId() == mark.id();
    MailNumbers own = isCurrent ? peer.own() : peer.earlier();
    long arrived = own == null ? 0 : command.numbers().arrived(own.received());
    if (arrived > 0)
      turn.append(
          new MessageReceived(
              -1, from, turn.state().mailboxes().get(from).lastReceived() + arrived));
    if (!isCurrent) return;
    RecoveryMark next = mark.with(peer.reporting(command.numbers()));
    (from == Routing.DEPLOYMENT_PARTITION ? next.withKeysUpTo(command.keysUpTo()) : next)
        .save(turn);
  }
}
