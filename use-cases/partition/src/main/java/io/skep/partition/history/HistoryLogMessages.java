package io.skep.partition.history;

import io.skep.domain.protocol.QueryResult.HistoryStatus;
import io.skep.domain.search.HistoryGap;
import io.skep.port.out.Clock;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.history.HistoryException;
import java.time.Instant;
import java.util.List;

/// Writes the operator log messages about a replica's history. A repeated failure is logged once.
final class HistoryLogMessages {
  /// Short waits are not logged, because replicas that start together briefly wait for each other.
  private static final long QUIET_NANOS = 5_000_000_000L;

  private final int partitionId;
  private final Clock clock;
  private final OperatorLog operatorLog;

  private String told = "";
  private boolean isWaiting;
  private long waitingSinceNanos;

  HistoryLogMessages(int partitionId, Clock clock, OperatorLog operatorLog) {
    this.partitionId = partitionId;
    this.clock = clock;
    this.operatorLog = operatorLog;
  }

  /// The message for a client whose search is refused.
  static String unavailable(HistoryStatus status) {
    return "Expected the history of partition %d, but it is %s%s. Try again later"
        .formatted(
            status.partitionId(),
            status.state(),
            status.problem().isEmpty() ? "" : ": " + status.problem());
  }

  void failed(Throwable cause) {
    if (!isNew(String.valueOf(cause.getMessage()))) return;
    String message =
        "Partition %d cannot write its history and will retry: %s"
            .formatted(partitionId, cause.getMessage());
    // Any other exception is a bug, so log its stack trace.
    if (cause instanceof HistoryException) operatorLog.warn(message);
    else operatorLog.error(message, cause);
  }

  void behind(Throwable cause) {
    if (isNew(String.valueOf(cause.getMessage())))
      operatorLog.warn(
          "Partition %d serves no searches on this broker because its history is behind: %s"
              .formatted(partitionId, cause.getMessage()));
  }

  void waiting(String problem) {
    long now = clock.nanoTime();
    if (!isWaiting) waitingSinceNanos = now;
    isWaiting = true;
    // Ignore the positions in the message, which change as the log grows.
    if (now - waitingSinceNanos >= QUIET_NANOS && isNew(problem.replaceAll("\\d{2,}", "")))
      operatorLog.warn(
          "Partition %d cannot serve searches on this broker because its history is incomplete: %s"
              .formatted(partitionId, problem));
  }

  void fetching(int source, String reason) {
    operatorLog.info(
        "Partition %d is fetching its history from broker %d because %s"
            .formatted(partitionId, source, reason));
  }

  void replaying(long checkpoint) {
    operatorLog.info(
        "Partition %d is being reopened to replay the log after position %d into its history"
            .formatted(partitionId, checkpoint));
  }

  void logCut(long position) {
    operatorLog.warn(
        "Partition %d no longer retains its log for its history: missing history up to position %d must be fetched from another replica"
            .formatted(partitionId, position));
  }

  void ready(List<HistoryGap> gaps) {
    told = "";
    isWaiting = false;
    if (gaps.isEmpty()) {
      operatorLog.info("Partition %d has its complete history".formatted(partitionId));
      return;
    }
    HistoryGap gap = gaps.getLast();
    operatorLog.warn(
        "Partition %d has its history, except for a gap that no replica can fill: from %s to %s"
            .formatted(
                partitionId,
                gap.fromMs() == 0 ? "the beginning" : Instant.ofEpochMilli(gap.fromMs()),
                Instant.ofEpochMilli(gap.toMs())));
  }

  private boolean isNew(String text) {
    boolean isNew = !text.equals(told);
    told = text;
    return isNew;
  }
}
