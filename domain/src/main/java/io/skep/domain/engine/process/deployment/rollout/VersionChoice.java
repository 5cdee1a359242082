package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.condition.Conditions;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.json.JsonObject;
import org.jspecify.annotations.Nullable;

/// Decides whether a new instance of the latest version goes to the candidate of a rollout.
///
/// The default version decides whether a trigger starts an instance, and the rollout only decides
/// its version. Each trigger therefore starts one instance, whichever setting a partition has.
/// Existing logs depend on the formulas.
public final class VersionChoice {
  /// 2^64 divided by the golden ratio. Its multiples spread evenly, also if only every nth counts.
  private static final long GOLDEN = 0x9E3779B97F4A7C15L;

  private VersionChoice() {}

  /// The candidate, if the rollout selects this instance; otherwise `null`. Appends no event. The
  /// caller keeps the default version if the candidate cannot start in the same way.
  ///
  /// @param current the default version
  /// @param businessId empty if the instance has none
  /// @param variables with which it starts
  public static @Nullable ProcessDefinition candidate(
      ProcessDefinition current, String businessId, JsonObject variables, Turn turn) {
    Rollouts rollouts = Rollouts.of(turn.state());
    Rollout rollout = rollouts.runningFor(current.key());
    if (rollout == null || rollout.defaultKey() != current.key()) return null;
    if (RolloutCounts.of(turn.state()).isStoppedHere(rollout.id())) return null;
    long position =
        businessId.isEmpty() ? nextInTurn(rollout, turn) : hash(businessId, rollout.candidateKey());
    if (Math.unsignedMultiplyHigh(position, Rollout.ALL) >= rollout.share()) return null;
    ProcessDefinition candidate = turn.state().processes().get(rollout.candidateKey());
    if (candidate != null
        && !rollout.condition().isEmpty()
        && !Conditions.isTrue(
            turn.evaluator()
                .evaluateForStart(
                    rollouts.conditionOf(rollout, turn.reader()),
                    variables,
                    candidate,
                    businessId))) return null;
    return candidate;
  }

  private static long nextInTurn(Rollout rollout, Turn turn) {
    long starts = RolloutCounts.of(turn.state()).tally(rollout.id()).starts();
    return mix(rollout.id() + turn.state().partitionId()) + starts * GOLDEN;
  }

  /// Does not depend on the share, so a higher share only adds IDs. Each version has other IDs.
  private static long hash(String businessId, long candidateKey) {
    long hash = mix(candidateKey);
    for (int i = 0; i < businessId.length(); i++) hash = mix(hash + GOLDEN + businessId.charAt(i));
    return hash;
  }

  /// The finalizer of SplitMix64.
  private static long mix(long value) {
    long mixed = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 31);
  }
}
