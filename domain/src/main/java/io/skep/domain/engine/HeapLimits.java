package io.skep.domain.engine;

/// The memory limits of one expression and one process instance. They derive from the heap size
/// that the leader stamps on each log entry. All replicas therefore apply the same limits, even a
/// broker that replays the log with a different heap.
///
/// @param heapMegabytes the leader's heap, or one partition's share of it; 0 if the entry has none
public record HeapLimits(int heapMegabytes) {
  /// For log entries with [Replayed#FIXED_LIMITS], to which only the fixed limits apply.
  public static final HeapLimits UNKNOWN = new HeapLimits(0);

  /// The largest heap size that a log entry can carry.
  public static final int MAX_HEAP_MEGABYTES = 60_000;

  /// The upper bound of [#workMegabytes], however large the heap is.
  static final int MAX_WORK_MEGABYTES = 64;

  private static final int MIN_MEGABYTES = 2;

  /// The heap that a broker without state needs.
  public static final int IDLE_MEGABYTES = 20;

  /// An evaluation gets a quarter of the heap, because its result is also copied as JSON, into the
  /// state, and on its way to the disk.
  private static final int WORK_SHARE = 4;

  /// An instance gets an eighth of the heap, because it is loaded and stored in one piece while
  /// queued requests also use memory.
  private static final int INSTANCE_SHARE = 8;

  /// An instance is stored in one array, whose length is limited however large the heap is.
  private static final long MAX_WEIGHED_BYTES = 512L << 20;

  /// The parsed variables of all partitions get an eighth of the heap.
  private static final int CACHES_SHARE = 8;

  /// That eighth of the smallest heap that a leader does not divide among its partitions.
  private static final int LEAST_CACHES_MEGABYTES = 88;

  /// Returns the limits under which one evaluation and the copies of its result fit into `bytes`.
  public static HeapLimits forWorkIn(long bytes) {
    return new HeapLimits(Math.clamp((bytes >> 20) + IDLE_MEGABYTES, 1, MAX_HEAP_MEGABYTES));
  }

  /// Whether the log entry carries a heap size.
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

  /// How many bytes a partition may keep of parsed variables: a quarter of [#workMegabytes], and
  /// less if there are many partitions.
  ///
  /// @param partitions of the cluster, 1 or more; one broker may hold them all
  long valueCacheBytes(int partitions) {
    long ofAll = (long) Math.max(LEAST_CACHES_MEGABYTES, heapMegabytes / CACHES_SHARE) << 20;
    return Math.min(((long) workMegabytes() << 20) / 4, ofAll / partitions);
  }

  /// Whether a larger heap would raise [#workMegabytes].
  public boolean isSmall() {
    return workMegabytes() < MAX_WORK_MEGABYTES;
  }

  /// How many evaluations the heap has room for if each takes all of [#workMegabytes]: 1 or more.
  public int evaluationsAtOnce() {
    return Math.max(1, (heapMegabytes - IDLE_MEGABYTES) / WORK_SHARE / MAX_WORK_MEGABYTES);
  }

  /// Scales down a limit that is meant for large heaps, in proportion to [#workMegabytes].
  public int scaled(int limit) {
    return (int) ((long) limit * workMegabytes() / MAX_WORK_MEGABYTES);
  }

  /// The [weight][io.skep.domain.engine.kernel.store.Weight] up to which a root instance may grow,
  /// with all that it has called. It has room for elements beside variables of [#instanceBytes].
  public long weightBytes() {
    return Math.min(instanceBytes(), MAX_WEIGHED_BYTES) * 7 / 2;
  }

  /// The size in bytes up to which clients may grow the variables of one process instance.
  public long instanceBytes() {
    if (!isKnown()) return Long.MAX_VALUE;
    return (long) Math.max(MIN_MEGABYTES, heapMegabytes / INSTANCE_SHARE) << 20;
  }
}
