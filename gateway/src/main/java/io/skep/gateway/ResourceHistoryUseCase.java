package io.skep.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.batch.BatchItem;
import io.skep.domain.engine.batch.BatchType;
import io.skep.domain.engine.batch.BatchWork;
import io.skep.domain.search.Condition;
import io.skep.domain.search.Cursor;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Hit;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Operator;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.port.in.Batches;
import io.skep.port.in.Reading;
import io.skep.port.in.ReadingException;
import io.skep.port.in.ResourceHistory;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

final class ResourceHistoryUseCase implements ResourceHistory {
  private static final Entity INSTANCE = Entity.PROCESS_INSTANCE;
  private static final Entity DECISION = Entity.DECISION_INSTANCE;
  private static final long CONFIGURED_TIMEOUT = Long.MAX_VALUE;

  private final Reading reading;
  private final Batches batches;

  @Inject
  ResourceHistoryUseCase(Reading reading, Batches batches) {
    this.reading = reading;
    this.batches = batches;
  }

  @Override
  public CompletionStage<Optional<Deletion>> delete(
      long resourceKey, long operationReference, List<String> tenantIds, String username) {
    Condition ended =
        Condition.all(
            Condition.equal(INSTANCE, "processDefinitionKey", resourceKey),
            Condition.compare(INSTANCE.field("state"), Operator.IN, "COMPLETED", "TERMINATED"));
    Condition evaluated = Condition.equal(DECISION, "decisionRequirementsKey", resourceKey);
    var caller = new Caller(operationReference, tenantIds, username);
    return new Sweep(INSTANCE, ended, BatchType.DELETE_PROCESS_INSTANCE, caller)
        .page(null)
        .thenCompose(
            begun ->
                begun.isPresent()
                    ? completedFuture(begun)
                    : new Sweep(DECISION, evaluated, BatchType.DELETE_DECISION_INSTANCE, caller)
                        .page(null))
        .exceptionally(failure -> failed(resourceKey, failure));
  }

  private static Optional<Deletion> failed(long resourceKey, Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    // The brokers keep no history, so none is left.
    if (cause instanceof ReadingException told
        && told.reply() instanceof Reply.Answered(Rejection rejection)
        && rejection.reason() == Rejection.Reason.INVALID_STATE) return Optional.empty();
    String message =
        "Expected to delete the history of resource '%d', which is deleted itself, but: %s. Delete what is left by a filter, with POST /v2/process-instances/deletion or /v2/decision-instances/deletion"
            .formatted(resourceKey, cause.getMessage());
    throw new ReadingException(message, new Reply.Refused(Reply.Reason.INTERRUPTED, message, -1));
  }

  private record Caller(long operationReference, List<String> tenantIds, String username) {}

  /// Goes through all that fulfils a condition, and begins a batch whenever one is full.
  private final class Sweep {
    private final Entity entity;
    private final Condition condition;
    private final BatchType type;
    private final Caller caller;
    private final List<BatchItem> items = new ArrayList<>();
    private Deletion first;

    Sweep(Entity entity, Condition condition, BatchType type, Caller caller) {
      this.entity = entity;
      this.condition = condition;
      this.type = type;
      this.caller = caller;
    }

    CompletionStage<Optional<Deletion>> page(Cursor after) {
      var page = new Page(Page.MAX_LIMIT, 0, after, null);
      return reading
          .search(new Search(entity, condition, List.of(), page, false), CONFIGURED_TIMEOUT)
          .thenCompose(this::take);
    }

    private CompletionStage<Optional<Deletion>> take(Hits found) {
      List<Hit> hits = found.hits();
      for (Hit hit : hits) {
        Object instance = hit.value(entity.field("processInstanceKey"));
        items.add(new BatchItem(hit.id(), instance == null ? hit.id() : (long) instance));
      }
      if (hits.isEmpty() || (hits.size() < Page.MAX_LIMIT && !found.isCut()))
        return begin().thenApply(_ -> Optional.ofNullable(first));
      Cursor last = Cursor.of(hits.getLast(), List.of());
      boolean hasRoom = items.size() + Page.MAX_LIMIT <= Batches.MAX_ITEMS;
      return hasRoom ? page(last) : begin().thenCompose(_ -> page(last));
    }

    private CompletionStage<Void> begin() {
      if (items.isEmpty()) return completedFuture(null);
      List<BatchItem> taken = List.copyOf(items);
      items.clear();
      BatchWork work = BatchWork.of(type).referenced(caller.operationReference);
      return batches
          .create(work, taken, caller.tenantIds, caller.username)
          .thenAccept(
              key -> {
                if (first == null) first = new Deletion(key, type);
              });
    }
  }
}
