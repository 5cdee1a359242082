package io.skep.camunda7.services;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.skep.api.model.Job;
import io.skep.api.model.ProcessInstance;
import io.skep.camunda7.deployment.ApplicationModels;
import io.skep.camunda7.jobs.Origins;
import io.skep.camunda7.model.ProcessTraits;
import io.skep.camunda7.model.Step;
import io.skep.spring.client.SkepClient;
import io.skep.spring.client.SkepException;
import java.util.List;
import java.util.Map;
import org.springframework.util.ConcurrentLruCache;

/// What the services know about the processes. Thread-safe.
final class Models {
  private record Version(String definitionKey, String processId) {}

  private final ConcurrentLruCache<Version, ProcessTraits> traits;
  private final ApplicationModels versions;
  private final Origins origins;

  Models(Cluster cluster, SkepClient client) {
    versions =
        new ApplicationModels(
            client, cluster.api, Map.of(), Map.of(), MissingNode.getInstance(), List.of());
    origins = new Origins(client, versions);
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

  /// Returns whether Camunda 7 would have run the job's code before its caller's call returned.
  /// This is false if the model does not say, or may not be read.
  boolean isSynchronous(Job job) {
    Step step;
    try {
      step =
          versions.version(job.processDefinitionKey(), job.processDefinitionId()).steps().of(job);
    } catch (SkepException e) {
      if (e.isRejection(403) || e.isRejection(404)) return false;
      throw e;
    }
    long elementKey = Long.parseLong(job.elementInstanceKey());
    return step != null
        && origins.of(step, job.processInstanceKey(), elementKey).origin().isSynchronous();
  }
}
