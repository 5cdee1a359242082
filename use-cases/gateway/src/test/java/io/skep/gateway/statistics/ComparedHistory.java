package io.skep.gateway.statistics;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.engine.process.deployment.rollout.ListedVersion;
import io.skep.domain.search.ConditionCheck;
import io.skep.domain.search.ExpectedBins;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The history of versions 1 and 2 of a process as it is at one time: later events are left out.
/// Unlike `MemoryHistory`, it resolves relations with sets, so that thousands of runs are quick.
final class ComparedHistory implements Queries {
  static final long NEVER = Long.MAX_VALUE / 4;

  private final long nowMs;
  private final Map<Entity, List<Hit>> items = new EnumMap<>(Entity.class);
  private final Map<Condition.Related, Set<Object>> relatedKeys = new HashMap<>();
  private final Map<Search, List<Hit>> knownMatches = new HashMap<>();
  private long lastKey;

  ComparedHistory(long nowMs) {
    this.nowMs = nowMs;
  }

  /// Adds an instance that is still running.
  Instance start(int version, long atMs) {
    return new Instance(version, atMs);
  }

  /// Runs the sampling and the verdicts of the product.
  ///
  /// @param changedAtMs `null` if the rollout has ended
  Verdicts compare(long sinceMs, @Nullable List<Long> changedAtMs) {
    return new VersionSampler(this, TenantScope.OFF, sinceMs)
        .compare(new ListedVersion(1, 1, "", 0), new ListedVersion(2, 2, "", 0), changedAtMs, nowMs)
        .toCompletableFuture()
        .join();
  }

  /// A process instance. Its times are epoch milliseconds.
  final class Instance {
    private final long key = ++lastKey;
    private final long version;
    private final long startMs;
    private final Object[] values;

    private Instance(long version, long startMs) {
      this.version = version;
      this.startMs = startMs;
      values = add(Entity.PROCESS_INSTANCE, startMs);
      values[ProcessInstanceFields.PROCESS_INSTANCE_KEY.index()] = key;
      values[ProcessInstanceFields.PROCESS_DEFINITION_KEY.index()] = version;
      values[ProcessInstanceFields.START_DATE.index()] = startMs;
      values[ProcessInstanceFields.STATE.index()] = "ACTIVE";
    }

    Instance reach(String elementId, long atMs) {
      return visit(elementId, "SERVICE_TASK", atMs);
    }

    Instance fail(String elementId, long atMs) {
      Object[] incident = add(Entity.INCIDENT, atMs);
      incident[IncidentFields.PROCESS_INSTANCE_KEY.index()] = key;
      incident[IncidentFields.ELEMENT_ID.index()] = elementId;
      incident[IncidentFields.ERROR_TYPE.index()] = "JOB_NO_RETRIES";
      return this;
    }

    void complete(String endEventId, long atMs) {
      visit(endEventId, "END_EVENT", atMs).end("COMPLETED", atMs);
    }

    void cancel(long atMs) {
      end("TERMINATED", atMs);
    }

    private Instance visit(String elementId, String type, long atMs) {
      Object[] element = add(Entity.ELEMENT_INSTANCE, atMs);
      element[ElementInstanceFields.PROCESS_INSTANCE_KEY.index()] = key;
      element[ElementInstanceFields.PROCESS_DEFINITION_KEY.index()] = version;
      element[ElementInstanceFields.ELEMENT_ID.index()] = elementId;
      element[ElementInstanceFields.TYPE.index()] = type;
      return this;
    }

    private void end(String state, long atMs) {
      if (atMs > nowMs) return;
      values[ProcessInstanceFields.STATE.index()] = state;
      values[ProcessInstanceFields.END_DATE.index()] = atMs;
      values[ProcessInstanceFields.DURATION.index()] = atMs - startMs;
    }
  }

  private Object[] add(Entity entity, long atMs) {
    var values = new Object[entity.fields().size()];
    if (atMs <= nowMs) itemsOf(entity).add(new Hit(++lastKey, Arrays.asList(values)));
    return values;
  }

  private List<Hit> itemsOf(Entity entity) {
    return items.computeIfAbsent(entity, _ -> new ArrayList<>());
  }

  /// Most searches begin with the same conditions, so the matches of those are kept.
  private List<Hit> matches(Entity entity, Condition condition) {
    if (!(condition instanceof Condition.All(var all)) || all.size() < 2)
      return itemsOf(entity).stream().filter(predicate(condition)).toList();
    var first =
        new Search(
            entity,
            new Condition.All(all.subList(0, all.size() - 1)),
            List.of(),
            Page.first(1),
            false);
    List<Hit> known = knownMatches.get(first);
    if (known == null) {
      known = matches(entity, first.condition());
      knownMatches.put(first, known);
    }
    return known.stream().filter(predicate(all.getLast())).toList();
  }

  private Predicate<Hit> predicate(Condition condition) {
    return switch (condition) {
      case Condition.All(var all) ->
          all.stream().map(this::predicate).reduce(Predicate::and).orElse(_ -> true);
      case Condition.Any(var any) ->
          any.stream().map(this::predicate).reduce(Predicate::or).orElse(_ -> false);
      case Condition.Unrelated(var related) -> predicate(related).negate();
      case Condition.Related related -> {
        Set<Object> keys = keysOf(related);
        yield item -> keys.contains(item.value(related.ours()));
      }
      case Condition.Compare(var field, var operator, var values) when operator == Operator.EQUAL ->
          item -> values.getFirst().equals(item.value(field));
      case Condition.Compare(var field, var operator, var values) ->
          item -> ConditionCheck.compare(item.value(field), operator, values);
      case Condition.Member _ -> throw new UnsupportedOperationException();
    };
  }

  private Set<Object> keysOf(Condition.Related related) {
    Set<Object> keys = relatedKeys.get(related);
    if (keys != null) return keys;
    keys = new HashSet<>();
    for (Hit item : matches(related.entity(), related.condition()))
      keys.add(item.value(related.theirs()));
    keys.remove(null);
    relatedKeys.put(related, keys);
    return keys;
  }

  @Override
  public CompletionStage<List<Tally.Group>> count(TenantScope scope, Tally tally) {
    var counts = new HashMap<List<Object>, Long>();
    var seen = new HashSet<List<Object>>();
    for (Hit item : matches(tally.entity(), tally.condition())) {
      var values = new ArrayList<Object>();
      for (Field field : tally.by()) values.add(item.value(field));
      if (tally.bins() != null) values.add(ExpectedBins.of(tally.bins(), item));
      if (tally.distinct() == null || seen.add(List.of(values, item.value(tally.distinct()))))
        counts.merge(values, 1L, Long::sum);
    }
    return completedFuture(
        counts.entrySet().stream()
            .map(each -> new Tally.Group(each.getKey(), each.getValue()))
            .toList());
  }

  @Override
  public CompletionStage<Hits> search(TenantScope scope, Search search) {
    List<Hit> all = matches(search.entity(), search.condition());
    List<Hit> page = all.subList(0, Math.min(all.size(), search.page().limit()));
    return completedFuture(new Hits(page, all.size(), false));
  }

  @Override
  public CompletionStage<Hit> one(TenantScope scope, Entity entity, Object key) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<List<Hit>> all(
      TenantScope scope, Entity entity, Condition condition, boolean whole) {
    throw new UnsupportedOperationException();
  }
}
