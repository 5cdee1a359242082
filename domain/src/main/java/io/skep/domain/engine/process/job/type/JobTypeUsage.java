package io.skep.domain.engine.process.job.type;

/// The jobs of a type with a setting, on one partition or summed over several.
///
/// @param queue see [JobTypeSetting#queue]
/// @param active those that workers have; 0 without a limit
/// @param waiting those that a worker could get but for limits and pauses
/// @param recent those that were handed out within the limit's period; 0 without a rate
/// @param isHeldBack whether a worker has asked and found the type's limit reached
/// @param heldBackKeys of how many keys a worker has found the limit reached
public record JobTypeUsage(
    String queue, long active, long waiting, long recent, boolean isHeldBack, long heldBackKeys) {

  public static JobTypeUsage none(String queue) {
    return new JobTypeUsage(queue, 0, 0, 0, false, 0);
  }

  /// The sum of two partitions. A key may be held back on both, so that count is the higher one.
  public JobTypeUsage plus(JobTypeUsage other) {
    return new JobTypeUsage(
        queue,
        active + other.active,
        waiting + other.waiting,
        recent + other.recent,
        isHeldBack || other.isHeldBack,
        Math.max(heldBackKeys, other.heldBackKeys));
  }
}
