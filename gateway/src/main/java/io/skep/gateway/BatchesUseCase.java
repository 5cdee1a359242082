package io.skep.gateway;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Answer.Done;
import io.skep.domain.engine.AttributedCommand;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.RestrictedCommand;
import io.skep.domain.engine.batch.BatchCommand.ChangeBatch;
import io.skep.domain.engine.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.batch.BatchItem;
import io.skep.domain.engine.batch.BatchStatus;
import io.skep.domain.engine.batch.BatchWork;
import io.skep.port.in.Batches;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.ReadingException;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

@Singleton
final class BatchesUseCase implements Batches {
  private static final long CONFIGURED_TIMEOUT = 0;

  private final CommandGateway gateway;
  private final Membership membership;

  @Inject
  BatchesUseCase(CommandGateway gateway, Membership membership) {
    this.gateway = gateway;
    this.membership = membership;
  }

  @Override
  public CompletionStage<Long> create(
      BatchWork work, List<BatchItem> items, List<String> tenantIds, String username) {
    var byPartition = new TreeMap<Integer, List<BatchItem>>();
    for (BatchItem item : items) {
      int partition = Routing.ofKey(item.processInstanceKey());
      byPartition.computeIfAbsent(partition, _ -> new ArrayList<>()).add(item);
    }
    // One without items is there to be seen, too.
    if (byPartition.isEmpty()) byPartition.put(Routing.DEPLOYMENT_PARTITION, List.of());
    Map.Entry<Integer, List<BatchItem>> first = byPartition.pollFirstEntry();
    return key(new CreateBatch(first.getKey(), 0, work, first.getValue()), tenantIds, username)
        .thenCompose(
            key -> {
              var others = new ArrayList<CompletableFuture<Long>>();
              byPartition.forEach(
                  (partition, its) ->
                      others.add(
                          key(new CreateBatch(partition, key, work, its), tenantIds, username)));
              return CompletableFuture.allOf(others.toArray(CompletableFuture[]::new))
                  .thenApply(_ -> key);
            });
  }

  @Override
  public CompletionStage<Void> change(
      long batchKey, BatchStatus status, List<String> tenantIds, String username) {
    int partitions = membership.topology().partitionCount();
    if (partitions == 0) {
      return CompletableFuture.failedStage(
          refused(
              new Reply.Refused(
                  Reply.Reason.UNREACHABLE,
                  "Expected to reach a broker, but none is known yet",
                  -1)));
    }
    var replies = new ArrayList<CompletableFuture<Reply>>();
    for (int partition = 1; partition <= partitions; partition++)
      replies.add(send(new ChangeBatch(partition, batchKey, status), tenantIds, username));
    return CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new))
        .thenAccept(_ -> check(replies.stream().map(CompletableFuture::join).toList()));
  }

  /// A partition without items of the batch, or with all of them done, has none.
  private static void check(List<Reply> replies) {
    Reply missing = null;
    boolean isAnyDone = false;
    for (Reply reply : replies) {
      boolean isMissing =
          reply instanceof Reply.Answered(Rejection rejection)
              && rejection.reason() == Rejection.Reason.NOT_FOUND;
      if (isMissing) missing = reply;
      else if (reply instanceof Reply.Answered(Done _)) isAnyDone = true;
      else throw refused(reply);
    }
    if (!isAnyDone && missing != null) throw refused(missing);
  }

  private CompletableFuture<Long> key(
      CreateBatch command, List<String> tenantIds, String username) {
    return send(command, tenantIds, username)
        .thenApply(
            reply -> {
              if (reply instanceof Reply.Answered(Done(long key))) return key;
              throw refused(reply);
            });
  }

  private CompletableFuture<Reply> send(Command command, List<String> tenantIds, String username) {
    var reply = new CompletableFuture<Reply>();
    Command own = AttributedCommand.of(RestrictedCommand.of(command, tenantIds), username);
    gateway.send(own, CONFIGURED_TIMEOUT, reply::complete);
    return reply;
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
