package io.skep.gateway.query;

import io.skep.domain.cluster.Topology;
import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.protocol.PartitionQuery.AwaitChanges;
import io.skep.domain.protocol.QueryResult.HistoryRead;
import io.skep.domain.search.Changes;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.ChangeWatch;
import io.skep.port.in.query.Queries;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// Long-polls the leaders of all partitions for changes while there are listeners, and passes the
/// changes on to them. All listeners share one request per partition.
@Singleton
final class ChangeWatchUseCase implements ChangeWatch {
  /// Longer than a leader holds a request.
  private static final long TIMEOUT_MS = 15_000;

  private static final long RETRY_MS = 1_000;
  private static final long UNKNOWN = -1;
  private static final Changes ANYTHING = new Changes(UNKNOWN, false, List.of());

  private final CommandGateway gateway;
  private final Membership membership;
  private final Scheduler scheduler;
  private final Queries queries;
  private final List<Consumer<Changes>> listeners = new ArrayList<>();

  /// The partitions that are being polled.
  private final Set<Integer> asked = new HashSet<>();

  @Inject
  ChangeWatchUseCase(
      CommandGateway gateway, Membership membership, Scheduler scheduler, Queries queries) {
    this.queries = queries;
    this.gateway = gateway;
    this.membership = membership;
    this.scheduler = scheduler;
    // Partitions may be added.
    membership.onChange(
        topology -> {
          if (topology.layout() != null) askAll();
        });
  }

  @Override
  public Runnable watch(TenantScope scope, Consumer<Changes> told) {
    Consumer<Changes> listener =
        scope.grants().isAll() ? told : new ReadableChanges(queries, scheduler, scope, told);
    synchronized (this) {
      listeners.add(listener);
    }
    askAll();
    return () -> {
      synchronized (this) {
        listeners.remove(listener);
      }
    };
  }

  /// Starts polling the partitions that are not polled yet.
  private void askAll() {
    Topology topology = membership.topology();
    var unasked = new ArrayList<Integer>();
    synchronized (this) {
      if (listeners.isEmpty()) return;
      for (int partition = 1; partition <= topology.partitionCount(); partition++)
        if (asked.add(partition)) unasked.add(partition);
    }
    if (topology.partitionCount() == 0) scheduler.schedule(RETRY_MS, this::askAll);
    for (int partition : unasked) ask(partition, UNKNOWN);
  }

  private void ask(int partitionId, long after) {
    gateway.send(
        new AwaitChanges(partitionId, after),
        TIMEOUT_MS,
        reply -> {
          Changes changes = changes(reply);
          boolean isFailure = changes.upTo() == UNKNOWN;
          boolean isNothing = changes.isWhole() && changes.changes().isEmpty();
          // Report repeated failures of a partition only once.
          if (isFailure ? after != UNKNOWN : !isNothing) tell(changes);
          if (!isListenedTo(partitionId)) return;
          if (isFailure) scheduler.schedule(RETRY_MS, () -> ask(partitionId, UNKNOWN));
          else ask(partitionId, changes.upTo());
        });
  }

  private static Changes changes(Reply reply) {
    if (!(reply instanceof Reply.Answered(HistoryRead(byte[] content)))) return ANYTHING;
    try {
      return Changes.read(content);
    } catch (CorruptStateException e) {
      return ANYTHING;
    }
  }

  private synchronized boolean isListenedTo(int partitionId) {
    Topology topology = membership.topology();
    boolean isDeleted = topology.layout() != null && partitionId > topology.partitionCount();
    if (!listeners.isEmpty() && !isDeleted) return true;
    asked.remove(partitionId);
    return false;
  }

  private void tell(Changes changes) {
    List<Consumer<Changes>> all;
    synchronized (this) {
      all = List.copyOf(listeners);
    }
    all.forEach(listener -> listener.accept(changes));
  }
}
