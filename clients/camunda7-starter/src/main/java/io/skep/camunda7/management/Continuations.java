package io.skep.camunda7.management;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.Job;
import io.skep.api.model.ProcessInstance;
import io.skep.camunda7.deployment.OriginalFile;
import io.skep.camunda7.deployment.SourceElement;
import io.skep.camunda7.jobs.JobExecutor;
import io.skep.camunda7.jobs.Origins.Found;
import io.skep.camunda7.model.Continuation;
import io.skep.camunda7.model.Gate;
import io.skep.camunda7.model.Origin;
import io.skep.camunda7.repository.Definitions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds the asynchronous continuations at which an instance waits. Thread-safe.
public final class Continuations {
  private static final Set<Origin.Kind> KINDS =
      Set.of(Origin.Kind.ASYNC_BEFORE, Origin.Kind.ASYNC_AFTER);
  private static final Map<String, ?> OPEN =
      Map.of("$notIn", List.of("COMPLETED", "CANCELED", "ERROR_THROWN"));

  private final Definitions definitions;
  private final JobExecutor executor;

  public Continuations(Definitions definitions, JobExecutor executor) {
    this.definitions = definitions;
    this.executor = executor;
  }

  /// Leaves out the jobs that this replica runs, so that a delegate sees its own activity.
  public List<Continuation> of(ProcessInstance instance) {
    Map<String, ?> filter =
        Map.of(
            "tenantId", instance.tenantId(),
            "processInstanceKey", instance.processInstanceKey(),
            "state", OPEN);
    var waiting = new ArrayList<Continuation>();
    for (JsonNode each : definitions.cluster.search("jobs", filter)) {
      Continuation found = definitions.call(() -> ofJob(new Job(each)));
      if (found != null) waiting.add(found);
    }
    return waiting;
  }

  private @Nullable Continuation ofJob(Job job) {
    Found found = executor.transactionOf(job);
    if (found == null || !KINDS.contains(found.origin().kind())) return null;
    boolean isHeld = executor.holds(job);
    if (!isHeld && executor.isRunning(job)) return null;
    Origin origin = found.origin();
    String id = Gate.activityOf(origin.elementId());
    OriginalFile file = definitions.findProcessFile(job.processDefinitionKey());
    SourceElement source = file == null ? null : file.element(id);
    boolean isOfBody =
        source != null
            && !origin.isPerItem()
            && !source.find("multiInstanceLoopCharacteristics").isEmpty();
    boolean isAtGate = !id.equals(origin.elementId());
    boolean isInPlace =
        found.instanceKey().equals(job.processInstanceKey())
            && origin.elementId().equals(job.elementId())
            && (isAtGate || !isOfBody);
    // The instance is on its way, and the continuation is behind it.
    if (!isInPlace && !isHeld && job.failureCount() == 0) return null;
    String key = job.elementInstanceKey();
    if (source == null) return new Continuation(key, id, null, null, isInPlace);
    return isOfBody
        ? new Continuation(key, id + "#multiInstanceBody", null, "multiInstanceBody", isInPlace)
        : new Continuation(key, id, source.attribute("name"), typeOf(source), isInPlace);
  }

  private static @Nullable String typeOf(SourceElement source) {
    boolean isPlainStart = source.kind().equals("startEvent") && source.event().isEmpty();
    return isPlainStart || !source.kind().endsWith("Event") ? source.kind() : null;
  }
}
