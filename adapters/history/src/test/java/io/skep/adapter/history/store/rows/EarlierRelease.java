package io.skep.adapter.history.store.rows;

import io.skep.adapter.history.search.RowOracle;
import io.skep.adapter.history.sql.Sql;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.Schema;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.copy.DatabaseSnapshot;
import io.skep.adapter.history.store.segment.SegmentFiles;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32C;

/// Creates the files of releases up to 0.5, which have their items as rows.
public final class EarlierRelease {
  private EarlierRelease() {}

  /// Gives a live file all tables, including those for rows.
  public static void createTables(Connection live) throws SQLException {
    Schema.prepare(live);
    RowSchema.create(live);
  }

  /// Copies a history as a broker of such a release gets it.
  public static Database copy(Database from, Path file) throws SQLException, IOException {
    try (var snapshot = new DatabaseSnapshot(from)) {
      snapshot.writeTo(file);
    }
    var copy = new Database(file);
    downgrade(copy);
    return copy;
  }

  /// Turns the runs of a closed history into rows.
  public static void downgrade(Database database) throws SQLException, IOException {
    try (Connection live = database.openForInspecting()) {
      dropChecksums(live);
    }
    Set<String> used = RowExport.apply(database, database.segments()).keySet();
    database.segments().reset();
    for (String name : database.segments().names())
      if (!used.contains(name)) Files.delete(database.segments().path(name));
  }

  /// Removes what releases up to 0.6 neither create nor update.
  public static void dropChecksums(Connection live) throws SQLException {
    Statements.execute(live, "DROP TABLE IF EXISTS table_checksum");
  }

  /// Moves the rows of the families whose roots ended before a time into a segment.
  ///
  /// @param movedUpTo the families with higher keys are also still in the live file, as after a
  ///   crash
  /// @return the name of its file
  public static String closeSegment(Database database, long number, long beforeMs, long movedUpTo)
      throws SQLException, IOException {
    String root = "ifnull(p.rootProcessInstanceKey, p.id)";
    String members =
        "SELECT id FROM process_instance p WHERE (SELECT endDate FROM process_instance r WHERE r.id = %s) < %d"
            .formatted(root, beforeMs);
    database.segments().createDirectory();
    Path file = database.segments().path("segment");
    try (Connection live = database.openForWriting()) {
      Statements.update(live, new Sql().add("VACUUM INTO ").bind(file.toString()));
      List<Long> all = Statements.numbers(live, members);
      List<Long> moved = Statements.numbers(live, members + " AND " + root + " <= " + movedUpTo);
      delete(live, "IN", moved);
      String ranges;
      try (Connection segment = new Database(file).openForBuilding()) {
        delete(segment, "NOT IN", all);
        for (Table table : Table.OF_RUNS)
          if (!table.isOfFamilies()) Statements.execute(segment, "DELETE FROM " + table);
        ranges = ranges(segment);
        Statements.execute(segment, "VACUUM");
      }
      var checksum = new CRC32C();
      checksum.update(Files.readAllBytes(file));
      String name = SegmentFiles.name(number, all.size(), (int) checksum.getValue());
      Sql insert =
          new Sql()
              .add(
                  "INSERT INTO segment(number, beforeMs, bytes, instances, visible, movedUpTo, file, ranges) VALUES(");
      for (long value :
          List.of(
              number,
              beforeMs,
              Files.size(file),
              (long) all.size(),
              (long) moved.size(),
              movedUpTo)) insert.add(value).add(", ");
      Statements.update(live, insert.bind(name).add(", ").bind(ranges).add(")"));
      database.segments().publish(file, name);
      return name;
    }
  }

  private static void delete(Connection file, String operator, List<Long> instances)
      throws SQLException {
    String keys = " " + operator + " (SELECT value FROM json_each('" + instances + "'))";
    for (Table table : Table.OF_FAMILIES)
      Statements.execute(
          file,
          "DELETE FROM "
              + table
              + " WHERE "
              + (table.isOfInstances() ? "ifnull(processInstanceKey, 0)" : "id")
              + keys);
  }

  /// The stored ranges of the row IDs, and of the keys and dates that have a column.
  private static String ranges(Connection segment) throws SQLException {
    var _ = new RowOracle(segment);
    var text = new StringBuilder();
    for (Entity entity : Entity.values()) {
      Table table = Table.of(entity);
      var columns = new ArrayList<>(List.of("id"));
      for (Field field : entity.fields())
        if ((field.type() == FieldType.KEY || field.type() == FieldType.DATE)
            && RowOracle.value(entity, field).equals("t." + field)) columns.add(field.name());
      for (String column : table.isOfFamilies() ? columns : List.<String>of()) {
        Statements.query(
            segment,
            "SELECT ifnull(min(%1$s), %2$d), ifnull(max(%1$s), %3$d), count(%1$s) < count(*) FROM %4$s HAVING count(*) > 0"
                .formatted(column, Long.MAX_VALUE, Long.MIN_VALUE, table),
            row ->
                text.append(
                    "%s.%s %d %d %b 0\n"
                        .formatted(
                            table, column, row.getLong(1), row.getLong(2), row.getBoolean(3))));
      }
    }
    return text.toString();
  }
}
