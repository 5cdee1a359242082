package io.skep.camunda7.history;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.ElementInstance;
import io.skep.api.model.Variable;
import io.skep.camunda7.deployment.SourceElement;
import io.skep.camunda7.query.Values;
import io.skep.camunda7.repository.Definitions;
import io.skep.spring.client.SkepClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Derives the variables in which Camunda 7 counts the items of a multi-instance activity.
final class LoopCounts {
  static final String ALL = "nrOfInstances";
  private static final String COMPLETED = "nrOfCompletedInstances";
  private static final String ACTIVE = "nrOfActiveInstances";
  static final Set<String> NAMES = Set.of(ALL, COMPLETED, ACTIVE);

  private final Definitions definitions;
  private final ElementInstance body;

  private LoopCounts(Definitions definitions, ElementInstance body) {
    this.definitions = definitions;
    this.body = body;
  }

  /// Returns the counts of all loops. The value of [#ALL] is null if it is unknown.
  ///
  /// @param instances selects the instances in the search of element instances
  static List<Variable> of(Definitions definitions, Map<String, ?> instances) {
    var filter = new HashMap<String, Object>(instances);
    filter.put("type", "MULTI_INSTANCE_BODY");
    var counts = new ArrayList<Variable>();
    for (JsonNode each : definitions.cluster.search("element-instances", filter))
      counts.addAll(new LoopCounts(definitions, new ElementInstance(each)).variables());
    return counts;
  }

  private List<Variable> variables() {
    SourceElement source =
        definitions
            .processFile("Reading the variables of a loop", body.processDefinitionKey())
            .element(body.elementId());
    List<SourceElement> loops =
        source == null ? List.of() : source.find("multiInstanceLoopCharacteristics");
    if (loops.isEmpty()) return List.of();
    var items = new HashMap<String, Object>();
    items.put("tenantId", body.tenantId());
    items.put("processInstanceKey", body.processInstanceKey());
    items.put("elementInstanceScopeKey", body.elementInstanceKey());
    long started = definitions.cluster.count("element-instances", items);
    // Camunda 7 sets no variables for an empty collection.
    if (started == 0) return List.of();
    items.put("state", "COMPLETED");
    long completed = definitions.cluster.count("element-instances", items);
    SourceElement loop = loops.get(0);
    boolean isSequential = loop.text("isSequential").equals("true");
    boolean hasStartedAll =
        !isSequential
            || (body.state().equals("COMPLETED") && loop.find("completionCondition").isEmpty());
    return List.of(
        variable(ALL, hasStartedAll ? Long.valueOf(started) : sizeOf(loop)),
        variable(COMPLETED, completed),
        variable(ACTIVE, isSequential ? 1 : started - completed));
  }

  /// Returns the size of a loop if its model has a number or names a variable of the instance.
  private @Nullable Long sizeOf(SourceElement loop) {
    String size = loop.text("collection");
    for (SourceElement each : loop.find("loopCardinality")) size = each.text();
    size = size.replaceAll("^[$#]\\{\\s*|\\s*}$", "");
    if (size.matches("\\d{1,9}")) return Long.valueOf(size);
    Map<String, ?> filter =
        Map.of(
            "tenantId", body.tenantId(),
            "processInstanceKey", body.processInstanceKey(),
            "name", Map.of("$eq", size));
    List<JsonNode> found = definitions.cluster.search("variables", filter);
    if (found.size() != 1) return null;
    JsonNode value = Values.json(new Variable(found.get(0)).value());
    if (value.isArray()) return (long) value.size();
    return value.isIntegralNumber() ? Long.valueOf(value.longValue()) : null;
  }

  private Variable variable(String name, @Nullable Long count) {
    return new Variable(
        SkepClient.json()
            .createObjectNode()
            .put("variableKey", body.elementInstanceKey() + "-" + name)
            .put("name", name)
            .put("value", String.valueOf(count))
            .put("scopeKey", body.elementInstanceKey())
            .put("processInstanceKey", body.processInstanceKey())
            .put("tenantId", body.tenantId()));
  }
}
