package io.skep.adapter.history.store.sum;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Table;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/// A table that counts the items of an entity in groups, so that statistics need not read them.
/// [ItemSums] keeps it up to date.
///
/// A row has the `place` and the other values that the items of a group share, in columns named as
/// in the items' table, and the number of its `items`, which is above 0. No item of the group has a
/// key below `lowest` or above `highest`. Only the items up to [#summedUpTo] are counted.
///
/// A change of the columns needs a new table name, because existing files keep their table.
///
/// @param progressId the row of the table `progress` that has [#summedUpTo]
/// @param shared fields whose value is the same in a group
/// @param optional fields that all items of a group have or lack; the column is 1 or `NULL`
/// @param times like `optional`, but the column has a lower bound of the values, and the column
///   [#latest] an upper bound. If there are any, a group has the keys of one `block` only, which
///   keeps these bounds close together
/// @param hasOwner whether a group shares the `ownerPlace` and `ownerState` of its items' process
///   instances, and whether these exist (`hasOwner`)
public record SumTable(
    Entity entity,
    int progressId,
    List<Field> shared,
    List<Field> optional,
    List<Field> times,
    boolean hasOwner) {

  public static final SumTable JOBS =
      new SumTable(
          Entity.JOB,
          5,
          List.of(
              JobFields.TYPE,
              JobFields.WORKER,
              JobFields.STATE,
              JobFields.KIND,
              JobFields.HAS_FAILED_WITH_RETRIES_LEFT,
              JobFields.IS_RELEASED,
              JobFields.IS_LEASED),
          List.of(JobFields.ERROR_CODE, JobFields.ERROR_MESSAGE),
          List.of(
              JobFields.CREATION_TIME,
              JobFields.LAST_UPDATE_TIME,
              JobFields.END_TIME,
              JobFields.DEADLINE,
              JobFields.FAILURE_TIME),
          false);

  public static final SumTable ELEMENTS =
      new SumTable(
          Entity.ELEMENT_INSTANCE,
          6,
          List.of(ElementInstanceFields.STATE),
          List.of(),
          List.of(),
          true);

  public static final List<SumTable> ALL = List.of(JOBS, ELEMENTS);

  /// A block has 32,768 keys, which are at most about 10,000 jobs.
  private static final int BLOCK_BITS = 15;

  /// @param value the expression over the item `t` and its process instance `o`
  private record Column(String name, boolean isText, String value) {}

  public String name() {
    return items() + "_sum";
  }

  /// The name of the items' table.
  public String items() {
    return Table.of(entity).name();
  }

  /// The column with the upper bound of one of the [#times].
  public static String latest(Field time) {
    return time.name() + "Max";
  }

  /// The key up to which items are counted, -1 if none are.
  public long summedUpTo(Connection connection) throws SQLException {
    return Statements.number(connection, "SELECT position FROM progress WHERE id = " + progressId);
  }

  /// Finds the groups that have lost their last item. A release that keeps no sums drops this index
  /// when it opens a file, so the index also shows that the sums are valid.
  public String index() {
    return "%1$s_empty ON %1$s(items) WHERE items = 0".formatted(name());
  }

  String create() {
    var columns = new StringJoiner(", ", "CREATE TABLE " + name() + "(", ") WITHOUT ROWID");
    columns.add("block INTEGER, shape TEXT, items INTEGER, lowest INTEGER, highest INTEGER");
    for (Column column : grouping())
      columns.add(column.name + (column.isText ? " TEXT" : " INTEGER"));
    for (Field time : times) columns.add(time.name() + " INTEGER, " + latest(time) + " INTEGER");
    return columns.add("PRIMARY KEY(block, shape)").toString();
  }

  /// The statement that adds items to their groups, or subtracts them.
  ///
  /// @param sign `+` or `-`
  /// @param which a condition of the item `t`
  public String counting(String sign, String which) {
    return counting(sign + "count(*), min(t.id), max(t.id)", ", min(t.%1$s), max(t.%1$s)", which);
  }

  /// The statement that adds items which are known to form a group. Its parameters are their
  /// number, their lowest and highest key, the two bounds of each of the [#times], and the key of
  /// any of them.
  String addingGroup() {
    return counting("?, ?, ?", ", ?, ?", "t.id = ?");
  }

  /// The `block` of the item with this key.
  long blockOf(long key) {
    return times.isEmpty() ? 0 : key >> BLOCK_BITS;
  }

  /// @param counts the values of `items`, `lowest` and `highest`
  /// @param boundsOfTime the values of one time's bounds, with `%1$s` for its name
  private String counting(String counts, String boundsOfTime, String which) {
    List<String> values = grouping().stream().map(Column::value).toList();
    // Sorting by these keys is most of the cost, so all presence flags are packed into one number.
    var shape = new ArrayList<>(values);
    var absent = new StringJoiner(" | ");
    int bit = 0;
    for (Field field : optional) shape.remove(presence(field));
    for (List<Field> fields : List.of(optional, times))
      for (Field field : fields)
        absent.add("((t.%s IS NULL) << %d)".formatted(field.name(), bit++));
    if (bit > 0) shape.add(absent.toString());
    String block = times.isEmpty() ? "0" : "t.id >> " + BLOCK_BITS;
    if (!times.isEmpty()) shape.add(1, block);
    var bounds = new StringBuilder();
    var widening = new StringBuilder(widen("lowest", "highest"));
    for (Field time : times) {
      bounds.append(boundsOfTime.replace("%1$s", time.name()));
      widening.append(widen(time.name(), latest(time)));
    }
    // A primary key takes no NULL, so the shared values are also stored as one text.
    return ("INSERT INTO %1$s SELECT %2$s, json_array(%3$s), %4$s, %5$s%6$s"
            + " FROM %7$s t%8$s WHERE %9$s GROUP BY %3$s"
            + " ON CONFLICT(block, shape) DO UPDATE SET items = items + excluded.items%10$s")
        .formatted(
            name(),
            block,
            String.join(", ", shape),
            counts,
            String.join(", ", values),
            bounds,
            items(),
            hasOwner ? " LEFT JOIN process_instance o ON o.id = t.processInstanceKey" : "",
            which,
            widening);
  }

  private static String widen(String lower, String upper) {
    return ", %1$s = min(%1$s, excluded.%1$s), %2$s = max(%2$s, excluded.%2$s)"
        .formatted(lower, upper);
  }

  private static String presence(Field field) {
    return "nullif(t.%s IS NOT NULL, 0)".formatted(field.name());
  }

  private List<Column> grouping() {
    var columns = new ArrayList<Column>();
    columns.add(new Column(Table.PLACE, false, "t.place"));
    for (Field field : shared)
      columns.add(new Column(field.name(), field.type() == FieldType.TEXT, "t." + field.name()));
    for (Field field : optional) columns.add(new Column(field.name(), false, presence(field)));
    if (hasOwner) {
      columns.add(new Column("hasOwner", false, "o.id IS NOT NULL"));
      columns.add(new Column("ownerPlace", false, "o.place"));
      columns.add(new Column("ownerState", false, "o.state"));
    }
    return columns;
  }
}
