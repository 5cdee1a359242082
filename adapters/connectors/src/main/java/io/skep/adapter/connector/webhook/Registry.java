package io.skep.adapter.connector.webhook;

import io.skep.adapter.connector.webhook.CatalogCopy.Current;
import io.skep.domain.protocol.PartitionQuery.FindRunning;
import io.skep.domain.protocol.QueryResult.RunningFound;
import io.skep.http.Problem;
import io.skep.port.in.CommandGateway;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.IntSupplier;

/// Finds out who listens at a context now. Its calls wait for the cluster, so they are not for
/// event loops, and throw a [Problem] if it does not answer.
record Registry(
    CatalogCopy copy, CommandGateway commands, Scheduler scheduler, IntSupplier partitionCount) {
  static final long LOOK_MS = 20;

  /// More than a deployment waits for a partition.
  private static final int MOST_LOOKS = 400;

  private static final long TIMEOUT_MS = 10_000;

  Catalog catalog() {
    return await(copy.current(true)).catalog();
  }

  /// Those that listen at a context, the default version first.
  ///
  /// Waits while a deployment, promotion or rollback of the process is on its way to other
  /// partitions: there its message would start no instance yet.
  List<Listener> listeners(String name, Current known) {
    Current current = known;
    for (int looks = 0; looks < MOST_LOOKS; looks++) {
      Context context = current.catalog().context(name);
      if (context == null) return List.of();
      if (!context.isOfAny(current.distributing()))
        return context.listeners(running(context.olderKeys())::contains);
      var later = new CompletableFuture<Boolean>();
      scheduler.schedule(LOOK_MS, () -> later.complete(true));
      await(later);
      current = await(copy.current(true));
    }
    throw Replies.unavailable("a deployment is still being distributed");
  }

  /// Those of some process definitions that have instances on any partition.
  Set<Long> running(List<Long> keys) {
    if (keys.isEmpty()) return Set.of();
    var replies = new ArrayList<CompletableFuture<Reply>>();
    for (int partition = 1; partition <= partitionCount.getAsInt(); partition++) {
      var reply = new CompletableFuture<Reply>();
      commands.send(new FindRunning(partition, keys), TIMEOUT_MS, reply::complete);
      replies.add(reply);
    }
    var running = new HashSet<Long>();
    for (CompletableFuture<Reply> each : replies) {
      Reply reply = each.join();
      if (!(reply instanceof Reply.Answered(RunningFound found))) throw Replies.ofQuery();
      running.addAll(found.definitionKeys());
    }
    return Collections.unmodifiableSet(running);
  }

  private static <T> T await(CompletableFuture<T> result) {
    try {
      return result.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
