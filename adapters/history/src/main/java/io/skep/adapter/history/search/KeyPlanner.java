package io.skep.adapter.history.search;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.skep.adapter.history.store.FieldSource;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Table;
import io.skep.domain.search.ConditionCheck;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.agrona.collections.LongHashSet;
import org.jspecify.annotations.Nullable;

/// Turns the selective parts of a condition into lists of keys, so that an [OpenSearch] reads few
/// items. The items of a family are spread over all runs, where testing a relation for each item
/// costs several lookups.
record KeyPlanner(OpenSearch search, Entity entity) {
  /// A relation with more matches stays, because it then holds for many of the tested items.
  private static final int MOST_RESOLVED = 50_000;

  /// More items are found faster by a scan than by their keys.
  private static final int MOST_LOOKUPS = 20_000;

  /// The most process instances whose variables are read instead of searched.
  private static final int FEW_INSTANCES = 500;

  private static final Condition NEVER = new Condition.Any(List.of());

  /// Where all matching items are.
  ///
  /// @param ids row IDs
  /// @param instances the keys of process instances
  record Keys(SortedSet<Long> ids, SortedSet<Long> instances) {
    Keys() {
      this(new TreeSet<>(), new TreeSet<>());
    }

    int size() {
      return ids.size() + instances.size();
    }
  }

  /// Items to test one by one, so that the groups of summaries decide for the others.
  ///
  /// @param ofRest the condition for the others
  /// @param hasAllIncidents whether none of the others has an incident
  record Split(Set<Long> ids, Condition ofRest, boolean hasAllIncidents) {}

  /// The same condition with lists of keys in place of relations, unless it names its items anyway.
  Condition resolve(Condition condition) {
    if (keysOf(condition) != null) return condition;
    Condition few = entity == Entity.PROCESS_INSTANCE ? fewInstances(condition) : null;
    return few != null ? Condition.all(few, condition) : replace(condition, this::resolvePart);
  }

  /// Lists the instances of the condition's process or tenant, which summaries find, if they are
  /// few. Reading their variables costs less than searching those of all processes.
  private @Nullable Condition fewInstances(Condition condition) {
    if (required(condition).noneMatch(KeyPlanner::readsVariables)) return null;
    List<Condition> ofPlace = required(condition).filter(this::isOfPlace).toList();
    if (ofPlace.isEmpty()) return null;
    var keys = new LongHashSet();
    Predicate<Item> add = instance -> !keys.add(instance.id()) || keys.size() <= FEW_INSTANCES;
    return search.eachWhile(entity, new Condition.All(ofPlace), add) ? ofInstances(keys) : null;
  }

  /// The parts that all have to hold.
  private static Stream<Condition> required(Condition condition) {
    return condition instanceof Condition.All(var all)
        ? all.stream().flatMap(KeyPlanner::required)
        : Stream.of(condition);
  }

  private static boolean readsVariables(Condition condition) {
    return switch (condition) {
      case Condition.All(var all) -> all.stream().anyMatch(KeyPlanner::readsVariables);
      case Condition.Any(var any) -> any.stream().anyMatch(KeyPlanner::readsVariables);
      case Condition.Related related -> related.entity() == Entity.VARIABLE;
      case Condition.Unrelated(var related) -> readsVariables(related);
      case Condition.Compare _, Condition.Member _ -> false;
    };
  }

  private boolean isOfPlace(Condition part) {
    return part instanceof Condition.Compare compare
        && FieldSource.placeColumn(entity, compare.field()) != null;
  }

  /// Replaces the parts that are not combinations of others.
  private static Condition replace(Condition condition, UnaryOperator<Condition> each) {
    return switch (condition) {
      case Condition.All(var all) ->
          new Condition.All(all.stream().map(part -> replace(part, each)).toList());
      case Condition.Any(var any) ->
          new Condition.Any(any.stream().map(part -> replace(part, each)).toList());
      default -> each.apply(condition);
    };
  }

  private Condition resolvePart(Condition part) {
    return switch (part) {
      case Condition.Related related -> requireNonNullElse(resolve(related, Operator.IN), part);
      // Listing what a negation excludes would read items that the other parts rule out.
      case Condition.Unrelated(var related) when ItemRelation.isToItself(entity, related) -> part;
      case Condition.Unrelated(var related) ->
          requireNonNullElse(resolve(related, Operator.NOT_IN), part);
      case Condition.Compare compare when isIncidentFlag(compare.field()) -> byIncidents(compare);
      case Condition.Compare compare when isEquality(compare) -> withOwners(compare);
      default -> part;
    };
  }

  private static boolean isIncidentFlag(Field field) {
    return field.equals(ProcessInstanceFields.HAS_INCIDENT)
        || field.equals(ElementInstanceFields.HAS_INCIDENT);
  }

  private static boolean isEquality(Condition.Compare compare) {
    return compare.operator() == Operator.EQUAL || compare.operator() == Operator.IN;
  }

