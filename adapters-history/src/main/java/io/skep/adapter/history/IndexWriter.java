package io.skep.adapter.history;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.TurnQueue.Turn;
import io.skep.adapter.history.index.Indexer;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.BatchWriter;
import io.skep.adapter.history.store.Coverage;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.DatabaseDamage;
import io.skep.adapter.history.store.DrainingDefinitions;
import io.skep.adapter.history.store.ElementDictionary;
import io.skep.adapter.history.store.EventProperties;
import io.skep.adapter.history.store.FileSpace;
import io.skep.adapter.history.store.InheritedHistory;
import io.skep.adapter.history.store.Retention;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.RunningItems;
import io.skep.adapter.history.store.Schema;
import io.skep.adapter.history.store.StoredValues;
import io.skep.adapter.history.store.pack.Packer;
import io.skep.adapter.history.store.segment.SegmentWriter;
import io.skep.adapter.history.store.segment.Segments;
import io.skep.adapter.history.store.sum.ItemSums;
import io.skep.adapter.history.store.value.BufferedValues;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.admin.history.HistoryEvent;
import io.skep.domain.engine.admin.purge.PurgeEvent;
import io.skep.domain.engine.process.deployment.DeploymentEvent.ProcessDeployed;
import io.skep.domain.engine.process.timer.StartTimerEvent.StartTimerCreated;
import io.skep.domain.engine.process.variable.VariableEvent.Assignment;
import io.skep.domain.engine.process.variable.VariableEvent.ItemUpdated;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.limit.Footprint;
import io.skep.domain.search.HistoryGap;
import io.skep.domain.view.Entity;
import io.skep.port.out.history.HistoryFeed.Backfill;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Collects the row changes of a partition's turns, and writes them in one transaction together
/// with their log position. Only the writer thread of a [PartitionIndex] uses it.
///
/// If turns were missed, the writer records a gap and rebuilds the running items from a survey: a
/// [Backfill] that reads them from the engine's state.
final class IndexWriter implements AutoCloseable {
  /// The number of surveyed items that are buffered before a write.
  private static final int SURVEYED_AT_ONCE = 10_000;

  /// The size of buffered definitions that triggers a write: they stay in memory until then.
  private static final int MOST_DEFINITION_BYTES = 1 << 20;

  /// Turns that cannot be indexed share one gap if they are at most this many milliseconds apart.
  /// Otherwise a bug that affects every instance would create a gap for each.
  private static final long SAME_GAP_MS = 3_600_000;

  /// The size of buffered variable rows at which they are written ahead of the other rows.
  private static final int MOST_VARIABLE_BYTES = 2 << 20;

  /// The same while instances are packed so often that most of their variables need no rows.
  private static final long MOST_PACKING_BYTES =
      Math.clamp(Runtime.getRuntime().maxMemory() / 64, MOST_VARIABLE_BYTES, 16 << 20);

  /// For how long after a block the writer expects further ones.
  private static final long PACKING_NANOS = Duration.ofSeconds(3).toNanos();

  /// The overhead of a variable's row, without its value.
  private static final int VARIABLE_ROW_BYTES = 200;

  /// This many of the newest jobs and element instances are not summed, because they are likely to
  /// change. The sums advance each time this many rows have been written.
  private static final int UNSUMMED = 2_000;

  /// The additional rows per step while the sums catch up, which takes tens of milliseconds.
  private static final int SUMMED_AT_ONCE = 20_000;

  private final int partitionId;
  private final Connection connection;
  private final Batch batch = new Batch();
  private final ElementDictionary places;
  private final Indexer indexer;
  private final BatchWriter writer;
  private final PreparedStatement progress;
  private final Retention retention;
  private final ItemSums sums;
  private final FileSpace space;
  private final SegmentWriter segments;
  private final Packer packer;
  private final DrainingDefinitions draining;
  private final TimerAndMessageBackfill supplement;

  /// The positions up to which turns are buffered, and up to which they are written.
  private long gathered;

