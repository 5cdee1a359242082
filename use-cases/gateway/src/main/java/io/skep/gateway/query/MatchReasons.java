package io.skep.gateway.query;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.TimerFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Preview.Match;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.Scan;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/// Names the parts of a filter by which items were found, for a dry run. It names fields and
/// variables, and never a value.
public final class MatchReasons {
  private final Queries queries;
  private final TenantScope scope;
  private final Entity entity;
  private final Map<Long, Set<String>> reasons = new HashMap<>();

  private MatchReasons(Queries queries, TenantScope scope, Entity entity) {
    this.queries = queries;
    this.scope = scope;
    this.entity = entity;
  }

  /// Explains some hits, with a search for each alternative of the filter that it needs.
  ///
  /// @param entity one whose items belong to process instances
  /// @param hits that fulfil the filter
  public static CompletionStage<List<Match>> of(
      Queries queries, TenantScope scope, Entity entity, Condition filter, List<Hit> hits) {
    var found = new MatchReasons(queries, scope, entity);
    return found.explain(filter, hits).thenApply(_ -> hits.stream().map(found::match).toList());
  }

  private Match match(Hit hit) {
    return new Match(
        entity,
        String.valueOf(hit.value(entity.key())),
        (Long) hit.value(requireNonNull(entity.processInstanceField())),
        switch (entity) {
          case PROCESS_INSTANCE -> ProcessInstanceFields.PROCESS_DEFINITION_ID.of(hit);
          case INCIDENT -> IncidentFields.PROCESS_DEFINITION_ID.of(hit);
          case JOB -> JobFields.PROCESS_DEFINITION_ID.of(hit);
          case TIMER -> TimerFields.PROCESS_DEFINITION_ID.of(hit);
          default -> null;
        },
        List.copyOf(reasons.getOrDefault(hit.id(), Set.of("all"))));
  }

  private CompletionStage<Void> explain(Condition condition, List<Hit> hits) {
    CompletionStage<Void> done = completedFuture(null);
    if (hits.isEmpty()) return done;
    switch (condition) {
      case Condition.All(var all) -> {
        for (Condition each : all) done = done.thenCompose(_ -> explain(each, hits));
      }
      case Condition.Any(var any) -> {
        CompletionStage<List<Hit>> rest = completedFuture(hits);
        for (int i = 0; i < any.size() - 1; i++) {
          Condition alternative = any.get(i);
          rest = rest.thenCompose(some -> explainThoseOf(alternative, some));
        }
        if (!any.isEmpty()) done = rest.thenCompose(some -> explain(any.getLast(), some));
      }
      default -> {
        List<String> names = names(condition).toList();
        for (Hit hit : hits)
          reasons.computeIfAbsent(hit.id(), _ -> new LinkedHashSet<>()).addAll(names);
      }
    }
    return done;
  }

  /// Explains the hits that match an alternative, and returns the other hits.
  private CompletionStage<List<Hit>> explainThoseOf(Condition alternative, List<Hit> hits) {
    if (hits.isEmpty()) return completedFuture(hits);
    List<Object> keys = hits.stream().map(hit -> requireNonNull(hit.value(entity.key()))).toList();
    var among = new Condition.Compare(entity.key(), Operator.IN, keys);
    return Scan.of(queries, scope, entity, Condition.all(among, alternative))
        .map(Hit::id)
        .thenApply(Set::copyOf)
        .thenCompose(
            ids ->
                explain(alternative, hits.stream().filter(hit -> ids.contains(hit.id())).toList())
                    .thenApply(_ -> hits.stream().filter(hit -> !ids.contains(hit.id())).toList()));
  }

  private static Stream<String> names(Condition condition) {
    return switch (condition) {
      case Condition.Unrelated(var related) -> names(related).map(name -> "no " + name);
      case Condition.Related related when related.entity() == Entity.VARIABLE ->
          variable(related).map(name -> "variable " + name);
      case Condition.Related related when related.entity() == Entity.VARIABLE_VALUE ->
          variable(related).map(name -> "previous value of variable " + name);
      case Condition.Related related ->
          comparisons(related).map(each -> related.entity().path() + "." + each.field().askedAs());
      default -> comparisons(condition).map(each -> each.field().askedAs());
    };
  }

  private static Stream<String> variable(Condition related) {
    return Stream.of(
        comparisons(related)
            .filter(each -> each.field().equals(VariableFields.NAME))
            .map(each -> String.valueOf(each.values().getFirst()))
            .findFirst()
            .orElse("of any name"));
  }

  private static Stream<Condition.Compare> comparisons(Condition condition) {
    return switch (condition) {
      case Condition.All(var all) -> all.stream().flatMap(MatchReasons::comparisons);
      case Condition.Any(var any) -> any.stream().flatMap(MatchReasons::comparisons);
      case Condition.Related related -> comparisons(related.condition());
      case Condition.Unrelated(var related) -> comparisons(related);
      case Condition.Member member -> Stream.of(member.compare());
      case Condition.Compare compare -> Stream.of(compare);
    };
  }
}
