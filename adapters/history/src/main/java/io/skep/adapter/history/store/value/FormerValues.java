package io.skep.adapter.history.store.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Items;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.run.LongText;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableValueFields;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.LongFunction;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/// Stores the large former values of a variable as differences from earlier ones, which never
/// change and are deleted together with them.
///
/// A value that is stored whole has the ordinal 0, and the following ones count up. The base of a
/// value is its predecessor, but that of every 32nd is 32 values back, that of every 1,024th is
/// 1,024 back, and so on. A chain therefore has at most 31 differences per level, and a change is
/// stored once per level.
public final class FormerValues {
  private static final Table TABLE = Table.of(Entity.VARIABLE_VALUE);

  /// The column that can have a [Difference].
  public static final int VALUE = TABLE.column(VariableValueFields.VALUE);

  private static final int VARIABLE = TABLE.column(VariableValueFields.VARIABLE_KEY);
  private static final int RADIX = 32;

  /// The value with this ordinal is stored whole, which limits a chain to 124 differences.
  private static final int ORDINALS = RADIX * RADIX * RADIX * RADIX;

  private static final int REMEMBERED_VARIABLES = 1_024;

  /// The ID of the last large former value of recent variables. It spares a scan of the instance.
  private final LinkedHashMap<Long, Long> lastIds = new LinkedHashMap<>(16, 0.75f, true);

  /// The full text of a former value, `null` if it has none or its base is lost.
  public static @Nullable String text(Item item, Items items) {
    return text(item, id -> items.find(Entity.VARIABLE_VALUE, id));
  }

  private static @Nullable String text(Item item, LongFunction<@Nullable Item> values) {
    if (!(item.cell(VALUE) instanceof Difference newest)) return item.text(VALUE);
    var patch = new Patch(newest);
    Item base = values.apply(item.id() - newest.distance());
    while (base != null && base.cell(VALUE) instanceof Difference older) {
      patch.apply(older);
      base = values.apply(base.id() - older.distance());
    }
    String whole = base == null ? null : base.text(VALUE);
    return whole == null ? null : new String(patch.finish(whole.getBytes(UTF_8)), UTF_8);
  }

  /// Copies any item into a row that depends on no other item.
  public static Row whole(Item item, Items items) {
    Row row = Row.copyOf(item);
    return item.table().equals(TABLE) && item.cell(VALUE) instanceof Difference
        ? row.set(VALUE, text(item, items))
        : row;
  }

  /// Replaces the large values of new rows by differences, where that saves half of them.
  ///
  /// @param rows former values, in the order of their IDs
  /// @param stored has the earlier values
  public void encode(List<Row> rows, Items stored) {
    var pending = new Long2ObjectHashMap<Row>();
    LongFunction<@Nullable Item> values =
        id -> pending.containsKey(id) ? pending.get(id) : stored.find(Entity.VARIABLE_VALUE, id);
    long lastId = 0;
    String last = null;
    for (Row row : rows) {
      // An adopted value arrives in pieces, and possibly twice, so a base among them could change.
      if (row.isAdopted()
          || !(row.cell(VALUE) instanceof String text)
          || text.length() < LongText.LEAST_CHARS) continue;
      Item base = previous(row, values, stored);
      int ordinal = base == null ? ORDINALS : ordinalOf(base) + 1;
      base = ordinal == ORDINALS ? null : baseOf(ordinal, base, values);
      String from = base == null ? null : base.id() == lastId ? last : text(base, values);
      if (base != null && from != null) {
        byte[] cell =
            DifferenceSearch.between(
                from.getBytes(UTF_8), text.getBytes(UTF_8), row.id() - base.id(), ordinal);
        if (cell != null) row.setCell(VALUE, new Difference(cell));
      }
      pending.put(row.id(), row);
      lastIds.put(row.number(VARIABLE), row.id());
      if (lastIds.size() > REMEMBERED_VARIABLES) lastIds.pollFirstEntry();
      lastId = row.id();
      last = text;
    }
  }

  private @Nullable Item previous(Row row, LongFunction<@Nullable Item> values, Items stored) {
    Long known = lastIds.get(row.number(VARIABLE));
    Item previous = known == null || known >= row.id() ? null : values.apply(known);
    if (previous != null && previous.number(VARIABLE) == row.number(VARIABLE)) return previous;
    long[] highest = {0};
    stored.ofInstance(
        Entity.VARIABLE_VALUE,
        row.instanceKey(),
        other -> {
          if (other.number(VARIABLE) == row.number(VARIABLE) && other.id() < row.id())
            highest[0] = Math.max(highest[0], other.id());
          return true;
        });
    return highest[0] == 0 ? null : values.apply(highest[0]);
  }

  private static @Nullable Item baseOf(
      int ordinal, @Nullable Item previous, LongFunction<@Nullable Item> values) {
    int step = 1;
    while (ordinal % (step * RADIX) == 0) step *= RADIX;
    Item base = previous;
    while (base != null
        && base.cell(VALUE) instanceof Difference link
        && link.ordinal() > ordinal - step) base = values.apply(base.id() - link.distance());
    return base;
  }

  private static int ordinalOf(Item value) {
    return value.cell(VALUE) instanceof Difference difference ? difference.ordinal() : 0;
  }
}
