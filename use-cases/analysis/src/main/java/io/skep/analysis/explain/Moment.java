package io.skep.analysis.explain;

import io.skep.port.in.query.InstanceExplanations.StepKind;
import java.util.Comparator;

/// The place of a step in the order of an instance.
///
/// Keys grow within a partition, so they order the starts of elements, incidents and the creation
/// of variables exactly. Ends and updates are put between two such keys.
///
/// @param afterKey the last element start or incident at or before this step
/// @param timeMs epoch milliseconds; 0 if the history does not have it
/// @param rank orders steps between the same keys and in the same millisecond
/// @param elementKey the element instance that the step belongs to
record Moment(long afterKey, long timeMs, long rank, StepKind kind, long elementKey)
    implements Comparable<Moment> {

  private static final Comparator<Moment> ORDER =
      Comparator.comparingLong(Moment::afterKey)
          .thenComparingLong(Moment::timeMs)
          .thenComparingLong(Moment::rank)
          .thenComparing(Moment::kind)
          .thenComparingLong(Moment::elementKey);

  @Override
  public int compareTo(Moment other) {
    return ORDER.compare(this, other);
  }

  boolean isBefore(Moment other) {
    return compareTo(other) < 0;
  }
}
