package io.skep.adapter.history;

/// How large the history of a partition may grow before its oldest ended instances are removed.
///
/// @param maxBytes the limit for the database pages in use, 0 or more
/// @param sparedInstances this many ended instances are kept, even if they exceed `maxBytes`
/// @param followsDisk whether a share of the disk is a second limit, which spares no instance
/// @param reservedBytes the space on that disk that does not count as free
public record SizeLimit(
    long maxBytes, long sparedInstances, boolean followsDisk, long reservedBytes) {

  /// No limit.
  public static final SizeLimit NONE = new SizeLimit(Long.MAX_VALUE, Long.MAX_VALUE, false, 0);

  /// The number of ended instances that earlier releases kept by default. The default limit keeps
  /// fewer only if they do not fit into its share of the disk.
  public static final int DEFAULT_INSTANCES = 1_000_000;

  /// A new replica copies the whole history, so the default is capped even on a large disk.
  private static final long DEFAULT_MAX_BYTES = 10L << 30;

  /// Histories may use the available space divided by this number. The rest is for their copies,
  /// the log and the state, and for replicas with less space than the leader.
  private static final int DISK_SHARE = 4;

  /// A history that was larger before an upgrade may use the available space divided by this
  /// number, which just leaves room for a copy.
  private static final int INHERITED_SHARE = 2;

  /// Such a history may also grow by its size divided by this number: an upgrade may add indexes.
  private static final int INHERITED_GROWTH = 10;

  /// After rejecting commands, a broker waits for the reserve plus the reserve divided by this
  /// number.
  private static final int RESERVE_MARGIN = 20;

  /// Other data cannot shrink the histories below the disk's size divided by this number, which is
  /// half their share of an empty disk.
  private static final int PROTECTED_SHARE = 8;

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

  /// A partition's share of a disk in bytes, if [#followsDisk]. It is [Long#MAX_VALUE] if other
  /// data has filled the disk so far that commands would be rejected even without any history.
  ///
  /// @param inheritedBytes see [io.skep.adapter.history.retention.InheritedHistory]
  long shareOf(HistoryDisk disk, long inheritedBytes) {
    long room = disk.availableBytes() - reservedBytes;
    if (room <= 0) return Long.MAX_VALUE;
    long forAll = room / INHERITED_SHARE;
    long most = Math.max(forAll / disk.files(), forAll - disk.otherBytes());
    return Math.clamp(withGrowth(inheritedBytes), room / DISK_SHARE / disk.files(), most);
  }

  /// The size in bytes up to which other data on a disk takes nothing from a partition's history.
  long protectedOn(HistoryDisk disk) {
    return Math.max(0, disk.totalBytes() - reservedBytes) / PROTECTED_SHARE / disk.files();
  }

  /// The free bytes that a deletion may take for a moment without crossing the reserve, at which
  /// the broker would reject commands again. Close to the reserve, it is the broker's margin.
  ///
  /// @param liveBytes the size of the live file, which is the most that a deletion overwrites
  long headroomOn(HistoryDisk disk, long liveBytes) {
    long headroom =
        Math.max(Math.abs(disk.freeBytes() - reservedBytes), reservedBytes / RESERVE_MARGIN);
    return liveBytes * disk.files() < headroom
        ? disk.freeBytes()
        : Math.min(disk.freeBytes(), headroom);
  }

  /// The bytes to which a history of an earlier release may grow.
  static long withGrowth(long inheritedBytes) {
    return inheritedBytes + inheritedBytes / INHERITED_GROWTH;
  }

  /// Whether a broker with this disk accepts commands, even if it has just rejected some.
  boolean isAboveReserve(HistoryDisk disk) {
    return disk.freeBytes() >= reservedBytes + reservedBytes / RESERVE_MARGIN;
  }

  /// The size that a new history reaches on a disk, if [#followsDisk].
  long bytesOn(HistoryDisk disk) {
    return disk.availableBytes() <= reservedBytes ? 0 : Math.min(shareOf(disk, 0), maxBytes);
  }
}
