package io.skep.adapter.history.postgres;

import io.skep.adapter.history.store.ArchiveLedger;
import io.skep.adapter.history.store.ArchiveMark;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives each of a partition's transactions an [ArchiveMark], and notices an archive that has lost
/// some. A partition runs one such transaction at a time.
final class MarkWriter {
  private static final Logger LOG = LoggerFactory.getLogger(MarkWriter.class);
  private static final RandomGenerator RANDOM = new SecureRandom();

  private final int partitionId;

  /// The mark of the last attempt. Its answer may be lost, so the next attempt takes a new mark.
  private long attempted = ArchiveMark.newWriter(RANDOM);

  private long committed = attempted;
  private long lateMark;
  private volatile long wentBackAtMs;

  MarkWriter(int partitionId) {
    this.partitionId = partitionId;
  }

  /// Compares the archive with the ledger and with this writer's commits, and writes nothing.
  ///
  /// @param nowMs epoch milliseconds
  /// @return [Move.Done] without a mark if the transaction may continue
  synchronized Move.Outcome compare(
      Connection connection, List<ArchiveLedger.Writer> writers, long nowMs) throws SQLException {
    var marks = new ArrayList<>(List.of(committed));
    for (ArchiveLedger.Writer writer : writers) marks.add(writer.last());
    LongUnaryOperator keptOf = new ArchiveMarks(connection).keptOf(marks);
    boolean hasLost = keptOf.applyAsLong(committed) != committed;
    var changed = new ArrayList<Long>();
    for (ArchiveLedger.Writer writer : writers) {
      long kept = keptOf.applyAsLong(writer.last());
      if (kept != writer.kept()) changed.add(kept);
      hasLost |= kept < writer.kept();
    }
    if (!hasLost && changed.isEmpty() && !ArchiveMark.isLast(attempted)) return new Move.Done(0, 0);
    if (hasLost) {
      wentBackAtMs = nowMs;
      LOG.warn(
          "PostgreSQL has lost changes that partition {} had committed, as after a failover to a standby that was behind, or a restore from a copy. The partition repeats its deletions, and archives again what its files still have. /v2/history/status reports the rest as a gap",
          partitionId);
    } else if (!changed.isEmpty())
      LOG.info("PostgreSQL has regained changes of partition {} that it had lost", partitionId);
    attempted = ArchiveMark.newWriter(RANDOM);
    committed = attempted;
    lateMark = 0;
    return new Move.Diverged(changed);
  }

  /// Marks the open transaction, after [#compare].
  ///
  /// @param isLate whether it has written rows that leave the files right away
  synchronized Move.Done mark(Connection connection, boolean isLate) throws SQLException {
    new ArchiveMarks(connection).add(++attempted);
    if (isLate) lateMark = attempted;
    return new Move.Done(attempted, lateMark);
  }

  /// Notes that PostgreSQL has confirmed a transaction.
  synchronized void confirm(Move.Outcome outcome) {
    if (outcome instanceof Move.Done(long mark, _)
        && ArchiveMark.writerOf(mark) == ArchiveMark.writerOf(committed))
      committed = Math.max(committed, mark);
  }

  /// Whether this writer has a commit that the archive could lose.
  synchronized boolean hasWritten() {
    return committed != ArchiveMark.writerOf(committed);
  }

  /// When the archive was last found to have lost changes, in epoch milliseconds; 0 if never.
  long wentBackAtMs() {
    return wentBackAtMs;
  }
}
