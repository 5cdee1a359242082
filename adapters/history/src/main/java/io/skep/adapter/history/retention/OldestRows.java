package io.skep.adapter.history.retention;

import io.skep.adapter.history.retention.HeldCopies.Skipped;
import io.skep.adapter.history.search.OpenSearch;
import io.skep.adapter.history.store.ArchiveBatch;
import io.skep.adapter.history.store.ExpiredInstances;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Items;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.pack.Block;
import io.skep.adapter.history.store.pack.BlockContent;
import io.skep.adapter.history.store.pack.Layout;
import io.skep.domain.search.Order;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/// Collects the oldest items from one or more places: those from before a time, and further ones
/// until a surplus is covered.
public final class OldestRows {
  private static final Comparator<Weighted> ORDER =
      Comparator.<Weighted>comparingLong(each -> each.row.endMs())
          .thenComparingLong(each -> each.row.key());

  private static final int START = Layout.INSTANCES.column(ProcessInstanceFields.START_DATE);

  private final long beforeMs;
  private final long surplus;
  private final int limit;
  private final List<Weighted> rows = new ArrayList<>();
  private final Skipped skipped;
  private long weight;

  /// @param weight what the row counts toward the limit: the rows deleted with it, or its bytes
  private record Weighted(ArchiveBatch.Instance row, long weight) {}

  /// @param beforeMs epoch milliseconds
  /// @param limit the maximum total weight; the last row may exceed it
  public OldestRows(long beforeMs, long surplus, int limit) {
    this(beforeMs, surplus, limit, Skipped.NONE);
  }

  /// Collects the items after the skipped ones, which count toward the surplus.
  OldestRows(long beforeMs, long surplus, int limit, Skipped skipped) {
    this.skipped = skipped;
    this.beforeMs = beforeMs;
    this.surplus = surplus - skipped.count();
    this.limit = limit;
  }

  private boolean isWanted(long timeMs, long weightBefore) {
    return weightBefore < limit && (timeMs < beforeMs || weightBefore < surplus);
  }

  /// Whether a place can add anything if it has no item before a time.
  boolean mayTake(long fromMs) {
    return isWanted(fromMs, weight) || (!rows.isEmpty() && fromMs <= rows.getLast().row.endMs());
  }

  /// Adds the items that meet a condition.
  ///
  /// @param weights gives 0 for an item to leave out
  public OldestRows add(
      OpenSearch search,
      Entity entity,
      Condition condition,
      TypedField<Long> time,
      ToLongFunction<Item> weights) {
    int column = Table.of(entity).column(time);
    Condition isLater =
        skipped.equals(Skipped.NONE)
            ? Condition.ALWAYS
            : time.compare(Operator.GREATER_OR_EQUAL, skipped.last().endMs());
    search.inOrder(
        entity,
        Condition.all(condition, isLater, time.compare(Operator.LESS, latestMs())),
        new Order(time, false),
        this::mayTake,
        items -> add(items, column, weights));
    return this;
  }

  private void add(List<Item> items, int timeColumn, ToLongFunction<Item> weights) {
    var more = new ArrayList<Weighted>();
    for (Item item : items) {
      long timeMs = item.number(timeColumn);
      long its = mayTake(timeMs) && !skipped.has(timeMs, item.id()) ? weights.applyAsLong(item) : 0;
      long startMs = item.table().equals(Layout.INSTANCES) ? item.number(START) : 0;
      if (its > 0)
        more.add(new Weighted(new ArchiveBatch.Instance(item.id(), startMs, timeMs), its));
    }
    more.sort(ORDER);
    var later = new ArrayList<>(more);
    while (!more.isEmpty()
        && !rows.isEmpty()
        && ORDER.compare(rows.getLast(), more.getFirst()) > 0) {
      weight -= rows.getLast().weight;
      later.add(rows.removeLast());
    }
    later.sort(ORDER);
    for (Weighted each : later) {
      if (!isWanted(each.row.endMs(), weight)) break;
      rows.add(each);
      weight += each.weight;
    }
  }

  /// Adds the instances of the oldest blocks of a file.
  ///
  /// @param withRoots see [#ofInstances]
  void add(List<Block> blocks, boolean withRoots) {
    ToLongFunction<Block> fromMs =
        block -> withRoots ? block.bounds().firstRootEnd() : block.bounds().firstEnd();
    blocks.sort(Comparator.comparingLong(fromMs));
    for (Block block : blocks) {
      if (!mayTake(fromMs.applyAsLong(block)) || block.bounds().lastEnd() < skipped.last().endMs())
        continue;
      BlockContent content = block.open();
      add(content.all(Entity.PROCESS_INSTANCE), Layout.END, ofInstances(content, withRoots));
    }
  }

  /// The weights of process instances.
  ///
  /// @param withRoots whether called instances are omitted, and counted with their roots
  public static ToLongFunction<Item> ofInstances(Items items, boolean withRoots) {
    if (!withRoots) return _ -> 1;
    return instance ->
        ExpiredInstances.deciding(instance, items).id() == instance.id()
            ? items.family(instance.id()).size()
            : 0;
  }

  /// No row that ends after this time is wanted.
  long latestMs() {
    return surplus > 0 ? Long.MAX_VALUE : beforeMs;
  }

  public ExpiredRows.Found found() {
    return new ExpiredRows.Found(rows.stream().map(Weighted::row).toList(), weight >= limit);
  }
}
