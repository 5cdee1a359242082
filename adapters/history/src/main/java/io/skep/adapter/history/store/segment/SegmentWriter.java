package io.skep.adapter.history.store.segment;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Coverage;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.DatabaseDamage;
import io.skep.adapter.history.store.FileSpace;
import io.skep.adapter.history.store.Progress;
import io.skep.adapter.history.store.run.Run;
import io.skep.adapter.history.store.segment.SegmentBuilder.Built;
import io.skep.port.out.history.HistoryFeed.Stored;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings the files in line with the catalog, in small steps that change no search result: writes a
/// planned segment, replaces files that have deleted items, and deletes unused files. Each step
/// follows from the catalog, so a crash only repeats one. For the thread that writes.
public final class SegmentWriter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SegmentWriter.class);

  /// The pause after replacing a file, as a multiple of the time it took. An erasure skips it.
  private static final int PAUSE_PER_REPLACEMENT = 3;

  private static final long RETRY_NANOS = Duration.ofMinutes(1).toNanos();

  private final Database database;
  private final Connection connection;
  private final SegmentFiles files;
  private final Segments segments;
  private final SegmentCatalog catalog;

  private final FileSpace space;

  private @Nullable Build build;

  private boolean isDue = true;
  private boolean isErasing;
  private long buildAtNanos = System.nanoTime();
  private long replaceAtNanos = buildAtNanos;

  /// @param from the segment as it was when the build started
  private record Build(Segment from, SegmentTask<Built> task) {}

  /// Creates the writer, and deletes unfinished files.
  ///
  /// @param connection the write connection, to a file with a complete schema
  public SegmentWriter(Database database, Connection connection, FileSpace space)
      throws SQLException {

    this.database = database;
    this.connection = connection;

    this.space = space;

    files = database.segments();
    segments = new Segments(connection, files);
    catalog = segments.catalog();
    for (Segment segment : catalog.all())
      if (!segment.isPacked() && !segment.isClosed())
        Statements.inTransaction(connection, () -> endMove(segment));
    try {
      files.deleteUnfinished();
      // The live file is new, so segments may be all that is left of a history. Runs are of no use.
      if (Coverage.read(connection).equals(Stored.NOTHING) && catalog.files().isEmpty())
        for (String name : files.names()) if (!Run.isOne(files.path(name))) files.moveAside(name);
    } catch (IOException e) {
      throw new SQLException(e.toString(), e);
    }
  }

  /// Settles a segment of rows that an earlier release has planned or begun to fill.
  private void endMove(Segment segment) throws SQLException {
    if (!segment.isWritten()) {
      catalog.drop(segment);
      return;
    }
    String unmoved =
        "SELECT id FROM process_instance p WHERE ifnull((SELECT r.id FROM process_instance r WHERE r.id = p.rootProcessInstanceKey), id) > "
            + segment.movedUpTo();
    segments.read(segment, file -> catalog.endMove(segment, Statements.numbers(file, unmoved)));
  }

  /// Records a batch's effects on segments. Call it in the batch's transaction, after its blocks.
  ///
  /// @param isPacking whether the cluster packs ended instances
  public void write(Batch batch, boolean isPacking) throws SQLException {
    isDue |= batch.isDropping() || !batch.closings().isEmpty();
    // Release 0.5 gave the position of the event to a segment of rows.
    if (isPacking)
      for (Batch.Closing each : batch.closings()) catalog.plan(each.number() - 1, each.beforeMs());
    if (batch.adoptedAtMs() != 0) Progress.ADOPTED_AT.write(connection, batch.adoptedAtMs());
    if (!batch.isScrubbed()) return;
    // An erasure cannot find the instances that have expired and are still in a file.
    for (Segment segment : catalog.all()) catalog.markStale(segment);
    isErasing = true;
  }

  /// Has the next step look for unused files.
  public void filesChanged() {
    isDue = true;
  }

  /// Takes one step, outside a transaction, without waiting for a file to be written.
  ///
  /// @param isPacked whether all ended instances that can be packed are
  /// @return whether there is more to do; until then, files may still contain deleted items
  /// @throws SegmentLoss if a file is missing or damaged
  public boolean step(boolean isPacked) throws SQLException {
    files.requireNoLoss();
    if (!isDue) return false;
    try {
      if (build != null && build.task.result().isDone()) finish(build);
      for (Segment segment : catalog.written())
        if (segment.visible() == 0)
          Statements.inTransaction(connection, () -> catalog.drop(segment));
      // Earlier instances become blocks first, so that all replicas have the same blocks here.
      if (build == null && isPacked) prepareBuild();
      List<Segment> all = catalog.all();
      if (build == null) startBuild(all);
      boolean areFilesLeft = deleteUnused();
      isDue =
          areFilesLeft
              || build != null
              || all.stream()
                  .anyMatch(each -> !each.isClosed() || each.isStale() || each.visible() == 0);
      isErasing &= isDue;
      return isDue;
    } catch (IOException e) {
      throw new SQLException(e.toString(), e);
    }
  }

  // ---- writing files

  /// Gives the next planned segment its blocks, or drops it if it would be empty.
  private void prepareBuild() throws SQLException {
    Segment next = catalog.all().stream().filter(each -> !each.isClosed()).findFirst().orElse(null);
    if (next != null && next.nextHidden() == 0)
      Statements.inTransaction(connection, () -> catalog.assignBlocks(next));
  }

  private void startBuild(List<Segment> all) {
    long now = System.nanoTime();
    if (now - buildAtNanos < 0) return;
    Segment open = all.stream().filter(each -> !each.isClosed()).findFirst().orElse(null);
    Segment stale =
        all.stream()
            .filter(
                each -> each.isPacked() && each.isClosed() && each.isStale() && each.visible() > 0)
            .findFirst()
            .orElse(null);

    Segment next = open == null || open.nextHidden() == 0 ? null : open;
    if (stale != null && (isErasing || (next == null && now - replaceAtNanos >= 0))) next = stale;
    if (next == null) return;
    Segment from = next;
    build =
        new Build(
            from,
            SegmentTask.start(
                files, isWanted -> new SegmentBuilder(database, from, isWanted).build()));
  }

  private void finish(Build done) throws SQLException, IOException {
    build = null;
    if (done.task.result().state() == Future.State.FAILED) {
      failed(done.task.result().exceptionNow());
      return;
    }
    Built built = done.task.result().resultNow();
    if (done.from.isWritten())
      replaceAtNanos = System.nanoTime() + PAUSE_PER_REPLACEMENT * done.task.tookNanos();
    // If the segment was dropped meanwhile, this changes nothing and the file is unused.
    files.publish(built.path(), built.name());
    space.dropped();
    Statements.inTransaction(connection, () -> catalog.register(done.from, built));
    LOG.info(
        "Wrote the segment {} of '{}' in {} ms: {} instances, {} bytes",
        built.name(),
        database,
        done.task.tookNanos() / 1_000_000,
        built.blocks().instancesWithout(Set.of()),
        built.bytes());
  }

  /// The history works without the file, so a full disk does not stop it.
  private void failed(Throwable cause) throws SQLException {
    if (cause instanceof SegmentLoss loss) throw loss;
    if (DatabaseDamage.isShownBy(cause))
      throw DatabaseDamage.of(String.valueOf(cause.getMessage()));
    buildAtNanos = System.nanoTime() + RETRY_NANOS;
    LOG.warn(
        "Could not write a segment of '{}': {}. Retrying in a minute", database, cause.toString());
  }

  /// Cancels the writing of a file, after the merges of runs were cancelled.
  public void cancelBuild() throws SQLException {
    if (build == null) return;
    build.task.cancel();
    build = null;
    try {
      files.deleteUnfinished();
    } catch (IOException e) {
      throw new SQLException(e.toString(), e);
    }
  }

  // ---- deleting files

  /// Deletes unused files, and returns whether readers still hold some.
  private boolean deleteUnused() throws SQLException, IOException {
    Set<String> unused = files.findUnused(catalog.files().keySet());
    List<String> free = unused.stream().filter(name -> !files.isHeld(name)).toList();
    // A power failure must not restore a catalog that lists a deleted file.
    if (!free.isEmpty()) FileSpace.sync(connection);
    for (String name : free) files.delete(name);
    return free.size() < unused.size();
  }

  /// Returns when no background work has a file open.
  @Override
  public void close() throws SQLException {
    cancelBuild();
  }
}
