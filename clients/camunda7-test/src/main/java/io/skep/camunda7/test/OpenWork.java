package io.skep.camunda7.test;

import static java.util.stream.Collectors.toSet;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.Incident;
import io.skep.api.model.Job;
import io.skep.api.model.ProcessInstance;
import io.skep.api.model.Timer;
import io.skep.camunda7.api.ServedJobs;
import io.skep.spring.client.SkepClient;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/// Decides what a test waits for: the work that proceeds without a further call from the test.
final class OpenWork {
  private final SkepClient client;
  private final Supplier<ServedJobs> served;
  private final PrivateTables tables;
  private final EngineClock clock;

  OpenWork(
      SkepClient client, Supplier<ServedJobs> served, PrivateTables tables, EngineClock clock) {
    this.client = client;
    this.served = served;
    this.tables = tables;
    this.clock = clock;
  }

  /// Returns the application's jobs that are running or could run now. External tasks do not count,
  /// and neither do jobs in a backoff, with an incident or in a suspended instance.
  List<Job> jobs() {
    Instant now = clock.now();
    List<Job> open =
        search("jobs", Map.of("endTime", Map.of("$exists", false)), Job::new).stream()
            .filter(job -> job.retries() > 0)
            .filter(job -> !job.hasNextRetryTime() || !isAfter(job.nextRetryTime(), now))
            .filter(served.get()::includes)
            .toList();
    if (open.isEmpty()) return open;
    Set<String> withIncident =
        search("incidents", Map.of("state", "ACTIVE"), Incident::new).stream()
            .map(Incident::jobKey)
            .collect(toSet());
    Set<String> suspended = suspendedInstances();
    return open.stream()
        .filter(job -> !withIncident.contains(job.jobKey()))
        .filter(job -> !suspended.contains(job.processInstanceKey()))
        .toList();
  }

  /// Returns the IDs of the committed commands that Skep has yet to accept.
  Set<String> commands() {
    return tables.pendingCommands();
  }

  /// Returns the timers that are about to fire.
  List<Timer> timers() {
    Map<String, ?> filter =
        Map.of("dueDate", Map.of("$lte", clock.now().toString()), "isSuspended", false);
    List<Timer> due = search("timers", filter, Timer::new);
    if (due.isEmpty()) return due;
    Set<String> suspended = suspendedInstances();
    return due.stream().filter(timer -> !suspended.contains(timer.processInstanceKey())).toList();
  }

  private Set<String> suspendedInstances() {
    return search("process-instances", Map.of("state", "SUSPENDED"), ProcessInstance::new).stream()
        .map(ProcessInstance::processInstanceKey)
        .collect(toSet());
  }

  private static boolean isAfter(String time, Instant now) {
    return OffsetDateTime.parse(time).toInstant().isAfter(now);
  }

  private <T> List<T> search(String resource, Map<String, ?> filter, Function<JsonNode, T> view) {
    var inTenant = new HashMap<String, Object>(filter);
    inTenant.put("tenantId", client.tenantOrDefault());
    return client.search(resource, inTenant).stream().map(view).toList();
  }
}
