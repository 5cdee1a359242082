package io.skep.domain.engine.process.decision;

import io.skep.domain.cluster.Routing;

/// Numbers the decision instances in the history. A number consists of the evaluation's key and the
/// decision's index in it, and recurs only long after the history has expired.
public final class DecisionRows {
  private static final int INDEX_BITS = 7;
  private static final int MAX_INDEX = (1 << INDEX_BITS) - 1;
  private static final long COUNTER_MASK = (1L << 51) - 1;

  private DecisionRows() {}

  /// The number of one decision of an evaluation.
  public static long of(long evaluationKey, int index) {
    long number = (evaluationKey & COUNTER_MASK) << INDEX_BITS | Math.min(index, MAX_INDEX);
    return Routing.key(Routing.ofKey(evaluationKey), number & COUNTER_MASK);
  }

  /// The part of a number that all decisions of an evaluation share.
  public static long withoutIndex(long row) {
    return row & ~MAX_INDEX;
  }
}
