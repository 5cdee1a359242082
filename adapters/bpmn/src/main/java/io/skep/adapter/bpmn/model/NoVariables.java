package io.skep.adapter.bpmn.model;

import io.skep.domain.engine.Feature;
import io.skep.domain.engine.HeapLimits;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.Replayed;
import io.skep.domain.expression.EvaluationContext;
import java.util.function.Supplier;

/// The empty variable scope in which expressions are evaluated when a model is deployed.
///
/// @param isStandard whether the rules have [Feature#STANDARD_EXPRESSIONS]
record NoVariables(HeapLimits limits, boolean isStandard) implements EvaluationContext {
  /// Bound while a file is read with limits.
  static final ScopedValue<Supplier<HeapLimits>> LIMITS = ScopedValue.newInstance();

  NoVariables(boolean isStandard) {
    this(LIMITS.isBound() ? LIMITS.get().get() : HeapLimits.UNKNOWN, isStandard);
  }

  @Override
  public byte[] variable(String name) {
    return null;
  }

  /// A model is read again after each restart, and its constants must keep their values.
  @Override
  public boolean has(Feature feature) {
    return (isStandard ? ModelRules.RELEASE_0_6 : ModelRules.RELEASE_0_5).has(feature);
  }

  @Override
  public boolean replays(Replayed behavior) {
    return !isStandard
        && (behavior == Replayed.TIMES_WITHOUT_SECONDS
            || behavior == Replayed.TIMES_COMPARED_WITH_ZONES);
  }

  @Override
  public long nowMs() {
    return 0;
  }

  @Override
  public long nextRandom() {
    return 0;
  }
}
