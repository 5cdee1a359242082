package io.skep.adapter.history.store.pack;

import io.skep.adapter.history.store.Table;
import io.skep.domain.view.Entity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.agrona.collections.Long2LongHashMap;

/// The [Group]s of a block or a segment. They answer most counts, and show where a search need not
/// look. Not thread-safe.
public final class Summary implements Portion {
  private final byte[] bytes;
  private final Map<Entity, List<Group>> decoded = new EnumMap<>(Entity.class);

  /// @param bytes from [Builder#toBytes]
  public Summary(byte[] bytes) {
    this.bytes = bytes;
  }

  @Override
  public List<Group> groups(Entity entity) {
    return decoded.computeIfAbsent(entity, this::decode);
  }

  private List<Group> decode(Entity entity) {
    Table table = Table.of(entity);
    for (var in = new ByteSource(bytes); in.hasMore(); ) {
      boolean isWanted = in.signed() == table.name().hashCode();
      ByteSource groups = in.array();
      if (isWanted) return Group.read(Layout.of(table), groups);
    }
    return List.of();
  }

  /// Returns those of the given row IDs that lie in the range of a group.
  List<Long> within(Entity entity, Collection<Long> ids) {
    long lowest =
        groups(entity).stream()
            .mapToLong(group -> group.lowest(Group.ID))
            .min()
            .orElse(Long.MAX_VALUE);
    long highest =
        groups(entity).stream()
            .mapToLong(group -> group.highest(Group.ID))
            .max()
            .orElse(Long.MIN_VALUE);
    return ids.stream().filter(id -> lowest <= id && id <= highest).toList();
  }

  /// Merges the groups of one table, in the order of their first items.
  public static final class Groups {
    private final List<Group> groups = new ArrayList<>();
    private final Long2LongHashMap byShape = new Long2LongHashMap(-1);

    /// Adds the items of a group, which the caller may change afterwards.
    ///
    /// @return the index of the group that has them now
    public int add(Group group) {
      long shape = group.shape();
      int known = (int) byShape.get(shape);
      while (known >= 0 && !groups.get(known).isAlike(group)) known = (int) byShape.get(++shape);
      if (known >= 0) {
        groups.get(known).merge(group);
        return known;
      }
      groups.add(group.copy());
      byShape.put(shape, groups.size() - 1L);
      return groups.size() - 1;
    }

    public List<Group> list() {
      return groups;
    }
  }

  /// Merges groups into a summary.
  static final class Builder {
    private final Map<Entity, Groups> parts = new EnumMap<>(Entity.class);

    Groups of(Table table) {
      return parts.computeIfAbsent(table.entity(), _ -> new Groups());
    }

    void add(Summary other) {
      for (Table table : Layout.TABLES)
        for (Group group : other.groups(table.entity())) of(table).add(group);
    }

    /// The number of groups.
    int size() {
      return parts.values().stream().mapToInt(part -> part.groups.size()).sum();
    }

    byte[] toBytes() {
      var out = new ByteSink();
      var groups = new ByteSink();
      parts.forEach(
          (entity, part) -> {
            Group.write(Layout.of(Table.of(entity)), part.groups, groups);
            out.signed(Table.of(entity).name().hashCode());
            out.drain(groups);
          });
      return out.take();
    }
  }
}
