package io.skep.adapter.history.search;

import io.skep.adapter.history.sql.SearchSql;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Table;
import io.skep.domain.search.ConditionCheck;
import io.skep.domain.search.Hits;
import io.skep.domain.view.BatchOperationItemFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.port.out.history.HistoryException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.function.UnaryOperator;
import org.agrona.collections.LongHashSet;

/// Resolves the parts of a query that relate items beyond a family. They may be in different
/// places: batch operation items and audit entries stay in runs when their instance is packed.
record OtherFiles(ContentSearch files) {
  /// The most keys that are collected for one relation.
  private static final int MOST_KEYS = 1_000_000;

  private static final Field ITEM_INSTANCE = BatchOperationItemFields.PROCESS_INSTANCE_KEY;
  private static final Field ITEM_ROOT = BatchOperationItemFields.ROOT_PROCESS_INSTANCE_KEY;
  private static final Field INSTANCE = ProcessInstanceFields.PROCESS_INSTANCE_KEY;
  private static final Field ROOT = ProcessInstanceFields.ROOT_PROCESS_INSTANCE_KEY;

  /// The same condition, with lists of keys in place of relations between files.
  Condition resolve(Entity entity, Condition condition) throws SQLException {
    return resolve(entity, condition, condition);
  }

  /// @param whole the item's complete condition, which contains `part`
  private Condition resolve(Entity entity, Condition part, Condition whole) throws SQLException {
    return switch (part) {
      case Condition.All(var all) -> new Condition.All(resolve(entity, all, whole));
      case Condition.Any(var any) -> new Condition.Any(resolve(entity, any, whole));
      case Condition.Related related when crosses(entity, related) ->
          new Condition.Compare(related.ours(), Operator.IN, keys(related, whole));
      case Condition.Unrelated(var related) when crosses(entity, related) ->
          new Condition.Compare(related.ours(), Operator.NOT_IN, keys(related, whole));
      case Condition.Related related -> inside(related);
      case Condition.Unrelated(var related) -> new Condition.Unrelated(inside(related));
      case Condition.Compare compare
          when entity == Entity.BATCH_OPERATION_ITEM && compare.field().equals(ITEM_ROOT) ->
          byRoot(compare);
      case Condition.Compare _, Condition.Member _ -> part;
    };
  }

  private List<Condition> resolve(Entity entity, List<Condition> parts, Condition whole)
      throws SQLException {
    var resolved = new ArrayList<Condition>();
    for (Condition part : parts) resolved.add(resolve(entity, part, whole));
    return resolved;
  }

  private static boolean crosses(Entity entity, Condition.Related related) {
    if (entity.isEverywhere() && related.entity().isEverywhere()) return false;
    return !Table.of(entity).isOfFamilies()
        || !Table.of(related.entity()).isOfFamilies()
        || !ItemRelation.isLocal(entity, related);
  }

  private Condition.Related inside(Condition.Related related) throws SQLException {
    return new Condition.Related(
        related.entity(),
        related.theirs(),
        related.ours(),
        resolve(related.entity(), related.condition()));
  }

  /// The values of `theirs` in the related items of all files.
  private List<Object> keys(Condition.Related related, Condition whole) throws SQLException {
    Entity entity = related.entity();
    var parts = new ArrayList<>(List.of(related.condition()));
    addKnown(related, whole, parts);
    Condition condition = resolve(entity, new Condition.All(parts));
    var keys = new LongHashSet();
    if (entity.isEverywhere())
      keys.addAll(
          files
              .reader()
              .numbers(
                  SearchSql.of(SqliteDialect.PLAIN, entity, condition)
                      .distinct(related.theirs(), MOST_KEYS + 1)));
    else
      files.visit(
          entity,
          condition,
          List.of(),
          new ItemSink.Each(
              (items, context) -> {
                for (Item item : items)
                  if (context.value(related.theirs(), item) instanceof Long key)
                    keys.add((long) key);
                return keys.size() <= MOST_KEYS;
              }));
    if (keys.size() > MOST_KEYS)
      throw HistoryException.tooLarge(
          "Expected a filter that refers to at most %d %s in a partition, but there are more: narrow the filter"
              .formatted(MOST_KEYS, entity.path()));
    return List.copyOf(keys);
  }

  /// Copies comparisons of the item's join key to the related item's key.
  private static void addKnown(Condition.Related related, Condition whole, List<Condition> known) {
    if (whole instanceof Condition.All(var all))
      all.forEach(each -> addKnown(related, each, known));
    else if (whole instanceof Condition.Compare(Field field, Operator operator, List<Object> values)
        && field.equals(related.ours()))
      known.add(new Condition.Compare(related.theirs(), operator, values));
  }

  private Condition byRoot(Condition.Compare compare) throws SQLException {
    Operator operator = compare.operator();
    // An item without an instance has no root, so it fulfils the negations.
    boolean isNegation = ConditionCheck.compare(null, operator, compare.values());
    Condition ofInstance;
    if (operator == Operator.EXISTS) ofInstance = Condition.ALWAYS;
    else
      ofInstance =
          new Condition.Compare(ROOT, isNegation ? Operator.IN : operator, compare.values());
    var hasItem =
        new Condition.Related(
            Entity.BATCH_OPERATION_ITEM, ITEM_INSTANCE, INSTANCE, Condition.ALWAYS);
    var related =
        new Condition.Related(
            Entity.PROCESS_INSTANCE, INSTANCE, ITEM_INSTANCE, Condition.all(ofInstance, hasItem));
    return new Condition.Compare(
        ITEM_INSTANCE, isNegation ? Operator.NOT_IN : Operator.IN, keys(related, Condition.ALWAYS));
  }

  /// Fills in the root instance keys of batch operation items whose instances are packed.
  Hits withRoots(Hits items) throws SQLException {
    var keys = new ArrayList<Long>();
    for (Hit item : items.hits())
      if (item.value(ITEM_ROOT) == null && item.value(ITEM_INSTANCE) instanceof Long key)
        keys.add(key);
    UnaryOperator<Hit> withRoot = rootsOf(keys);
    return new Hits(
        items.hits().stream().map(withRoot).toList(),
        items.total(),
        items.isTotalOpen(),
        items.isCut());
  }

  /// Returns a function that fills in the root key of an item of one of the given instances.
  UnaryOperator<Hit> rootsOf(Collection<Long> instances) throws SQLException {
    var roots = new HashMap<Long, Long>();
    files
        .contents()
        .find(
            Entity.PROCESS_INSTANCE,
            instances,
            (instance, relatives) ->
                roots.put(instance.id(), (Long) files.context(relatives).value(ROOT, instance)));
    return item -> {
      if (!(item.value(ITEM_INSTANCE) instanceof Long key) || !roots.containsKey(key)) return item;
      var values = new ArrayList<>(item.values());
      values.set(ITEM_ROOT.index(), roots.get(key));
      return new Hit(item.id(), values);
    };
  }
}
