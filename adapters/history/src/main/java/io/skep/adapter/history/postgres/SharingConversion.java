package io.skep.adapter.history.postgres;

import io.skep.adapter.history.sql.Statements;
import io.skep.domain.view.Entity;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Prepares a partitioned table for [SharedValues], within the open transaction. The table gets a
/// prefix, and a view with its name and grants shows the whole values. No row is read or written.
record SharingConversion(Connection connection, Entity entity) {
  private static final Logger LOG = LoggerFactory.getLogger(SharingConversion.class);

  /// Finds user objects that would see only the prefix of a value, or that the view would bypass.
  private static String obstacles(String table) {
    return """
      , c AS (SELECT c.* FROM pg_partition_tree('%1$s') JOIN pg_class c ON c.oid = relid)
      SELECT relname || ' has row security' FROM c WHERE relrowsecurity
      UNION SELECT relname || ' has grants on columns' FROM c JOIN pg_attribute ON attrelid = c.oid WHERE attacl <> '{}'
      UNION SELECT replace(pg_describe_object(classid, objid, 0), 'rule _RETURN on ', '') || ' depends on ' || c.relname
      FROM c JOIN pg_depend ON (refclassid, refobjid) IN (('pg_class'::regclass, c.oid), ('pg_type'::regclass, c.reltype))
        LEFT JOIN pg_attribute ON attrelid = c.oid AND attnum = refobjsubid
      WHERE deptype <> 'i' AND (attname = 'value' OR classid = ANY('{pg_rewrite,pg_trigger,pg_proc}'::regclass[]))
        AND NOT EXISTS(SELECT 1 FROM pg_class i WHERE classid = 'pg_class'::regclass
          AND i.oid = pg_partition_root(objid) AND i.relname ~ '^(skep[0-9]*_)?%1$s_by_value$')
      ORDER BY 1 LIMIT 10
      """
        .formatted(table);
  }

  private static String additions(String table) {
    return """
      ALTER TABLE %1$s ADD COLUMN valueHash text COLLATE "C";
      CREATE TABLE %1$s_shared(valueHash text COLLATE "C" PRIMARY KEY, value text COLLATE "C" NOT NULL);
      CREATE TABLE %1$s_shared_use(valueHash text COLLATE "C", processInstanceKey bigint,
        instanceEnd bigint NOT NULL, PRIMARY KEY (valueHash, processInstanceKey));
      CREATE INDEX ON %1$s_shared_use(processInstanceKey);
      CREATE INDEX ON %1$s_shared_use(instanceEnd)
      """
        .formatted(table);
  }

  /// The name of the converted table, or the usual name if it is not converted.
  String table() throws SQLException {
    String query =
        """
        SELECT t.relname FROM pg_class t JOIN pg_class u USING (relnamespace)
        WHERE relnamespace = quote_ident(current_schema())::regnamespace
          AND t.relname ~ '^skep[0-9]*_%s$' AND u.relname = t.relname || '_shared_use'
        """
            .formatted(usual());
    var found = new ArrayList<String>();
    Statements.query(connection, query, row -> found.add(row.getString(1)));
    return found.isEmpty() ? usual() : found.getFirst();
  }

  private String usual() {
    return PostgresTable.usualName(entity);
  }

  /// Converts the table, unless it is converted or not partitioned. Call it with the schema lock.
  ///
  /// @throws SQLException if the table is in use, or if a user's objects prevent the conversion
  void run(TableNames tables) throws SQLException {
    var catalog = new PartitionCatalog(connection, tables);
    // A view would prevent TableConversion.
    if (tables.isShared(entity) || catalog.ranges(usual()) == null) return;
    String own =
        "SELECT relname FROM pg_partition_tree('%1$s') JOIN pg_class ON oid = relid WHERE relname ~ '^%1$s(_|$)'"
            .formatted(usual());
    var changes = new TableChanges(connection);
    check(catalog);
    changes.lock(tables, catalog.texts(own));
    check(catalog);
    String table = TableNames.free(connection, usual());
    for (String name : catalog.texts(own))
      changes.execute(
          "ALTER TABLE %s RENAME TO %s".formatted(name, table + name.substring(usual().length())));
    changes.execute(additions(table));
    createView(table);
    for (String added : List.of(usual(), table + "_shared", table + "_shared_use"))
      changes.copyRights(table, added);
    LOG.info(
        "Replacing the table {} in PostgreSQL by a view of {}, which stores large values once",
        usual(),
        table);
  }

  private void check(PartitionCatalog catalog) throws SQLException {
    var found = new ArrayList<String>();
    if (!catalog.mayChangeTables()) found.add(TableConversion.NOT_OWNER);
    for (String name : catalog.publications())
      found.add("the publication " + name + " has tables of the archive");
    found.addAll(catalog.texts(obstacles(usual())));
    if (!found.isEmpty()) throw TablePartitions.refusal(String.join("; ", found));
  }

  /// Creates the view, or appends the columns that the table has got since.
  void createView(String table) throws SQLException {
    var columns = new StringJoiner(", ");
    Statements.query(
        connection,
        ("SELECT quote_ident(attname) FROM pg_attribute WHERE attrelid = '%s'::regclass"
                + " AND attnum > 0 AND NOT attisdropped AND attname <> 'valuehash' ORDER BY attnum")
            .formatted(table),
        row -> {
          String name = row.getString(1);
          columns.add(
              name.equals(SharedValues.VALUE)
                  ? SharedValues.whole(table, "t") + " AS value"
                  : name);
        });
    Statements.execute(
        connection,
        "CREATE OR REPLACE VIEW %s AS SELECT %s FROM %s t".formatted(usual(), columns, table));
  }
}
