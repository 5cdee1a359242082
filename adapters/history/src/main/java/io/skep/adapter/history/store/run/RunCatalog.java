package io.skep.adapter.history.store.run;

import io.skep.adapter.history.sql.Sql;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.DatabaseDamage;
import io.skep.adapter.history.store.pack.ByteSink;
import io.skep.adapter.history.store.pack.ByteSource;
import io.skep.adapter.history.store.segment.SegmentFiles;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The tables of the live file that list the runs and their dead rows. A run belongs to the history
/// from the transaction that lists it.
public record RunCatalog(Connection live) {
  /// The records of dead rows are replaced by bitmaps when they take twice as much, plus this.
  private static final long SPARE_BYTES = 256 << 10;

  /// The overhead of a record.
  private static final int RECORD_BYTES = 16;

  public static void createTables(Statement statement) throws SQLException {
    statement.execute(
        "CREATE TABLE IF NOT EXISTS run(number INTEGER PRIMARY KEY, file TEXT, bytes INTEGER,"
            + " deadBytes INTEGER, oldestMs INTEGER, staleAtMs INTEGER)");
    statement.execute(
        "CREATE TABLE IF NOT EXISTS run_dead(id INTEGER PRIMARY KEY, run INTEGER, isBitmap INTEGER, rows BLOB)");
  }

  private boolean exists() throws SQLException {
    return Statements.number(live, "SELECT 1 FROM sqlite_master WHERE name = 'run_dead'") == 1;
  }

  /// The size of each file in bytes, by its name. A file of an earlier release has none.
  public Map<String, Long> files() throws SQLException {
    var files = new LinkedHashMap<String, Long>();
    if (exists())
      Statements.query(
          live,
          "SELECT file, bytes FROM run ORDER BY number",
          row -> files.put(row.getString(1), row.getLong(2)));
    return files;
  }

  /// Removes a run from the list, and returns whether it was listed.
  public boolean drop(String file) throws SQLException {
    if (!files().containsKey(file)) return false;
    Statements.update(live, new Sql().add("DELETE FROM run WHERE file = ").bind(file));
    return true;
  }

  /// Opens the runs.
  ///
  /// @throws SegmentLoss if a file is missing or damaged
  public Runs load(SegmentFiles files) throws SQLException {
    if (!exists()) return Runs.NONE;
    var runs = new LinkedHashMap<Long, OpenRun>();
    Statements.query(
        live,
        "SELECT number, file, deadBytes, oldestMs, staleAtMs FROM run ORDER BY number",
        row -> {
          var run = new OpenRun(files.run(row.getString(2)), row.getLong(1), row.getString(2));
          run.deadBytes = row.getLong(3);
          run.oldestMs = row.getLong(4);
          run.staleAtMs = row.getLong(5);
          runs.put(run.number, run);
        });
    Statements.query(
        live,
        "SELECT run, isBitmap, rows FROM run_dead",
        row -> {
          OpenRun run = runs.get(row.getLong(1));
          if (run != null) read(row.getBoolean(2), row.getBytes(3), run);
        });
    for (OpenRun run : runs.values()) run.saved = run.dead.copy();
    return new Runs(List.copyOf(runs.values()));
  }

  private static void read(boolean isBitmap, byte[] rows, OpenRun run) throws SQLException {
    try {
      if (isBitmap) {
        BitSet.valueOf(rows).stream().forEach(run.dead::add);
        return;
      }
      int row = 0;
      for (var in = new ByteSource(rows); in.hasMore(); run.dead.add(row)) row += in.count();
    } catch (IndexOutOfBoundsException | ArithmeticException _) {
      throw DatabaseDamage.of("the dead rows of the run '%s' are damaged".formatted(run.file));
    }
  }

  /// The size of the records of dead rows, for [#save].
  long recordBytes() throws SQLException {
    return Statements.number(
        live, "SELECT total(length(rows) + " + RECORD_BYTES + ") FROM run_dead");
  }

  /// Lists the runs, and appends the rows that have died since the last call. Call it within a
  /// transaction, with runs in files only.
  ///
  /// @return the new [#recordBytes]
  long save(List<OpenRun> runs, long recordBytes) throws SQLException {
    Statements.execute(live, "DELETE FROM run");
    long bitmapBytes = runs.stream().mapToLong(each -> each.run.rows() / Byte.SIZE).sum();
    boolean isAnew = recordBytes > 2 * bitmapBytes + SPARE_BYTES;
    if (isAnew) Statements.execute(live, "DELETE FROM run_dead");
    long bytes = isAnew ? 0 : recordBytes;
    try (PreparedStatement list =
            live.prepareStatement("INSERT INTO run VALUES(?, ?, ?, ?, ?, ?)");
        PreparedStatement append =
            live.prepareStatement("INSERT INTO run_dead(run, isBitmap, rows) VALUES(?, ?, ?)")) {
      for (OpenRun run : runs) {
        insert(
            list, run.number, run.file, run.run.size(), run.deadBytes, run.oldestMs, run.staleAtMs);
        if (run.dead.count() == (isAnew ? 0 : run.saved.count())) continue;
        byte[] rows = isAnew ? bitmap(run) : newlyDead(run);
        insert(append, run.number, isAnew, rows);
        bytes += rows.length + RECORD_BYTES;
        run.saved = run.dead.copy();
      }
    }
    return bytes;
  }

  private static void insert(PreparedStatement statement, Object... values) throws SQLException {
    for (int i = 0; i < values.length; i++) statement.setObject(i + 1, values[i]);
    statement.executeUpdate();
  }

  private static byte[] bitmap(OpenRun run) {
    var rows = new BitSet();
    run.dead.each(0, run.run.rows(), null, rows::set);
    return rows.toByteArray();
  }

  private static byte[] newlyDead(OpenRun run) {
    var out = new ByteSink();
    int[] last = {0};
    run.dead.each(
        0,
        run.run.rows(),
        run.saved,
        row -> {
          out.unsigned((long) row - last[0]);
          last[0] = row;
        });
    return out.take();
  }
}
