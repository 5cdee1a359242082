package io.skep.mover.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The parts of an instance in the instance format, whether it is well-formed or not.
///
/// @param parts the root first
public record InstanceTree(List<Part> parts) {

  /// A process instance, or an element of one.
  ///
  /// @param path from the root, such as `$.children[0].called`
  /// @param member the process instance that it is, or lies in
  public record Part(String path, ObjectNode node, ObjectNode member) {
    @SuppressWarnings("ReferenceEquality")
    public boolean isMember() {
      return node == member;
    }

    public String processId() {
      return member.path("process").path("id").asText("");
    }

    /// Empty for a process instance.
    public String elementId() {
      return node.path("elementId").asText("");
    }

    public boolean hasActivatedJob() {
      return node.path("job").path("state").asText().equals("ACTIVATED");
    }

    /// The `{"id", "version"}` of its task's form; a missing node if it has none.
    public JsonNode form() {
      return node.path(node.hasNonNull("userTask") ? "userTask" : "job").path("form");
    }
  }

  public static InstanceTree of(ObjectNode instance) {
    var parts = new ArrayList<Part>();
    collect("$", instance, instance, parts);
    return new InstanceTree(parts);
  }

  public static String tenantOf(JsonNode instance) {
    return instance.path("tenantId").asText(Deployment.DEFAULT_TENANT);
  }

  /// The root and all that it has called.
  public List<Part> members() {
    return parts.stream().filter(Part::isMember).toList();
  }

  /// The ids of the members that are not suspended.
  public List<String> running() {
    return members().stream()
        .filter(member -> !member.node.path("suspended").asBoolean())
        .map(member -> member.node.path("id").asText(""))
        .toList();
  }

  /// How many there are of each kind of thing, without the kinds of which there are none.
  public Map<String, Integer> counts() {
    var counts = new LinkedHashMap<String, Integer>();
    for (Part part : parts) {
      ObjectNode node = part.node;
      counts.merge("elements", part.isMember() ? 0 : 1, Integer::sum);
      counts.merge("calledInstances", node.hasNonNull("called") ? 1 : 0, Integer::sum);
      counts.merge("jobs", node.hasNonNull("job") ? 1 : 0, Integer::sum);
      counts.merge("userTasks", node.hasNonNull("userTask") ? 1 : 0, Integer::sum);
      for (String list : List.of("variables", "timers", "tokens", "incidents"))
        counts.merge(list, node.path(list).size(), Integer::sum);
      counts.merge("incidents", node.path("job").hasNonNull("incident") ? 1 : 0, Integer::sum);
      for (String list : List.of("messages", "signals", "conditions"))
        counts.merge("subscriptions", node.path(list).size(), Integer::sum);
      counts.merge("notes", node.path("userNotes").size(), Integer::sum);
      counts.merge("compensations", node.path("compensable").size(), Integer::sum);
    }
    counts.values().removeIf(count -> count == 0);
    return counts;
  }

  private static void collect(String path, ObjectNode node, ObjectNode member, List<Part> parts) {
    parts.add(new Part(path, node, member));
    if (node.get("called") instanceof ObjectNode called)
      collect(path + ".called", called, called, parts);
    JsonNode children = node.path("children");
    for (int i = 0; i < children.size(); i++)
      if (children.get(i) instanceof ObjectNode child)
        collect(path + ".children[" + i + "]", child, member, parts);
  }
}
