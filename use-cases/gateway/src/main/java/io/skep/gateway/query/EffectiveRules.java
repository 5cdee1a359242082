package io.skep.gateway.query;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.search.ConditionCheck;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VersionRules;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.TypedField;
import io.skep.port.in.query.ClusterOrigin;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/// Gives the versions that have stored no [VersionRules] those of the cluster's origin, in filters
/// and in hits.
record EffectiveRules(ClusterOrigin origin, Entity entity, TypedField<String> field) {

  /// Reads the origin only if the filter or a hit depends on it.
  CompletionStage<Hits> find(Search search, Function<Search, CompletionStage<Hits>> stored) {
    if (isCompared(search.condition()))
      return inherited()
          .thenCompose(
              rules ->
                  stored
                      .apply(search.with(corrected(search.condition(), rules)))
                      .thenApply(page -> completed(page, rules)));
    return stored
        .apply(search)
        .thenCompose(
            page ->
                page.hits().stream().anyMatch(this::hasNone)
                    ? inherited().thenApply(rules -> completed(page, rules))
                    : completedFuture(page));
  }

  private CompletionStage<String> inherited() {
    return origin.read().thenApply(read -> read.rulesOf(null).release());
  }

  private boolean isCompared(Condition filter) {
    return switch (filter) {
      case Condition.All(List<Condition> all) -> all.stream().anyMatch(this::isCompared);
      case Condition.Any(List<Condition> any) -> any.stream().anyMatch(this::isCompared);
      case Condition.Compare compare -> compare.field().equals(field);
      default -> false;
    };
  }

  private Condition corrected(Condition filter, String rules) {
    return switch (filter) {
      case Condition.All(List<Condition> all) ->
          new Condition.All(all.stream().map(each -> corrected(each, rules)).toList());
      case Condition.Any(List<Condition> any) ->
          new Condition.Any(any.stream().map(each -> corrected(each, rules)).toList());
      case Condition.Compare compare when compare.field().equals(field) ->
          ConditionCheck.compare(rules, compare.operator(), compare.values())
              ? new Condition.Any(List.of(compare, field.exists(false)))
              : Condition.all(compare, field.exists(true));
      default -> filter;
    };
  }

  private boolean hasNone(Hit version) {
    return field.of(version) == null && VersionRules.applyTo(entity, version);
  }

  private Hits completed(Hits page, String rules) {
    return Masking.each(page, hit -> hasNone(hit) ? Masking.with(hit, Map.of(field, rules)) : hit);
  }
}
