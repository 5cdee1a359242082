package io.skep.mover.source;

import io.skep.api.model.RolloutRequest;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// How far a deployment of a Skep is released. An export file has these components as properties.
///
/// @param state of the deployment as a whole, which its decisions, forms and other files follow
/// @param isProtected whether a plain deployment cannot overrule that state
/// @param keepsFilesInUse whether it is rolled back, but has the only version of a file
/// @param processes its staged and rolled-back processes, by ID
/// @param rollout the running rollout of the whole deployment, as the body of the request that
///   starts it; `null` if it has none
/// @param rollouts those of single processes, by ID
public record ReleaseState(
    State state,
    boolean isProtected,
    boolean keepsFilesInUse,
    Map<String, State> processes,
    @Nullable RolloutRequest rollout,
    Map<String, RolloutRequest> rollouts) {

  /// The state of a plain deployment.
  public static final ReleaseState PLAIN =
      new ReleaseState(State.RELEASED, false, false, Map.of(), null, Map.of());

  /// Whether new instances get a version, apart from a rollout.
  public enum State {
    RELEASED,
    STAGED,
    ROLLED_BACK
  }

  public ReleaseState {
    processes = Collections.unmodifiableMap(new TreeMap<>(processes));
    rollouts = Collections.unmodifiableMap(new TreeMap<>(rollouts));
  }

  /// Whether it or one of its processes is staged or rolled back.
  public boolean withholds() {
    return state != State.RELEASED || !processes.isEmpty();
  }

  /// The state of a member.
  ///
  /// @param processId `null` for a decision, a form or another file
  public State stateOf(@Nullable String processId) {
    return processId == null ? state : processes.getOrDefault(processId, State.RELEASED);
  }

  /// The rollout that a member is in; `null` if there is none.
  ///
  /// @param processId as for [#stateOf]
  public @Nullable RolloutRequest rolloutOf(@Nullable String processId) {
    return rollout != null || processId == null ? rollout : rollouts.get(processId);
  }
}
