package io.skep.domain.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementState;
import io.skep.domain.engine.process.queue.Delay;
import io.skep.domain.engine.process.queue.ProcessLoad;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.engine.process.queue.QueuedInstances;
import java.util.HashMap;
import java.util.List;
import java.util.TreeMap;

/// The sizes of the processes and the index of queued steps must match the element instances.
final class QueueInvariants {
  private QueueInvariants() {}

  private record Size(long instances, long elements, long waits) {
    static final Size NONE = new Size(0, 0, 0);

    static Size of(ElementInstance at) {
      if (at.scopeKey() == 0) return new Size(1, 0, 0);
      return new Size(0, 1, at.partCount() + (at.calledKey() == 0 ? 0 : 1));
    }

    Size plus(Size other) {
      return new Size(instances + other.instances, elements + other.elements, waits + other.waits);
    }
  }

  static void check(State state) {
    var sizes = new HashMap<ProcessName, Size>();
    var oldest = new TreeMap<Long, Long>();
    var oldestUnrestrained = new HashMap<Long, Long>();
    for (long key : state.elements().sortedKeys()) {
      ElementInstance at = state.elements().get(key);
      var name = new ProcessName(at.definition().tenantId(), at.definition().bpmnProcessId());
      sizes.merge(name, Size.of(at), Size::plus);
      Delay delay = at.delay();
      assertTrue(delay != null || at.laterCauses().isEmpty(), "causes without a delay");
      assertTrue(delay == null || at.aroundKey() == 0, "a delay below the root instance");
      boolean isCanceled = at.state() == ElementState.TERMINATING;
      if (delay == null ? at.queuedSteps() == null : !delay.takesTurns() && !isCanceled) continue;
      long queue =
          delay == null || delay.definitionKey() == 0
              ? at.definition().key()
              : delay.definitionKey();
      if (isCanceled) queue = QueuedInstances.CANCELED;
      oldest.putIfAbsent(queue, key);
      boolean isRestrained =
          delay == null ? at.isQueueRestrained() : delay.isStopped() && !isCanceled;
      if (!isRestrained) oldestUnrestrained.putIfAbsent(queue, key);
    }

    var counted = new HashMap<ProcessName, Size>();
    for (ProcessLoad load : state.loads().all()) {
      var size = new Size(load.instances(), load.elements(), load.waits());
      if (!size.equals(Size.NONE)) counted.put(load.name(), size);
    }
    assertEquals(sizes, counted, "sizes of processes");

    QueuedInstances queued = state.elements().queued();
    oldest.putIfAbsent(QueuedInstances.CANCELED, 0L);
    assertEquals(
        List.copyOf(oldest.tailMap(QueuedInstances.CANCELED, false).keySet()),
        queued.definitions(),
        "queues");
    oldest.forEach(
        (queue, key) -> {
          assertEquals(key, queued.oldest(queue), "oldest queued instance");
          assertEquals(
              oldestUnrestrained.getOrDefault(queue, 0L), queued.oldestUnrestrained(queue));
        });
  }
}
