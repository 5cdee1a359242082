package io.skep.gateway.query;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedStage;

import io.skep.domain.access.MaskedVariables;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.QueryRejectedException;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.AuditLogFields;
import io.skep.domain.view.BatchOperationFields;
import io.skep.domain.view.BatchOperationItemFields;
import io.skep.domain.view.ClusterVariableFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VersionRules;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.AuditCategory;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.Reveals;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.ClusterOrigin;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.ReadForbiddenException;
import io.skep.port.in.query.Scan;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Runs all searches and counts of the history, and adds the caller's tenants, permissions and
/// masks to each. Because it is the only entry point, no search can bypass these restrictions.
final class QueriesUseCase implements Queries {
  private final PartitionQueries partitions;
  private final BatchOperations batches;
  private final ClusterOrigin origin;

  @Inject
  QueriesUseCase(PartitionQueries partitions, BatchOperations batches, ClusterOrigin origin) {
    this.partitions = partitions;
    this.batches = batches;
    this.origin = origin;
  }

  @Override
  public CompletionStage<Hits> search(TenantScope scope, Search search) {
    CompletionStage<Hits> found =
        search.entity() == Entity.CAUSE
            ? find(scope, search)
                .thenApply(
                    page -> Masking.each(page, hit -> CauseMasking.restrict(hit, scope.grants())))
            : find(scope, search);
    if (!scope.masked().isEmpty()) {
      Masking masking = new Masking(scope.masked());
      return found.thenCompose(page -> masking.mask(search.entity(), page, this, ofNames(scope)));
    }
    Reveals reveals = scope.reveals();
    if (reveals.personal().isEmpty()) return found;
    return found.thenCompose(
        page ->
            new Masking(reveals.personal())
                .instancesWithMasked(search.entity(), page, this, ofNames(scope))
                .thenApply(
                    keys -> {
                      keys.forEach(reveals::read);
                      return page;
                    }));
  }

  /// The scope to find variables for their names, which are not returned to the caller.
  private static TenantScope ofNames(TenantScope scope) {
    return PermissionBypass.toFindTarget(scope).masking(MaskedVariables.NONE);
  }

  /// Searches without masking the values in the hits.
  private CompletionStage<Hits> find(TenantScope scope, Search search) {
    if (search.entity() == Entity.BATCH_OPERATION) {
      return batches
          .find(scope, ReadRule.restrict(scope.grants(), search.entity(), search.condition()))
          .thenApply(found -> Hits.pageOf(found, search.orders(), search.page()));
    }
    if (search.entity() == Entity.MESSAGE_SUBSCRIPTION
        && StartEventSubscriptions.areWanted(search.condition()))
      return withStartEvents(scope, search);
    TypedField<String> rules = VersionRules.field(search.entity());
    return rules == null
        ? findStored(scope, search)
        : new EffectiveRules(origin, search.entity(), rules)
            .find(search, stored -> findStored(scope, stored));
  }

  private CompletionStage<Hits> findStored(TenantScope scope, Search search) {
    List<Field> sortedBy = search.orders().stream().map(Order::field).toList();
    return visible(scope, search.entity(), search.condition(), sortedBy)
        .thenApply(search::with)
        .thenCompose(
            restricted ->
                DrainingVersions.appliesTo(search.entity())
                    ? new DrainingVersions(partitions, restricted, scope.cancellation()).find()
                    : partitions.search(restricted, scope.cancellation()));
  }

  private CompletionStage<Hits> withStartEvents(TenantScope scope, Search search) {
    Condition filter = search.condition();
    return all(scope, Entity.MESSAGE_START, Condition.ALWAYS, false)
        .thenCompose(
            starts ->
                visible(
                        scope,
                        search.entity(),
                        StartEventSubscriptions.ofInstances(filter),
                        List.of())
                    .thenCompose(
                        condition ->
                            partitions.search(
                                search.with(condition),
                                StartEventSubscriptions.matching(filter, starts),
                                scope.cancellation())));
  }

  @Override
  public CompletionStage<Hit> one(TenantScope scope, Entity entity, Object key) {
    return search(scope, Search.one(entity, key))
        .thenCompose(
            found ->
                found.hits().isEmpty()
                    ? missing(scope, entity, key)
                    : completedFuture(found.hits().getFirst()));
  }

  /// Fails with the reason why an item was not found.
  private CompletionStage<Hit> missing(TenantScope scope, Entity entity, Object key) {
    var notFound = QueryRejectedException.notFound(nameOf(entity), key);
    ReadRule rule = ReadRule.of(entity);
    if (rule.readable().apply(scope.grants()).equals(Condition.ALWAYS))
      return failedStage(notFound);
    Condition its = Search.one(entity, key).condition();
    return search(
            PermissionBypass.toFindTarget(scope),
            new Search(entity, its, List.of(), Page.first(1), false))
        .thenCompose(
            any ->
                failedStage(
                    any.hits().isEmpty()
                        ? notFound
                        : new ReadForbiddenException(
                            rule.permits(), "%s with key '%s'".formatted(nameOf(entity), key))));
  }

