package io.skep.cli.instance;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.cli.batch.Change;
import io.skep.cli.connection.Server;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Builds the plan of a migration, in which elements with the same ID are mapped.
public final class MigrationPlan {
  private MigrationPlan() {}

  /// A version of a process.
  ///
  /// @param key its process definition key
  /// @param id its process ID
  public record Version(String key, String id) {}

  /// Reads the values of `--map` as targets by their sources.
  ///
  /// @throws io.skep.cli.output.Problem.Misuse if one is not `SOURCE=TARGET`
  public static Map<String, String> parse(List<String> pairs) {
    var mappings = new LinkedHashMap<String, String>();
    for (String each : pairs) mappings.put(Change.pair(each)[0], Change.pair(each)[1]);
    return mappings;
  }

  /// Returns the mappings whose elements the two versions have.
  public static Map<String, String> applicable(
      Version source, Version target, Map<String, String> named, Server server) {
    if (named.isEmpty()) return named;
    var mappings = new LinkedHashMap<>(named);
    mappings.keySet().retainAll(MappableElements.of(server, source.key(), source.id()));
    Set<String> inTarget = MappableElements.of(server, target.key(), target.id());
    mappings.values().removeIf(id -> !id.isEmpty() && !inTarget.contains(id));
    return mappings;
  }

  /// Returns the plan as the API takes it.
  ///
  /// @param named targets by their sources, which take precedence; an empty target removes a
  ///   mapping
  public static ObjectNode of(
      Version source, Version target, Map<String, String> named, Server server) {
    var mappings = new LinkedHashMap<>(named);
    Set<String> inTarget = MappableElements.of(server, target.key(), target.id());
    for (String id : MappableElements.of(server, source.key(), source.id()))
      if (inTarget.contains(id) && !mappings.containsValue(id)) mappings.putIfAbsent(id, id);
    ObjectNode plan = Json.object();
    plan.put("targetProcessDefinitionKey", target.key());
    ArrayNode instructions = plan.putArray("mappingInstructions");
    mappings.forEach(
        (from, to) -> {
          if (!to.isEmpty())
            instructions.addObject().put("sourceElementId", from).put("targetElementId", to);
        });
    return plan;
  }
}
