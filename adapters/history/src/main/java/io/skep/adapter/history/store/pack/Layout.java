package io.skep.adapter.history.store.pack;

import io.skep.adapter.history.store.Table;
import io.skep.domain.view.Entity;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.agrona.collections.Int2IntHashMap;
import org.jspecify.annotations.Nullable;

/// How the columns of a table are treated in blocks and runs. Sets of columns are bit masks.
///
/// Blocks name tables and columns by the hash of their names, so a later release can add columns.
public final class Layout {
  /// The tables that blocks contain. Ended instances have no timers and event subscriptions.
  public static final List<Table> TABLES =
      Table.OF_FAMILIES.stream()
          .filter(
              table ->
                  table.entity() != Entity.TIMER && table.entity() != Entity.EVENT_SUBSCRIPTION)
          .toList();

  public static final Table INSTANCES = Table.of(Entity.PROCESS_INSTANCE);
  public static final int ROOT = INSTANCES.column(ProcessInstanceFields.ROOT_PROCESS_INSTANCE_KEY);
  public static final int STATE = INSTANCES.column(ProcessInstanceFields.STATE);
  public static final int END = INSTANCES.column(ProcessInstanceFields.END_DATE);

  /// The entities whose row IDs are keys, and so lie close to the keys of their instances.
  private static final Set<Entity> KEYED =
      EnumSet.of(
          Entity.PROCESS_INSTANCE,
          Entity.ELEMENT_INSTANCE,
          Entity.VARIABLE,
          Entity.INCIDENT,
          Entity.JOB,
          Entity.USER_TASK,
          Entity.TASK,
          Entity.MESSAGE_SUBSCRIPTION);

  private static final List<Layout> ALL = Stream.of(Entity.values()).map(Layout::new).toList();

  final Table table;
  final long texts;

  /// The keys, except that of the process instance.
  final long keys;

  /// The columns in which the items of a [Group] have the same value.
  final long grouping;

  private final Int2IntHashMap columnsByHash = new Int2IntHashMap(-1);

  private Layout(Entity entity) {
    table = Table.of(entity);

    long ofTexts = 0;
    for (int i = 0; i < table.columns().size(); i++) {
      if (table.columns().get(i).isText()) ofTexts |= 1L << i;
      if (columnsByHash.put(hash(i), i) >= 0)
        throw new IllegalStateException(
            "Expected the columns of %s to have different hashes".formatted(table));
    }
    texts = ofTexts;
    keys =
        columns(
            field -> field.type() == FieldType.KEY && !field.equals(entity.processInstanceField()));
    grouping =
        (table.hasColumn(Table.PLACE) ? 1L << table.placeColumn() : 0)
            | columns(Layout::isGrouping);
  }

  private static boolean isGrouping(Field field) {
    return field.type() == FieldType.CHOICE
        || field.type() == FieldType.BOOLEAN
        || field.equals(JobFields.TYPE)
        || field.equals(JobFields.WORKER);
  }

  private long columns(Predicate<Field> which) {
    long columns = 0;
    for (Field field : table.entity().fields())
      if (table.hasColumn(field.name()) && which.test(field)) columns |= 1L << table.column(field);
    return columns;
  }

  @SuppressWarnings("EnumOrdinal") // It indexes a list in memory.
  public static Layout of(Table table) {
    return ALL.get(table.entity().ordinal());
  }

  /// Whether the range of keys that is stored with a block covers an entity's row IDs.
  public static boolean isKeyed(Entity entity) {
    return KEYED.contains(entity);
  }

  /// The table of runs whose name has a hash, `null` if this release has none.
  public static @Nullable Table tableOf(long hash) {
    for (Table table : Table.OF_RUNS) if (table.name().hashCode() == hash) return table;
    return null;
  }

  public boolean isText(int column) {
    return (texts & 1L << column) != 0;
  }

  /// Whether a column has keys, including those of process instances.
  public boolean isKey(int column) {
    return (keys & 1L << column) != 0 || column == table.instanceColumn();
  }

  /// Whether the items of a [Group] have the same value in a column.
  public boolean isGrouping(int column) {
    return (grouping & 1L << column) != 0;
  }

  int hash(int column) {
    return table.columns().get(column).name().hashCode();
  }

  /// The column with a hash, -1 if this release has none.
  public int column(long hash) {
    return columnsByHash.get((int) hash);
  }
}
