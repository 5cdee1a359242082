package io.skep.gateway.privacy;

import static io.skep.domain.view.ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY;
import static io.skep.domain.view.ProcessInstanceFields.PROCESS_DEFINITION_ID;
import static io.skep.domain.view.ProcessInstanceFields.START_DATE;
import static io.skep.domain.view.ProcessInstanceFields.STATE;
import static io.skep.gateway.privacy.Blocking.await;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.access.Grants;
import io.skep.domain.access.Permit;
import io.skep.domain.access.Reach;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.erasure.ErasureRecord.Item;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.search.Page;
import io.skep.domain.search.QueryRejectedException;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.gateway.query.Instances;
import io.skep.port.in.Batches;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.ReadForbiddenException;
import io.skep.port.in.query.Scan;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/// The ended process instances that an erasure removes, with those that they called.
///
/// @param running how many instances match and are still running
/// @param parents how many instances called a removed one and stay. They often have the same values
///   under other names
record InstanceSelection(List<Item> instances, long running, int parents) {
  private static final Permit DELETE = BatchType.DELETE_PROCESS_INSTANCE.itemPermit();

  /// The most parent instances in one search for called instances.
  private static final int PARENTS_AT_ONCE = 1_000;

  /// Blocks. Fails with a [ReadForbiddenException] if the caller cannot delete one of the
  /// instances. Other batch operations skip such instances, but here that would leave values behind
  /// that the caller believes to be erased.
  static InstanceSelection of(Queries queries, TenantScope scope, Condition filter) {
    var search = new Searching(queries, scope.grants().reach(DELETE));
    search.add(scope, filter, "instances of the process '%s' that match the request"::formatted);
    for (int done = 0; done < search.keys.size(); ) {
      int end = Math.min(search.keys.size(), done + PARENTS_AT_ONCE);
      search.add(
          scope.granting(Grants.ALL),
          PARENT_PROCESS_INSTANCE_KEY.in(search.keys.subList(done, end)),
          _ -> "instances called by the instances that match the request");
      done = end;
    }
    search.keys.forEach(search.parents::remove);
    Condition running = Condition.all(STATE.in(Instances.RUNNING_STATES), filter);
    var count = new Search(Entity.PROCESS_INSTANCE, running, List.of(), Page.first(1), false);
    return new InstanceSelection(
        List.copyOf(search.items.values()),
        await(queries.search(scope, count)).total(),
        search.parents.size());
  }

  /// Fails if an erasure has more items of one kind than a batch operation takes.
  static void checkCount(int count) {
    if (count <= Batches.MAX_ITEMS) return;
    throw new QueryRejectedException(
        Rejection.Reason.INVALID_ARGUMENT,
        "Expected the erasure to match at most %d items of a kind, including called instances, but it matches more: narrow it down"
            .formatted(Batches.MAX_ITEMS));
  }

  private static final class Searching {
    final Queries queries;
    final Reach deletable;
    final Map<Long, Item> items = new LinkedHashMap<>();
    final List<Long> keys = new ArrayList<>();
    final Set<Long> parents = new HashSet<>();

    Searching(Queries queries, Reach deletable) {
      this.queries = queries;
      this.deletable = deletable;
    }

    /// @param what names the instances in a refusal, given the ID of their process
    void add(TenantScope among, Condition filter, UnaryOperator<String> what) {
      Condition ended = Condition.all(STATE.in(Instances.ENDED_STATES), filter);
      await(
          Scan.of(queries, among, Entity.PROCESS_INSTANCE, ended)
              .forEachPage(
                  hits -> {
                    for (Hit hit : hits) add(hit, what);
                    checkCount(items.size());
                    return completedFuture(null);
                  }));
    }

    private void add(Hit instance, UnaryOperator<String> what) {
      String process = requireNonNull(PROCESS_DEFINITION_ID.of(instance));
      if (!deletable.has(process))
        throw new ReadForbiddenException(List.of(DELETE), what.apply(process));
      var item = new Item(instance.id(), requireNonNullElse(START_DATE.of(instance), 0L));
      if (items.putIfAbsent(item.key(), item) == null) keys.add(item.key());
      Long parent = PARENT_PROCESS_INSTANCE_KEY.of(instance);
      if (parent != null) parents.add(parent);
    }
  }
}
