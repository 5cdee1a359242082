package io.skep.domain.engine;

/// How much memory one expression and one process instance may take. It follows from the heap that
/// the leader has stamped on a log entry, so all replicas agree, and so does a start that runs the
/// log again with another heap.
///
/// @param heapMegabytes of the leader, or its share for one partition; 0 if the entry does not say
public record HeapLimits(int heapMegabytes) {
  /// Of entries before [Feature#LIMITS_BY_HEAP]: the fixed limits alone.
  public static final HeapLimits UNKNOWN = new HeapLimits(0);

  /// The most that a log entry can say.
  public static final int MAX_HEAP_MEGABYTES = 60_000;

  /// What work may take on any heap that has room for it.
  static final int MAX_WORK_MEGABYTES = 64;

  private static final int MIN_MEGABYTES = 2;

  /// What a broker without state needs of its heap.
  public static final int IDLE_MEGABYTES = 20;

  /// What work makes is there again as JSON, in the state, and on its way to the disk.
  private static final int WORK_SHARE = 4;

  /// An instance is loaded and stored in one piece, beside the requests that wait.
  private static final int INSTANCE_SHARE = 8;

  /// The limits under which one evaluation, with the copies of its result, takes so many bytes.
  public static HeapLimits forWorkIn(long bytes) {
    return new HeapLimits(Math.clamp((bytes >> 20) + IDLE_MEGABYTES, 1, MAX_HEAP_MEGABYTES));
  }

  /// Whether the entry says.
  public boolean isKnown() {
    return heapMegabytes != 0;
  }

  /// How many MB the values of one evaluation may take, and by how many MB an instance may grow
  /// without waiting: 2 to 64.
  public int workMegabytes() {
    if (!isKnown()) return MAX_WORK_MEGABYTES;
    return Math.clamp(
        (heapMegabytes - IDLE_MEGABYTES) / WORK_SHARE, MIN_MEGABYTES, MAX_WORK_MEGABYTES);
  }

  /// Whether a larger heap would allow more work.
  public boolean isSmall() {
    return workMegabytes() < MAX_WORK_MEGABYTES;
  }

  /// How many evaluations the heap has room for if each takes all of [#workMegabytes]: 1 or more.
  public int evaluationsAtOnce() {
    return Math.max(1, (heapMegabytes - IDLE_MEGABYTES) / WORK_SHARE / MAX_WORK_MEGABYTES);
  }

  /// A limit of work that holds for large heaps, cut down as [#workMegabytes] is.
  public int scaled(int limit) {
    return (int) ((long) limit * workMegabytes() / MAX_WORK_MEGABYTES);
  }

  /// Up to how many bytes clients may add to the variables of one process instance.
  public long instanceBytes() {
    if (!isKnown()) return Long.MAX_VALUE;
    return (long) Math.max(MIN_MEGABYTES, heapMegabytes / INSTANCE_SHARE) << 20;
  }
}
