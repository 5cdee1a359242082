package io.skep.adapter.history;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.retention.DrainingDefinitions;
import io.skep.adapter.history.retention.EndedMessages;
import io.skep.adapter.history.retention.InheritedHistory;
import io.skep.adapter.history.retention.Retention;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.BatchWriter;
import io.skep.adapter.history.store.Contents;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.FileSpace;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Progress;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Schema;
import io.skep.adapter.history.store.Snapshot;
import io.skep.adapter.history.store.pack.BlockRemovals;
import io.skep.adapter.history.store.pack.BlockTable;
import io.skep.adapter.history.store.pack.Blocks;
import io.skep.adapter.history.store.pack.Packer;
import io.skep.adapter.history.store.rows.RowTables;
import io.skep.adapter.history.store.run.BatchSealer;
import io.skep.adapter.history.store.run.RunMerges;
import io.skep.adapter.history.store.run.RunStore;
import io.skep.adapter.history.store.segment.SegmentCatalog;
import io.skep.adapter.history.store.segment.SegmentWriter;
import io.skep.adapter.history.store.segment.Segments;
import io.skep.adapter.history.store.value.BufferedValues;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.admin.history.HistoryEvent;
import io.skep.domain.engine.process.variable.VariableEvent.Assignment;
import io.skep.domain.engine.process.variable.VariableEvent.ItemUpdated;
import io.skep.domain.view.Entity;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/// Stores the rows of a [Batch]: first in memory, where searches find them, and later in the files,
/// in one transaction with their position. Only the writer thread uses it.
final class StoreWriter implements AutoCloseable {
  /// The number of buffered rows at which they become a run. A row takes about 250 bytes.
  private static final int MOST_ROWS =
      Math.clamp(Runtime.getRuntime().maxMemory() / 8_000, 5_000, 50_000);

  /// The same for the size of their texts, and the size at which runs in memory are written.
  private static final long MOST_BYTES =
      Math.clamp(Runtime.getRuntime().maxMemory() / 64, 2 << 20, 16 << 20);

  private final Database database;
  private final Connection connection;
  private final Batch batch;
  private final Segments segments;
  private final RunStore store;
  private final BatchSealer sealer;
  private final BatchWriter resources;
  private final Packer packer;
  private final Retention retention;
  private final DrainingDefinitions draining;
  private final FileSpace space;
  private final SegmentWriter segmentWriter;
  private final RunMerges merges;
  private final Conversion conversion;
  private final BufferedValues bufferedValues = new BufferedValues();

  private Snapshot published;

  /// The size of the texts in the batch that [Batch#longChars] does not count.
  private long textBytes;

  /// Whether the transaction of the next write is open.
  private boolean isWriting;

  private boolean isErasing;
  private Runnable onStep = () -> {};

  /// @param connection to the database, which the caller closes
  StoreWriter(Database database, Connection connection, Batch batch, boolean isArchiving)
      throws SQLException {
    this.database = database;
    this.connection = connection;
    this.batch = batch;
    long bytesBefore = FileSpace.usedBytes(connection);
    Statements.inTransaction(connection, () -> Schema.prepare(connection));
    segments = new Segments(connection, database.segments());
    space = new FileSpace(connection);
    space.upgrade(database);
    segmentWriter = new SegmentWriter(database, connection, space);
    store = new RunStore(connection, database.segments(), this::begin);
    sealer = new BatchSealer(batch, store);
    resources = new BatchWriter(connection);
    packer = new Packer(connection, batch, store, this::begin);
    retention = new Retention(store, segments, isArchiving);
    draining = new DrainingDefinitions(connection, store);
    merges = new RunMerges(store, database.segments());
    conversion = new Conversion(database, segments, store, packer, this::move);
    published =
        snapshot(
            Progress.GENERATION.read(connection),
            Progress.POSITION.read(connection),
            Progress.TIME.read(connection));
    InheritedHistory.store(contents(), Math.max(0, bytesBefore - FileSpace.usedBytes(connection)));
    retention.recordInherited(contents());
    if (!store.items().rows().isEmpty()) retention.removeMarked();
  }

  RunStore runs() {
    return store;
  }

  Packer packer() {
    return packer;
  }

  Conversion conversion() {
    return conversion;
  }

  /// All that is stored, without the batch. It must not be closed.
  Contents contents() {
    return new Contents(
        new Blocks(segments, packer.unwritten()),
        store.items(),
        published.position(),
        published.timeMs());
  }

  /// @param action runs each time that the writer has made progress within a large turn
  void onStep(Runnable action) {
    onStep = action;
  }

  boolean isMerging() {
    return merges.isMerging();
  }

  /// Opens the transaction of the next write, unless it is open.
  void begin() throws SQLException {
    if (isWriting) return;
    isWriting = true;
    connection.setAutoCommit(false);
  }

  /// Whether a transaction is open, which [#write] should end soon.
  boolean isWriting() {
    return isWriting;
  }

  /// Whether [#write] has anything to store but a position.
  boolean isChanged() {
    return isWriting || batch.size() > 0 || store.isChanged() || packer.isChanged();
  }

  /// Follows an event whose rows are in the batch. One turn may have more than fit into memory as
  /// rows. They are stored early, but no reader sees a partial turn.
  void added(Event event) throws SQLException {
    packer.note(event);
    if (event instanceof HistoryEvent.EndedNoteChanged note) place(note);
    if (event instanceof Assignment set && !(event instanceof ItemUpdated))
      textBytes += bufferedValues.add(set, batch);
    if (isFull()) seal();
  }

