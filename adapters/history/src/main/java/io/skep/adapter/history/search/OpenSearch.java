package io.skep.adapter.history.search;

import io.skep.adapter.history.search.ItemMatcher.Found;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.OpenItems;
import io.skep.adapter.history.store.rows.RowTables;
import io.skep.adapter.history.store.run.LiveSlice;
import io.skep.adapter.history.store.run.RunItem;
import io.skep.adapter.history.store.run.Runs;
import io.skep.adapter.history.store.segment.SegmentRanges.Range;
import io.skep.domain.search.Order;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.port.out.history.Cancellation;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Searches [OpenItems], or a segment of rows. It reads the items that a condition names by their
/// keys, or else the slices that summaries and filters do not decide. Methods can throw
/// [UncheckedSqlException]. Use it while the items do not change, or are only removed.
public final class OpenSearch {
  /// The most items that a sink gets at once.
  private static final int AT_ONCE = 2_048;

  private final OpenItems items;
  private final Cancellation cancellation;
  private final ActiveIncidents incidents = new ActiveIncidents(this);
  private final ItemContext context;

  /// @param live a connection to the live file
  public OpenSearch(Connection live, OpenItems items) {
    this(new LiveLookups(live), items, Cancellation.NEVER);
  }

  /// Searches a segment of rows.
  public OpenSearch(Connection live, RowTables rows) {
    this(live, new OpenItems(Runs.NONE, rows));
  }

  OpenSearch(LiveLookups live, OpenItems items, Cancellation cancellation) {
    this.items = items;
    this.cancellation = cancellation;
    context = new ItemContext(items, live, incidents);
  }

  public OpenItems items() {
    return items;
  }

  ItemContext context() {
    return context;
  }

  ActiveIncidents incidents() {
    return incidents;
  }

  /// The value of an item's field, as hits have it.
  public @Nullable Object value(Item item, Field field) {
    return context.value(field, item);
  }

  /// Passes on the matching items, in any order.
  public void each(Entity entity, Condition condition, Consumer<Item> visitor) {
    eachWhile(
        entity,
        condition,
        item -> {
          visitor.accept(item);
          return true;
        });
  }

  /// Like [#each], until the visitor returns `false`.
  ///
  /// @return whether all were visited
  boolean eachWhile(Entity entity, Condition condition, Predicate<Item> visitor) {
    var sink = new ItemSink.Each((some, _) -> some.stream().allMatch(visitor));
    search(entity, condition, List.of(), sink);
    return !sink.ignores(null);
  }

  public boolean exists(Entity entity, Condition condition) {
    return !eachWhile(entity, condition, _ -> false);
  }

  /// The row IDs of the matching items.
  public List<Long> ids(Entity entity, Condition condition) {
    var ids = new ArrayList<Long>();
    each(entity, condition, item -> ids.add(item.id()));
    return ids;
  }

  public long count(Entity entity, Condition condition) {
    var sink = new TallySink(new Tally(entity, condition, List.of(), null));
    search(entity, condition, List.of(), sink);
    return sink.result().stream().mapToLong(Tally.Group::count).sum();
  }

  /// Passes on the matching items, some at a time and roughly in the order of a number, and leaves
  /// out most that are not wanted.
  ///
  /// @param condition must require a value in the field of the order
  /// @param isWanted whether an item with this number, or with one later in the order, may be
  ///   wanted
  public void inOrder(
      Entity entity,
      Condition condition,
      Order order,
      LongPredicate isWanted,
      Consumer<List<Item>> visitor) {
    search(
        entity,
        condition,
        List.of(),
        new ItemSink() {
          @Override
          Preference preference() {
            return new Preference(order.field(), !order.isDescending());
          }

          @Override
          void take(List<Item> some, ItemContext context) {
            visitor.accept(some);
          }

          @Override
          boolean ignores(@Nullable Range range) {
            return range != null
                && !isWanted.test(order.isDescending() ? range.highest() : range.lowest());
          }
        });
  }

  /// Passes the matching items to a sink.
  ///
  /// @param asked without relations beyond a family, see [OtherFiles]
  /// @param by the fields by which the sink groups
  /// @return whether any item was read, and matched
  boolean search(Entity entity, Condition asked, List<Field> by, ItemSink sink) {
    var planner = new KeyPlanner(this, entity);
    Condition condition = planner.resolve(asked);
    var matcher = new ItemMatcher(entity, condition, cancellation);
    KeyPlanner.Keys keys = planner.keysOf(condition);
    if (keys != null) return readByKeys(keys, matcher, sink);
    if (!items.runs().all().isEmpty())
      scanRuns(entity, planner.singleOut(condition, by), matcher, sink);
    if (!items.rows().isEmpty())
      new RowScan(items.rows(), entity, condition, cancellation).run(matcher, context, sink);
    return false;
  }

  private boolean readByKeys(KeyPlanner.Keys keys, ItemMatcher matcher, ItemSink sink) {
    var matches = new ArrayList<Item>();
    boolean[] hasFound = {false};
    Predicate<Item> add =
        item -> {
          hasFound[0] = matches.add(item);
          if (matches.size() < AT_ONCE) return true;
          sink.take(List.copyOf(matches), context);
          matches.clear();
          return !sink.ignores(null);
        };
    for (long key : keys.instances()) if (!matcher.ofInstance(key, context, add)) return true;
    for (long id : keys.ids())
      for (Item item : matcher.withId(id, context))
        if (!keys.instances().contains(item.instanceKey()) && !add.test(item)) return true;
    if (!matches.isEmpty()) sink.take(matches, context);
    return hasFound[0];
  }

  private void scanRuns(Entity entity, KeyPlanner.Split split, ItemMatcher whole, ItemSink sink) {
    var singles = new ArrayList<RunItem>();
    for (long id : split.ids()) {
      RunItem item = items.runs().find(entity, id);
      if (item != null) singles.add(item);
    }
    for (int from = 0; from < singles.size(); from += AT_ONCE)
      take(singles.subList(from, Math.min(singles.size(), from + AT_ONCE)), whole, sink);

    Runs rest = items.runs().without(singles);
    ItemMatcher matcher =
        split.ids().isEmpty() ? whole : new ItemMatcher(entity, split.ofRest(), cancellation);
    Outline.Kind kind =
        split.hasAllIncidents() ? Outline.Kind.SLICE_WITHOUT_INCIDENTS : Outline.Kind.SLICE;
    var all = new ArrayList<Found>();
    for (Entity stored : matcher.stored())
      for (LiveSlice slice : rest.slices(stored))
        all.add(matcher.judge(new Outline(slice, kind, context), true));
    sink.visit(
        all,
        found ->
            take(((LiveSlice) found.outline().portion()).items(found.groups()), matcher, sink));
  }

  private void take(List<? extends Item> stored, ItemMatcher matcher, ItemSink sink) {
    List<Item> matches = matcher.matches(stored, context);
    if (!matches.isEmpty()) sink.take(matches, context);
  }
}
