package io.skep.adapter.history.store.run;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.sql.UncheckedSqlException;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.OpenItems;
import io.skep.adapter.history.store.Progress;
import io.skep.adapter.history.store.rows.RowSchema;
import io.skep.adapter.history.store.rows.RowTables;
import io.skep.adapter.history.store.segment.SegmentFiles;
import io.skep.domain.view.Entity;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// The runs of a partition as its writer changes them. A new run is in memory until [#save], and no
/// file is changed: a new version of an item marks the old one as dead. Only the writer thread uses
/// it.
public final class RunStore {
  /// A file with expired items is replaced after a time that limits these writes to this rate.
  private static final long EXPIRY_BYTES_PER_MS = 2;

  private static final long MOST_EXPIRED_MS = Duration.ofDays(1).toMillis();

  /// A smaller file is replaced at once.
  private static final long SMALL_BYTES = 256 << 10;

  private final Connection connection;
  private final SegmentFiles files;
  private final RunCatalog catalog;
  private final Statements.Work begin;

  private OpenItems items;
  private long lastNumber;
  private long recordBytes;
  private boolean isChanged;
  private boolean hasDroppedFiles;
  private long timeMs;

  /// @param begin opens the transaction of the next write, unless it is open
  public RunStore(Connection connection, SegmentFiles files, Statements.Work begin)
      throws SQLException {
    this.connection = connection;
    this.files = files;
    this.begin = begin;
    catalog = new RunCatalog(connection);
    items = new OpenItems(catalog.load(files), RowTables.of(connection));
    lastNumber = Progress.LAST_RUN.read(connection);
    recordBytes = catalog.recordBytes();
  }

  /// The current items. An item that is found here is valid until the next run is added.
  public OpenItems items() {
    return items;
  }

  /// A copy that other threads can read.
  public Runs snapshot() {
    return new Runs(all().stream().map(OpenRun::frozen).toList());
  }

  List<OpenRun> all() {
    return items.runs().all();
  }

  /// Sets the time of the current turn, in epoch milliseconds.
  public void setTime(long timeMs) {
    this.timeMs = timeMs;
  }

  /// Whether [#save] has work.
  public boolean isChanged() {
    return isChanged;
  }

  /// Returns whether files have become unused since the last call.
  public boolean takeDroppedFiles() {
    boolean had = hasDroppedFiles;
    hasDroppedFiles = false;
    return had;
  }

  /// The size of the runs in memory.
  public long memoryBytes() {
    return inMemory().stream().mapToLong(each -> each.run.size()).sum();
  }

  private List<OpenRun> inMemory() {
    return all().stream().filter(each -> each.run.isInMemory()).toList();
  }

  /// Removes one of the current [#items].
  public void remove(Item item) {
    remove(item, timeMs);
  }

  /// Like [#remove(Item)], for an item whose process instance ended at a time in epoch
  /// milliseconds.
  public void remove(Item item, long endMs) {
    isChanged = true;
    if (item instanceof RunItem stored) {
      stored.run().remove(stored, endMs);
      return;
    }
    try {
      begin.run();
      items.rows().remove(item.table(), item.id(), item.id());
    } catch (SQLException e) {
      throw new UncheckedSqlException(e);
    }
  }

  /// Removes all items.
  public void clear() throws SQLException {
    begin.run();
    dropRows();
    replace(all(), null);
  }

  /// Drops the tables of an earlier release, within the open transaction.
  public void dropRows() throws SQLException {
    items.rows().close();
    RowSchema.drop(connection);
    items = new OpenItems(items.runs(), RowTables.NONE);
  }

  /// Adds a run in memory, and merges it with others if they are many.
  void add(Run run) {
    replace(List.of(), new OpenRun(run, 0, ""));
    for (List<OpenRun> some = RunMerge.choose(inMemory());
        !some.isEmpty();
        some = RunMerge.choose(inMemory())) {
      Run merged = new RunMerge(some).inMemory();
      replace(some, merged.rows() == 0 ? null : new OpenRun(merged, 0, ""));
    }
  }

  void replace(List<OpenRun> old, @Nullable OpenRun next) {
    var runs = new ArrayList<>(all());
    runs.removeAll(old);
    if (next != null) runs.add(next);
    items = new OpenItems(new Runs(List.copyOf(runs)), items.rows());
    hasDroppedFiles |= old.stream().anyMatch(each -> !each.run.isInMemory());
    isChanged = true;
  }

  long nextNumber() {
    return ++lastNumber;
  }

  /// Gives a file its name, and opens it.
  OpenRun publish(RunMerge.Written written) throws SQLException, IOException {
    files.publish(written.path(), written.name());
    return new OpenRun(files.run(written.name()), written.number(), written.name());
  }

  /// Writes the runs in memory to one synced file. It is unused if the broker stops before [#save].
  public void flush() throws SQLException {
    List<OpenRun> empty = all().stream().filter(each -> each.liveRows() == 0).toList();
    if (!empty.isEmpty()) replace(empty, null);
    List<OpenRun> some = inMemory();
    if (some.isEmpty()) return;
    try {
      replace(some, publish(new RunMerge(some).toFile(files, nextNumber(), () -> true)));
    } catch (IOException e) {
      throw new SQLException(e.toString(), e);
    }
  }

  /// Makes all changes part of the open transaction.
  public void save() throws SQLException {
    if (!isChanged) return;
    flush();
    recordBytes = catalog.save(all(), recordBytes);
    Progress.LAST_RUN.write(connection, lastNumber);
    isChanged = false;
  }

  // ---- removing the bytes of dead rows

  private void markStale(Predicate<OpenRun> which, ToLongFunction<OpenRun> atMs) {
    for (OpenRun run : all()) {
      if (run.run.isInMemory() || run.dead.count() == 0 || !which.test(run)) continue;
      run.markStale(atMs.applyAsLong(run));
      isChanged = true;
    }
  }

  /// Has the files replaced that have any version of a removed item.
  public void eraseItem(Entity entity, long id) {
    markStale(run -> run.stored(entity, id) != null, _ -> OpenRun.AT_ONCE);
  }

  /// Has the files replaced that have any item of a removed process instance.
  public void eraseInstance(long key) {
    markStale(run -> run.run.instances().indexOf(key) >= 0, _ -> OpenRun.AT_ONCE);
  }

  /// Has all files with dead rows replaced.
  public void eraseAll() {
    markStale(_ -> true, _ -> OpenRun.AT_ONCE);
  }

  /// Runs an expiry, and has the files replaced within a day that may have expired items.
  ///
  /// @param beforeMs the latest end of an instance that expires, in epoch milliseconds
  public void expire(long beforeMs, Statements.Work removal) throws SQLException {
    var deadBefore = new IdentityHashMap<OpenRun, Integer>();
    for (OpenRun run : all()) deadBefore.put(run, run.dead.count());
    removal.run();
    long nowMs = System.currentTimeMillis();
    markStale(
        run -> run.oldestMs <= beforeMs || run.dead.count() != deadBefore.getOrDefault(run, 0),
        run ->
            run.run.size() < SMALL_BYTES
                ? OpenRun.AT_ONCE
                : nowMs + Math.min(MOST_EXPIRED_MS, run.run.size() / EXPIRY_BYTES_PER_MS));
  }
}
