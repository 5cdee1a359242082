package io.skep.adapter.history.store;

import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import io.skep.domain.view.Entity;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/// Writes rows to SQLite, within the open transaction. Statements name only the columns that a row
/// sets, and are cached.
public final class BatchWriter implements AutoCloseable {
  private static final int MOST_STATEMENTS = 64;

  private final Connection connection;

  /// The most recently used entry is last.
  private final SequencedMap<Form, PreparedStatement> statements =
      new LinkedHashMap<>(16, 0.75f, true);

  /// @param columns a bit mask
  private record Form(Table table, Action action, long columns) {}

  private enum Action {
    INSERT,
    UPDATE,
    DELETE
  }

  public BatchWriter(Connection connection) {
    this.connection = connection;
  }

  /// Writes the deployed resources of a batch, which must have no other rows.
  public void write(Batch batch) throws SQLException {
    Rollouts rollouts = batch.rollouts();
    if (rollouts != null) WithheldVersions.write(rollouts, connection);
    DefinitionFiles.write(batch.files(), connection);
    for (Batch.Part part : batch.parts()) for (Row row : part.rows) write(row);
  }

  /// Deletes all deployed resources.
  public static void clear(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      WithheldVersions.clear(statement);
      DefinitionFiles.clear(statement);
      for (Entity entity : Entity.values())
        if (entity.isEverywhere() && !Table.of(entity).isView())
          statement.execute("DELETE FROM " + Table.of(entity).name());
    }
  }

  /// Inserts, updates or deletes a row.
  ///
  /// @param row its texts may also be arrays, which become blobs
  public void write(Row row) throws SQLException {
    Action action = row.isRemoved() ? Action.DELETE : row.isNew() ? Action.INSERT : Action.UPDATE;
    long columns = row.isRemoved() ? 0 : row.set();
    if (action == Action.UPDATE && columns == 0) return;
    PreparedStatement statement = statement(new Form(row.table(), action, columns));
    int parameter = 1;
    for (long left = columns; left != 0; left &= left - 1, parameter++) {
      int column = Long.numberOfTrailingZeros(left);
      if (!row.has(column)) statement.setNull(parameter, Types.NULL);
      else if (!row.table().columns().get(column).isText())
        statement.setLong(parameter, row.number(column));
      else if (row.cell(column) instanceof byte[] blob) statement.setBytes(parameter, blob);
      else statement.setString(parameter, row.text(column));
    }
    statement.setLong(parameter, row.id());
    statement.executeUpdate();
    // A cached statement would otherwise retain its last values.
    statement.clearParameters();
  }

  private PreparedStatement statement(Form form) throws SQLException {
    PreparedStatement statement = statements.get(form);
    if (statement != null) return statement;
    if (statements.size() == MOST_STATEMENTS) statements.pollFirstEntry().getValue().close();
    statement = connection.prepareStatement(sql(form));
    statements.put(form, statement);
    return statement;
  }

  /// In every statement, the row ID is the last parameter.
  private static String sql(Form form) {
    String table = form.table.name();
    var names = new ArrayList<String>();
    List<Table.Column> all = form.table.columns();
    for (int i = 0; i < all.size(); i++)
      if ((form.columns & 1L << i) != 0) names.add(all.get(i).name());
    return switch (form.action) {
      case INSERT -> {
        names.add("id");
        yield "INSERT OR REPLACE INTO %s(%s) VALUES(?%s)"
            .formatted(table, String.join(", ", names), ", ?".repeat(names.size() - 1));
      }
      case UPDATE ->
          "UPDATE %s SET %s = ? WHERE id = ?".formatted(table, String.join(" = ?, ", names));
      case DELETE -> "DELETE FROM %s WHERE id = ?".formatted(table);
    };
  }

  @Override
  public void close() throws SQLException {
    for (PreparedStatement statement : statements.values()) statement.close();
    statements.clear();
  }
}
