package io.skep.adapter.history.store.run;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.pack.Layout;
import io.skep.adapter.history.store.value.FormerValues;
import io.skep.domain.view.Entity;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongArrayList;

/// Turns the rows of a [Batch] into a run in memory, which searches can read. A changed item is
/// completed from its stored version, and replaces that. Only the writer thread uses it.
public final class BatchSealer {
  private static final int PLACE = Layout.INSTANCES.placeColumn();

  private final Batch batch;
  private final RunStore store;
  private final FormerValues formerValues = new FormerValues();

  public BatchSealer(Batch batch, RunStore store) {
    this.batch = batch;
    this.store = store;
  }

  /// Takes the rows of all [Table#OF_RUNS] out of the batch.
  ///
  /// @param whenFull called whenever the batch has grown by itself, and may call [#sealRows]
  public void seal(Statements.Work whenFull) throws SQLException {
    var changedOwners = new LongArrayList();
    for (Row row : batch.part(Entity.PROCESS_INSTANCE).rows)
      if (row.isNew() || row.isRemoved() || row.isSet(Layout.STATE) || row.isSet(PLACE))
        changedOwners.addLong(row.id());
    // Element instances are written again with their new owner, see RunItem#owner.
    for (int i = 0; i < changedOwners.size(); i++) {
      var elements = new LongArrayList();
      store
          .items()
          .ofInstance(
              Entity.ELEMENT_INSTANCE,
              changedOwners.getLong(i),
              element -> elements.add(element.id()));
      for (int j = 0; j < elements.size(); j++) {
        batch.change(Entity.ELEMENT_INSTANCE, elements.getLong(j));
        whenFull.run();
      }
    }
    sealRows();
  }

  /// Like [#seal], for rows that change no process instance with stored element instances.
  public void sealRows() {
    if (Table.OF_RUNS.stream().allMatch(table -> batch.part(table.entity()).rows.isEmpty())) return;
    var out = new ByteArrayOutputStream();
    var owners = new Long2LongHashMap(-1);
    try (var writer = new RunWriter(out)) {
      // Process instances come first.
      for (Table table : Table.OF_RUNS) {
        List<Row> rows = replacing(table);
        if (table.entity() == Entity.VARIABLE_VALUE) formerValues.encode(rows, store.items());
        for (Row row : rows) {
          if (table.equals(Layout.INSTANCES)) owners.put(row.id(), RunItem.ownerFor(row));
          writer.add(
              row,
              table.entity() == Entity.ELEMENT_INSTANCE ? owner(row.instanceKey(), owners) : 0);
        }
        batch.clear(table.entity());
      }
      if (writer.rows() == 0) return;
      writer.finish();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    store.add(Run.inMemory(out.toByteArray()));
  }

  private long owner(long key, Long2LongHashMap known) {
    long owner = known.get(key);
    if (owner < 0) {
      owner = RunItem.ownerFor(store.items().find(Entity.PROCESS_INSTANCE, key));
      known.put(key, owner);
    }
    return owner;
  }

  /// Returns the complete rows of a table in the order of their IDs, and removes their stored
  /// versions. A new row has one if a backfill or an adoption repeats it.
  private List<Row> replacing(Table table) {
    List<Row> changes = batch.part(table.entity()).rows;
    var rows = new ArrayList<Row>(changes.size());
    for (Row change : changes) {
      Item stored = store.items().find(table.entity(), change.id());
      if (!change.isRemoved() && change.isNew()) rows.add(change);
      else if (!change.isRemoved() && stored != null) rows.add(Row.copyOf(stored).apply(change));
      if (stored != null) store.remove(stored);
    }
    rows.sort(Comparator.comparingLong(Row::id));
    return rows;
  }
}
