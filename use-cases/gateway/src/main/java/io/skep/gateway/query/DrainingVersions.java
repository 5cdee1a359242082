package io.skep.gateway.query;

import static io.skep.domain.view.ProcessDefinitionFields.PROCESS_DEFINITION_KEY;
import static io.skep.domain.view.value.ProcessDefinitionState.DELETED;
import static io.skep.domain.view.value.ProcessDefinitionState.DRAINING;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.search.ConditionCheck;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.DeployedFileFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.field.ChoiceField;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.ProcessDefinitionState;
import io.skep.port.out.history.Cancellation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;

/// Searches process definitions and deployed files. A deleted version is `DRAINING` while any
/// partition runs an instance of it, but the partition that answers a search knows only its own.
final class DrainingVersions {
  private static final Tally DRAINING_HERE =
      new Tally(
          Entity.PROCESS_DEFINITION,
          ProcessDefinitionFields.STATE.equalTo(DRAINING),
          List.of(PROCESS_DEFINITION_KEY),
          null);

  private final PartitionQueries partitions;
  private final Search search;
  private final Cancellation cancellation;
  private final ChoiceField<ProcessDefinitionState> state;

  DrainingVersions(PartitionQueries partitions, Search search, Cancellation cancellation) {
    this.partitions = partitions;
    this.search = search;
    this.cancellation = cancellation;
    state =
        search.entity() == Entity.DEPLOYED_FILE
            ? DeployedFileFields.STATE
            : ProcessDefinitionFields.STATE;
  }

  static boolean appliesTo(Entity entity) {
    return entity == Entity.PROCESS_DEFINITION || entity == Entity.DEPLOYED_FILE;
  }

  /// Asks the other partitions only if the filter or a hit depends on them.
  CompletionStage<Hits> find() {
    Condition filter = search.condition();
    if (!corrected(filter, List.of()).equals(filter))
      return drainingKeys()
          .thenCompose(
              keys ->
                  partitions
                      .search(search.with(corrected(filter, keys)), cancellation)
                      .thenApply(page -> corrected(page, keys)));
    return partitions
        .search(search, cancellation)
        .thenCompose(
            page ->
                page.hits().stream().anyMatch(hit -> state.of(hit) == DELETED)
                    ? drainingKeys().thenApply(keys -> corrected(page, keys))
                    : completedFuture(page));
  }

  private CompletionStage<List<Object>> drainingKeys() {
    return partitions
        .countOnEachLeader(DRAINING_HERE, cancellation)
        .thenApply(
            groups ->
                groups.stream()
                    .map(group -> Objects.requireNonNull(group.values().getFirst()))
                    .toList());
  }

  private Condition corrected(Condition filter, List<Object> keys) {
    return switch (filter) {
      case Condition.All(List<Condition> all) ->
          new Condition.All(all.stream().map(each -> corrected(each, keys)).toList());
      case Condition.Any(List<Condition> any) ->
          new Condition.Any(any.stream().map(each -> corrected(each, keys)).toList());
      case Condition.Compare compare
          when compare.field().equals(state)
              && holds(compare, DRAINING) != holds(compare, DELETED) ->
          holds(compare, DRAINING)
              ? new Condition.Any(List.of(compare, byKey(Operator.IN, keys)))
              : Condition.all(compare, byKey(Operator.NOT_IN, keys));
      default -> filter;
    };
  }

  private Condition byKey(Operator operator, List<Object> keys) {
    return new Condition.Compare(search.entity().key(), operator, keys);
  }

  private static boolean holds(Condition.Compare compare, ProcessDefinitionState value) {
    return ConditionCheck.compare(value.name(), compare.operator(), compare.values());
  }

  private Hits corrected(Hits page, List<Object> keys) {
    var hits = new ArrayList<Hit>();
    for (Hit hit : page.hits()) {
      var values = new ArrayList<>(hit.values());
      if (keys.contains(hit.value(search.entity().key())))
        values.set(state.index(), DRAINING.name());
      hits.add(new Hit(hit.id(), values));
    }
    return new Hits(hits, page.total(), page.isTotalOpen(), page.isCut());
  }
}
