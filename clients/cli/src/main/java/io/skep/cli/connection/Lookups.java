package io.skep.cli.connection;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.AuditLog;
import io.skep.api.model.ProcessDefinition;
import io.skep.api.model.ProcessInstance;
import io.skep.api.model.ProcessUsage;
import io.skep.api.model.ProcessUsageList;
import io.skep.api.model.Timer;
import io.skep.cli.output.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// Reads the states that a list shows but its items do not have. What the caller may not read is
/// left out, so that the list still works.
public record Lookups(Server server) {
  /// Followed by the key of the ended instance, the tag of an instance that a restart created.
  public static final String RESTART_TAG = "restartOf:";

  private static final int VALUES_AT_ONCE = 500;

  /// Returns the keys of those process instances that are suspended.
  public Set<String> suspended(Stream<String> instanceKeys) {
    var search = new Search("process-instances").where("state", "SUSPENDED");
    return among(search, "processInstanceKey", instanceKeys, ProcessInstance::new)
        .map(ProcessInstance::processInstanceKey)
        .collect(Collectors.toSet());
  }

  /// Returns the keys of the new instances, by the keys of those instances that were restarted.
  public Map<String, List<String>> restarts(Stream<String> endedKeys) {
    var search = new Search("process-instances").without("parentProcessInstanceKey");
    return among(search, "tags", endedKeys.map(key -> RESTART_TAG + key), ProcessInstance::new)
        .collect(
            Collectors.groupingBy(
                Lookups::restartedFrom,
                Collectors.mapping(ProcessInstance::processInstanceKey, Collectors.toList())));
  }

  /// Returns the key of the instance that this one is a restart of; empty if there is none.
  public static String restartedFrom(ProcessInstance instance) {
    return instance.tags().stream()
        .filter(tag -> tag.startsWith(RESTART_TAG))
        .map(tag -> tag.substring(RESTART_TAG.length()))
        .findFirst()
        .orElse("");
  }

  /// Returns the keys of those process definitions whose start timers are paused.
  public Set<String> withPausedStartTimers(Stream<String> definitionKeys) {
    var search = new Search("timers").where("type", "START_EVENT").where("isSuspended", true);
    return among(search, "processDefinitionKey", definitionKeys, Timer::new)
        .map(Timer::processDefinitionKey)
        .collect(Collectors.toSet());
  }

  /// Returns a test of whether a process is paused as a whole. It takes a process ID and a tenant
  /// ID.
  public BiPredicate<String, String> pausedProcesses() {
    try {
      Set<List<String>> paused =
          new ProcessUsageList(server.get("/process-usage"))
              .items().stream()
                  .filter(ProcessUsage::hasPausedSince)
                  .map(item -> List.of(item.processDefinitionId(), item.tenantId()))
                  .collect(Collectors.toSet());
      return (process, tenant) -> paused.contains(List.of(process, tenant));
    } catch (Problem.Refusal _) {
      return (_, _) -> false;
    }
  }

  /// Returns the keys of those process definitions that are staged or rolled back.
  public Set<String> withheld(Stream<String> definitionKeys) {
    var search = new Search("process-definitions").where("isWithheld", true);
    return among(search, "processDefinitionKey", definitionKeys, ProcessDefinition::new)
        .map(ProcessDefinition::processDefinitionKey)
        .collect(Collectors.toSet());
  }

  /// Returns whether a search for process definitions finds a staged or rolled-back one.
  public boolean hasWithheld(Search definitions) {
    try {
      return definitions.where("isWithheld", true).count(server) != 0;
    } catch (Problem.Refusal _) {
      return false;
    }
  }

  /// Returns the keys of those batch operations that belong to an erasure. It uses the audit log,
  /// which outlasts the operations.
  public Set<String> erasures(Stream<String> batchKeys) {
    var search =
        new Search("audit-logs").where("entityDescription", "erasure:*").where("result", "SUCCESS");
    return among(search, "entityKey", batchKeys, AuditLog::new)
        .map(AuditLog::entityKey)
        .collect(Collectors.toSet());
  }

  private <T> Stream<T> among(
      Search search, String field, Stream<String> values, Function<JsonNode, T> item) {
    var found = new ArrayList<T>();
    Stream<String> wanted = values.filter(value -> !value.isEmpty()).distinct();
    try {
      for (var some : wanted.gather(Gatherers.windowFixed(VALUES_AT_ONCE)).toList()) {
        var condition = Json.object();
        some.forEach(condition.putArray("$in")::add);
        found.addAll(search.matching(field, condition).all(server, item));
      }
    } catch (Problem.Refusal _) {
      return Stream.empty();
    }
    return found.stream();
  }
}