  private long written;
  private long writtenMs;
  private long seen;
  private long lastMs;

  /// The size of the variables in the batch.
  private long variableBytes;

  private final BufferedValues bufferedValues = new BufferedValues();

  /// The size of the definitions that the batch refers to.
  private long definitionBytes;

  /// Whether a transaction is open, with variables that were written ahead.
  private boolean isWriting;

  /// See [Database#keepTemporary].
  private boolean hasTemporaryFiles = true;

  /// Rows written since the sums last advanced.
  private int unsummed;

  private boolean areSumsBehind = true;
  private boolean hasDropped;

  /// The [System#nanoTime] until which the writer [#isPacking].
  private long packingUntilNanos = System.nanoTime();

  private Runnable onStep = () -> {};

  /// Whether the turns start at the beginning of the log, and none was dropped as already indexed.
  private boolean isFromStart = true;

  private List<HistoryGap> gaps;

  /// The gaps for turns that could not be indexed, until they are written.
  private final List<HistoryGap> unindexed = new ArrayList<>();

  /// The source of the missing running items, or `null` if none are missing.
  private @Nullable Backfill survey;

  /// Turns up to this position may end items that the last survey skipped, because they had already
  /// ended in the state.
  private long surveyedUpTo;

  /// @param connection a connection to the database, which is closed with the writer
  IndexWriter(
      int partitionId,
      Database database,
      Connection connection,
      HistorySettings settings,
      ProcessReader reader)
      throws SQLException {
    this.partitionId = partitionId;
    this.connection = connection;
    Schema.prepare(connection);
    EventProperties.fillIn(connection, reader);
    places = new ElementDictionary(connection, reader);
    var closed = new Segments(connection, database.segments());
    indexer = new Indexer(batch, places, new StoredValues(connection, closed), reader);
    writer = new BatchWriter(connection);
    retention = new Retention(connection, settings.postgres() != null, closed);
    inTransaction(retention::removeMarked);
    InheritedHistory.store(closed);
    sums = new ItemSums(connection);
    space = new FileSpace(connection);
    space.upgrade(database);
    segments = new SegmentWriter(database, connection, retention, space);
    packer = new Packer(partitionId, connection, batch, retention);
    draining = new DrainingDefinitions(connection);
    progress = connection.prepareStatement("UPDATE progress SET position = ? WHERE id = ?");
    written = progress(1);
    writtenMs = progress(2);
    gathered = written;
    supplement = new TimerAndMessageBackfill(progress(4) != written);
    if (supplement.isLacking())
      inTransaction(() -> RunningItems.removeTimersAndMessages(connection));
    gaps = Coverage.gaps(connection);
  }

  private long progress(int id) throws SQLException {
    return Statements.number(connection, "SELECT position FROM progress WHERE id = " + id);
  }

  /// The position of the last turn that was passed in, even if it was already indexed.
  long seen() {
    return seen;
  }

  /// The number of buffered items.
  int size() {
    return batch.size();
  }

  /// Whether the batch has so many deployed files or long texts that it should be written.
  boolean isLarge() {
    return definitionBytes >= MOST_DEFINITION_BYTES || batch.longChars() >= MOST_PACKING_BYTES;
  }

  /// Whether a transaction has begun, which [#write] ends.
  boolean isWriting() {
    return isWriting;
  }

  /// Whether the next write deletes stored rows.
  boolean isDropping() {
    return batch.isDropping();
  }

  /// Whether a write has deleted stored rows since the last [#tidy].
  boolean hasDropped() {
    return hasDropped;
  }

  /// Whether the next write deletes stored rows for another reason than their age.
  boolean isDeleting() {
    return batch.isDeleting();
  }

  /// Whether so many instances end that most can be packed before their rows are written.
  boolean isPacking() {
    return System.nanoTime() - packingUntilNanos < 0;
  }

