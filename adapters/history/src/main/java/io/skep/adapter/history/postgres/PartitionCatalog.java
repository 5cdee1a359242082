package io.skep.adapter.history.postgres;

import io.skep.adapter.history.sql.Sql;
import io.skep.adapter.history.sql.Statements;
import io.skep.domain.view.Entity;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads from PostgreSQL's catalog how the archive's tables are partitioned, and who uses them.
record PartitionCatalog(Connection connection, TableNames tables) {
  static final String INSTANCES = PostgresTable.usualName(Entity.PROCESS_INSTANCE);

  private static final Pattern BOUNDS =
      Pattern.compile("FOR VALUES FROM \\('?(-?\\d+|MINVALUE)'?\\) TO \\('?(-?\\d+|MAXVALUE)'?\\)");

  /// The name of a table's default partition, for rows outside all ranges. This name also
  /// distinguishes Skep's partitioning from a user's.
  static String otherOf(String table) {
    return table + "_other";
  }

  /// The ranges of a table, oldest first; `null` unless Skep has partitioned it.
  @Nullable List<TimeRange> ranges(String table) throws SQLException {
    Sql sql = new Sql().add("SELECT c.relname, pg_get_expr(c.relpartbound, 0) FROM pg_inherits i");
    sql.add(" JOIN pg_class c ON c.oid = i.inhrelid WHERE c.relispartition");
    sql.add(" AND i.inhparent = to_regclass(quote_ident(current_schema()) || '." + table + "')");
    var names = new ArrayList<String>();
    var ranges = new ArrayList<TimeRange>();
    Statements.query(
        connection,
        sql,
        row -> {
          names.add(row.getString(1));
          Matcher bounds = BOUNDS.matcher(String.valueOf(row.getString(2)));
          if (bounds.matches())
            ranges.add(new TimeRange(time(bounds.group(1)), time(bounds.group(2))));
        });
    ranges.sort(Comparator.comparingLong(TimeRange::fromMs));
    return names.contains(otherOf(table)) ? ranges : null;
  }

  private static long time(String bound) {
    return switch (bound) {
      case "MINVALUE" -> Long.MIN_VALUE;
      case "MAXVALUE" -> Long.MAX_VALUE;
      default -> Long.parseLong(bound);
    };
  }

  /// The partitioned tables. An earlier release converts only the tables that it knows.
  List<String> partitioned() throws SQLException {
    List<String> found = texts("SELECT relname FROM t WHERE relkind = 'p'");
    return tables.all().stream().filter(found::contains).toList();
  }

  /// The tables that have their partition for a range. A user may have detached some, and an
  /// earlier release adds none to the tables that it does not know.
  List<String> tablesWith(TimeRange range) throws SQLException {
    List<String> found =
        texts(
            "SELECT t.relname FROM t JOIN pg_inherits i ON i.inhparent = t.oid JOIN pg_class c"
                + " ON c.oid = i.inhrelid AND c.relname = t.relname || '%s'"
                    .formatted(range.partitionOf("")));
    return tables.all().stream().filter(found::contains).toList();
  }

  /// The total size of the tables without indexes, in bytes. Missing tables count as 0.
  long bytes(List<String> names) throws SQLException {
    return Statements.number(
        connection,
        "SELECT sum(pg_table_size(to_regclass(name))) FROM unnest('{%s}'::text[]) name"
            .formatted(String.join(",", names)));
  }

  /// Whether the database user owns all tables, and may create more.
  boolean mayChangeTables() throws SQLException {
    return texts(
            "SELECT relname FROM t WHERE NOT pg_has_role(relowner, 'USAGE')"
                + " OR NOT has_schema_privilege(relnamespace, 'CREATE')")
        .isEmpty();
  }

  /// The publications of any of the tables or their partitions.
  List<String> publications() throws SQLException {
    return texts(
        """
        SELECT DISTINCT p.pubname FROM pg_publication_tables p JOIN pg_class c ON c.relname = p.tablename
        JOIN t ON t.oid = coalesce(pg_partition_root(c.oid)::oid, c.oid)
        WHERE p.schemaname = current_schema() ORDER BY 1
        """);
  }

  /// Whether a publication would automatically include new tables.
  boolean publishesNewTables() throws SQLException {
    return Statements.number(
            connection,
            """
            SELECT 1 FROM pg_publication WHERE puballtables UNION ALL
            SELECT 1 FROM pg_depend d JOIN pg_namespace n ON n.oid = d.refobjid
            WHERE d.classid = to_regclass('pg_publication_namespace') AND n.nspname = current_schema()
            """)
        > 0;
  }

  /// Whether subscribers, triggers or foreign keys need to see each deleted row.
  boolean areDeletionsWatched() throws SQLException {
    return !publications().isEmpty()
        || !texts("SELECT tgname FROM pg_trigger JOIN t ON t.oid = tgrelid").isEmpty();
  }

  /// Returns the first column of a query, in which `t` contains the tables' rows in `pg_class`.
  List<String> texts(String query) throws SQLException {
    var texts = new ArrayList<String>();
    String prefix =
        "WITH t AS (SELECT * FROM pg_class WHERE oid = ANY('{%s}'::regclass[])) "
            .formatted(String.join(",", tables.all()));
    Statements.query(connection, prefix + query, row -> texts.add(row.getString(1)));
    return texts;
  }
}
