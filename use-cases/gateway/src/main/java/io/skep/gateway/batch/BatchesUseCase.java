package io.skep.gateway.batch;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.Topology;
import io.skep.domain.engine.Answer.Done;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.audit.AuditCommand.NoteBatchChange;
import io.skep.domain.engine.operation.batch.BatchCommand.ChangeBatch;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchStatus;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.search.QueryRejectedException;
import io.skep.port.in.Batches;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Creates batch operations and changes their state. A batch is split into one part for each
/// partition that holds some of its items, and all parts have the same key.
@Singleton
final class BatchesUseCase implements Batches {
  private static final long CONFIGURED_TIMEOUT = 0;

  /// How many times a part is sent to its partition once the batch has started on another one.
  private static final int OFFERS = 3;

  private static final long OFFER_PAUSE_MS = 250;

  private final CommandGateway gateway;
  private final Membership membership;
  private final Scheduler scheduler;

  @Inject
  BatchesUseCase(CommandGateway gateway, Membership membership, Scheduler scheduler) {
    this.scheduler = scheduler;
    this.gateway = gateway;
    this.membership = membership;
  }

  @Override
  public CompletionStage<Long> create(
      BatchWork work, List<BatchItem> items, TenantScope scope, Caller caller) {
    var byPartition = new TreeMap<Integer, List<BatchItem>>();
    Topology topology = membership.topology();
    for (BatchItem item : items) {
      int partition = topology.historyOf(item.processInstanceKey());
      byPartition.computeIfAbsent(partition, _ -> new ArrayList<>()).add(item);
    }
    // An empty batch is created too, so that clients can look it up.
    if (byPartition.isEmpty()) byPartition.put(Routing.DEPLOYMENT_PARTITION, List.of());
    Map.Entry<Integer, List<BatchItem>> first = byPartition.pollFirstEntry();
    return key(new CreateBatch(first.getKey(), 0, work, first.getValue()), scope, caller)
        .thenCompose(
            key -> {
              var others = new TreeMap<Integer, CompletableFuture<Reply>>();
              byPartition.forEach(
                  (partition, its) ->
                      others.put(
                          partition,
                          offer(
                              new CreateBatch(partition, key, work, its), scope, caller, OFFERS)));
              return CompletableFuture.allOf(others.values().toArray(CompletableFuture[]::new))
                  .thenApply(_ -> begun(key, others));
            });
  }

  /// Retries only if the command certainly did not run: a part that has ended would run twice.
  private CompletableFuture<Reply> offer(
      CreateBatch command, TenantScope scope, Caller caller, int offers) {
    return send(command, scope, caller)
        .thenCompose(
            reply -> {
              boolean isNotRun =
                  reply instanceof Reply.Refused refused && refused.reason().isCertainlyNotRun();
              if (!isNotRun || offers == 1) return CompletableFuture.completedFuture(reply);
              var paused = new CompletableFuture<Void>();
              scheduler.schedule(OFFER_PAUSE_MS, () -> paused.complete(null));
              return paused.thenCompose(_ -> offer(command, scope, caller, offers - 1));
            });
  }

  private static long begun(long key, Map<Integer, CompletableFuture<Reply>> others) {
    var missing = new StringJoiner("; ");
    others.forEach(
        (partition, reply) -> {
          if (!(reply.join() instanceof Reply.Answered(Done _)))
            missing.add(
                "partition %d: %s".formatted(partition, refused(reply.join()).getMessage()));
        });
    if (missing.length() == 0) return key;
    throw inPart(
        "Expected batch operation '%d' to start on all partitions, but only some have confirmed it (%s): check its items, or cancel it, before you try again"
            .formatted(key, missing));
  }

  /// Reports a partial failure. It must not look like a command that did not run, which clients
  /// retry.
  private static ReadingException inPart(String message) {
    return refused(new Reply.Refused(Reply.Reason.INTERRUPTED, message, -1));
  }

