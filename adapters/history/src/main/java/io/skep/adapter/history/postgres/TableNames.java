package io.skep.adapter.history.postgres;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.sql.Sql;
import io.skep.adapter.history.sql.Statements;
import io.skep.domain.view.Entity;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// The names of the archive's tables in one schema. A table that was added after release 0.4 gets a
/// prefix if the schema has a user's object with its name, so that no upgrade stops archiving.
/// PostgreSQL's catalog is the only record of that choice. [SharingConversion] also adds a prefix.
record TableNames(Map<Entity, String> byEntity) {
  /// The tables up to this entity are created with their [PostgresTable#usualName].
  private static final Entity LAST_OF_RELEASE_0_4 = Entity.AUDIT_LOG;

  /// Follows a table's name in its own name and in those of its indexes and partitions.
  private static final String ENDINGS =
      "(_by_.+|_other|_new_key|_shared.*|_(before_)?[0-9]{4}(_[0-9]{2}){3}.*)?$";

  /// Finds Skep's table, whatever the user's privileges are. A user's copy of a table may have any
  /// prefix, but lacks the index of that name.
  private static String ownTableQuery(String usual, String idColumn) {
    return """
      SELECT relname FROM pg_class t
      WHERE relnamespace = quote_ident(current_schema())::regnamespace AND relkind IN ('r', 'p')
        AND 3 = (SELECT count(*) FROM pg_attribute WHERE attrelid = t.oid
          AND attname IN (lower('%2$s'), 'instanceend', 'onpartition'))
        AND (relname = '%1$s' OR relname ~ '^skep[0-9]*_%1$s$' AND EXISTS(SELECT 1 FROM pg_index
          JOIN pg_class i ON i.oid = indexrelid WHERE indrelid = t.oid AND i.relname = t.relname || '_by_id'))
      ORDER BY length(relname) DESC, relname
      """
        .formatted(usual, idColumn);
  }

  /// Reads the names of the existing tables, and chooses those of the missing ones. Call it within
  /// the transaction that creates them.
  static TableNames read(Connection connection) throws SQLException {
    var names = new EnumMap<Entity, String>(Entity.class);
    for (Entity entity : PostgresTable.ENTITIES) names.put(entity, nameOf(connection, entity));
    return new TableNames(names);
  }

  /// These names, with the tables that have been converted for [SharedValues] since they were read.
  TableNames current(Connection connection) throws SQLException {
    var names = new EnumMap<>(byEntity);
    for (Entity entity : SharedValues.ENTITIES)
      if (!isShared(entity)) names.put(entity, nameOf(connection, entity));
    return new TableNames(names);
  }

  /// Whether an entity's table has [SharedValues].
  boolean isShared(Entity entity) {
    return SharedValues.ENTITIES.contains(entity)
        && !of(entity).equals(PostgresTable.usualName(entity));
  }

  private static String nameOf(Connection connection, Entity entity) throws SQLException {
    String usual = PostgresTable.usualName(entity);
    if (SharedValues.ENTITIES.contains(entity))
      return new SharingConversion(connection, entity).table();
    if (entity.compareTo(LAST_OF_RELEASE_0_4) <= 0) return usual;
    var own = new ArrayList<String>();
    String query = ownTableQuery(usual, PostgresTable.id(entity));
    Statements.query(connection, query, row -> own.add(row.getString(1)));
    return own.isEmpty() ? free(connection, usual) : own.getFirst();
  }

  /// The first of `NAME`, `skep_NAME`, `skep2_NAME` and so on that is free for a table with its
  /// indexes and partitions.
  static String free(Connection connection, String usual) throws SQLException {
    String name = usual;
    for (int attempt = 1; isTaken(connection, name); attempt++)
      name = "skep" + (attempt == 1 ? "" : Integer.toString(attempt)) + "_" + usual;
    return name;
  }

  /// Whether a name is one that [#free] can give.
  static boolean isChoiceFor(String usual, String name) {
    return name.matches("(skep[0-9]*_)?" + usual);
  }

  /// Tables share their names with views, sequences, indexes and types.
  private static boolean isTaken(Connection connection, String name) throws SQLException {
    Sql sql = new Sql().add("SELECT name FROM (SELECT relname, relnamespace FROM pg_class");
    sql.add(" UNION ALL SELECT typname, typnamespace FROM pg_type) o(name, space)");
    sql.add(" WHERE space = quote_ident(current_schema())::regnamespace AND name ~ ");
    var found = new ArrayList<String>();
    Statements.query(
        connection, sql.bind("^" + name + ENDINGS), row -> found.add(row.getString(1)));
    return !found.isEmpty();
  }

  /// The table of one of the [PostgresTable#ENTITIES].
  String of(Entity entity) {
    return requireNonNull(byEntity.get(entity));
  }

  /// All tables that are partitioned by time, process instances first.
  List<String> all() {
    return PostgresTable.ENTITIES.stream().map(this::of).toList();
  }
}
