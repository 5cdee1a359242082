package io.skep.camunda7.test;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.ElementInstance;
import io.skep.api.model.ProcessInstance;
import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.query.Values;
import io.skep.camunda7.services.Cluster;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Refuses reads after `executeJob` has failed at a later element than the job's own. Camunda 7
/// rolled the steps in between back, and Skep keeps them. Thread-safe.
final class Rollbacks {
  /// The reads that are right nevertheless, unless their criteria depend on the failed steps.
  private static final Pattern RIGHT_AFTER_JOB =
      Pattern.compile("(Job|Incident|ProcessInstance)Query.*");

  private final Cluster cluster;

  /// The elements whose jobs have failed, and may still succeed.
  private final List<ElementInstance> failed = new CopyOnWriteArrayList<>();

  Rollbacks(Cluster cluster) {
    this.cluster = cluster;
  }

  /// Records that a job has failed at this element, after steps that Camunda 7 rolled back.
  void missedUntilEndOf(String elementKey) {
    JsonNode found = cluster.get("element-instances", elementKey);
    if (found != null) failed.add(new ElementInstance(found));
  }

  /// Throws [UnsupportedCallException] if a call could see what Camunda 7 rolled back.
  ///
  /// @param named returns the instances that the call names; null if it names none
  void check(
      String call, boolean ignoresFailures, @Nullable Supplier<List<ProcessInstance>> named) {
    if (ignoresFailures && RIGHT_AFTER_JOB.matcher(call).matches()) return;
    failed.removeIf(this::hasEnded);
    for (ElementInstance each : failed) {
      String root = Values.rootOf(each.json());
      if (named == null
          || named.get().stream().anyMatch(one -> Values.rootOf(one.json()).equals(root)))
        throw new UnsupportedCallException(
            "Rolling an instance back after the failure at '%s'".formatted(each.elementId()),
            "%s would see the steps before the failure, which Skep keeps. End the test at the exception, or execute the job again."
                .formatted(call.isEmpty() ? "This call" : call));
    }
  }

  private boolean hasEnded(ElementInstance element) {
    JsonNode found = cluster.get("element-instances", element.elementInstanceKey());
    return found == null || !new ElementInstance(found).state().equals("ACTIVE");
  }

  /// Ends a test as a web request ends, so that its failures do not affect the reads of its cleanup
  /// and of the next test.
  void forget() {
    failed.clear();
    cluster.forgetChanges();
  }
}
