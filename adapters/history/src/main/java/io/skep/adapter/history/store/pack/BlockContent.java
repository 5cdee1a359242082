package io.skep.adapter.history.store.pack;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import io.skep.adapter.history.sql.UncheckedSqlException;
import io.skep.adapter.history.store.DatabaseDamage;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Items;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.domain.view.Entity;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/// The items of a [Block]. Each part is read and decompressed when it is first needed. Not
/// thread-safe.
public final class BlockContent implements Items {
  private final Block block;
  private final Map<Entity, PackedTable> tables = new EnumMap<>(Entity.class);
  private final Map<Entity, Long2LongHashMap> rowsById = new EnumMap<>(Entity.class);
  private final Map<Entity, Long2ObjectHashMap<List<Item>>> byInstance =
      new EnumMap<>(Entity.class);
  private final List<ByteSource> longBytes = new ArrayList<>();
  private final Map<Integer, String> longTexts = new HashMap<>();

  BlockContent(Block block) {
    this.block = block;
  }

  /// The items of an entity; none unless it has one of the [Layout#TABLES].
  public List<Item> all(Entity entity) {
    PackedTable table = table(entity);
    var items = new ArrayList<Item>(table.size());
    for (int row = 0; row < table.size(); row++) items.add(table.item(row));
    return items;
  }

  private PackedTable table(Entity entity) {
    return tables.computeIfAbsent(entity, this::read);
  }

  private PackedTable read(Entity entity) {
    Table table = Table.of(entity);
    byte[] bytes = decompressed(table.name());
    // The checksum of a part does not cover its name.
    if (bytes.length == 0 && !block.groups(entity).isEmpty()) throw damaged("a part is missing");
    return new PackedTable(table, bytes, this::longText);
  }

  @Override
  public @Nullable Item find(Entity entity, long id) {
    PackedTable table = table(entity);
    Long2LongHashMap rows = rowsById.computeIfAbsent(entity, _ -> new Long2LongHashMap(-1));
    if (rows.isEmpty())
      for (int row = 0; row < table.size(); row++) rows.put(table.item(row).id(), row);
    long row = rows.get(id);
    return row < 0 ? null : table.item((int) row);
  }

  @Override
  public boolean ofInstance(Entity entity, long instanceKey, Predicate<Item> visitor) {
    List<Item> items = byInstance.computeIfAbsent(entity, this::groupByInstance).get(instanceKey);
    if (items != null) for (Item item : items) if (!visitor.test(item)) return false;
    return true;
  }

  private Long2ObjectHashMap<List<Item>> groupByInstance(Entity entity) {
    var groups = new Long2ObjectHashMap<List<Item>>();
    LongFunction<List<Item>> empty = _ -> new ArrayList<>();
    for (Item item : all(entity)) {
      groups.computeIfAbsent(item.instanceKey(), empty).add(item);
      if (entity == Entity.PROCESS_INSTANCE && item.has(Layout.ROOT))
        groups.computeIfAbsent(item.number(Layout.ROOT), empty).add(item);
    }
    return groups;
  }

  /// Decodes all rows, table by table.
  List<Row> rows() {
    var rows = new ArrayList<Row>();
    for (Table table : Layout.TABLES)
      for (Item item : all(table.entity())) rows.add(Row.copyOf(item));
    return rows;
  }

  private String longText(int number) {
    if (longBytes.isEmpty())
      for (var in = new ByteSource(decompressed(EncodedBlock.LONG_TEXTS)); in.hasMore(); )
        longBytes.add(in.array());
    if (number >= longBytes.size()) throw damaged("a text is missing");
    return longTexts.computeIfAbsent(number, _ -> longBytes.get(number).text());
  }

  private byte[] decompressed(String part) {
    byte[] frame = block.part(part);
    if (frame.length == 0) return frame;
    try {
      long size = Zstd.getFrameContentSize(frame);
      if (size < 0 || size > Family.MOST_PART_BYTES) throw damaged("a part has no valid size");
      return Zstd.decompress(frame, (int) size);
    } catch (ZstdException e) {
      throw damaged(String.valueOf(e.getMessage()));
    }
  }

  private static UncheckedSqlException damaged(String reason) {
    return new UncheckedSqlException(
        DatabaseDamage.of("a block of instances is damaged: " + reason));
  }
}
