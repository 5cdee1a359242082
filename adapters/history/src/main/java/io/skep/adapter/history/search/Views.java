package io.skep.adapter.history.search;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.pack.Group;
import io.skep.adapter.history.store.pack.Layout;
import io.skep.domain.view.Entity;
import io.skep.domain.view.SequenceFlowFields;
import io.skep.domain.view.field.Condition;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The entities whose items are not stored, but derived from others: tasks, taken sequence flows
/// and wait states. Any other entity is its own source.
final class Views {
  private static final Table FLOWS = Table.of(Entity.SEQUENCE_FLOW);
  private static final int FLOW_LIST = Layout.INSTANCES.column(Table.FLOWS);
  private static final Map<Entity, List<Source>> SOURCES = sources();

  /// Stored items from which those of an entity are derived.
  ///
  /// @param filter selects them. It must hold for all items of a group, or for none
  /// @param columns for each column of the entity, the stored column with the same value, or -1
  /// @param constants the columns that have the same value for all items
  /// @param isOneToOne whether each selected item gives exactly one
  record Source(
      Entity stored,
      Condition filter,
      List<Integer> columns,
      @Nullable Row constants,
      boolean isOneToOne,
      Derivation derivation) {}

  /// Passes on the items that a selected stored item gives.
  @FunctionalInterface
  interface Derivation {
    void derive(Source source, Item stored, ItemContext context, Consumer<Item> items);
  }

  /// An item with the columns of a stored one, and further ones.
  record Derived(Source source, Item stored, Row rest) implements Item {
    private int storedColumn(int column) {
      return source.columns.get(column);
    }

    @Override
    public Table table() {
      return rest.table();
    }

    @Override
    public long id() {
      return stored.id();
    }

    @Override
    public long present() {
      long present = 0;
      for (int column = 0; column < source.columns.size(); column++)
        if (has(column)) present |= 1L << column;
      return present;
    }

    @Override
    public boolean has(int column) {
      return storedColumn(column) < 0 ? rest.has(column) : stored.has(storedColumn(column));
    }

    @Override
    public long number(int column) {
      return storedColumn(column) < 0 ? rest.number(column) : stored.number(storedColumn(column));
    }

    @Override
    public @Nullable Object cell(int column) {
      return storedColumn(column) < 0 ? rest.cell(column) : stored.cell(storedColumn(column));
    }
  }

  private Views() {}

  private static Map<Entity, List<Source>> sources() {
    var all = new EnumMap<Entity, List<Source>>(Entity.class);
    for (Table table : Table.OF_RUNS)
      all.put(
          table.entity(),
          List.of(
              new Source(
                  table.entity(),
                  Condition.ALWAYS,
                  List.of(),
                  null,
                  true,
                  (_, item, _, items) -> items.accept(item))));
    all.put(Entity.TASK, TaskView.sources());
    all.put(Entity.WAIT_STATE, WaitStateView.sources());

    all.put(
        Entity.SEQUENCE_FLOW,
        List.of(
            new Source(
                Entity.PROCESS_INSTANCE,
                Condition.ALWAYS,
                List.of(),
                null,
                false,
                (_, instance, _, items) -> flows(instance, items))));
    return all;
  }

  static List<Source> sources(Entity entity) {
    return requireNonNull(SOURCES.get(entity));
  }

  /// Maps the columns of a view to the stored ones with the same names.
  ///
  /// @param renamed gives the stored name of a column, or an empty one if the column is not stored
  static List<Integer> columns(Entity view, Entity stored, UnaryOperator<String> renamed) {
    Table table = Table.of(stored);
    return Table.of(view).columns().stream()
        .map(column -> renamed.apply(column.name()))
        .map(name -> table.hasColumn(name) ? table.column(name) : -1)
        .toList();
  }

  /// The IDs of an instance's flows count up from its key.
  private static void flows(Item instance, Consumer<Item> items) {
    String places = instance.text(FLOW_LIST);
    if (places == null) return;
    long id = instance.id();
    for (String place : places.split(",", -1))
      items.accept(
          Row.of(FLOWS, id++)
              .setPlace(Long.parseLong(place))
              .set(SequenceFlowFields.PROCESS_INSTANCE_KEY, instance.id()));
  }

  /// What a group of stored items shows of a column of a view.
  ///
  /// @param ofStored the same for a slot of the group
  /// @param ofNumber gives the value of a stored number
  static Known known(
      Entity view,
      int column,
      Group group,
      IntFunction<Known> ofStored,
      LongFunction<Object> ofNumber) {
    // A flow has only its place and its instance.
    if (view == Entity.SEQUENCE_FLOW) return ofStored.apply(Group.ID);
    for (Source source : sources(view)) {
      if (source.stored != group.table().entity()) continue;
      if (source.columns.get(column) >= 0) return ofStored.apply(source.columns.get(column));
      if (source.constants != null && source.constants.has(column))
        return new Known.Exactly(ofNumber.apply(source.constants.number(column)));
    }
    return Known.ANY;
  }
}
