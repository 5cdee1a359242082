package io.skep.gateway.batch;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.search.Page;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.gateway.query.Instances;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.Batches;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.ReadingException;
import io.skep.port.in.query.ResourceHistory;
import io.skep.port.in.query.Scan;
import io.skep.port.out.Reply;
import io.skep.port.out.history.Cancellation;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Deletes the history of a deployed resource.
final class ResourceHistoryUseCase implements ResourceHistory {
  private static final Entity INSTANCE = Entity.PROCESS_INSTANCE;
  private static final Entity DECISION = Entity.DECISION_INSTANCE;

  private final Queries queries;
  private final Batches batches;

  @Inject
  ResourceHistoryUseCase(Queries queries, Batches batches) {
    this.queries = queries;
    this.batches = batches;
  }

  @Override
  public CompletionStage<Optional<Deletion>> delete(
      long resourceKey, long operationReference, TenantScope scope, Caller caller) {
    Condition ended =
        Condition.all(
            ProcessInstanceFields.PROCESS_DEFINITION_KEY.equalTo(resourceKey),
            ProcessInstanceFields.STATE.in(Instances.ENDED_STATES));
    Condition evaluated = DecisionInstanceFields.DECISION_REQUIREMENTS_KEY.equalTo(resourceKey);
    var asker = new Asker(operationReference, scope.until(Cancellation.NEVER), caller);
    return new Sweep(INSTANCE, ended, BatchType.DELETE_PROCESS_INSTANCE, asker)
        .run()
        .thenCompose(
            begun ->
                begun.isPresent()
                    ? completedFuture(begun)
                    : new Sweep(DECISION, evaluated, BatchType.DELETE_DECISION_INSTANCE, asker)
                        .run())
        .exceptionally(failure -> failed(resourceKey, failure));
  }

  private static Optional<Deletion> failed(long resourceKey, Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    // The brokers keep no history, so none is left.
    if (cause instanceof ReadingException told
        && told.reply() instanceof Reply.Answered(Rejection rejection)
        && rejection.reason() == Rejection.Reason.INVALID_STATE) return Optional.empty();
    String message =
        "Expected to delete the history of resource '%d', but: %s. The resource itself was deleted. Delete the remaining history by filter, with POST /v2/process-instances/deletion or /v2/decision-instances/deletion"
            .formatted(resourceKey, requireNonNull(cause).getMessage());
    throw new ReadingException(message, new Reply.Refused(Reply.Reason.INTERRUPTED, message, -1));
  }

  private record Asker(long operationReference, TenantScope scope, Caller caller) {}

  /// Scans all items that match a condition, and starts a batch operation whenever one is full.
  private final class Sweep {
    private final Entity entity;
    private final Condition condition;
    private final BatchType type;
    private final Asker asker;
    private final List<BatchItem> items = new ArrayList<>();
    private @Nullable Deletion first;

    Sweep(Entity entity, Condition condition, BatchType type, Asker asker) {
      this.entity = entity;
      this.condition = condition;
      this.type = type;
      this.asker = asker;
    }

    CompletionStage<Optional<Deletion>> run() {
      return Scan.of(
              queries,
              PermissionBypass.toFindTarget(asker.scope),
              entity,
              Condition.all(condition, BatchSelectionUseCase.permitted(asker.scope, type)))
          .forEachPage(this::take)
          .thenCompose(_ -> begin())
          .thenApply(_ -> Optional.ofNullable(first));
    }

    private CompletionStage<Void> take(List<Hit> hits) {
      for (Hit hit : hits) items.add(BatchSelectionUseCase.item(entity, hit));
      boolean hasRoom = items.size() + Page.MAX_LIMIT <= Batches.MAX_ITEMS;
      return hasRoom ? completedFuture(null) : begin();
    }

    private CompletionStage<Void> begin() {
      if (items.isEmpty()) return completedFuture(null);
      List<BatchItem> taken = List.copyOf(items);
      items.clear();
      BatchWork work = BatchWork.of(type).referenced(asker.operationReference);
      return batches
          .create(work, taken, asker.scope, asker.caller)
          .thenAccept(
              key -> {
                if (first == null) first = new Deletion(key, type);
              });
    }
  }
}
