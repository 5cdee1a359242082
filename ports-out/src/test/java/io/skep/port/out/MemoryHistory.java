package io.skep.port.out;

import io.skep.domain.search.ConditionCheck;
import io.skep.domain.search.Cursor;
import io.skep.domain.search.ExpectedBins;
import io.skep.domain.search.HitOrder;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Use;
import io.skep.port.out.history.Cancellation;
import io.skep.port.out.history.History;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// A history in memory, into which tests put what is to be found. It says what searches mean, so
/// that others can be held to it. Not for more than one thread.
public final class MemoryHistory implements History {

  /// By partition and entity.
  private final Map<Integer, Map<Entity, List<Hit>>> items = new LinkedHashMap<>();

  private final List<Waiting> waiting = new ArrayList<>();
  private long position = Long.MAX_VALUE;

  private record Waiting(long position, Runnable search, Cancellation cancellation) {}

  /// Adds an item, or replaces the one with this id.
  ///
  /// @param values by name; those that are missing are `null`, or empty lists
  public MemoryHistory put(int partitionId, Entity entity, long id, Map<String, Object> values) {
    var all = new Object[entity.fields().size()];
    for (Field field : entity.fields()) {
      Object value = values.get(field.name());
      if (value == null && field.type() == FieldType.TEXTS) value = List.of();
      if (!field.type().has(value)) throw new IllegalArgumentException(field + ": " + value);
      all[field.index()] = value;
    }
    return put(partitionId, entity, new Hit(id, Arrays.asList(all)));
  }

  /// Adds an item, or replaces the one with its id.
  public MemoryHistory put(int partitionId, Entity entity, Hit item) {
    List<Hit> others = of(partitionId, entity);
    others.removeIf(each -> each.id() == item.id());
    others.add(item);
    return this;
  }

  /// Forgets everything.
  public void clear() {
    items.clear();
  }

  /// What is put in has been indexed up to here. At first everything is.
  public void indexedUpTo(long position) {
    this.position = position;
    var ready = waiting.stream().filter(each -> each.position <= position).toList();
    waiting.removeAll(ready);
    ready.forEach(each -> each.search.run());
  }

  /// Of each query that waits for its position, whether it was cancelled.
  public List<Boolean> cancelled() {
    return waiting.stream().map(each -> each.cancellation.isCancelled()).toList();
  }

  private List<Hit> of(int partitionId, Entity entity) {
    return items
        .computeIfAbsent(partitionId, _ -> new LinkedHashMap<>())
        .computeIfAbsent(entity, _ -> new ArrayList<>());
  }

  @Override
  public CompletionStage<Hits> search(
      int partitionId, long position, Search search, Cancellation cancellation) {
    var result = new CompletableFuture<Hits>();
    whenIndexed(position, cancellation, () -> result.complete(found(partitionId, search)));
    return result;
  }

  @Override
  public CompletionStage<List<Tally.Group>> count(
      int partitionId, long position, Tally tally, Cancellation cancellation) {
    var result = new CompletableFuture<List<Tally.Group>>();
    whenIndexed(position, cancellation, () -> result.complete(counted(partitionId, tally)));
    return result;
  }

  private void whenIndexed(long position, Cancellation cancellation, Runnable search) {
    if (position <= this.position) search.run();
    else waiting.add(new Waiting(position, search, cancellation));
  }

  private Hits found(int partitionId, Search search) {
    var check = new ConditionCheck(entity -> of(partitionId, entity));
    var order = new HitOrder(search.orders());
    Comparator<Hit> byPlace = Comparator.comparing(hit -> Cursor.of(hit, search.orders()), order);
    List<Hit> all =
        of(partitionId, search.entity()).stream()
            .filter(item -> check.holds(search.condition(), item))
            .sorted(byPlace)
            .toList();
    List<Hit> page =
        pageOf(all, search, order).stream().map(hit -> withoutLarge(hit, search)).toList();
    return new Hits(page, all.size(), false);
  }

  private static List<Hit> pageOf(List<Hit> all, Search search, HitOrder order) {
    Page page = search.page();
    if (page.after() != null) {
      return all.stream()
          .filter(hit -> order.compare(Cursor.of(hit, search.orders()), page.after()) > 0)
          .limit(page.limit())
          .toList();
    }
    if (page.before() != null) {
      var earlier =
          all.stream()
              .filter(hit -> order.compare(Cursor.of(hit, search.orders()), page.before()) < 0)
              .toList();
      return earlier.subList(Math.max(0, earlier.size() - page.limit()), earlier.size());
    }
    return all.stream().skip(page.from()).limit(page.limit()).toList();
  }

  private static Hit withoutLarge(Hit hit, Search search) {
    if (search.whole()) return hit;
    var values = new ArrayList<>(hit.values());
    for (Field field : search.entity().fields()) {
      Object value = hit.value(field);
      if (field.is(Use.DETAIL)) values.set(field.index(), null);
      else if (field.is(Use.CUT) && value instanceof String text)
        values.set(field.index(), Field.cut(text));
    }
    return new Hit(hit.id(), values);
  }

  private List<Tally.Group> counted(int partitionId, Tally tally) {
    var check = new ConditionCheck(entity -> of(partitionId, entity));
    var groups = new LinkedHashMap<List<Object>, List<Object>>();
    for (Hit item : of(partitionId, tally.entity())) {
      if (!check.holds(tally.condition(), item)) continue;
      List<Object> values = new ArrayList<>();
      for (Field field : tally.by()) values.add(item.value(field));
      if (tally.bins() != null) values.add(ExpectedBins.of(tally.bins(), item));
      groups
          .computeIfAbsent(values, _ -> new ArrayList<>())
          .add(tally.distinct() == null ? item.id() : item.value(tally.distinct()));
    }
    var counted = new ArrayList<Tally.Group>();
    groups.forEach(
        (values, found) -> counted.add(new Tally.Group(values, new HashSet<>(found).size())));
    return counted;
  }
}