  /// Whether a turn will begin with packing, after which few rows are buffered.
  boolean packsBefore(Turn turn) {
    return turn.position() > gathered
        && !turn.events().isEmpty()
        && Feature.PACKED_HISTORY.isIn(turn.logicVersion())
        && packer.isDueAt(turn.position());
  }

  /// Whether [#tidy] has segments of rows to pack.
  boolean isConverting() {
    return packer.isEnabled() && segments.isConverting();
  }

  /// @param action runs each time that variables were written ahead
  void onStep(Runnable action) {
    onStep = action;
  }

  /// Whether all received turns are written.
  boolean isClean() {
    return gathered == written;
  }

  /// Whether a survey is still filling in running items, so that searches have to wait.
  boolean isIncomplete() {
    return survey != null;
  }

  /// The gaps that are stored in the database, oldest first.
  List<HistoryGap> gaps() {
    return gaps;
  }

  /// Announces that the next turns follow this position.
  void resume(long position) {
    isFromStart = position == 0;
  }

  /// Buffers the changes of a turn, unless it is already indexed.
  void take(Turn turn) throws SQLException {
    if (turn.survey() != null) {
      startAfter(turn.position(), turn.survey());
      return;
    }
    if (turn.position() == seen) return;
    seen = turn.position();
    // A replayed turn has its original time, so a later time means a different log.
    if (seen <= written && turn.timeMs() > writtenMs) forget();
    if (seen <= gathered) {
      isFromStart &= turn.events().isEmpty();
      return;
    }
    if (survey == null && seen > surveyedUpTo) indexer.surveying(false);
    if (!turn.events().isEmpty()) share(Feature.PACKED_HISTORY.isIn(turn.logicVersion()));
    // Rows are deleted at the end of a transaction, which must not affect newly adopted rows.
    if ((batch.isDropping() || packer.hasUnwritten())
        && turn.events().stream().anyMatch(HistoryEvent.HistoryAdopted.class::isInstance))
      write(false);
    if (packsBefore(turn)) pack(turn);
    int closings = batch.closings().size();
    // A turn has more records than events, so no other turn uses these numbers.
    long number = Routing.key(partitionId, seen - turn.events().size());
    boolean isIndexed = true;
    indexer.begin(turn.causes(), turn.logicVersion(), turn.timeMs(), number + 1);
    for (Event event : turn.events()) {
      isIndexed &= index(event, turn.timeMs(), ++number);
      if (event instanceof PurgeEvent) unindexed.clear();
    }
    isIndexed &= indexer.end();
    if (!isIndexed) noteUnindexed(turn);
    gathered = seen;
    // Tests set the clock back.
    lastMs = Math.max(lastMs, turn.timeMs());
    if (batch.closings().size() > closings && packer.isEnabled()) pack(turn);
  }

  private void pack(Turn turn) throws SQLException {
    // What is packed must not depend on where this replica's transactions end.
    if (isWriting || batch.isDeleting()) write(false);
    // A survey leaves called instances without their roots for a while.
    if (survey != null || turn.position() <= surveyedUpTo) packer.skip();
    int variables = batch.part(Entity.VARIABLE).rows.size();
    if (!packer.close(turn.position(), turn.timeMs(), this::writeAhead)) return;
    packingUntilNanos = System.nanoTime() + PACKING_NANOS;
    variableBytes =
        variableBytes * batch.part(Entity.VARIABLE).rows.size() / Math.max(1, variables);
    bufferedValues.clear();
  }

  /// The rows of earlier turns are written first, so that the log alone decides which rows share
  /// their values.
  private void share(boolean isSharing) throws SQLException {
    if (isSharing == writer.largeValues().isSharing()) return;
    if (batch.size() > 0) write(false);
    writer.largeValues().share(isSharing);
  }

