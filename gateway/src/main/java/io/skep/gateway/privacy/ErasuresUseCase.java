package io.skep.gateway.privacy;

import static io.skep.domain.view.ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY;
import static io.skep.domain.view.ProcessInstanceFields.PROCESS_DEFINITION_ID;
import static io.skep.domain.view.ProcessInstanceFields.STATE;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.access.Grants;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.access.Permit;
import io.skep.domain.access.Reach;
import io.skep.domain.engine.Answer.Done;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.erasure.ErasureCommand.EraseDocuments;
import io.skep.domain.engine.admin.erasure.ErasureCommand.ScrubFiles;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.gateway.commands.PartitionBroadcast;
import io.skep.gateway.query.Instances;
import io.skep.gateway.query.Scan;
import io.skep.port.in.Batches;
import io.skep.port.in.Caller;
import io.skep.port.in.Erasures;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.BatchSelection;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.QueryRejectedException;
import io.skep.port.in.query.ReadForbiddenException;
import jakarta.inject.Inject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/// Erases in an order that can be repeated: the instances, by which all else is found, go last.
final class ErasuresUseCase implements Erasures {
  private static final BatchType DELETION = BatchType.DELETE_PROCESS_INSTANCE;

  /// How many instances one search asks for the called ones of.
  private static final int PARENTS_AT_ONCE = 1_000;

  private final Queries queries;
  private final BatchSelection selection;
  private final Batches batches;
  private final PartitionBroadcast partitions;
  private final ErasureStatuses statuses;

  @Inject
  ErasuresUseCase(
      Queries queries,
      BatchSelection selection,
      Batches batches,
      PartitionBroadcast partitions,
      ErasureStatuses statuses) {
    this.queries = queries;
    this.selection = selection;
    this.batches = batches;
    this.partitions = partitions;
    this.statuses = statuses;
  }

  private record Found(
      Map<Long, BatchItem> items, long running, int parents, ErasedDocuments documents) {
    Extent extent() {
      long shared = documents.theirs().stream().filter(documents.ofOthers()::contains).count();
      return new Extent(items.size(), running, parents, (int) shared);
    }
  }

  @Override
  public CompletionStage<Begun> erase(TenantScope scope, Caller caller, Condition filter) {
    return find(scope, filter).thenCompose(found -> erase(scope, caller, found));
  }

  @Override
  public CompletionStage<Extent> tryOut(TenantScope scope, Condition filter) {
    return find(scope, filter).thenApply(Found::extent);
  }

  private CompletionStage<Found> find(TenantScope callers, Condition asked) {
    TenantScope scope = callers.masking(MaskedVariables.NONE);
    Condition filter = PreviousValueFilter.extend(asked);
    var items = new LinkedHashMap<Long, BatchItem>();
    return ErasureReach.check(queries, scope, asked)
        .thenCompose(
            _ ->
                selectAllOrNone(
                    scope,
                    scope,
                    filter,
                    "instances of the process '%s' that match the filter"::formatted))
        .thenCompose(found -> addWithCalled(scope, found, items))
        .thenCompose(_ -> findRemaining(scope, filter, items));
  }

  private CompletionStage<Found> findRemaining(
      TenantScope scope, Condition filter, Map<Long, BatchItem> items) {
    CompletionStage<Long> running = countRunning(scope, filter);
    CompletionStage<Integer> parents = countParents(scope, filter, items.keySet());
    return ErasedDocuments.find(queries, scope, items.keySet())
        .thenCompose(
            documents ->
                running.thenCombine(
                    parents, (count, callers) -> new Found(items, count, callers, documents)));
  }

  /// Counts the instances that called an erased one and stay. They often have the same values under
  /// other names.
  private CompletionStage<Integer> countParents(
      TenantScope scope, Condition filter, Set<Long> erased) {
    if (erased.isEmpty()) return completedFuture(0);
    Condition called =
        Condition.all(
            STATE.in(Instances.ENDED_STATES), PARENT_PROCESS_INSTANCE_KEY.exists(true), filter);
    return Scan.of(queries, scope, Entity.PROCESS_INSTANCE, called)
        .map(hit -> requireNonNull(PARENT_PROCESS_INSTANCE_KEY.of(hit)))
        .thenApply(
            parents ->
                (int) parents.stream().distinct().filter(key -> !erased.contains(key)).count());
  }

