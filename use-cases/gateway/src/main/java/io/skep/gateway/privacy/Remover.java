package io.skep.gateway.privacy;

import static io.skep.gateway.privacy.Blocking.await;

import io.skep.domain.access.Grants;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.cluster.Topology;
import io.skep.domain.engine.Answer.Done;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.erasure.ErasureCommand.EraseItems;
import io.skep.domain.engine.admin.erasure.ErasureCommand.EraseResponses;
import io.skep.domain.engine.admin.erasure.ErasureCommand.ScrubFiles;
import io.skep.domain.engine.admin.erasure.ErasureRecord;
import io.skep.domain.engine.admin.erasure.ErasureRecord.Item;
import io.skep.domain.engine.admin.erasure.SearchedValues;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.search.QueryRejectedException;
import io.skep.domain.view.BatchOperationFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.BatchOperationState;
import io.skep.gateway.commands.PartitionBroadcast;
import io.skep.port.in.Batches;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Membership;
import io.skep.port.out.Scheduler;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Removes the data that an erasure has selected. It can be repeated after a failure, because the
/// instances, through which their documents are found, are removed last. Each call blocks.
final class Remover {
  /// How many keys one command takes, so that it delays its partition only briefly.
  private static final int KEYS_AT_ONCE = 500;

  private static final long PAUSE_MS = 50;

  /// With the pauses, about ten seconds.
  private static final int MAX_CHECKS = 200;

  private final Batches batches;
  private final PartitionBroadcast partitions;
  private final Membership membership;
  private final StateReads state;
  private final Queries queries;
  private final Scheduler scheduler;

  /// An erasure that is in the logs.
  ///
  /// @param batchKeys of the operation that deletes the process instances, and of the one that
  ///   deletes decision instances if there are any
  /// @param documents how many were deleted
  /// @param atMs epoch milliseconds
  record Removal(List<Long> batchKeys, long documents, long atMs) {}

  @Inject
  Remover(
      Batches batches,
      PartitionBroadcast partitions,
      Membership membership,
      StateReads state,
      Queries queries,
      Scheduler scheduler) {
    this.batches = batches;
    this.partitions = partitions;
    this.membership = membership;
    this.state = state;
    this.queries = queries;
    this.scheduler = scheduler;
  }

  /// @param values stored responses that contain one of them are removed too
  Removal remove(TenantScope scope, Caller caller, Selection selection, SearchedValues values) {
    ErasureRecord items = selection.items();

    // Erase the responses first, because they are found through the documents.
    eraseResponses(ErasedResponses.find(state, scope, selection, values));
    long documents =
        await(partitions.ask(Document.PARTITION, selection.documents(), Done.class)).key();
    // Remove the values from the state before its files are rewritten.
    send(items.messages(), keys -> new EraseItems(keys, List.of(), List.of()));
    send(items.instances(), keys -> new EraseItems(List.of(), keys, List.of()));
    send(items.decisions(), keys -> new EraseItems(List.of(), List.of(), keys));
    List<Done> orders = await(partitions.askEach(_ -> new ScrubFiles(), Done.class));
    long atMs = orders.stream().mapToLong(Done::key).max().orElseThrow();
    var keys = new ArrayList<Long>();
    keys.add(delete(BatchType.DELETE_PROCESS_INSTANCE, items.instances(), scope, caller));
    if (!items.decisions().isEmpty())
      keys.add(delete(BatchType.DELETE_DECISION_INSTANCE, items.decisions(), scope, caller));
    return new Removal(keys, documents, atMs);
  }

  /// On all partitions, because the home of a key may have received a copy since the search.
  private void eraseResponses(List<Long> ids) {
    for (int from = 0; from < ids.size(); from += KEYS_AT_ONCE) {
      var command =
          new EraseResponses(
              List.copyOf(ids.subList(from, Math.min(ids.size(), from + KEYS_AT_ONCE))));
      await(partitions.askEach(_ -> command, Done.class));
    }
  }

  private void send(List<Item> items, Function<List<Long>, EraseItems> command) {
    var byPartition = new TreeMap<Integer, List<Long>>();
    Topology topology = membership.topology();
    // Once slots have moved, a key no longer identifies the partition of a message or response.
    if (topology.layout() != null && topology.layout().slotOwners() != 0) {
      List<Long> all = items.stream().map(Item::key).toList();
      for (int id = 1; id <= topology.partitionCount(); id++) byPartition.put(id, all);
    } else {
      for (Item item : items)
        byPartition
            .computeIfAbsent(topology.historyOf(item.key()), _ -> new ArrayList<>())
            .add(item.key());
    }
    byPartition.forEach(
        (partition, keys) -> {
          for (int from = 0; from < keys.size(); from += KEYS_AT_ONCE) {
            List<Long> some =
                List.copyOf(keys.subList(from, Math.min(keys.size(), from + KEYS_AT_ONCE)));
            await(partitions.ask(partition, command.apply(some), Done.class));
          }
        });
  }

  private long delete(BatchType type, List<Item> items, TenantScope scope, Caller caller) {
    List<BatchItem> keys =
        items.stream().map(item -> new BatchItem(item.key(), item.key())).toList();
    BatchWork work = BatchWork.erasing(type);
    return await(batches.create(work, keys, scope, caller));
  }

  /// Waits a limited time for the batch operations, which continue in any case.
  ///
  /// @return whether they have completed
  boolean awaitEnd(TenantScope scope, Removal removal) {
    int checks = MAX_CHECKS;
    for (long key : removal.batchKeys()) {
      BatchOperationState now;
      while ((now = stateOf(scope, key)) == BatchOperationState.ACTIVE && --checks > 0) {
        var paused = new CompletableFuture<Void>();
        scheduler.schedule(PAUSE_MS, () -> paused.complete(null));
        await(paused);
      }
      if (now != BatchOperationState.COMPLETED) return false;
    }
    return true;
  }

  /// `null` if it cannot be read.
  private @Nullable BatchOperationState stateOf(TenantScope scope, long batchKey) {
    try {
      Hit batch = await(queries.one(scope.granting(Grants.ALL), Entity.BATCH_OPERATION, batchKey));
      return BatchOperationFields.STATE.of(batch);
    } catch (ReadingException | QueryRejectedException _) {
      return null;
    }
  }
}
