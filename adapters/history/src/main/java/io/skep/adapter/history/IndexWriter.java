package io.skep.adapter.history;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.TurnQueue.Turn;
import io.skep.adapter.history.index.Indexer;
import io.skep.adapter.history.retention.RunningItems;
import io.skep.adapter.history.search.OpenSearch;
import io.skep.adapter.history.store.ArchiveLedger;
import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Coverage;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.DatabaseDamage;
import io.skep.adapter.history.store.ElementDictionary;
import io.skep.adapter.history.store.EventProperties;
import io.skep.adapter.history.store.Losses;
import io.skep.adapter.history.store.Progress;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.StoredValues;
import io.skep.adapter.history.store.TableChecksums;
import io.skep.adapter.history.store.pack.Packer;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.admin.history.HistoryEvent;
import io.skep.domain.engine.admin.purge.PurgeEvent;
import io.skep.domain.engine.process.deployment.DeploymentEvent.ProcessDeployed;
import io.skep.domain.engine.process.timer.StartTimerEvent.StartTimerCreated;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.limit.Footprint;
import io.skep.domain.search.HistoryGap;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;
import io.skep.port.out.history.HistoryFeed.Backfill;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Indexes a partition's turns, and has a [StoreWriter] store their changes together with their log
/// position. Only the writer thread of a [PartitionIndex] uses it.
///
/// If turns were missed, the writer records a gap and rebuilds the running items from a survey: a
/// [Backfill] that reads them from the engine's state.
final class IndexWriter implements AutoCloseable {
  /// The number of surveyed events between two writes.
  private static final int SURVEYED_AT_ONCE = 20_000;

  /// The size of buffered definitions that triggers a write: they stay in memory until then.
  private static final int MOST_DEFINITION_BYTES = 1 << 20;

  /// Turns that cannot be indexed share one gap if they are at most this many milliseconds apart.
  /// Otherwise a bug that affects every instance would create a gap for each.
  private static final long SAME_GAP_MS = 3_600_000;

  private final int partitionId;
  private final Connection connection;
  private final HistorySettings settings;
  private final Batch batch = new Batch();
  private final StoreWriter store;
  private final Packer packer;
  private final ElementDictionary places;
  private final Indexer indexer;
  private final TimerAndMessageBackfill supplement;

  /// The positions up to which turns are buffered, and up to which they are written.
  private long gathered;

  private long written;
  private long writtenMs;
  private long seen;
  private long lastMs;

  /// The size of the definitions that the batch refers to.
  private long definitionBytes;

  /// Whether no earlier release can get the live file any longer.
  private boolean mayHaveChecksums;

  private int surveyedEvents;
  private boolean hasDropped;

  /// Whether the turns start at the beginning of the log, and none was dropped as already indexed.
  private boolean isFromStart = true;

  private List<HistoryGap> gaps;

