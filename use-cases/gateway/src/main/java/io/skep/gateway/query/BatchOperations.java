package io.skep.gateway.query;

import static io.skep.domain.view.BatchOperationFields.BATCH_OPERATION_KEY;
import static io.skep.domain.view.BatchOperationFields.END_DATE;
import static io.skep.domain.view.BatchOperationFields.OPERATIONS_COMPLETED_COUNT;
import static io.skep.domain.view.BatchOperationFields.OPERATIONS_FAILED_COUNT;
import static io.skep.domain.view.BatchOperationFields.OPERATIONS_TOTAL_COUNT;
import static io.skep.domain.view.BatchOperationFields.STATE;
import static io.skep.domain.view.BatchOperationFields.TENANT_IDS;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.search.ConditionCheck;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.BatchOperationState;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Scan;
import io.skep.port.out.history.Cancellation;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/// Reads batch operations by merging the parts that the partitions hold. There are few batch
/// operations, so the gateway reads all of them and filters them itself.
final class BatchOperations {
  private static final List<TypedField<Long>> COUNTS =
      List.of(OPERATIONS_TOTAL_COUNT, OPERATIONS_FAILED_COUNT, OPERATIONS_COMPLETED_COUNT);

  /// In order of precedence: the batch has the first state that any of its parts has.
  private static final List<BatchOperationState> STATES =
      List.of(
          BatchOperationState.ACTIVE, BatchOperationState.SUSPENDED, BatchOperationState.CANCELED);

  private final PartitionQueries partitions;

  @Inject
  BatchOperations(PartitionQueries partitions) {
    this.partitions = partitions;
  }

  /// The batch operations that match a condition and that the caller may see, ordered by key.
  CompletionStage<List<Hit>> find(TenantScope scope, Condition condition) {
    // Any other field may differ between a part and the whole.
    boolean isByKey =
        condition instanceof Condition.Compare compare
            && compare.field().equals(BATCH_OPERATION_KEY);
    Condition ofParts = isByKey ? condition : Condition.ALWAYS;
    var check = new ConditionCheck(_ -> List.of());
    return read(ofParts, ofParts, new LinkedHashMap<>(), scope.cancellation())
        .thenApply(
            byKey ->
                byKey.values().stream()
                    .filter(batch -> isVisible(batch, scope) && check.holds(condition, batch))
                    .toList());
  }

  /// A batch operation is visible if all its tenants are among the caller's tenants.
  private static boolean isVisible(Hit batch, TenantScope scope) {
    List<String> its = TENANT_IDS.of(batch);
    return scope.tenantIds().isEmpty()
        || (!requireNonNull(its).isEmpty() && scope.tenantIds().containsAll(its));
  }

  /// The parts of one batch have the same key, and a page may end among them. So the next page
  /// starts at that key again, whereas a cursor would skip the remaining parts.
  private CompletionStage<Map<Long, Hit>> read(
      Condition all, Condition rest, Map<Long, Hit> byKey, Cancellation cancellation) {
    return partitions
        .search(
            new Search(Entity.BATCH_OPERATION, rest, List.of(), Page.first(Page.MAX_LIMIT), false),
            cancellation)
        .thenCompose(
            page -> {
              List<Hit> parts = page.hits();
              for (Hit part : parts) byKey.merge(part.id(), part, BatchOperations::together);
              if (Scan.isLast(page) || parts.getFirst().id() == parts.getLast().id())
                return completedFuture(byKey);
              long last = parts.getLast().id();
              byKey.remove(last);
              Condition from = BATCH_OPERATION_KEY.compare(Operator.GREATER_OR_EQUAL, last);
              return read(all, Condition.all(all, from), byKey, cancellation);
            });
  }

  private static Hit together(Hit a, Hit b) {
    var values = new ArrayList<>(a.values());
    for (TypedField<Long> count : COUNTS)
      values.set(count.index(), requireNonNull(count.of(a)) + requireNonNull(count.of(b)));
    for (BatchOperationState state : STATES.reversed()) {
      if (state == STATE.of(a) || state == STATE.of(b))
        values.set(STATE.index(), STATE.untyped(state));
    }
    boolean isOver = END_DATE.of(a) != null && END_DATE.of(b) != null;
    values.set(
        END_DATE.index(),
        isOver
            ? (Long) Math.max(requireNonNull(END_DATE.of(a)), requireNonNull(END_DATE.of(b)))
            : null);
    return new Hit(a.id(), values);
  }
}