  private static String nameOf(Entity entity) {
    if (entity == Entity.DECISION_REQUIREMENTS) return "decision requirements graph";
    String plural = entity.path();
    return plural.substring(0, plural.length() - 1).replace('-', ' ');
  }

  @Override
  public CompletionStage<List<Hit>> all(
      TenantScope scope, Entity entity, Condition condition, boolean whole) {
    return new Scan(search -> search(scope, search), entity, condition, whole).map(hit -> hit);
  }

  @Override
  public CompletionStage<List<Tally.Group>> count(TenantScope scope, Tally tally) {
    Masking masking = new Masking(scope.masked());
    CompletionStage<List<Tally.Group>> shown = countShown(scope, tally);
    if (!masking.hidesMessagesIn(tally)) return shown;
    return shown.thenCombine(
        countShown(scope, masking.messages().ofHidden(tally)),
        (some, hidden) -> MessageMasking.merge(tally, some, hidden));
  }

  private CompletionStage<List<Tally.Group>> countShown(TenantScope scope, Tally tally) {
    var groupedBy = new ArrayList<>(tally.by());
    if (tally.distinct() != null) groupedBy.add(tally.distinct());
    return visible(scope, tally.entity(), tally.condition(), groupedBy)
        .thenCompose(condition -> partitions.count(tally.with(condition), scope.cancellation()));
  }

  /// Restricts a filter to the caller's permissions and tenants, and makes it independent of values
  /// that are masked for the caller.
  ///
  /// @param arranging the fields by which the results are sorted or grouped
  private CompletionStage<Condition> visible(
      TenantScope scope, Entity entity, Condition filter, List<Field> arranging) {
    Condition readable = ReadRule.restrict(scope.grants(), entity, filter);
    Condition condition = new Masking(scope.masked()).blind(readable, arranging);
    CompletionStage<Condition> restricted =
        scope.tenantIds().isEmpty()
            ? completedFuture(condition)
            : own(scope, entity).thenApply(own -> Condition.all(own, condition));
    return scope.reveals().personal().isEmpty()
        ? restricted
        : auditComparisons(scope, filter, arranging).thenCompose(_ -> restricted);
  }

  /// Reports a search whose results can depend on values that are masked for other callers.
  private CompletionStage<Boolean> auditComparisons(
      TenantScope scope, Condition filter, List<Field> arranging) {
    Masking masking = new Masking(scope.reveals().personal());
    CompletionStage<Boolean> isCompared = completedFuture(masking.isCompared(filter, arranging));
    for (Search search : masking.indirectlyCompared(filter, arranging))
      isCompared = isCompared.thenCompose(is -> is ? completedFuture(true) : finds(scope, search));
    return isCompared.thenApply(
        is -> {
          if (is) scope.reveals().compared();
          return is;
        });
  }

  private CompletionStage<Boolean> finds(TenantScope scope, Search search) {
    return search(ofNames(scope), search).thenApply(found -> !found.hits().isEmpty());
  }

  private CompletionStage<Condition> own(TenantScope scope, Entity entity) {
    if (entity == Entity.BATCH_OPERATION)
      return ofOwnBatches(scope, BatchOperationFields.BATCH_OPERATION_KEY);
    if (entity == Entity.BATCH_OPERATION_ITEM)
      return ofOwnBatches(scope, BatchOperationItemFields.BATCH_OPERATION_KEY);
    Field tenant = entity.tenantField();
    if (tenant == null) {
      throw new IllegalArgumentException(
          "Expected items with a tenant, but %s have none".formatted(entity.path()));
    }
    Condition own = new Condition.Compare(tenant, Operator.IN, List.copyOf(scope.tenantIds()));
    // Some items belong to no tenant.
    if (entity == Entity.CLUSTER_VARIABLE)
      own = new Condition.Any(List.of(own, ClusterVariableFields.TENANT_ID.exists(false)));
    if (entity == Entity.AUDIT_LOG)
      own = new Condition.Any(List.of(own, auditedWithoutTenant(scope)));
    return completedFuture(own);
  }

  /// Entries about identity data are shared by all tenants. Other entries without a tenant are
  /// visible to callers who share a tenant with the actor.
  private static Condition auditedWithoutTenant(TenantScope scope) {
    return new Condition.Any(
        List.of(
            AuditLogFields.CATEGORY.equalTo(AuditCategory.ADMIN),
            Condition.compare(
                AuditLogFields.ACTOR_TENANT_IDS, Operator.IN, scope.tenantIds().toArray())));
  }

  private CompletionStage<Condition> ofOwnBatches(TenantScope scope, TypedField<Long> batchKey) {
    return batches
        .find(scope, Condition.ALWAYS)
        .thenApply(own -> batchKey.in(own.stream().map(Hit::id).toList()));
  }
}