  @Override
  public CompletionStage<Void> change(
      long batchKey, BatchStatus status, List<String> tenantIds, Caller caller) {
    int partitions = membership.topology().partitionCount();
    if (partitions == 0) {
      return CompletableFuture.failedStage(
          refused(
              new Reply.Refused(
                  Reply.Reason.UNREACHABLE,
                  "Expected to reach a broker, but none is known yet",
                  -1)));
    }
    var scope = new TenantScope(!tenantIds.isEmpty(), tenantIds);
    var replies = new ArrayList<CompletableFuture<Reply>>();
    for (int partition = 1; partition <= partitions; partition++)
      replies.add(send(new ChangeBatch(partition, batchKey, status), scope, caller));
    return CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new))
        .thenCompose(
            _ -> {
              List<Reply> all = replies.stream().map(CompletableFuture::join).toList();
              return note(batchKey, status, all, scope, caller)
                  .thenAccept(_ -> check(batchKey, all));
            });
  }

  /// Writes one audit log entry for all partitions. The change takes effect even if that fails.
  ///
  /// @param replies the replies in the order of the partitions
  private CompletableFuture<?> note(
      long batchKey, BatchStatus status, List<Reply> replies, TenantScope scope, Caller caller) {
    boolean isMissing =
        replies.stream().allMatch(reply -> reply instanceof Reply.Answered(Rejection _));
    int done = 0;
    while (done < replies.size() && !(replies.get(done) instanceof Reply.Answered(Done _))) done++;
    boolean isKnown = isMissing || done < replies.size();
    if (!isKnown || caller.name() == null) return CompletableFuture.completedFuture(null);
    int partitionId = isMissing ? Routing.DEPLOYMENT_PARTITION : done + 1;
    return send(new NoteBatchChange(partitionId, batchKey, status, !isMissing), scope, caller);
  }

  /// A partition does not know the batch if it has none of its items, or has finished them all.
  private static void check(long batchKey, List<Reply> replies) {
    Reply failed = null;
    Reply missing = null;
    boolean isAnyDone = false;
    for (Reply reply : replies) {
      boolean isMissing =
          reply instanceof Reply.Answered(Rejection rejection)
              && rejection.reason() == Rejection.Reason.NOT_FOUND;
      if (isMissing) missing = reply;
      else if (reply instanceof Reply.Answered(Done _)) isAnyDone = true;
      else failed = reply;
    }
    if (failed instanceof Reply.Answered(Rejection rejection)
        && rejection.reason() == Rejection.Reason.INVALID_STATE)
      throw new QueryRejectedException(rejection.reason(), rejection.message());
    if (failed != null && isAnyDone) {
      throw inPart(
          "Expected to change batch operation '%d' on all partitions, but only some have confirmed it (%s): try again"
              .formatted(batchKey, refused(failed).getMessage()));
    }
    if (failed != null) throw refused(failed);
    if (!isAnyDone && missing != null) throw refused(missing);
  }

  private CompletableFuture<Long> key(CreateBatch command, TenantScope scope, Caller caller) {
    return send(command, scope, caller)
        .thenApply(
            reply -> {
              if (reply instanceof Reply.Answered(Done(long key))) return key;
              // The expression of a variable update is not valid.
              if (command.work().variableUpdate() != null
                  && reply instanceof Reply.Answered(Rejection rejection)
                  && rejection.reason() == Rejection.Reason.INVALID_ARGUMENT)
                throw new QueryRejectedException(rejection.reason(), rejection.message());
              throw refused(reply);
            });
  }

  private CompletableFuture<Reply> send(Command command, TenantScope scope, Caller caller) {
    return gateway.ask(caller.attribute(scope.restrict(command)), CONFIGURED_TIMEOUT);
  }

  private static ReadingException refused(Reply reply) {
    return new ReadingException(
        switch (reply) {
          case Reply.Refused refused -> refused.message();
          case Reply.Answered(Rejection rejection) -> rejection.message();
          case Reply.Answered answered -> "Expected a key, but got " + answered.answer();
        },
        reply);
  }
}
