package io.skep.camunda7.repository;

import io.skep.api.model.DeployedFile;
import io.skep.api.model.ProcessInstance;
import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.deployment.Originals;
import io.skep.camunda7.services.Cluster;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Deletes the files of a deployment. Its record goes last, so a failed deletion can be repeated.
record Removal(Definitions definitions, Originals.Recorded deployment) {
  /// Deletes the deployment.
  ///
  /// @param cascades whether to cancel its instances, and to delete their history
  void run(boolean cascades) {
    Cluster cluster = definitions.cluster;
    List<DeployedFile> files =
        cluster.search("deployed-files", Map.of()).stream()
            .map(DeployedFile::new)
            .filter(each -> deployment.contains(each.resourceKey()))
            .sorted(Comparator.comparing(each -> Long.valueOf(each.resourceKey())))
            .toList();
    List<String> processes =
        files.stream()
            .filter(each -> each.kind().equals("PROCESS"))
            .map(DeployedFile::resourceKey)
            .toList();
    Map<String, ?> keys = Map.of("$in", processes);
    if (!processes.isEmpty())
      end(Map.of("processDefinitionKey", keys, "state", Cluster.RUNNING), cascades);
    for (DeployedFile file : files) {
      if (Set.of("DELETED", "DRAINING").contains(file.state())) continue;
      boolean hasHistory = Set.of("PROCESS", "DECISIONS").contains(file.kind());
      post(
          "/v2/resources/" + file.resourceKey() + "/deletion",
          Map.of("rejectIfRunning", true, "deleteHistory", cascades && hasHistory));
    }
    if (cascades && !processes.isEmpty()) awaitNone(Map.of("processDefinitionKey", keys));
  }

  private void end(Map<String, ?> running, boolean cascades) {
    List<ProcessInstance> instances =
        definitions.cluster.search("process-instances", running).stream()
            .map(ProcessInstance::new)
            .toList();
    if (instances.isEmpty()) return;
    if (!cascades)
      throw definitions.cluster.failure(
          "Expected no running instances of the deployment '%d', but there are %d. Delete it with cascade",
          deployment.key(), instances.size());
    List<String> roots =
        instances.stream()
            .filter(each -> !each.hasParentProcessInstanceKey())
            .map(ProcessInstance::processInstanceKey)
            .toList();
    for (ProcessInstance each : instances)
      if (each.hasParentProcessInstanceKey() && !roots.contains(each.rootProcessInstanceKey()))
        throw new UnsupportedCallException(
            "RepositoryService.deleteDeployment for an instance that another deployment has called",
            "Delete the calling instance first.");
    for (String key : roots) post("/v2/process-instances/" + key + "/cancellation", Map.of());
    awaitNone(running);
  }

  /// What has ended or was deleted meanwhile needs no request.
  private void post(String path, Map<String, ?> body) {
    try {
      definitions.call(() -> definitions.client.post(path, body));
    } catch (RuntimeException e) {
      if (!Cluster.isRejection(e, 404)) throw e;
    }
  }

  /// Listeners delay a cancellation, and a batch operation deletes the history.
  private void awaitNone(Map<String, ?> instances) {
    long start = System.nanoTime();
    try {
      while (definitions.cluster.first("process-instances", instances) != null) {
        if (System.nanoTime() - start > definitions.client.requestTimeout().toNanos())
          throw definitions.cluster.failure(
              "Expected the instances of the deployment '%d' to be deleted, but some remain. Check their incidents, and the batch operations",
              deployment.key());
        Thread.sleep(50);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw definitions.cluster.failure("Interrupted while deleting a deployment");
    }
  }
}
