package io.skep.partition;

import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.PartitionState;
import io.skep.domain.search.Entity;
import io.skep.domain.search.QueryForm;
import io.skep.domain.search.ReadingCommand.QueryHistory;
import io.skep.domain.search.Search;
import io.skep.port.out.Reply;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/// Has the other replicas of a partition keep a history once its leader does, so that whoever leads
/// next knows what has ended before. Clients ask leaders alone.
final class HistoryPeers {
  private static final long TIMEOUT_MS = 5_000;
  private static final long RETRY_MS = 1_000;

  private final PartitionEnvironment environment;
  private final BooleanSupplier isNeeded;

  /// Any query has a history begin.
  private final QueryHistory query;

  /// Those that need not be asked again as long as they are there, by node id.
  private final Set<Integer> asked = new HashSet<>();

  /// @param isNeeded whether this member leads and keeps a history
  HistoryPeers(int partitionId, PartitionEnvironment environment, BooleanSupplier isNeeded) {
    this.environment = environment;
    this.isNeeded = isNeeded;
    query = new QueryHistory(partitionId, QueryForm.write(Search.one(Entity.PROCESS_INSTANCE, 0L)));
  }

  /// Asks those that are there and were not asked yet. To be called when there may be some.
  void ask() {
    if (!isNeeded.getAsBoolean()) return;
    for (Broker broker : unasked())
      environment
          .brokers()
          .get()
          .send(
              broker,
              query.partitionId(),
              query,
              TIMEOUT_MS,
              reply -> asked(broker.nodeId(), reply));
  }

  private synchronized List<Broker> unasked() {
    List<Broker> present =
        environment.membership().topology().brokers().stream().filter(this::isPeer).toList();
    asked.retainAll(present.stream().map(Broker::nodeId).toList());
    return present.stream().filter(broker -> asked.add(broker.nodeId())).toList();
  }

  private boolean isPeer(Broker broker) {
    return broker.nodeId() != environment.settings().nodeId()
        && broker.partitions().stream()
            .mapToInt(PartitionState::partitionId)
            .anyMatch(partitionId -> partitionId == query.partitionId());
  }

  /// It refuses to answer, as it does not lead; but it has heard.
  private void asked(int nodeId, Reply reply) {
    if (!(reply instanceof Reply.Refused refused) || !isLost(refused.reason())) return;
    synchronized (this) {
      asked.remove(nodeId);
    }
    environment.scheduler().schedule(RETRY_MS, this::ask);
  }

  private static boolean isLost(Reply.Reason reason) {
    return switch (reason) {
      case TIMEOUT, UNREACHABLE, INTERRUPTED -> true;
      default -> false;
    };
  }
}
