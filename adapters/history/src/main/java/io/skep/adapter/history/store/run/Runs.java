package io.skep.adapter.history.store.run;

import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Items;
import io.skep.domain.view.Entity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The runs of a partition. An item is live in at most one of them, so their order has no meaning.
public record Runs(List<OpenRun> all) implements Items {
  public static final Runs NONE = new Runs(List.of());

  @Override
  public @Nullable RunItem find(Entity entity, long id) {
    // The newest runs are last. They are small, and have the items that change most often.
    for (int i = all.size() - 1; i >= 0; i--) {
      RunItem item = all.get(i).find(entity, id);
      if (item != null) return item;
    }
    return null;
  }

  @Override
  public boolean ofInstance(Entity entity, long instanceKey, Predicate<Item> visitor) {
    for (OpenRun each : all) {
      RunTable table = each.run.table(entity);
      if (table != null && !each.ofInstance(instanceKey, table.firstRow, table.endRow, visitor))
        return false;
    }
    return true;
  }

  @Override
  public boolean allOf(long instanceKey, Predicate<Item> visitor) {
    Predicate<Item> own =
        item ->
            !item.table().isOfFamilies() || item.instanceKey() != instanceKey || visitor.test(item);
    for (OpenRun each : all)
      if (!each.ofInstance(instanceKey, 0, Integer.MAX_VALUE, own)) return false;
    return true;
  }

  /// The slices with the items of an entity.
  public List<LiveSlice> slices(Entity entity) {
    var slices = new ArrayList<LiveSlice>();
    for (OpenRun each : all) {
      RunTable table = each.run.table(entity);
      if (table == null) continue;
      for (int index = table.firstSlice; index < table.endSlice; index++)
        slices.add(new LiveSlice(each, each.run.slice(index)));
    }
    return slices;
  }

  /// The same runs without some of their items.
  public Runs without(List<RunItem> items) {
    var copies = new IdentityHashMap<OpenRun, OpenRun>();
    for (RunItem item : items)
      copies.computeIfAbsent(item.run(), OpenRun::changeable).remove(item, 0);
    return new Runs(all.stream().map(each -> copies.getOrDefault(each, each)).toList());
  }

  /// The size of the live items.
  public long liveBytes() {
    return all.stream().mapToLong(OpenRun::liveBytes).sum();
  }

  /// The instances that may take some bytes together with their called instances.
  public Set<Long> largeInstances(long leastBytes) {
    var sums = new HashMap<Long, Long>();
    // The parts of an instance that are smaller than this add up to less than half.
    long leastPart = leastBytes / 2 / Math.max(1, all.size());
    for (OpenRun each : all) {
      InstanceIndex index = each.run.instances();
      for (int i = 0; i < index.size(); i++)
        if (index.bytesOf(i) >= leastPart)
          sums.merge(index.key(i), (long) index.bytesOf(i), Long::sum);
    }
    sums.values().removeIf(bytes -> bytes < leastBytes / 2);
    return sums.keySet();
  }
}
