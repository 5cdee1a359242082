package io.skep.adapter.history.store.rows;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.skep.adapter.history.sql.Sql;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.sql.UncheckedSqlException;
import io.skep.adapter.history.store.BatchWriter;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.DefinitionFiles;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.OpenItems;
import io.skep.adapter.history.store.Progress;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Schema;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.run.LiveSlice;
import io.skep.adapter.history.store.run.LongText;
import io.skep.adapter.history.store.run.RunCatalog;
import io.skep.adapter.history.store.run.Runs;
import io.skep.adapter.history.store.segment.SegmentCatalog;
import io.skep.adapter.history.store.segment.SegmentFiles;
import io.skep.adapter.history.store.value.Difference;
import io.skep.adapter.history.store.value.FormerValues;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Field;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;

/// Rewrites a copy of the live file so that it has the items of the runs as rows. That is how
/// releases up to 0.5 have stored them.
final class RowExport {
  /// The entries in one block of the table `value_index`.
  private static final int INDEX_BLOCK = 8_192;

  private static final int HASHED_CHARS = 1_000;
  private static final Table VARIABLES = Table.of(Entity.VARIABLE);

  private final Connection copy;

  /// Release 0.4 can read neither shared texts nor differences, and its cluster does not pack.
  private final boolean isSharing;

  private RowExport(Connection copy) throws SQLException {
    this.copy = copy;
    isSharing = Progress.WINDOW_CLOSED_AT.read(copy) != 0;
  }

  /// Moves the items of all runs into rows.
  ///
  /// @param copy a file that nothing else uses, and that is deleted after a failure
  /// @param files has the runs that the copy lists
  /// @return the [SegmentCatalog#files] of the copy afterwards
  static Map<String, Long> apply(Database copy, SegmentFiles files)
      throws SQLException, IOException {
    try (Connection connection = copy.openForBuilding()) {
      if (Database.version(connection) == Schema.VERSION) {
        Runs runs = new RunCatalog(connection).load(files);
        Statements.inTransaction(connection, () -> new RowExport(connection).write(runs));
      }
      return new SegmentCatalog(connection).files();
    } catch (UncheckedSqlException e) {
      throw e.failure();
    }
  }

  private void write(Runs runs) throws SQLException {
    RowSchema.create(copy);
    try (var rows = RowTables.of(copy);
        var writer = new BatchWriter(copy)) {
      var items = new OpenItems(runs, rows);
      for (Table table : Table.OF_RUNS)
        for (LiveSlice slice : runs.slices(table.entity()))
          for (Item item : slice.items(slice.groups(table.entity())))
            writer.write(isSharing ? shared(Row.copyOf(item)) : FormerValues.whole(item, items));
    }
    indexValues();
    Statements.execute(copy, "DROP TABLE IF EXISTS run");
    Statements.execute(copy, "DROP TABLE IF EXISTS run_dead");
    // Those releases do not record what they remove from the copy.
    Progress.ARE_LOSSES_RECORDED.write(copy, 0);
    Statements.execute(copy, "PRAGMA user_version = " + Schema.ROWS_VERSION);
  }

  private Row shared(Row row) throws SQLException {
    Field field = RowSchema.SHARED.get(row.table().entity());
    int column = field == null ? -1 : row.table().column(field);
    if (column < 0) return row;
    if (row.cell(column) instanceof Difference difference)
      return row.setCell(column, difference.bytes());
    if (!(row.cell(column) instanceof LongText stored)) return row;
    String text = stored.get();
    byte[] key =
        (RowSchema.KEY_MARK + "0".repeat(16) + DefinitionFiles.hash(text)).getBytes(US_ASCII);
    Sql insert = new Sql().add("INSERT OR IGNORE INTO " + RowSchema.SHARED_TEXTS + " VALUES(");
    Statements.update(copy, insert.bind(key).add(", ").bind(text).add(")"));
    return row.setCell(column, key);
  }

  /// Those releases find a variable by its name and value only through this table.
  private void indexValues() throws SQLException {
    Statements.execute(
        copy,
        "CREATE TABLE value_index(block INTEGER, hash INTEGER, id INTEGER, PRIMARY KEY(block, hash, id)) WITHOUT ROWID");
    long[] entries = {INDEX_BLOCK};
    try (var rows = RowTables.of(copy)) {
      rows.scan(
          VARIABLES,
          sql -> sql.add("name IS NOT NULL AND value IS NOT NULL"),
          " ORDER BY id",
          variables -> {
            var values = new StringJoiner(",", "INSERT INTO value_index VALUES", "");
            for (Item each : variables)
              values.add(
                  "(" + entries[0]++ / INDEX_BLOCK + "," + hash(each) + "," + each.id() + ")");
            try {
              Statements.execute(copy, values.toString());
            } catch (SQLException e) {
              throw new UncheckedSqlException(e);
            }
            return true;
          });
    }
  }

  private static int hash(Item variable) {
    String name = Objects.toString(variable.text(VARIABLES.column(VariableFields.NAME)));
    String value = Objects.toString(variable.text(VARIABLES.column(VariableFields.VALUE)));
    return 31 * start(name).hashCode() + start(value).hashCode() + value.length();
  }

  private static String start(String text) {
    return text.length() > HASHED_CHARS ? text.substring(0, HASHED_CHARS) : text;
  }
}