  /// Takes a changed note from the batch to where its instance is, because searches, retention and
  /// the archive expect a family in one place. Drops it if the files do not have the instance.
  private void place(HistoryEvent.EndedNoteChanged change) throws SQLException {
    long instance = change.instance().key();
    if (batch.get(Entity.PROCESS_INSTANCE, instance) != null
        || store.items().find(Entity.PROCESS_INSTANCE, instance) != null) return;
    Row note = requireNonNull(batch.get(Entity.NOTE, change.key()));
    Row added = change.added() == null ? null : Row.of(note.table(), note.id()).apply(note);
    batch.discard(List.of(note));
    begin();
    if (conversion.moveToRuns(instance)) {
      if (added == null) batch.erase(Entity.NOTE, change.key());
      else batch.begin(Entity.NOTE, change.key()).apply(added);
      return;
    }
    packer.write();
    var blocks = new BlockRemovals(segments);
    if (added == null) blocks.deleteItem(instance, Entity.NOTE, change.key());
    else blocks.addItem(added, published.timeMs());
  }

  private boolean isFull() {
    return batch.size() >= MOST_ROWS || textBytes + batch.longChars() >= MOST_BYTES;
  }

  private void move(Item item) throws SQLException {
    batch.begin(item.table().entity(), item.id()).apply(Row.copyOf(item));
    textBytes += RowTables.charsOf(item);
    sealRowsIfFull();
  }

  /// Packs the families that have ended, see [Packer#close].
  void closeWindow(long position, long timeMs) throws SQLException {
    if (!packer.isEnabled() || !batch.closings().isEmpty()) conversion.restart();
    int variables = batch.part(Entity.VARIABLE).rows.size();
    if (!packer.close(position, timeMs)) return;
    textBytes = textBytes * batch.part(Entity.VARIABLE).rows.size() / Math.max(1, variables);
    bufferedValues.clear();
    batch.forgetLongTexts();
  }

  /// Turns the buffered items into a run.
  private void seal() throws SQLException {
    if (batch.takePurge()) purge();
    long lastMessage = EndedMessages.lastNumber(batch);
    sealer.seal(this::sealRowsIfFull);
    EndedMessages.trim(lastMessage, connection, store);
    sealed();
  }

  private void sealRowsIfFull() throws SQLException {
    if (!isFull()) return;
    sealer.sealRows();
    sealed();
  }

  private void sealed() throws SQLException {
    textBytes = 0;
    bufferedValues.clear();
    batch.forgetLongTexts();
    onStep.run();
    if (store.memoryBytes() < MOST_BYTES) return;
    begin();
    store.flush();
  }

  private void purge() throws SQLException {
    merges.close();
    segmentWriter.cancelBuild();
    store.clear();
    BatchWriter.clear(connection);
    try (Statement statement = connection.createStatement()) {
      SegmentCatalog.clear(statement);
      BlockTable.clear(statement);
    }
  }

  /// Lets searches see the batch without writing anything, if that is possible.
  ///
  /// @return `false` if the batch changes the live file, so that it has to be written
  boolean show(long position, long timeMs) throws SQLException {
    if (batch.isDropping() || !batch.adoptedLosses().isEmpty()) return false;
    seal();
    if (isWriting || batch.size() > 0 || !draining.drained().isEmpty()) return false;
    publish(snapshot(published.generation(), position, timeMs));
    return true;
  }

  private Snapshot snapshot(long generation, long position, long timeMs) {
    return new Snapshot(generation, position, timeMs, store.snapshot(), packer.unwritten());
  }

  private void publish(Snapshot next) {
    published = next;
    database.publish(next);
  }

  /// Writes all changes in one transaction, and lets searches see them.
  ///
  /// @param position see [Progress#POSITION]; 0 also means that running items may be missing
  /// @param more further changes of the live file, which come first
  void write(long position, long timeMs, Statements.Work more) throws SQLException {
    long generation = published.generation() + 1;
    begin();
    Statements.inTransaction(
        connection,
        () -> {
          more.run();
          seal();
          resources.write(batch);
          packer.write();
          retention.apply(batch);
          segmentWriter.write(batch, packer.isEnabled());
          if (position != 0) draining.update();
          store.save();
          Progress.POSITION.write(connection, position);
          Progress.TIME.write(connection, timeMs);
          Progress.GENERATION.write(connection, generation);
        });
    isWriting = false;
    publish(snapshot(generation, position, timeMs));
    if (store.takeDroppedFiles()) segmentWriter.filesChanged();
    if (batch.isDropping()) {
      space.dropped();
      conversion.checkSegments();
    }
    if (batch.adoptedAtMs() != 0) conversion.restart();
    isErasing |= batch.isScrubbed();
    batch.clear();
  }

  /// Syncs the live file, outside a transaction.
  void sync() throws SQLException {
    FileSpace.sync(connection);
  }

  /// Does one step of converting, merging, and removing deleted data from the files. To be called
  /// after [#write].
  ///
  /// @param isComplete whether no running items are missing. A backfill leaves called instances
  ///   without their roots for a while
  /// @param onMerged runs on another thread when this has work again
  /// @return whether the files may still have deleted data, and more steps should follow soon
  boolean tidy(boolean isComplete, Runnable onMerged) throws SQLException {
    merges.takeResult();
    boolean isConverting = isComplete && conversion.isDue();
    if (isConverting) {
      begin();
      conversion.step();
      space.dropped();
      segmentWriter.filesChanged();
    }
    if (isChanged()) write(published.position(), published.timeMs(), () -> {});
    boolean isMore = !isComplete || segmentWriter.step(!conversion.isDue());
    merges.start(isErasing, onMerged);
    boolean hasStale = merges.hasStale();
    isErasing &= hasStale;
    return space.tidy() || isMore || hasStale || conversion.isDue();
  }

  @Override
  public void close() throws SQLException {
    database.publish(null);
    try (segmentWriter;
        merges) {
      resources.close();
    }
  }
}
