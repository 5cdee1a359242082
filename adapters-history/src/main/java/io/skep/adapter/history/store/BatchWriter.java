package io.skep.adapter.history.store;

import io.skep.adapter.history.store.pack.BlockTable;
import io.skep.adapter.history.store.segment.SegmentCatalog;
import io.skep.adapter.history.store.sum.InstanceCounts;
import io.skep.adapter.history.store.sum.ItemSums;
import io.skep.adapter.history.store.value.LargeValues;
import io.skep.adapter.history.store.value.SharedColumn;
import io.skep.adapter.history.store.value.SharedTexts;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableFields;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Writes a [Batch] to SQLite, and updates the counts, sums and value index with it. Statements
/// name only the columns that a row sets, and are cached: a few of them write nearly all rows.
public final class BatchWriter {
  /// The capacity of the statement cache by [Form#weight], a few megabytes of native memory.
  private static final int MOST_WEIGHT = 4_096;

  /// The sizes of multi-row inserts. A statement costs several times as much as a row.
  private static final int[] TOGETHER = {128, 16, 4, 1};

  private static final Table VARIABLES = Table.of(Entity.VARIABLE);
  private static final int NAME = VARIABLES.column(VariableFields.NAME);
  private static final int VALUE = VARIABLES.column(VariableFields.VALUE);

  private final Connection connection;
  private final ValueIndex values;
  private final InstanceCounts counts;
  private final ItemSums sums;
  private final LargeValues large;

  /// What the rows that are being written store in place of their large values.
  private final IdentityHashMap<Row, byte[]> cells = new IdentityHashMap<>();

  /// The index of the column that [#cells] are for, or -1 if the table has no such column.
  private int cellColumn = -1;

  /// The statement cache, with the most recently used entry last.
  private final SequencedMap<Form, PreparedStatement> statements =
      new LinkedHashMap<>(64, 0.75f, true);

  private int weight;

  /// New rows of a table, by the columns that they set.
  private final Map<Long, List<Row>> added = new LinkedHashMap<>();

  /// The shape of a cached statement.
  ///
  /// @param columns a bit mask of the columns
  /// @param shared the columns in which all rows have the same value. Each is bound only once,
  ///   because every parameter costs a native call
  /// @param rows the number of rows
  private record Form(Table table, Action action, long columns, long shared, int rows) {
    /// A statement takes as much memory as a few more of its rows.
    int weight() {
      return rows + 4;
    }
  }

  private enum Action {
    INSERT,
    UPDATE,
    DELETE
  }

  public BatchWriter(Connection connection) throws SQLException {
    this.connection = connection;
    this.values = new ValueIndex(connection);
    this.counts = new InstanceCounts(connection);
    this.sums = new ItemSums(connection);
    this.large = new LargeValues(connection);
  }

  /// Decides how large values are stored.
  public LargeValues largeValues() {
    return large;
  }

  /// Writes all that has changed, within the transaction that is open.
  public void write(Batch batch) throws SQLException {
    if (batch.takePurge()) purge();
    Rollouts rollouts = batch.rollouts();
    if (rollouts != null) WithheldVersions.write(rollouts, connection);
    DefinitionFiles.write(batch.files(), connection);
    sums.around(batch, () -> writeParts(batch));
  }

  private void writeParts(Batch batch) throws SQLException {
    for (Batch.Part part : batch.parts()) {
      if (part.rows.isEmpty()) continue;
      if (part.table == InstanceCounts.INSTANCES)
        counts.around(part.rows, () -> write(part, batch));
      else write(part, batch);
    }
    values.write();
  }

  /// Writes the variables that have changed, within the transaction that is open, and takes them
  /// out of the batch.
  public void writeVariables(Batch batch) throws SQLException {
    if (batch.takePurge()) purge();
    write(batch.part(Entity.VARIABLE), batch);
    values.write();
    batch.clear(Entity.VARIABLE);
  }

  private void write(Batch.Part part, Batch batch) throws SQLException {
    SharedColumn column = SharedColumn.of(part.table);
    cellColumn = column == null ? -1 : column.index();
    if (column == null) writeRows(part, null, batch);
    else large.around(column, part.rows, () -> writeRows(part, column, batch));
    if (!cells.isEmpty()) cells.clear();
    if (part.table == VARIABLES) noteValues(part.rows);
  }

  private void writeRows(Batch.Part part, @Nullable SharedColumn column, Batch batch)
      throws SQLException {
    for (Row row : part.rows) {
      if (column != null && large.isLarge(row, cellColumn)) {
        if (LargeValues.mayBeDifference(column, row)) insertAdded(part.table);
        cells.put(row, large.cell(column, row, batch));
      }
      if (row.isRemoved()) run(new Form(part.table, Action.DELETE, 0, 0, 1), List.of(row));
      else if (row.isNew()) added.computeIfAbsent(row.set(), _ -> new ArrayList<>()).add(row);
      else if (row.set() != 0)
        run(new Form(part.table, Action.UPDATE, row.set(), 0, 1), List.of(row));
    }
    insertAdded(part.table);
  }