  private List<HistoryGap> archiveGaps;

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
    this.settings = settings;
    store = new StoreWriter(database, connection, batch, settings.postgres() != null);
    packer = store.packer();
    EventProperties.fillIn(connection, reader);
    places = new ElementDictionary(connection, reader);
    indexer =
        new Indexer(batch, places, new StoredValues(store::contents, store.runs()::items), reader);
    written = Progress.POSITION.read(connection);
    writtenMs = Progress.TIME.read(connection);
    gathered = written;
    gaps = Coverage.gaps(connection);
    archiveGaps = new ArchiveLedger(connection).gaps();
    supplement = new TimerAndMessageBackfill(Progress.TIMERS_POSITION.read(connection) != written);
    if (supplement.isLacking()) {
      store.begin();
      new RunningItems(connection, store.runs()).removeTimersAndMessages();
    }
    // Instances from a removed partition have not ended in this log.
    Condition isInOpenWindow =
        Condition.all(
            ProcessInstanceFields.END_DATE.compare(Operator.GREATER_OR_EQUAL, packer.closedAtMs()),
            ProcessInstanceFields.PROCESS_INSTANCE_KEY.compare(
                Operator.GREATER_OR_EQUAL, Routing.key(partitionId, 0)),
            ProcessInstanceFields.PROCESS_INSTANCE_KEY.compare(
                Operator.LESS, Routing.key(partitionId + 1, 0)));
    if (packer.isEnabled())
      new OpenSearch(connection, store.runs().items())
          .each(Entity.PROCESS_INSTANCE, isInOpenWindow, instance -> packer.noteEnd(instance.id()));
    if (!show()) write(false);
  }

  /// The position of the last turn that was passed in, even if it was already indexed.
  long seen() {
    return seen;
  }

  /// Whether the buffered changes take so much memory that they should be written now.
  boolean isLarge() {
    return definitionBytes >= MOST_DEFINITION_BYTES || store.isWriting();
  }

  /// Whether the next write deletes stored rows.
  boolean isDropping() {
    return batch.isDropping();
  }

  /// Whether the next write deletes stored rows for another reason than their age.
  boolean isDeleting() {
    return batch.isDeleting();
  }

  /// Whether a turn will begin with packing, after which few rows are buffered.
  boolean packsBefore(Turn turn) {
    return turn.position() > gathered
        && !turn.events().isEmpty()
        && !Replayed.UNPACKED_HISTORY.isIn(turn.logicVersion())
        && packer.isDueAt(turn.position());
  }

  /// The work on items that [#tidy] does.
  Conversion conversion() {
    return store.conversion();
  }

  /// Returns whether a write has deleted stored items since the last call.
  boolean takeDropped() {
    boolean had = hasDropped;
    hasDropped = false;
    return had;
  }

  boolean isMerging() {
    return store.isMerging();
  }

  /// See [StoreWriter#onStep].
  void onStep(Runnable action) {
    store.onStep(action);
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

  /// See [ArchiveLedger#gaps].
  List<HistoryGap> archiveGaps() {
    return archiveGaps;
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
    // The log has all that the files have, and what they have lost.
    if (isFromStart && gathered == 0 && !gaps.isEmpty()) forget();
    if (seen <= gathered) {
      isFromStart &= turn.events().isEmpty();
      return;
    }
    if (survey == null && seen > surveyedUpTo) indexer.surveying(false);
    mayHaveChecksums |= Feature.HISTORY_CHECKSUMS.isIn(turn.logicVersion());
    // Items are deleted at the end of a transaction, which must not affect newly adopted ones,
    // or leave a note without its instance.
    if (batch.isDropping() && turn.events().stream().anyMatch(IndexWriter::addsToEnded))
      write(false);
    if (packsBefore(turn)) pack(turn);
    store.runs().setTime(turn.timeMs());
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

  private static boolean addsToEnded(Event event) {
    return event instanceof HistoryEvent.HistoryAdopted
        || event instanceof HistoryEvent.EndedNoteChanged;
  }

  private void pack(Turn turn) throws SQLException {
    // What is packed must not depend on where this replica's transactions end.
    if (batch.isDeleting()) write(false);
    // A survey leaves called instances without their roots for a while.
    if (survey != null || turn.position() <= surveyedUpTo) {
      packer.skip();
      store.conversion().restart();
    }
    store.closeWindow(turn.position(), turn.timeMs());
  }

  private boolean index(Event event, long timeMs, long number) throws SQLException {
    if (!indexer.apply(event, timeMs, number)) return false;
    definitionBytes += Footprint.ofDeployed(event);
    store.added(event);
    return true;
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
    store.write(
        0,
        writtenMs,
        () -> {
          new RunningItems(connection, store.runs()).removeAll();
          Coverage.add(connection, gap);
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
    for (surveyedEvents = 0; isMore && surveyedEvents < SURVEYED_AT_ONCE && !isLarge(); )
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
  void supplement(@Nullable Backfill offered) throws SQLException {
    if (!supplement.isLacking()) return;
    supplement.step(offered, indexer::supplement);
    // The end must be stored, also if the last step found nothing.
    if (!supplement.isLacking()) store.begin();
  }

  private void surveyed(Event event) {
    if (event instanceof StartTimerCreated(var timer))
      definitionBytes += Footprint.ofDeployed(new ProcessDeployed(timer.definition()));
    surveyedEvents++;
    try {
      index(event, Row.UNKNOWN_TIME, 0);
    } catch (SQLException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }

  /// Position 0 makes the survey start again if the broker stops before it is complete.
  private long position() {
    return isIncomplete() || gathered < surveyedUpTo ? 0 : gathered;
  }

  /// Lets searches see the buffered changes without writing them, if that is possible.
  ///
  /// @return `false` if they need a [#write]
  boolean show() throws SQLException {
    return !places.isChanged()
        && unindexed.isEmpty()
        && store.show(position(), Math.max(writtenMs, lastMs));
  }

  /// Writes the buffered changes.
  ///
  /// @param durably whether they must be synced to disk when this returns
  void write(boolean durably) throws SQLException {
    if (!isClean() || store.isChanged() || definitionBytes > 0) write();
    if (durably) store.sync();
  }

  private void write() throws SQLException {
    boolean isPurged = batch.isPurged();
    boolean isDropping = batch.isDropping();
    hasDropped |= isDropping;
    long position = position();
    store.write(
        position,
        Math.max(writtenMs, lastMs),
        () -> {
          if (mayHaveChecksums) new TableChecksums(connection).start();
          places.write(connection);
          Progress.TIMERS_POSITION.write(connection, supplement.isDoneAt(gathered) ? position : -1);
          if (isPurged) {
            Coverage.clear(connection);
            new Losses(connection).clear();
            new ArchiveLedger(connection).clear();
          }
          // A longer retention later on does not bring back what the archive has dropped.
          if (isDropping && settings.postgres() != null)
            new Losses(connection).expiredInArchive(settings.archiveExpiryMs(lastMs));
          for (HistoryGap gap : unindexed) Coverage.add(connection, gap);
        });
    places.written();
    if (isPurged || !unindexed.isEmpty()) gaps = Coverage.gaps(connection);
    if (isDropping) archiveGaps = new ArchiveLedger(connection).gaps();
    unindexed.clear();
    definitionBytes = 0;
    written = gathered;
    writtenMs = Math.max(writtenMs, lastMs);
  }

  /// See [StoreWriter#tidy].
  boolean tidy(Runnable onMerged) throws SQLException {
    return store.tidy(!isIncomplete() && gathered >= surveyedUpTo, onMerged);
  }

  @Override
  public void close() throws SQLException {
    try (connection) {
      store.close();
    }
  }
}
