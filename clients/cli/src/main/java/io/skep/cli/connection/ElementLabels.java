package io.skep.cli.connection;

import io.skep.api.model.ModelElement;
import io.skep.api.model.ProcessInstance;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/// Labels elements in tables as `Name (id)`. The ID stays, because options such as `--element` take
/// it.
public final class ElementLabels {
  private final Server server;
  private final boolean isWanted;

  /// By process definition key, and then by element ID.
  private final Map<String, Map<String, String>> names = new HashMap<>();

  public ElementLabels(Server server, Output output) {
    this.server = server;
    isWanted = !output.isJson();
  }

  /// Returns only the ID if the element has no other name, or the caller may not read the model.
  public String of(String processDefinitionKey, String elementId) {
    if (!isWanted || processDefinitionKey.isEmpty()) return elementId;
    String name =
        names.computeIfAbsent(processDefinitionKey, this::read).getOrDefault(elementId, "");
    return name.isBlank() || name.equalsIgnoreCase(elementId)
        ? elementId
        : "%s (%s)".formatted(name.strip().replaceAll("\\s+", " "), elementId);
  }

  /// The labels of an instance's elements; only their IDs if the caller may not read the instance.
  public UnaryOperator<String> ofInstance(String processInstanceKey) {
    if (!isWanted) return id -> id;
    try {
      var instance = new ProcessInstance(server.get("/process-instances/" + processInstanceKey));
      return id -> of(instance.processDefinitionKey(), id);
    } catch (Problem.Refusal _) {
      return id -> id;
    }
  }

  private Map<String, String> read(String processDefinitionKey) {
    var found = new HashMap<String, String>();
    try {
      for (ModelElement each : ModelDescriptions.of(server, processDefinitionKey).elements())
        found.put(each.elementId(), each.name());
    } catch (Problem.Refusal _) {
      // The list is still useful with IDs.
    }
    return found;
  }
}