  private void insertAdded(Table table) throws SQLException {
    for (var alike : added.entrySet()) insert(table, alike.getKey(), alike.getValue());
    added.clear();
  }

  private void noteValues(List<Row> variables) throws SQLException {
    for (Row row : variables)
      if (!row.isRemoved() && row.text(NAME) != null && row.text(VALUE) != null)
        values.add(row.id(), row.text(NAME), row.text(VALUE));
  }

  private void insert(Table table, long columns, List<Row> rows) throws SQLException {
    // Few rows often have equal values by chance, and each combination needs its own statement.
    long shared = rows.size() < TOGETHER[0] ? 0 : columns;
    // Equal texts of different families have different cells.
    if (!cells.isEmpty()) shared &= ~(1L << cellColumn);
    for (int i = 1; i < rows.size() && shared != 0; i++)
      shared = rows.get(i).sameAs(rows.getFirst(), shared);
    int i = 0;
    for (int size : TOGETHER) {
      var form = new Form(table, Action.INSERT, columns, size == TOGETHER[0] ? shared : 0, size);
      for (; i + size <= rows.size(); i += size) run(form, rows.subList(i, i + size));
    }
  }

  private void purge() throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("DELETE FROM " + ValueIndex.TABLE);
      statement.execute("DELETE FROM " + SharedTexts.TABLE);
      statement.execute("DELETE FROM " + InstanceCounts.TABLE);
      ItemSums.clear(statement);
      SegmentCatalog.clear(statement);
      BlockTable.clear(statement);
      WithheldVersions.clear(statement);
      DefinitionFiles.clear(statement);
      for (Entity entity : Entity.values())
        if (!Table.of(entity).isView()) statement.execute("DELETE FROM " + Table.of(entity).name());
    }
  }

  private PreparedStatement statement(Form form) throws SQLException {
    PreparedStatement statement = statements.get(form);
    if (statement != null) return statement;
    while (weight + form.weight() > MOST_WEIGHT) {
      Map.Entry<Form, PreparedStatement> eldest = statements.pollFirstEntry();
      weight -= eldest.getKey().weight();
      eldest.getValue().close();
    }
    statement = connection.prepareStatement(sql(form));
    statements.put(form, statement);
    weight += form.weight();
    return statement;
  }

  /// In every statement, the row ID is the row's last parameter.
  private static String sql(Form form) {
    String table = form.table.name();
    var names = new ArrayList<String>();
    List<Table.Column> all = form.table.columns();
    for (int i = 0; i < all.size(); i++)
      if ((form.columns & 1L << i) != 0) names.add(all.get(i).name());
    return switch (form.action) {
      case INSERT -> {
        names.add("id");
        yield "INSERT OR REPLACE INTO %s(%s) VALUES %s%s"
            .formatted(
                table,
                String.join(", ", names),
                parameters(form.columns, 0),
                ("," + parameters(form.columns, form.shared)).repeat(form.rows - 1));
      }
      case UPDATE ->
          "UPDATE %s SET %s = ? WHERE id = ?".formatted(table, String.join(" = ?, ", names));
      case DELETE -> "DELETE FROM %s WHERE id = ?".formatted(table);
    };
  }

  /// The placeholders for one new row.
  ///
  /// @param shared columns that reuse the parameter of the statement's first row
  private static String parameters(long columns, long shared) {
    var row = new StringBuilder("(");
    int parameter = 1;
    for (long left = columns; left != 0; left &= left - 1, parameter++)
      row.append((shared & Long.lowestOneBit(left)) == 0 ? "?," : "?" + parameter + ",");
    return row.append("?)").toString();
  }

  private void run(Form form, List<Row> rows) throws SQLException {
    PreparedStatement statement = statement(form);
    Table table = form.table;
    int parameter = 1;
    for (int i = 0; i < rows.size(); i++) {
      Row row = rows.get(i);
      long columns = i == 0 ? form.columns : form.columns & ~form.shared;
      for (long left = columns; left != 0; left &= left - 1) {
        int column = Long.numberOfTrailingZeros(left);
        if (row.isEmpty(column)) statement.setNull(parameter++, Types.NULL);
        else if (column == cellColumn && !cells.isEmpty() && cells.containsKey(row))
          statement.setBytes(parameter++, cells.get(row));
        else if (table.columns().get(column).isText())
          statement.setString(parameter++, row.text(column));
        else statement.setLong(parameter++, row.number(column));
      }
      statement.setLong(parameter++, row.id());
    }
    statement.executeUpdate();
    // A cached statement would otherwise retain its last values.
    statement.clearParameters();
  }
}
