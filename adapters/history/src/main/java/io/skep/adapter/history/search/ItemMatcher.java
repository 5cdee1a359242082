package io.skep.adapter.history.search;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.pack.Group;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.port.out.history.Cancellation;
import io.skep.port.out.history.HistoryException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Finds the items of an entity that meet a condition, among stored items and groups of them. For
/// one search on one thread.
final class ItemMatcher {
  private final Entity entity;
  private final ItemCondition condition;
  private final Cancellation cancellation;
  private final Map<Entity, Selected> sources = new EnumMap<>(Entity.class);

  private record Selected(Views.Source source, ItemCondition filter) {}

  /// The groups of a portion that may have matching items.
  ///
  /// @param isExact whether all items of these groups match, and are visible
  record Found(Outline outline, List<Group> groups, boolean isExact) {
    long count() {
      return groups.stream().mapToLong(Group::count).sum();
    }
  }

  /// @param condition without relations beyond a family, see [OtherFiles]
  ItemMatcher(Entity entity, Condition condition, Cancellation cancellation) {
    this.entity = entity;
    this.condition = ItemCondition.of(entity, condition, cancellation);
    this.cancellation = cancellation;
    for (Views.Source source : Views.sources(entity))
      sources.put(
          source.stored(),
          new Selected(source, ItemCondition.of(source.stored(), source.filter(), cancellation)));
  }

  /// The entities from whose stored items the matches come.
  Set<Entity> stored() {
    return sources.keySet();
  }

  boolean usesTextFilters() {
    return condition.usesTextFilters();
  }

  void checkCancellation() {
    if (cancellation.isCancelled()) throw HistoryException.cancelled();
  }

  /// Passes on the verdict for each group that has items of the entity.
  void judgeGroups(Outline outline, BiConsumer<Group, Verdict> verdicts) {
    for (Selected each : sources.values()) {
      for (Group group : outline.portion().groups(each.source.stored())) {
        if (each.filter.judge(group, outline) == Verdict.NONE) continue;
        Verdict verdict = condition.judge(group, outline);
        verdicts.accept(group, each.source.isOneToOne() ? verdict : verdict.and(Verdict.MAYBE));
      }
    }
  }

  /// @param isVisible whether no item of the outline is hidden
  Found judge(Outline outline, boolean isVisible) {
    var groups = new ArrayList<Group>();
    boolean[] isExact = {isVisible};
    judgeGroups(
        outline,
        (group, verdict) -> {
          if (verdict != Verdict.NONE) groups.add(group);
          isExact[0] &= verdict != Verdict.MAYBE;
        });
    return new Found(outline, groups, isExact[0]);
  }

  /// The matching items that come from stored ones.
  List<Item> matches(List<? extends Item> stored, ItemContext context) {
    var matches = new ArrayList<Item>();
    Consumer<Item> test =
        item -> {
          if (condition.test(item, context)) matches.add(item);
        };
    boolean isView = Table.of(entity).isView();
    for (Item item : stored) {
      checkCancellation();
      Selected from = isView ? requireNonNull(sources.get(item.table().entity())) : null;
      if (from == null) test.accept(item);
      else if (from.filter.test(item, context))
        from.source.derivation().derive(from.source, item, context, test);
    }
    // A cancelled comparison with a pattern gives a wrong result.
    checkCancellation();
    return matches;
  }

  /// The matching items with a row ID.
  List<Item> withId(long id, ItemContext context) {
    for (Entity each : stored()) {
      Item item = context.items().find(each, id);
      if (item != null) return matches(List.of(item), context);
    }
    return List.of();
  }

  /// Passes the matching items of a process instance to a visitor, until it returns `false`.
  ///
  /// @return whether all were visited
  boolean ofInstance(long key, ItemContext context, Predicate<Item> visitor) {
    Predicate<Item> ofStored =
        stored -> {
          for (Item match : matches(List.of(stored), context))
            if (!visitor.test(match)) return false;
          return true;
        };
    for (Entity each : stored()) {
      if (each == Entity.PROCESS_INSTANCE) {
        Item instance = context.instance(key);
        if (instance != null && !ofStored.test(instance)) return false;
      } else if (!context.items().ofInstance(each, key, ofStored)) {
        return false;
      }
    }
    return true;
  }
}