  private CompletionStage<Void> addWithCalled(
      TenantScope scope, List<BatchItem> found, Map<Long, BatchItem> items) {
    List<Long> added =
        found.stream()
            .filter(item -> items.putIfAbsent(item.key(), item) == null)
            .map(BatchItem::key)
            .toList();
    if (items.size() > Batches.MAX_ITEMS) {
      throw new QueryRejectedException(
          Rejection.Reason.INVALID_ARGUMENT,
          "Expected the filter to match at most %d instances, including called instances, but it matches more: narrow it down"
              .formatted(Batches.MAX_ITEMS));
    }
    CompletionStage<Void> done = completedFuture(null);
    for (int from = 0; from < added.size(); from += PARENTS_AT_ONCE) {
      List<Long> parents = added.subList(from, Math.min(added.size(), from + PARENTS_AT_ONCE));
      done =
          done.thenCompose(
                  _ ->
                      selectAllOrNone(
                          scope,
                          scope.granting(Grants.ALL),
                          PARENT_PROCESS_INSTANCE_KEY.in(parents),
                          _ -> "instances called by the instances that match the filter"))
              .thenCompose(called -> addWithCalled(scope, called, items));
    }
    return done;
  }

  /// Other batches pass over what their creator may not do. Here that would leave values behind
  /// which the caller takes for erased, and delete the instances by which they are found.
  ///
  /// @param among where the filter looks
  /// @param what names the instances in a refusal, given the id of their process
  private CompletionStage<List<BatchItem>> selectAllOrNone(
      TenantScope scope, TenantScope among, Condition filter, UnaryOperator<String> what) {
    Permit permit = DELETION.itemPermit();
    Reach deletable = scope.grants().reach(permit);
    if (deletable.isAll()) return selection.select(among, DELETION, filter);
    Condition ended = Condition.all(STATE.in(Instances.ENDED_STATES), filter);
    return Scan.of(queries, among, Entity.PROCESS_INSTANCE, ended)
        .forEachPage(
            hits -> {
              for (Hit hit : hits) {
                String process = requireNonNull(PROCESS_DEFINITION_ID.of(hit));
                if (!deletable.has(process))
                  throw new ReadForbiddenException(List.of(permit), what.apply(process));
              }
              return completedFuture(null);
            })
        .thenCompose(_ -> selection.select(among, DELETION, filter));
  }

  private CompletionStage<Long> countRunning(TenantScope scope, Condition filter) {
    Condition running = Condition.all(STATE.in(Instances.RUNNING_STATES), filter);
    return queries
        .search(
            scope, new Search(Entity.PROCESS_INSTANCE, running, List.of(), Page.first(1), false))
        .thenApply(Hits::total);
  }

  private CompletionStage<Begun> erase(TenantScope scope, Caller caller, Found found) {
    Map<Long, BatchItem> items = found.items();
    ErasedDocuments documents = found.documents();
    var eraseDocuments =
        new EraseDocuments(
            List.copyOf(documents.theirs()),
            List.copyOf(items.keySet()),
            List.copyOf(documents.ofOthers()),
            scope.tenantIds());
    CompletableFuture<Done> deleted =
        partitions.ask(Document.PARTITION, eraseDocuments, Done.class);
    CompletableFuture<Long> atMs =
        deleted
            .thenCompose(_ -> partitions.askEach(_ -> new ScrubFiles(), Done.class))
            .thenApply(orders -> orders.stream().mapToLong(Done::key).max().orElseThrow());
    return atMs.thenCompose(
            _ -> batches.create(BatchWork.of(DELETION), List.copyOf(items.values()), scope, caller))
        .thenApply(key -> new Begun(found.extent(), key, deleted.join().key(), atMs.join()));
  }

  @Override
  public CompletionStage<Status> status() {
    return statuses.read();
  }
}
