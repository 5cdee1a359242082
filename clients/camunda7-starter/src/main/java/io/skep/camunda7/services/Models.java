package io.skep.camunda7.services;

import io.skep.api.model.ProcessInstance;
import io.skep.camunda7.model.ProcessTraits;
import io.skep.camunda7.model.Reach;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.util.ConcurrentLruCache;

/// What the services know about the processes. Thread-safe.
final class Models {
  private record Version(String definitionKey, String processId) {}

  private final ConcurrentLruCache<Version, ProcessTraits> traits;
  private final Map<String, Set<String>> asynchronous = new ConcurrentHashMap<>();

  Models(Cluster cluster) {
    traits =
        new ConcurrentLruCache<>(
            1_000,
            each -> {
              byte[] xml = cluster.xml(each.definitionKey());
              return xml == null
                  ? ProcessTraits.unknown()
                  : ProcessTraits.read(each.processId(), xml);
            });
  }

  ProcessTraits of(String definitionKey, String processId) {
    return traits.get(new Version(definitionKey, processId));
  }

  ProcessTraits of(ProcessInstance instance) {
    return of(instance.processDefinitionKey(), instance.processDefinitionId());
  }

  /// Adds one of the application's unconverted BPMN files.
  void addOriginal(String fileName, byte[] content) {
    asynchronous.putAll(Reach.asynchronous(fileName, content));
  }

  /// Returns whether a call of Camunda 7 can return before this element has run.
  boolean isAsynchronous(String processId, String elementId) {
    return asynchronous.getOrDefault(processId, Set.of()).contains(elementId);
  }
}