  private @Nullable Condition resolve(Condition.Related related, Operator operator) {
    if (ItemRelation.isOfOwnerGroups(entity, related)) return null;
    var keys = new LongHashSet();
    var instances = new LongHashSet();
    ItemField theirs = ItemField.of(related.theirs());
    boolean isFew =
        search.eachWhile(
            related.entity(),
            related.condition(),
            item -> {
              if (search.context().value(theirs, item) instanceof Long key) keys.add((long) key);
              instances.add(item.instanceKey());
              return keys.size() <= MOST_RESOLVED;
            });
    if (!isFew) return null;
    var listed = new Condition.Compare(related.ours(), operator, List.copyOf(keys));

    return operator == Operator.IN && !ItemRelation.isByKey(related) && !isId(related.ours())
        ? Condition.all(listed, ofInstances(instances))
        : listed;
  }

  private Condition ofInstances(Set<Long> keys) {
    return new Condition.Compare(
        requireNonNull(entity.processInstanceField()), Operator.IN, List.copyOf(keys));
  }

  private Condition byIncidents(Condition.Compare compare) {
    Set<Long> ids = search.incidents().all(entity);
    boolean ofThose = ConditionCheck.compare(true, compare.operator(), compare.values());
    boolean ofOthers = ConditionCheck.compare(false, compare.operator(), compare.values());
    if (ofThose == ofOthers) return ofThose ? Condition.ALWAYS : NEVER;
    if (ids.size() > MOST_RESOLVED) return compare;
    return new Condition.Compare(
        entity.key(), ofThose ? Operator.IN : Operator.NOT_IN, List.copyOf(ids));
  }

  /// Adds the process instances that can have an item with a value of theirs.
  private Condition withOwners(Condition.Compare compare) {
    Field ofOwner = ItemField.of(compare.field()).ofOwner();
    if (ofOwner == null) return compare;
    var keys = new LongHashSet();
    Predicate<Item> add = instance -> !keys.add(instance.id()) || keys.size() <= MOST_LOOKUPS;
    boolean isFew =
        ofOwner.equals(ProcessInstanceFields.ROOT_PROCESS_INSTANCE_KEY)
            ? compare.values().stream()
                .allMatch(
                    root -> search.items().ofInstance(Entity.PROCESS_INSTANCE, (Long) root, add))
            : search.eachWhile(
                Entity.PROCESS_INSTANCE,
                new Condition.Compare(ofOwner, Operator.IN, compare.values()),
                add);
    return isFew ? Condition.all(ofInstances(keys), compare) : compare;
  }

  private boolean isId(Field field) {
    return FieldSource.isRowNumber(entity, field);
  }

  /// Returns `null` if the condition does not name few items.
  @Nullable Keys keysOf(Condition condition) {
    return switch (condition) {
      case Condition.All(var all) ->
          all.stream()
              .map(this::keysOf)
              .filter(Objects::nonNull)
              .min(Comparator.comparingInt(Keys::size))
              .orElse(null);
      case Condition.Any(var any) -> union(any);
      case Condition.Compare compare
          when isEquality(compare) && compare.values().size() <= MOST_LOOKUPS -> {
        boolean isId = isId(compare.field());
        if (!isId
            && !compare.field().equals(entity.processInstanceField())
            && !compare.values().isEmpty()) yield null;
        var keys = new Keys();
        for (Object key : compare.values()) (isId ? keys.ids : keys.instances).add((Long) key);
        yield keys;
      }
      default -> null;
    };
  }

  private @Nullable Keys union(List<Condition> any) {
    var all = new Keys();
    for (Condition each : any) {
      Keys keys = keysOf(each);
      if (keys == null || all.size() + keys.size() > MOST_LOOKUPS) return null;
      all.ids.addAll(keys.ids);
      all.instances.addAll(keys.instances);
    }
    return all;
  }

  /// Singles out the items that a condition lists, and those with incidents if they form groups.
  Split singleOut(Condition condition, List<Field> by) {
    boolean isByIncident = by.stream().anyMatch(KeyPlanner::isIncidentFlag);
    var ids = new HashSet<Long>();
    Set<Long> withIncident = isByIncident ? search.incidents().all(entity) : Set.of();
    var none = new Split(Set.of(), condition, false);
    if (Table.of(entity).isView() || withIncident.size() > MOST_LOOKUPS) return none;
    ids.addAll(withIncident);
    Condition ofRest =
        replace(
            condition,
            part -> {
              if (!(part instanceof Condition.Compare compare) || !isId(compare.field()))
                return part;
              if (!isEquality(compare) && compare.operator() != Operator.NOT_IN) return part;
              if (compare.values().size() > MOST_LOOKUPS) return part;
              for (Object id : compare.values()) ids.add((Long) id);
              return isEquality(compare) ? NEVER : Condition.ALWAYS;
            });
    return new Split(ids, ofRest, isByIncident);
  }
}
