package io.skep.camunda7.test;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.ElementInstance;
import io.skep.camunda7.api.JobControl;
import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.services.Cluster;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.BeanFactory;

/// Makes timers and asynchronous continuations wait for `executeJob` if the job executor is
/// disabled, and lets that call wait as the others do. It looks beans up late, because the
/// startup's deployment needs it first.
final class TestJobs implements JobControl {
  private final BeanFactory beans;
  private final HeldTimers timers;
  private final boolean isHolding;

  /// The process and element IDs of the continuations that cannot wait.
  private final Set<List<String>> withoutGate = ConcurrentHashMap.newKeySet();

  TestJobs(BeanFactory beans, HeldTimers timers, boolean isHolding) {
    this.beans = beans;
    this.timers = timers;
    this.isHolding = isHolding;
  }

  @Override
  public boolean isOnlyReplica() {
    return true;
  }

  @Override
  public byte[] prepare(String fileName, byte[] converted) {
    return isHolding
        ? Gates.addTo(fileName, converted, (process, id) -> withoutGate.add(List.of(process, id)))
        : converted;
  }

  @Override
  public void beforeQuery(Map<String, ?> filter) {
    timers.hold();
    if (withoutGate.isEmpty()) return;
    var passed = new HashMap<String, Object>(filter);
    passed.put("elementId", Map.of("$in", withoutGate.stream().map(each -> each.get(1)).toList()));
    passed.put("state", "COMPLETED");
    for (JsonNode each : beans.getBean(Cluster.class).search("element-instances", passed)) {
      var element = new ElementInstance(each);
      if (withoutGate.contains(List.of(element.processDefinitionId(), element.elementId())))
        throw new UnsupportedCallException(
            "Holding the asynchronous continuation of '%s' for executeJob"
                .formatted(element.elementId()),
            "It has no sequence flow of its own. Move it to the next element, or enable the job executor.");
    }
  }

  @Override
  public Instant toStored(Instant dueDate) {
    return timers.toStored(dueDate);
  }

  @Override
  public Instant toDueDate(Instant stored) {
    return timers.toDueDate(stored);
  }

  @Override
  public void execute(Runnable execution) {
    beans.getBean(WaitingCalls.class).run(execution);
  }

  @Override
  public void failedAt(String elementInstanceKey) {
    beans.getBean(Rollbacks.class).missedUntilEndOf(elementInstanceKey);
  }
}
