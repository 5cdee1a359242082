package io.skep.adapter.history;

/// How large the history of a partition may grow before its oldest ended instances are removed.
///
/// @param maxBytes of the pages in use, 0 or more
/// @param sparedInstances so many ended instances stay, whatever their size
/// @param followsDisk whether the limit is lower on a small or crowded disk
/// @param reservedBytes of that disk do not count as free
public record SizeLimit(
    long maxBytes, long sparedInstances, boolean followsDisk, long reservedBytes) {

  /// No limit.
  public static final SizeLimit NONE = new SizeLimit(Long.MAX_VALUE, Long.MAX_VALUE, false, 0);

  /// The number of ended instances that earlier releases kept by default. The default limit never
  /// keeps fewer, so an upgrade deletes nothing.
  public static final int DEFAULT_INSTANCES = 1_000_000;

  /// A new replica copies all of it, so a large disk alone does not make it larger.
  private static final long DEFAULT_MAX_BYTES = 10L << 30;

  /// Histories take one in so many bytes of the available space. The rest is for their copies, the
  /// log and the state, and for replicas with less space than the leader.
  private static final int DISK_SHARE = 4;

  /// A configured size in bytes.
  public static SizeLimit of(long maxBytes) {
    return new SizeLimit(maxBytes, 0, false, 0);
  }

  /// The default: a share of the disk.
  ///
  /// @param reservedBytes the free space below which the broker rejects commands
  public static SizeLimit ofDisk(long reservedBytes) {
    return new SizeLimit(DEFAULT_MAX_BYTES, DEFAULT_INSTANCES, true, reservedBytes);
  }

  /// The limit in bytes on a disk, if [#followsDisk].
  ///
  /// @param availableBytes what would be free without any history files and their copies
  /// @param files how many partitions have a history on the disk, 1 or more
  long bytesOn(long availableBytes, int files) {
    return Math.clamp((availableBytes - reservedBytes) / DISK_SHARE / files, 0, maxBytes);
  }
}
