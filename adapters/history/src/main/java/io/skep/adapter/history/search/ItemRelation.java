package io.skep.adapter.history.search;

import io.skep.adapter.history.store.FieldSource;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.pack.Group;
import io.skep.adapter.history.store.pack.Layout;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.port.out.history.Cancellation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/// The condition that a related item of the same family matches.
final class ItemRelation implements ItemCondition {
  private final Condition.Related related;
  private final ItemMatcher theirs;
  private final ItemField ourKey;
  private final ItemField theirKey;

  /// Whether the related item is the item's own process instance.
  private final boolean isOwner;

  /// Whether the place and state of that instance decide, which groups of element instances have.
  private final boolean isOfOwnerGroups;

  /// The verdicts on the related items of the last outline, by [#keyOf].
  private final Map<List<Long>, Verdict> verdicts = new HashMap<>();

  private @Nullable Outline judged;

  /// The keys of the matching related items of recent process instances.
  private final Long2ObjectHashMap<Set<Object>> keysByInstance = new Long2ObjectHashMap<>();

  ItemRelation(Entity entity, Condition.Related related, Cancellation cancellation) {
    this.related = related;
    theirs = new ItemMatcher(related.entity(), related.condition(), cancellation);
    ourKey = ItemField.of(related.ours());
    theirKey = ItemField.of(related.theirs());
    isOwner = isOwner(entity, related);
    isOfOwnerGroups = isOfOwnerGroups(entity, related);
  }

  private static boolean isOwner(Entity entity, Condition.Related related) {
    return related.theirs().equals(ProcessInstanceFields.PROCESS_INSTANCE_KEY)
        && related.ours().equals(entity.processInstanceField());
  }

  /// Whether the related items are found without a search: by a key of theirs, or in the item's
  /// instance.
  static boolean isLocal(Entity entity, Condition.Related related) {
    return isByKey(related) || isInOwnInstance(entity, related);
  }

  /// Whether the related item is the item itself, which is how a condition is negated.
  static boolean isToItself(Entity entity, Condition.Related related) {
    return related.entity() == entity
        && !Table.of(entity).isView()
        && related.theirs().equals(related.ours())
        && FieldSource.isRowNumber(entity, related.ours());
  }

  static boolean isByKey(Condition.Related related) {
    return FieldSource.isRowNumber(related.entity(), related.theirs())
        || related.theirs().equals(related.entity().processInstanceField());
  }

  /// A variable is in the process instance of its scope, and an incident in that of its job.
  static boolean isInOwnInstance(Entity entity, Condition.Related related) {
    Field ours = related.ours();
    if (related.theirs().equals(IncidentFields.JOB_KEY)) return ours.equals(JobFields.JOB_KEY);
    return related.theirs().equals(VariableFields.SCOPE_KEY)
        && (ours.equals(entity.processInstanceField())
            || ours.equals(TaskFields.FLOW_SCOPE_KEY)
            || ours.name().equals(TaskFields.ELEMENT_INSTANCE_KEY.name()));
  }

  /// Whether the groups of slices decide a relation.
  static boolean isOfOwnerGroups(Entity entity, Condition.Related related) {
    return entity == Entity.ELEMENT_INSTANCE
        && isOwner(entity, related)
        && isOfPlaceAndState(related.condition());
  }

  private static boolean isOfPlaceAndState(Condition condition) {
    return switch (condition) {
      case Condition.All(var all) -> all.stream().allMatch(ItemRelation::isOfPlaceAndState);
      case Condition.Any(var any) -> any.stream().allMatch(ItemRelation::isOfPlaceAndState);
      case Condition.Compare compare ->
          compare.field().equals(ProcessInstanceFields.STATE)
              || FieldSource.placeColumn(Entity.PROCESS_INSTANCE, compare.field()) != null;
      case Condition.Member _, Condition.Related _, Condition.Unrelated _ -> false;
    };
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // An equal outline would only miss the cache.
  public Verdict judge(Group group, Outline outline) {
    if (!outline.hasFamilies())
      return isOfOwnerGroups ? judgeOwner(group, outline.context()) : Verdict.MAYBE;
    if (outline != judged) {
      judged = outline;
      verdicts.clear();
      theirs.judgeGroups(
          outline, (other, verdict) -> verdicts.merge(keyOf(other), verdict, Verdict::with));
    }
    Verdict verdict = verdicts.getOrDefault(keyOf(group), Verdict.NONE);
    return isOwner ? verdict : verdict.and(Verdict.MAYBE);
  }

  private Verdict judgeOwner(Group group, ItemContext context) {
    long place = group.lowest(Group.OWNER_PLACE);
    Row owner =
        Row.of(Layout.INSTANCES, 0)
            .setPlace(place)
            .set(Layout.STATE, group.lowest(Group.OWNER_STATE));
    return Verdict.of(place != 0 && !theirs.matches(List.of(owner), context).isEmpty());
  }

  private List<Long> keyOf(Group group) {
    return isOwner
        ? List.of(group.lowest(Group.OWNER_PLACE), group.lowest(Group.OWNER_STATE))
        : List.of();
  }

  @Override
  public boolean test(Item item, ItemContext context) {
    if (!(context.value(ourKey, item) instanceof Long key)) return false;
    Entity other = related.entity();
    if (!isOwner && FieldSource.isRowNumber(other, related.theirs()))
      return !theirs.withId(key, context).isEmpty();
    long instanceKey =
        related.theirs().equals(other.processInstanceField()) ? key : item.instanceKey();
    Set<Object> keys = keysByInstance.get(instanceKey);
    if (keys == null) {
      keys = matchingKeys(instanceKey, context);
      if (keysByInstance.size() == ItemContext.MOST_CACHED) keysByInstance.clear();
      keysByInstance.put(instanceKey, keys);
    }
    return keys.contains(key);
  }

  private Set<Object> matchingKeys(long instanceKey, ItemContext context) {
    var keys = new HashSet<Object>();
    boolean isOneEnough = related.theirs().equals(related.entity().processInstanceField());
    theirs.ofInstance(
        instanceKey,
        context,
        other -> {
          if (context.value(theirKey, other) instanceof Long key) keys.add(key);
          return !isOneEnough;
        });
    return keys;
  }

  @Override
  public boolean usesTextFilters() {
    return theirs.usesTextFilters();
  }
}
