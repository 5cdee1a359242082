package io.skep.cli.instance;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.cli.connection.Server;
import java.util.LinkedHashMap;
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
