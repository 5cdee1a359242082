package io.skep.domain.engine.process.job.type;

/// The job counts of a type with a setting, on one partition or summed over several.
///
/// @param queue see [JobTypeSetting#queue]
/// @param active the activated jobs; 0 without a limit
/// @param waiting the jobs that a worker could get if there were no limits or pauses
/// @param recent the jobs activated within the limit's period; 0 without a rate
/// @param isHeldBack whether a worker's request has hit the type's limit
/// @param heldBackKeys the number of key values for which a request has hit the limit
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
