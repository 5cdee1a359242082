package io.skep.partition;

import io.skep.domain.engine.Answer.HistoryRead;
import io.skep.domain.search.ReadingCommand.CopyHistory;
import io.skep.port.out.Reply;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/// Hands a partition's history from its leader to a broker that gets a replica: what has ended is
/// in no snapshot.
///
/// The snapshot that follows must not be newer than the copy, or what ended between them would be
/// missing. So the leader begins no checkpoint while it gives one, nor for a moment afterwards. A
/// broker that fails and asks again and again would hold checkpoints off for good: after a few
/// copies in a row the next has to wait for a break.
final class HistoryCopies {
  private static final long QUIET_NANOS = 5_000_000_000L;
  private static final long BREAK_NANOS = 10_000_000_000L;
  private static final int MOST_IN_A_ROW = 3;
  private static final int PIECE_BYTES = 1 << 20;

  /// The first piece comes when the whole copy is made.
  private static final long ANSWER_MS = 600_000;

  private final PartitionEnvironment environment;
  private final Sequencer sequencer;
  private final HistoryLine history;
  private final LongSupplier position;
  private final AtomicInteger giving = new AtomicInteger();
  private volatile long quietUntilNanos;

  /// Copies begun since the last break.
  private int inARow;

  /// @param position of the last record that was applied
  HistoryCopies(
      PartitionEnvironment environment,
      Sequencer sequencer,
      HistoryLine history,
      LongSupplier position) {
    this.environment = environment;
    this.sequencer = sequencer;
    this.history = history;
    this.position = position;
    quietUntilNanos = environment.clock().nanoTime();
  }

  boolean postponeCheckpoint() {
    return giving.get() > 0 || environment.clock().nanoTime() - quietUntilNanos < 0;
  }

  void give(CopyHistory wanted, Reply.Listener listener) {
    if (!sequencer.isLeading()) {
      listener.onReply(sequencer.notLeader());
    } else if (!history.isBegun()) {
      listener.onReply(new Reply.Answered(new HistoryRead(new byte[0])));
    } else if (wanted.offset() == 0 && !mayBegin()) {
      listener.onReply(
          new Reply.Refused(
              Reply.Reason.RESOURCE_EXHAUSTED,
              "a break between copies of the history of partition " + wanted.partitionId(),
              -1));
    } else {
      giving.incrementAndGet();
      environment
          .feed()
          .give(
              wanted, position.getAsLong(), Math.min(PIECE_BYTES, sequencer.maxMessageBytes() / 2))
          .whenComplete((piece, failure) -> given(piece, failure, listener));
    }
  }

  private synchronized boolean mayBegin() {
    long freeNanos = environment.clock().nanoTime() - quietUntilNanos;
    if (giving.get() == 0 && freeNanos >= BREAK_NANOS) inARow = 0;
    if (inARow == MOST_IN_A_ROW) return false;
    inARow++;
    return true;
  }

  private void given(byte[] piece, Throwable failure, Reply.Listener listener) {
    long now = environment.clock().nanoTime();
    // No snapshot follows a copy that has failed, but the break counts from here.
    if (failure == null) quietUntilNanos = now + QUIET_NANOS;
    else if (now - quietUntilNanos > 0) quietUntilNanos = now;
    giving.decrementAndGet();
    listener.onReply(
        failure == null
            ? new Reply.Answered(new HistoryRead(piece))
            : new Reply.Refused(Reply.Reason.INTERNAL, failure.getMessage(), -1));
  }

  /// Fetches the history of a partition that is not open here. Takes as long as it takes.
  static void fetch(int partitionId, PartitionEnvironment environment) throws IOException {
    long copyId = environment.clock().nanoTime();
    var leaders = new LeaderQuestions(environment);
    environment
        .feed()
        .receive(
            partitionId,
            offset ->
                ((HistoryRead)
                        leaders.ask(
                            partitionId, new CopyHistory(partitionId, copyId, offset), ANSWER_MS))
                    .result());
  }
}
