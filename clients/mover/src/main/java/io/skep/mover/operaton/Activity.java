package io.skep.mover.operaton;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.mover.model.Node;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A node in the tree of one process instance, on its way into the instance format.
final class Activity {
  /// Named as in the format.
  enum State {
    BEFORE,
    ACTIVE,
    AFTER
  }

  final String id;
  final Node node;

  /// Whether it is the whole of a multi-instance.
  final boolean isBody;

  final State state;

  /// Jobs, subscriptions and variables name an execution. One execution may serve several nested
  /// activities.
  final List<String> executionIds;

  final List<Activity> children = new ArrayList<>();
  final Map<String, JsonNode> variables = new TreeMap<>();

  /// Its members in the format, but for those that the other fields give.
  final ObjectNode members = Json.object();

  @Nullable Activity parent;
  @Nullable Instant startedAt;

  Activity(String id, Node node, boolean isBody, State state, List<String> executionIds) {
    this.id = id;
    this.node = node;
    this.isBody = isBody;
    this.state = state;
    this.executionIds = executionIds;
  }

  /// Takes it from the parent that it had.
  void adopt(Activity child) {
    child.remove();
    child.parent = this;
    children.add(child);
  }

  void remove() {
    if (parent != null) parent.children.remove(this);
    parent = null;
  }

  /// Itself and all in it, each before its children.
  List<Activity> all() {
    return Stream.concat(Stream.of(this), children.stream().flatMap(child -> child.all().stream()))
        .toList();
  }

  boolean isInBody() {
    return parent != null && parent.isBody;
  }

  /// Its variables, and those of the scopes around it.
  ObjectNode visibleVariables() {
    return (parent == null ? Json.object() : parent.visibleVariables()).setAll(variables);
  }

  /// Takes a time at which it was there already, for want of a better one.
  void existedAt(@Nullable Instant time) {
    if (time != null && (startedAt == null || time.isBefore(startedAt))) startedAt = time;
  }

  /// A token that waits at a join is an activity to the engine.
  boolean isToken() {
    return state == State.ACTIVE
        && (node.kind().equals("parallelGateway") || node.kind().equals("inclusiveGateway"));
  }

  ObjectNode toJson() {
    ObjectNode json = Json.object().put("id", id);
    if (parent != null) json.put("elementId", node.id());
    if (state != State.ACTIVE) json.put("state", state.name());
    else if (startedAt != null) json.put("startedAt", startedAt.toString());
    json.setAll(members);
    if (!variables.isEmpty()) json.putObject("variables").setAll(variables);
    for (Activity child : children) {
      if (child.isToken()) json.withArray("tokens").addObject().put("gatewayId", child.node.id());
      else json.withArray("children").add(child.toJson());
    }
    return json;
  }
}
