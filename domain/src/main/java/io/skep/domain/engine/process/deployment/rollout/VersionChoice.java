package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.condition.Conditions;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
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
    ProcessDefinition candidate = turn.state().processes().get(rollout.candidateKey());
    return candidate != null && selects(rollout, candidate, businessId, () -> variables, turn)
        ? candidate
        : null;
  }

  /// Whether the rollout of a release selects a running instance of another process. Its condition
  /// reads the variables that the instance has now. Appends no event.
  public static boolean selects(Rollout rollout, ElementInstance root, Turn turn) {
    String businessId = turn.state().elements().detailed().of(root.key()).businessId();
    return selects(
        rollout,
        root.definition(),
        businessId,
        () -> Variables.local(root.key(), List.of(), turn),
        turn);
  }

  /// @param definition whose rules and tenant apply to the condition
  private static boolean selects(
      Rollout rollout,
      ProcessDefinition definition,
      String businessId,
      Supplier<JsonObject> variables,
      Turn turn) {
    Rollouts rollouts = Rollouts.of(turn.state());
    if (RolloutCounts.of(turn.state()).isStoppedHere(rollout, rollouts)) return false;
    // All rollouts of a release give a business ID the same answer.
    Rollout seed =
        Objects.requireNonNullElse(rollouts.runningOfRelease(rollout.deploymentKey()), rollout);
    long position =
        businessId.isEmpty() ? nextInTurn(rollout, turn) : hash(businessId, seed.candidateKey());
    if (Math.unsignedMultiplyHigh(position, Rollout.ALL) >= rollout.share()) return false;
    return rollout.condition().isEmpty()
        || Conditions.isTrue(
            turn.evaluator()
                .evaluateForStart(
                    rollouts.conditionOf(rollout, turn.reader()),
                    variables.get(),
                    definition,
                    businessId));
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
