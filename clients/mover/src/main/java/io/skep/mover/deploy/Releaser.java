package io.skep.mover.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Endpoint;
import io.skep.api.Json;
import io.skep.api.Refusal;
import io.skep.api.Request;
import io.skep.api.model.RolloutRequest;
import io.skep.api.model.RolloutStatus;
import io.skep.mover.deploy.Name.Kind;
import io.skep.mover.source.ReleaseState;
import io.skep.mover.source.ReleaseState.State;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Gives a deployment that an import has just made the state that it has at the source, with the
/// requests that an operator would use. Each method throws the [Refusal] of the first request that
/// the target rejects.
///
/// @param api at `/v2`
/// @param key of the deployment
/// @param versions those that it has created
record Releaser(Endpoint api, String key, Map<Name, Integer> versions, ReleaseState wanted) {

  /// Whether [#settle] makes one of these members the default, if only for a moment.
  static boolean releases(ReleaseState wanted, List<Name> members) {
    return !wanted.withholds()
        || wanted.keepsFilesInUse()
        || members.stream()
            .anyMatch(
                each -> each.kind() == Kind.PROCESS && wanted.stateOf(each.id()) == State.RELEASED);
  }

  /// Whether to stage these members as a release. The processes of a staged release cannot be
  /// changed one by one, so a deployment in which only some are staged is none.
  static boolean isRelease(ReleaseState wanted, List<Name> members) {
    List<State> states =
        members.stream()
            .filter(each -> each.kind() == Kind.PROCESS)
            .map(each -> wanted.stateOf(each.id()))
            .distinct()
            .toList();
    return states.isEmpty()
        || (wanted.isProtected() && (states.size() == 1 || !states.contains(State.STAGED)));
  }

  /// Promotes and rolls back the members. The deployment is staged if the source withholds any.
  void settle() {
    if (!wanted.withholds()) {
      // This changes no default, but protects the release.
      if (wanted.isProtected()) api.post(ofRelease("promotion"), Json.object());
    } else if (!isRelease(wanted, List.copyOf(versions.keySet()))) {
      processes().forEach(this::settle);
    } else if (wanted.state() == State.ROLLED_BACK) {
      if (releases(wanted, processes())) api.post(ofRelease("promotion"), Json.object());
      api.post(ofRelease("rollback"), Json.object());
    } else if (wanted.state() == State.RELEASED) {
      rollBackSomeProcesses();
    }
  }

  private void rollBackSomeProcesses() {
    var earlier = new LinkedHashMap<Name, Integer>();
    for (Name process : processes())
      if (wanted.stateOf(process.id()) == State.ROLLED_BACK)
        earlier.put(process, status(process).defaultVersion().version());
    api.post(ofRelease("promotion"), Json.object());
    earlier.forEach(
        (process, version) ->
            api.post(path(process, "/rollback"), Json.object().put("version", version)));
  }

  private void settle(Name process) {
    State state = wanted.stateOf(process.id());
    if (state == State.RELEASED) api.post(path(process, "/promotion"), naming(process));
    if (state != State.ROLLED_BACK) return;
    RolloutStatus status = status(process);
    // Only a rollback marks a version, and it would also end the target's own rollout.
    if (status.hasRollout() || !status.hasDefaultVersion()) return;
    if (wanted.keepsFilesInUse()) api.post(path(process, "/promotion"), naming(process));
    else patch(path(process, ""), naming(process).put("percent", 0));
    int before = status.defaultVersion().version();
    api.post(path(process, "/rollback"), Json.object().put("version", before));
  }

  /// Starts the rollouts, after all deployments.
  ///
  /// @param defaults the versions here of the source's default versions
  /// @return `false` if one was left out, because its process has another default or rollout here
  boolean rollOut(Map<Name, Integer> defaults) {
    boolean isWhole = true;
    for (Name process : processes()) {
      if (wanted.rolloutOf(process.id()) == null || !defaults.containsKey(process)) continue;
      RolloutStatus status = status(process);
      RolloutRequest own = wanted.rollouts().get(process.id());
      if (status.hasRollout() || status.defaultVersion().version() != defaults.get(process))
        isWhole = false;
      else if (own != null && own.json() instanceof ObjectNode terms)
        patch(path(process, ""), terms.deepCopy().setAll(naming(process)));
    }
    RolloutRequest terms = wanted.rollout();
    if (isWhole && terms != null) patch(ofRelease("rollout"), terms.json());
    return isWhole;
  }

  private RolloutStatus status(Name process) {
    return new RolloutStatus(api.get(path(process, "")));
  }

  private List<Name> processes() {
    return versions.keySet().stream().filter(each -> each.kind() == Kind.PROCESS).toList();
  }

  private ObjectNode naming(Name process) {
    return Json.object().put("version", versions.get(process));
  }

  private void patch(String path, JsonNode body) {
    api.send(Request.json("PATCH", path, body));
  }

  private String ofRelease(String call) {
    return "/releases/" + key + "/" + call;
  }

  private static String path(Name process, String call) {
    return process.in("/rollouts", call);
  }
}
