package io.skep.adapter.history.store;

import static java.util.Objects.requireNonNull;

import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Describes how the items of an [Entity] are stored: one row per item, and one column per field
/// that is not derived from elsewhere, see [FieldSource]. Deployed resources are rows of the live
/// SQLite file, and all other items are in runs and blocks.
///
/// Each row has a numeric ID, which is the item's key if that is a number. A new field becomes a
/// new column, which is empty in existing items.
public final class Table {
  /// The column that refers to [ElementDictionary].
  public static final String PLACE = "place";

  /// The column of process instances with the flows that they have taken: their places, distinct
  /// and comma-separated. Separate rows for flows would be a quarter of all rows.
  public static final String FLOWS = "flows";

  /// The column of batch operations with the removed partitions whose parts are added to this one:
  /// their [RowTransfer#origin]s, each followed by a comma.
  public static final String ADOPTED = "adopted";

  /// The column of process definitions with the hash of their file in [DefinitionFiles]. It is
  /// empty if the row has the file itself.
  public static final String FILE_HASH = "fileHash";

  private static final Map<Entity, Table> ALL = all();

  /// The tables whose items are in runs. Process instances come first.
  public static final List<Table> OF_RUNS =
      ALL.values().stream().filter(each -> !each.isView() && !each.entity.isEverywhere()).toList();

  /// Those of them whose items are packed, expire and move together with their process instance.
  public static final List<Table> OF_FAMILIES =
      OF_RUNS.stream().filter(Table::isOfFamilies).toList();

  private final Entity entity;
  private final String name;
  private final List<Column> columns = new ArrayList<>();

  /// The column of each field by the field's index, -1 where it has none.
  private final int[] columnOfField;

  private final int placeColumn;
  private final int instanceColumn;

  /// A column of a table.
  ///
  /// @param isText whether it holds texts; otherwise it holds integers
  public record Column(String name, boolean isText) {}

  private Table(Entity entity) {
    this.entity = entity;
    this.name = entity.name().toLowerCase(Locale.ROOT);
    placeColumn = FieldSource.hasPlace(entity) ? 0 : -1;
    if (placeColumn == 0) columns.add(new Column(PLACE, false));
    if (entity == Entity.PROCESS_INSTANCE) columns.add(new Column(FLOWS, true));
    if (entity == Entity.BATCH_OPERATION) columns.add(new Column(ADOPTED, true));
    if (entity == Entity.PROCESS_DEFINITION) columns.add(new Column(FILE_HASH, true));
    columnOfField = new int[entity.fields().size()];
    for (Field field : entity.fields()) {
      boolean isOwn = FieldSource.isOwnColumn(entity, field);
      columnOfField[field.index()] = isOwn ? columns.size() : -1;
      if (isOwn) columns.add(new Column(field.name(), isText(field.type())));
    }
    Field instance = entity.processInstanceField();
    instanceColumn = instance == null ? -1 : columnOfField[instance.index()];
  }

  private static Map<Entity, Table> all() {
    var all = new EnumMap<Entity, Table>(Entity.class);
    for (Entity entity : Entity.values()) all.put(entity, new Table(entity));
    return all;
  }

  private static boolean isText(FieldType type) {
    return switch (type) {
      case TEXT, TEXTS, JSON -> true;
      case CHOICE, KEY, INTEGER, DATE, BOOLEAN -> false;
    };
  }

  public static Table of(Entity entity) {
    return requireNonNull(ALL.get(entity));
  }

  public Entity entity() {
    return entity;
  }

  public String name() {
    return name;
  }

  /// Whether this is a view of other tables, which is never written.
  public boolean isView() {
    return entity == Entity.DEPLOYED_FILE
        || entity == Entity.TASK
        || entity == Entity.WAIT_STATE
        || entity == Entity.SEQUENCE_FLOW;
  }

  public List<Column> columns() {
    return columns;
  }

  /// The column with the key of the item's process instance, -1 if there is none.
  public int instanceColumn() {
    return instanceColumn;
  }

  /// Whether its rows belong to process instances, and are of no use without them.
  public boolean isOfInstances() {
    return instanceColumn >= 0 && entity != Entity.AUDIT_LOG && !isView();
  }

  /// Whether its items are always in the same place as their process instance. That holds for the
  /// [#OF_FAMILIES], and for the views of them.
  public boolean isOfFamilies() {
    return entity == Entity.PROCESS_INSTANCE
        || (instanceColumn >= 0
            && entity != Entity.AUDIT_LOG
            && entity != Entity.BATCH_OPERATION_ITEM);
  }

  public boolean hasColumn(String name) {
    return columns.stream().anyMatch(column -> column.name().equals(name));
  }

  /// The index of a field's column in a [Row].
  ///
  /// @throws IllegalArgumentException if the field belongs to another entity, or has no column
  public int column(Field field) {
    if (entity.has(field) && columnOfField[field.index()] >= 0) return columnOfField[field.index()];
    throw new IllegalArgumentException(
        "Expected a field with a column in %s, but it is '%s'".formatted(name, field));
  }

  /// The index of the column [#PLACE] in a [Row].
  ///
  /// @throws IllegalStateException if the entity's items belong to no element
  public int placeColumn() {
    if (placeColumn >= 0) return placeColumn;
    throw new IllegalStateException("Expected %s to have places, but it has none".formatted(name));
  }

  /// The index of a column in a [Row].
  ///
  /// @throws IllegalArgumentException if there is no column with this name
  public int column(String name) {
    for (int i = 0; i < columns.size(); i++) if (columns.get(i).name().equals(name)) return i;
    throw new IllegalArgumentException(
        "Expected a column of %s, but it is '%s'".formatted(this.name, name));
  }

  @Override
  public String toString() {
    return name;
  }
}
