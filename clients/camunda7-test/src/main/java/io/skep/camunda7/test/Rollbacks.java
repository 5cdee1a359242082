package io.skep.camunda7.test;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.ElementInstance;
import io.skep.api.model.Incident;
import io.skep.api.model.ProcessInstance;
import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.code.CodeFailures;
import io.skep.camunda7.jobs.JobExecutor;
import io.skep.camunda7.jobs.Origins.Found;
import io.skep.camunda7.model.Origin;
import io.skep.camunda7.services.Cluster;
import io.skep.spring.client.SkepClient;
import io.skep.spring.client.SkepException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Deals with failures after which Camunda 7 rolled a call back, where Skep has an incident. The
/// caller gets the exception. An instance whose start has failed is deleted; reads of any other
/// throw until the test method ends, because they would show the steps before the failure.
/// Thread-safe.
final class Rollbacks {
  private static final long PAUSE_MS = 20;

  /// The reads that are right although a job has failed at a later element.
  private static final Pattern RIGHT_AFTER_JOB =
      Pattern.compile("(Job|Incident|ProcessInstance)Query.*");

  /// A rollback that has not happened.
  ///
  /// @param jobElementKey where a job has failed, which may still succeed; null for a caller's code
  private record Missed(String rootKey, String elementId, @Nullable String jobElementKey) {}

  private final Cluster cluster;
  private final SkepClient client;
  private final Supplier<JobExecutor> executor;
  private final List<Missed> missed = new CopyOnWriteArrayList<>();

  Rollbacks(Cluster cluster, SkepClient client, Supplier<JobExecutor> executor) {
    this.cluster = cluster;
    this.client = client;
    this.executor = executor;
  }

  Set<String> incidentKeys() {
    return incidents().stream().map(Incident::incidentKey).collect(Collectors.toSet());
  }

  private List<Incident> incidents() {
    return cluster.search("incidents", Map.of("state", "ACTIVE")).stream()
        .map(Incident::new)
        .toList();
  }

  /// Throws the failure of a call's synchronous code or expression, and returns if there is none.
  ///
  /// @param earlier the result of [#incidentKeys] before the call
  /// @param instanceIds of the instances that the call has addressed or started
  /// @param awaitWork waits for the application's jobs
  void rethrow(
      Set<String> earlier, long sinceNanos, Collection<String> instanceIds, Runnable awaitWork) {
    Incident first = null;
    for (Incident each : incidents()) {
      Found found =
          earlier.contains(each.incidentKey()) ? null : executor.get().transactionOf(each);
      if (found == null || !found.origin().isSynchronous()) continue;
      if (first == null) first = each;
      var roots = new HashSet<String>();
      for (String id : instanceIds) roots.add(rootOf(cluster.keyOf(id)));
      String failed = rootOf(each.processInstanceKey());
      if (found.origin().kind() == Origin.Kind.START && delete(failed, awaitWork))
        roots.remove(failed);
      else roots.add(failed);
      roots.remove("");
      roots.forEach(root -> missed.add(new Missed(root, each.elementId(), null)));
    }
    if (first == null) return;
    CodeFailures.rethrow(cluster.api, Long.parseLong(first.processInstanceKey()), sinceNanos);
    throw cluster.failure("Cannot continue at '%s': %s", first.elementId(), first.errorMessage());
  }

  /// Returns an empty text if there is no such instance.
  private String rootOf(@Nullable String instanceKey) {
    JsonNode found = instanceKey == null ? null : cluster.get("process-instances", instanceKey);
    return found == null ? "" : rootOf(new ProcessInstance(found));
  }

  private static String rootOf(ProcessInstance instance) {
    return instance.hasRootProcessInstanceKey()
        ? instance.rootProcessInstanceKey()
        : instance.processInstanceKey();
  }

  /// Returns whether the instance is gone.
  private boolean delete(String key, Runnable awaitWork) {
    if (key.isEmpty()) return true;
    try {
      client.post("/v2/process-instances/" + key + "/cancellation", Map.of());
      awaitWork.run();
      client.post("/v2/process-instances/" + key + "/deletion", Map.of());
      // A batch operation deletes it.
      long deadlineNanos = System.nanoTime() + client.requestTimeout().toNanos();
      while (cluster.get("process-instances", key) != null) {
        if (System.nanoTime() - deadlineNanos > 0) return false;
        Thread.sleep(PAUSE_MS);
      }
      return true;
    } catch (SkepException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /// Records that a job has failed at this element, after steps that Camunda 7 rolled back.
  void missedUntilEndOf(String elementKey) {
    JsonNode found = cluster.get("element-instances", elementKey);
    if (found == null) return;
    var element = new ElementInstance(found);
    missed.add(new Missed(rootOf(element.processInstanceKey()), element.elementId(), elementKey));
  }

  /// Throws [UnsupportedCallException] if a call could see what Camunda 7 rolled back.
  ///
  /// @param named returns the instances that the call names; null if it names none
  void check(String call, @Nullable Supplier<List<ProcessInstance>> named) {
    missed.removeIf(this::hasSucceeded);
    for (Missed each : missed) {
      if (each.jobElementKey() != null && RIGHT_AFTER_JOB.matcher(call).matches()) continue;
      if (named == null || named.get().stream().anyMatch(one -> rootOf(one).equals(each.rootKey())))
        throw new UnsupportedCallException(
            "Rolling an instance back after the failure at '%s'".formatted(each.elementId()),
            "%s would see the steps before the failure, which Skep keeps. End the test at the exception, or let a task listener refuse the input."
                .formatted(call.isEmpty() ? "This call" : call));
    }
  }

  private boolean hasSucceeded(Missed rollback) {
    String key = rollback.jobElementKey();
    if (key == null) return false;
    JsonNode found = cluster.get("element-instances", key);
    return found == null || !new ElementInstance(found).state().equals("ACTIVE");
  }

  /// Allows all reads again, so that a test can clean up and the next can start.
  void forget() {
    missed.clear();
  }
}
