package io.skep.partition.history;

import io.skep.domain.protocol.PartitionQuery.ReadHistoryLosses;
import io.skep.domain.protocol.PartitionQuery.ReadHistoryStatus;
import io.skep.domain.protocol.PeerCall.CopyHistory;
import io.skep.domain.protocol.QueryResult.HistoryLossesRead;
import io.skep.domain.protocol.QueryResult.HistoryRead;
import io.skep.domain.protocol.QueryResult.HistoryStatus;
import io.skep.domain.search.HistoryGap;
import io.skep.domain.search.HistoryState;
import io.skep.partition.log.Sequencer;
import io.skep.port.in.TransferLimit;
import io.skep.port.out.Clock;
import io.skep.port.out.PartitionMetrics.Transfer;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import io.skep.port.out.history.HistoryFeed;
import java.util.Comparator;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Serves this replica's history status to gateways and other replicas, and sends copies of its
/// history, in rate-limited pieces, to replicas that are recovering.
public final class HistoryCopyServer {
  private static final int PIECE_BYTES = 1 << 20;

  private final Clock clock;
  private final Scheduler scheduler;
  private final TransferLimit limit;
  private final HistoryFeed feed;
  private final Sequencer sequencer;
  private final ReplicaHistory history;

  public HistoryCopyServer(
      Clock clock,
      Scheduler scheduler,
      TransferLimit limit,
      HistoryFeed feed,
      Sequencer sequencer,
      ReplicaHistory history) {
    this.clock = clock;
    this.scheduler = scheduler;
    this.limit = limit;
    this.feed = feed;
    this.sequencer = sequencer;
    this.history = history;
  }

  public void tell(ReadHistoryStatus wanted, Reply.Listener listener) {
    if (wanted.isOfPeer()) listener.onReply(new Reply.Answered(history.status()));
    else if (sequencer.isLeading()) listener.onReply(new Reply.Answered(report()));
    else listener.onReply(sequencer.notLeader());
  }

  /// The status for operators: it has the written position and the gaps of the archive, and omits
  /// gaps that are older than the retention period.
  public HistoryStatus report() {
    HistoryStatus status = history.status();
    if (status.state() == HistoryState.DISABLED) return status;
    long nowMs = clock.nowMs();
    long keepMs = feed.keepMs();
    return new HistoryStatus(
        status.partitionId(),
        status.state(),
        status.state() == HistoryState.READY
            ? feed.writtenPosition(status.partitionId())
            : status.position(),
        status.needed(),
        Stream.concat(status.gaps().stream(), feed.archiveGaps(status.partitionId()).stream())
            .filter(gap -> nowMs - gap.toMs() <= keepMs)
            .sorted(Comparator.comparingLong(HistoryGap::toMs))
            .toList(),
        status.problem());
  }

  /// Reports which instances the history lacks, including those that the last turn has deleted.
  public void losses(ReadHistoryLosses wanted, Reply.Listener listener) {
    var _ =
        feed.losses(wanted, history.position())
            .whenComplete(
                (losses, failure) ->
                    listener.onReply(
                        failure == null
                            ? new Reply.Answered(new HistoryLossesRead(losses))
                            : refused(failure)));
  }

  /// Sends one piece of a copy. The copy itself contains its position and its gaps.
  public void give(CopyHistory wanted, Reply.Listener listener) {
    HistoryStatus status = history.status();
    if (status.state() == HistoryState.DISABLED) {
      // The receiver would take an empty piece for the end of a copy from before a restart.
      listener.onReply(
          wanted.offset() == 0
              ? new Reply.Answered(new HistoryRead(new byte[0]))
              : refused("its history is disabled"));
      return;
    }
    boolean isReady = status.state() == HistoryState.READY;
    if (wanted.offset() == 0 && !isReady && status.state() != HistoryState.INCOMPLETE) {
      listener.onReply(refused(HistoryLogMessages.unavailable(status)));
      return;
    }
    int maxBytes =
        Math.min(Math.min(PIECE_BYTES, limit.maxPieceBytes()), sequencer.maxMessageBytes() / 2);
    var _ =
        feed.give(wanted, isReady ? history.position() : 0, maxBytes)
            .whenComplete(
                (piece, failure) -> {
                  if (failure == null) send(wanted.partitionId(), piece, listener);
                  else listener.onReply(refused(failure));
                });
  }

  private void send(int partitionId, byte[] piece, Reply.Listener listener) {
    var reply = new Reply.Answered(new HistoryRead(piece));
    long waitNanos =
        piece.length == 0 ? 0 : limit.reserve(partitionId, Transfer.HISTORY, piece.length);
    if (waitNanos == 0) listener.onReply(reply);
    else scheduler.schedule(Math.ceilDiv(waitNanos, 1_000_000), () -> listener.onReply(reply));
  }

  private static Reply refused(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : null;
    return refused((cause == null ? failure : cause).getMessage());
  }

  private static Reply refused(@Nullable String message) {
    return new Reply.Refused(Reply.Reason.RESOURCE_EXHAUSTED, message, -1);
  }
}
