package io.skep.mover.file;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;
import io.skep.api.model.RolloutRequest;
import io.skep.mover.source.ReleaseState;
import io.skep.mover.source.ReleaseState.State;
import java.util.HashMap;
import java.util.List;
import java.util.function.BiFunction;

/// Writes and reads the state of a release in an export file.
final class ReleaseStates {
  private ReleaseStates() {}

  static void write(ReleaseState release, ObjectNode out) {
    out.put("state", release.state().name()).put("isProtected", release.isProtected());
    if (release.keepsFilesInUse()) out.put("keepsFilesInUse", true);
    release
        .processes()
        .forEach((id, state) -> out.withObjectProperty("processes").put(id, state.name()));
    if (release.rollout() != null) out.set("rollout", release.rollout().json());
    release
        .rollouts()
        .forEach((id, terms) -> out.withObjectProperty("rollouts").set(id, terms.json()));
  }

  /// The target checks the terms of a rollout.
  ///
  /// @param fault makes the exception for a property's path and a message
  static ReleaseState read(JsonNode in, BiFunction<String, String, ClientException> fault) {
    var processes = new HashMap<String, State>();
    for (var each : in.path("processes").properties())
      processes.put(each.getKey(), state(each.getValue(), "processes." + each.getKey(), fault));
    var rollouts = new HashMap<String, RolloutRequest>();
    for (var each : in.path("rollouts").properties())
      rollouts.put(each.getKey(), terms(each.getValue(), "rollouts." + each.getKey(), fault));
    return new ReleaseState(
        state(in.path("state"), "state", fault),
        in.path("isProtected").booleanValue(),
        in.path("keepsFilesInUse").booleanValue(),
        processes,
        in.hasNonNull("rollout") ? terms(in.get("rollout"), "rollout", fault) : null,
        rollouts);
  }

  private static State state(
      JsonNode value, String path, BiFunction<String, String, ClientException> fault) {
    for (State state : State.values()) if (state.name().equals(value.asText())) return state;
    throw fault.apply(
        path,
        "Expected one of %s, but it is '%s'".formatted(List.of(State.values()), value.asText()));
  }

  private static RolloutRequest terms(
      JsonNode value, String path, BiFunction<String, String, ClientException> fault) {
    if (value.path("percent").isNumber()) return new RolloutRequest(value);
    throw fault.apply(path, "Expected an object with a percent, but it is " + value);
  }
}