  /// One turn or one surveyed instance may have more variables than fit into memory as rows. They
  /// are written early, but in the same transaction, so no reader sees a partial turn.
  private boolean index(Event event, long timeMs, long number) throws SQLException {
    if (!indexer.apply(event, timeMs, number)) return false;
    packer.note(event);
    definitionBytes += Footprint.ofDeployed(event);
    if (event instanceof Assignment set && !(event instanceof ItemUpdated))
      variableBytes += VARIABLE_ROW_BYTES + bufferedValues.add(set, batch);
    if (variableBytes >= MOST_VARIABLE_BYTES
        && (variableBytes >= MOST_PACKING_BYTES || !isPacking())) writeVariables();
    return true;
  }

  /// Begins the transaction of the next write.
  private void writeAhead() throws SQLException {
    allowTemporaryFiles(batch.isPurged());
    isWriting = true;
    connection.setAutoCommit(false);
    onStep.run();
  }

  private void writeVariables() throws SQLException {
    writeAhead();
    writer.writeVariables(batch);
    variableBytes = 0;
    bufferedValues.clear();
  }

  /// Depends on the log alone, not on when rows are written: all replicas get the same gaps.
  private void noteUnindexed(Turn turn) {
    long timeMs = turn.timeMs();
    var gap = new HistoryGap(seen - turn.events().size(), seen, timeMs, timeMs);
    List<HistoryGap> before = unindexed.isEmpty() && !batch.isPurged() ? gaps : unindexed;
    if (!before.isEmpty() && Math.abs(timeMs - before.getLast().toMs()) <= SAME_GAP_MS) {
      HistoryGap last = before.getLast();
      gap =
          new HistoryGap(
              last.after(), seen, Math.min(last.fromMs(), timeMs), Math.max(last.toMs(), timeMs));
      unindexed.remove(last);
    }
    unindexed.add(gap);
  }

  private void startAfter(long position, Backfill now) throws SQLException {
    seen = position;
    isFromStart = false;
    if (gathered >= position) return;
    write(false);
    HistoryGap gap = gapUpTo(position, now.timeMs());
    allowTemporaryFiles(true);
    inTransaction(
        () -> {
          RunningItems.remove(connection);
          areSumsBehind = true;
          Coverage.add(connection, gap);
          setProgress(1, 0);
        });
    supplement.drop();
    gaps = Coverage.gaps(connection);
    gathered = position;
    // Turns before this position may be replayed.
    lastMs = Math.max(lastMs, now.timeMs());
    survey(now);
  }

  private HistoryGap gapUpTo(long position, long timeMs) {
    // An interrupted survey has left its gap, and position 0.
    if (written == 0 && !gaps.isEmpty())
      return new HistoryGap(gaps.getLast().after(), position, gaps.getLast().fromMs(), timeMs);
    return new HistoryGap(
        written, position, written == 0 ? 0 : Math.min(writtenMs, timeMs), timeMs);
  }

  private void survey(@Nullable Backfill next) {
    survey = next;
    indexer.surveying(next != null);
  }

  /// Advances to a position up to which all turns with changes have been received.
  ///
  /// @param timeMs the time of the turn at that position, or of a later one
  void passOver(long position, long timeMs) {
    if (isIncomplete() || position <= gathered) return;
    gathered = position;
    lastMs = Math.max(lastMs, timeMs);
  }

  /// Discards the history, because the files belong to a log that no longer exists.
  private void forget() throws SQLException {
    if (!isFromStart) throw DatabaseDamage.of("it is the history of another log");
    batch.purge();
    places.purge();
    packer.clear();
    supplement.drop();
    gathered = 0;
    written = 0;
  }

  /// Buffers the next part of the survey.
  void survey() {
    boolean isMore = true;
    while (isMore && !isWriting && batch.size() < SURVEYED_AT_ONCE && !isLarge())
      isMore = requireNonNull(survey).next(this::surveyed);
    if (isMore) return;
    indexer.surveyEnded();
    surveyedUpTo = requireNonNull(survey).position();
    survey = null;
  }

  TimerAndMessageBackfill supplement() {
    return supplement;
  }

  /// Buffers the next timers and messages that an earlier version did not index, if any.
  void supplement(@Nullable Backfill offered) {
    supplement.step(offered, indexer::supplement);
  }

