package io.skep.domain.engine.kernel.outbox;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.*;
import io.skep.domain.engine.kernel.outbox.OutboxEvent.*;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/// Messages between partitions. The sender repeats them until they are acknowledged, the receiver
/// drops what it has already: so each takes effect once, whoever leads when.
public final class Mail {
  private Mail() {}

  /// Creates the follow-up command for messages that another partition has acknowledged.
  public interface Acknowledgement {
    Command of(int toPartition, long upToNumber);
  }

  /// Runs an outbox command.
  ///
  /// @param onRefused gets a received message that could not take effect
  public static void process(
      OutboxCommand command,
      Acknowledgement onAcknowledged,
      BiConsumer<Command, Turn> onRefused,
      Turn turn) {
    switch (command) {
      case ReceiveMessages(int from, long firstNumber, _) -> receive(from, firstNumber, turn);
      case ReceivePiece piece -> turn.answer(new Answer.Done(PartialMessages.add(piece, turn)));
      case TakeMessage(int from, long number, Command message) -> {
        turn.append(new MessageReceived(-1, from, number));
        turn.then(message);
      }
      case RefuseMessage refused -> {
        refuse(refused, turn);
        onRefused.accept(refused.message(), turn);
      }
      case AcknowledgeMessages(int to, long upToNumber) ->
          acknowledge(to, upToNumber, onAcknowledged, turn);
    }
  }

  /// Leaves a message for another partition.
  ///
  /// @return its number
  public static long send(int toPartition, Command message, Turn turn) {
    long number = turn.state().mailboxes().get(toPartition).lastSent() + 1;
    turn.append(new MessageSent(-1, toPartition, number, message));
    return number;
  }

  /// Leaves messages for every other partition.
  ///
  /// @return the number of the last message, by partition id; 0 where none was sent
  public static long[] broadcast(List<? extends Command> messages, Turn turn) {
    long[] last = new long[turn.partitionCount() + 1];
    for (int partition = 1; partition <= turn.partitionCount(); partition++) {
      if (partition == turn.state().partitionId()) continue;
      for (Command message : messages) last[partition] = send(partition, message, turn);
    }
    return last;
  }

  /// What is new of a delivery: each is to be a turn of its own, so that a bug in one keeps none of
  /// the others from taking effect.
  public static List<TakeMessage> taken(ReceiveMessages delivery, State state) {
    long last = state.mailboxes().get(delivery.fromPartition()).lastReceived();
    var taken = new ArrayList<TakeMessage>();
    // After a gap nothing can be taken: the sender learns from the answer where to begin.
    if (delivery.firstNumber() > last + 1) return taken;
    for (long i = last + 1 - delivery.firstNumber(); i < delivery.messages().size(); i++) {
      Command message = delivery.messages().get((int) i);
      taken.add(new TakeMessage(delivery.fromPartition(), delivery.firstNumber() + i, message));
    }
    return taken;
  }

  /// Whether a piece belongs to the message that a partition expects next from another one.
  public static boolean isExpected(ReceivePiece piece, Turn turn) {
    int from = piece.fromPartition();
    return isOther(from, turn)
        && piece.number() == turn.state().mailboxes().get(from).lastReceived() + 1;
  }

  private static boolean isOther(int partitionId, Turn turn) {
    return partitionId != turn.state().partitionId()
        && partitionId >= 1
        && partitionId <= turn.partitionCount();
  }

  /// What the sender of a delivery is told.
  ///
  /// @param upToNumber the highest number that was received without a gap
  /// @param backupId of the last backup that the partition has marked, 0 if there is none
  public static Answer received(long upToNumber, long backupId) {
    return backupId == 0
        ? new Answer.MessagesReceived(upToNumber)
        : new Answer.MessagesReceivedSince(upToNumber, backupId);
  }

  /// Gives something to do to a partition, which may be this one.
  public static void deliver(int partitionId, Command command, Turn turn) {
    if (partitionId == turn.state().partitionId()) turn.then(command);
    else send(partitionId, command, turn);
  }

  private static void receive(int from, long firstNumber, Turn turn) {
    if (!isOther(from, turn)) {
      turn.reject(
          Reason.INVALID_ARGUMENT,
          "Expected messages of another partition, but they are of %d".formatted(from));
      return;
    }
    if (firstNumber < 1) {
      turn.reject(
          Reason.INVALID_ARGUMENT,
          "Expected messages numbered from 1, but the first has the number %d"
              .formatted(firstNumber));
      return;
    }
    PartialMessages.drop(from, turn);
    turn.answer(new Answer.MessagesReceived(turn.state().mailboxes().get(from).lastReceived()));
  }

  private static void refuse(RefuseMessage refused, Turn turn) {
    turn.append(new MessageReceived(-1, refused.fromPartition(), refused.number()));
    turn.noteRejected(refused.message(), new Rejection(Reason.PROCESSING_ERROR, refused.fault()));
  }

  private static void acknowledge(int to, long upToNumber, Acknowledgement next, Turn turn) {
    Mailbox mailbox = turn.state().mailboxes().get(to);
    if (upToNumber < mailbox.firstUnacknowledged() || upToNumber > mailbox.lastSent()) {
      // An acknowledgement that came twice, or late.
      turn.answer(new Answer.Done(-1));
      return;
    }
    turn.append(new MessagesAcknowledged(-1, to, upToNumber));
    turn.then(next.of(to, upToNumber));
    turn.answer(new Answer.Done(-1));
  }
}
