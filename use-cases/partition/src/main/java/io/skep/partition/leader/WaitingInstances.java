package io.skep.partition.leader;

import io.skep.domain.engine.kernel.outbox.Mailbox;
import io.skep.domain.engine.process.message.CatchUpCommand.QueryBuffer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Counts the process instances whose query for buffered messages another partition has not yet
/// acknowledged. Their jobs are withheld meanwhile. Only [#count] is thread-safe.
@NullMarked
final class WaitingInstances {
  private final Map<Integer, Receiver> receivers = new HashMap<>();
  private final Map<Long, Integer> queriesByInstance = new HashMap<>();
  private volatile int count;

  private record Query(long number, long processInstanceKey) {}

  private static final class Receiver {
    final ArrayDeque<Query> queries = new ArrayDeque<>();
    long lastSeen;
  }

  /// Reads what has been sent to a partition and acknowledged by it since the last call.
  void follow(int partitionId, Mailbox mailbox) {
    Receiver receiver = receivers.computeIfAbsent(partitionId, _ -> new Receiver());
    long first = mailbox.firstUnacknowledged();
    // A forced recovery can renumber the messages.
    boolean isRenumbered = mailbox.lastSent() < receiver.lastSeen;
    while (!receiver.queries.isEmpty()
        && (isRenumbered || receiver.queries.getFirst().number < first))
      queriesByInstance.computeIfPresent(
          receiver.queries.removeFirst().processInstanceKey, (_, n) -> n == 1 ? null : n - 1);
    long from = isRenumbered ? first : Math.max(first, receiver.lastSeen + 1);
    for (long number = from; number <= mailbox.lastSent(); number++) {
      if (!(mailbox.unacknowledged((int) (number - first)) instanceof QueryBuffer query)) continue;
      receiver.queries.add(new Query(number, query.processInstanceKey()));
      queriesByInstance.merge(query.processInstanceKey(), 1, Integer::sum);
    }
    receiver.lastSeen = mailbox.lastSent();
    count = queriesByInstance.size();
  }

  void clear() {
    receivers.clear();
    queriesByInstance.clear();
    count = 0;
  }

  int count() {
    return count;
  }
}