  private void surveyed(Event event) {
    if (event instanceof StartTimerCreated(var timer))
      definitionBytes += Footprint.ofDeployed(new ProcessDeployed(timer.definition()));
    try {
      index(event, Row.UNKNOWN_TIME, 0);
    } catch (SQLException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }

  /// Writes the buffered changes.
  ///
  /// @param durably whether they must be synced to disk when this returns
  void write(boolean durably) throws SQLException {
    if (isClean()
        && batch.size() == 0
        && !isWriting
        && !durably
        && definitionBytes == 0
        && !packer.isChanged()) return;
    // The sync mode cannot be changed within a transaction.
    if (durably && isWriting) write(false);
    if (durably) Statements.execute(connection, "PRAGMA synchronous = FULL");
    allowTemporaryFiles(batch.isPurged());
    inTransaction(
        () -> {
          places.write(connection);
          packer.removeRows();
          writer.write(batch);
          packer.finish();
          retention.apply(batch);
          segments.write(batch, packer.isEnabled());
          if (!isIncomplete()) draining.update();

          // Position 0 makes the survey start again if the broker stops before it is complete.
          long position = isIncomplete() || gathered < surveyedUpTo ? 0 : gathered;
          setProgress(1, position);
          setProgress(4, supplement.isDoneAt(gathered) ? position : -1);
          setProgress(2, Math.max(writtenMs, lastMs));
          if (batch.isPurged()) Coverage.clear(connection);
          for (HistoryGap gap : unindexed) Coverage.add(connection, gap);
          // A transaction that changes no page syncs nothing.
          if (durably)
            Statements.execute(
                connection, "UPDATE progress SET position = position + 1 WHERE id = 3");
        });
    if (durably) Statements.execute(connection, "PRAGMA synchronous = NORMAL");
    places.written();
    if (batch.isDropping()) space.dropped();
    hasDropped |= batch.isDropping();
    if (batch.isPurged() || !unindexed.isEmpty()) gaps = Coverage.gaps(connection);
    unindexed.clear();
    unsummed += batch.size();
    batch.clear();
    variableBytes = 0;
    bufferedValues.clear();
    definitionBytes = 0;
    isWriting = false;
    written = gathered;
    writtenMs = Math.max(writtenMs, lastMs);
  }

  /// Applies to the next transaction. Only one that scans whole tables needs temporary files.
  private void allowTemporaryFiles(boolean areAllowed) throws SQLException {
    if (isWriting || areAllowed == hasTemporaryFiles) return;
    Database.keepTemporary(connection, areAllowed);
    hasTemporaryFiles = areAllowed;
  }

  private void setProgress(int id, long value) throws SQLException {
    progress.setLong(1, value);
    progress.setInt(2, id);
    progress.executeUpdate();
  }

  /// Adds written rows to the sums if that is due, in a transaction of its own. To be called after
  /// [#write].
  void sum() throws SQLException {
    if (!areSumsBehind && unsummed < UNSUMMED) return;
    inTransaction(() -> areSumsBehind = sums.advance(UNSUMMED, unsummed + SUMMED_AT_ONCE));
    unsummed = 0;
  }

  /// Whether [#sum] has more to do even if nothing is written.
  boolean areSumsBehind() {
    return areSumsBehind;
  }

  /// Does one step of removing deleted data from the files, and of moving ended instances to their
  /// segment.
  ///
  /// @return whether there is more to do
  boolean tidy() throws SQLException {
    hasDropped = false;
    // A survey leaves called instances without their roots for a while.
    boolean isMore = isIncomplete() || segments.step();
    if (!isIncomplete() && packer.isEnabled()) isMore |= segments.convert();
    return space.tidy() || isMore;
  }

  private void inTransaction(Statements.Work work) throws SQLException {
    Statements.inTransaction(connection, work);
  }

  @Override
  public void close() throws SQLException {
    try (connection) {
      segments.close();
    }
  }
}
