package io.skep.domain.engine;

import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.process.message.MessageEvent;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent;
import java.util.HashMap;
import java.util.Map;

/// What must hold of messages over all partitions: each process gets one once.
final class MessageHistory {
  /// With the partition on which each was taken.
  private final Map<Taken, Integer> taken = new HashMap<>();

  private record Taken(long messageKey, String bpmnProcessId) {}

  void check(Event event) {
    switch (event) {
      case ProcessSubscriptionEvent.MessageCorrelated correlated ->
          take(
              correlated.messageKey(),
              correlated.place().definition().bpmnProcessId(),
              correlated.key());
      case MessageEvent.InstanceStarted started ->
          take(started.messageKey(), started.subscription().bpmnProcessId(), started.key());
      default -> {}
    }
  }

  /// How often a message has reached somebody.
  int count() {
    return taken.size();
  }

  /// A partition is about to run its log again.
  void forget(int partitionId) {
    taken.values().removeIf(where -> where == partitionId);
  }

  private void take(long messageKey, String bpmnProcessId, long eventKey) {
    var taking = new Taken(messageKey, bpmnProcessId);
    assertNull(
        taken.put(taking, Routing.ofKey(eventKey)), () -> "a message that came twice: " + taking);
  }
}
