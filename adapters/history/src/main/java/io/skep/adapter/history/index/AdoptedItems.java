package io.skep.adapter.history.index;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.ElementDictionary;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.copy.RowTransfer;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.view.BatchOperationFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.value.BatchOperationState;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Indexes rows taken over from a removed partition. They keep their numbers, which contain that
/// partition's id.
record AdoptedItems(Batch batch, ElementDictionary places, StoredItems stored) {
  private static final Entity INSTANCE = Entity.PROCESS_INSTANCE;
  private static final Entity OPERATION = Entity.BATCH_OPERATION;
  private static final int ADOPTED = Table.of(OPERATION).column(Table.ADOPTED);

  void apply(RowTransfer parcel) {
    if (!parcel.entries().isEmpty()) batch.expire(Expiry.ofEntries(parcel.entries()));
    batch.adopt(parcel.losses());
    var numbers = new HashMap<Long, Long>();
    for (RowTransfer.Definition each : parcel.definitions())
      numbers.put(each.number(), places.adopt(each));
    LongUnaryOperator here =
        place ->
            ElementDictionary.within(
                requireNonNull(numbers.get(ElementDictionary.definitionOf(place))), place);
    List<Long> instances =
        parcel.items().stream().map(AdoptedItems::instanceOf).distinct().toList();
    // An instance's own row arrives after its items, so an instance with an end date is complete.
    // Writing it again would duplicate rows in a segment, or truncate a text while one is closed.
    Set<Long> closed = stored.inSegments(instances);
    for (RowTransfer.Item item : parcel.items()) {
      Entity entity = entityOf(item);
      long instance = instanceOf(item);
      if (closed.contains(instance) || (!endsInstance(item) && isStored(instance))) continue;
      if (entity == OPERATION) addPart(item, parcel.origin() + ',');
      else copy(entity, item, here);
    }
  }

  private static Entity entityOf(RowTransfer.Item item) {
    return Entity.valueOf(item.table().toUpperCase(Locale.ROOT));
  }

  /// The key of the process instance with which a row moves, 0 if there is none.
  private static long instanceOf(RowTransfer.Item item) {
    Entity entity = entityOf(item);
    if (entity == INSTANCE) return item.id();
    if (!Table.of(entity).isOfFamilies()) return 0;
    for (RowTransfer.Cell cell : item.cells())
      if (cell.column().equals(ProcessInstanceFields.PROCESS_INSTANCE_KEY.name()))
        return cell.number();
    return 0;
  }

  /// A root's row first arrives without its end date, and must not lose it if that part is resent.
  private static boolean endsInstance(RowTransfer.Item item) {
    return entityOf(item) == INSTANCE
        && item.cells().stream()
            .anyMatch(cell -> cell.column().equals(ProcessInstanceFields.END_DATE.name()));
  }

  private boolean isStored(long instance) {
    return instance != 0 && stored.number(INSTANCE, instance, ProcessInstanceFields.END_DATE) != 0;
  }

  private Row copy(Entity entity, RowTransfer.Item item, LongUnaryOperator here) {
    Table table = Table.of(entity);
    Row row = item.isContinued() ? batch.change(entity, item.id()) : batch.begin(entity, item.id());
    row.markAdopted();
    for (RowTransfer.Cell cell : item.cells()) {
      // Older files may have columns whose field no longer exists.
      if (!table.hasColumn(cell.column())) continue;
      int column = table.column(cell.column());
      if (cell.column().equals(Table.PLACE)) row.set(column, here.applyAsLong(cell.number()));
      else if (cell.column().equals(Table.FLOWS)) row.set(column, flows(cell.text(), here));
      else if (!cell.isText()) row.set(column, cell.number());
      else if (cell.offset() == 0) row.set(column, cell.text());
      else
        row.set(
            column,
            requireNonNull(stored.text(entity, item.id(), column)).substring(0, cell.offset())
                + cell.text());
    }
    return row;
  }

  private static String flows(String there, LongUnaryOperator here) {
    return Stream.of(there.split(",", -1))
        .map(place -> Long.toString(here.applyAsLong(Long.parseLong(place))))
        .collect(Collectors.joining(","));
  }

  /// Merges the removed partition's part of a batch operation with this partition's part, if it has
  /// one. Both parts have ended.
  private void addPart(RowTransfer.Item item, String origin) {
    long key = item.id();
    if (stored.number(OPERATION, key, BatchOperationFields.END_DATE) == 0) {
      copy(OPERATION, item, place -> place).set(ADOPTED, origin);
      return;
    }
    String before = Objects.requireNonNullElse(stored.text(OPERATION, key, ADOPTED), "");
    if (("," + before).contains("," + origin)) return;
    Row row = batch.change(OPERATION, key).set(ADOPTED, before + origin);
    for (RowTransfer.Cell cell : item.cells()) {
      if (cell.isText() || !Table.of(OPERATION).hasColumn(cell.column())) continue;
      int column = Table.of(OPERATION).column(cell.column());
      row.set(column, together(cell, stored.number(OPERATION, key, column)));
    }
  }

  private static long together(RowTransfer.Cell there, long here) {
    return switch (there.column()) {
      case "operationsTotalCount", "operationsFailedCount", "operationsCompletedCount" ->
          here + there.number();
      case "startDate" -> here == 0 ? there.number() : Math.min(here, there.number());
      case "endDate" -> Math.max(here, there.number());
      case "state" ->
          there.number() == BatchOperationState.CANCELED.number() ? there.number() : here;
      default -> here;
    };
  }
}
