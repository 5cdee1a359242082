package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What has been counted of one process instance for one rollout.
///
/// @param reached the points that it has reached, as the words of a bit set
/// @param failed the points at which it has had an incident, likewise
/// @param waits the points at which it waits
public record RolloutMark(
    long rolloutId,
    GuardPeriod period,
    boolean isCandidate,
    List<Long> reached,
    List<Long> failed,
    List<Wait> waits) {
  private static final RecordForm<Stored> FORM = RecordForm.of(Stored.class);

  /// A wait of an instance that has not ended.
  ///
  /// @param sinceMs when the instance last made progress at this point, in epoch milliseconds
  /// @param open how many jobs or messages it waits for, 1 or more
  public record Wait(GuardPoint point, long sinceMs, int open) {}

  private record Stored(List<RolloutMark> marks) {}

  /// The stored form of an instance's marks; `null` if it has none.
  public static byte @Nullable [] toBytes(List<RolloutMark> marks) {
    return marks.isEmpty() ? null : FORM.toBytes(new Stored(marks));
  }

  /// Reads what [#toBytes] wrote.
  public static List<RolloutMark> listOf(byte[] stored) {
    return FORM.read(new StateReader(stored)).marks;
  }

  RolloutMark reaching(List<Long> bits) {
    return new RolloutMark(rolloutId, period, isCandidate, bits, failed, waits);
  }

  RolloutMark failing(List<Long> bits) {
    return new RolloutMark(rolloutId, period, isCandidate, reached, bits, waits);
  }

  RolloutMark waiting(List<Wait> all) {
    return new RolloutMark(rolloutId, period, isCandidate, reached, failed, List.copyOf(all));
  }
}
