package io.skep.adapter.history.store.segment;

/// A closed segment, which is an immutable SQLite file of ended instances, as the live file's
/// catalog describes it. It has blocks, or the rows of an earlier release. See ADR 72.
///
/// For rows, a mask in the live file hides those that were deleted, have expired or were converted
/// since the file was written. For blocks, the mask consists of the blocks of the live file that
/// replace them, see [BlockTable].
///
/// @param number the position of the command that closed the segment
/// @param beforeMs the segment has the root instances that ended before this time, in epoch
///   milliseconds
/// @param file the file name; empty until the file is written
/// @param bytes the size of the file
/// @param instances how many process instances the file has
/// @param visible how many of them the mask does not hide
/// @param movedUpTo [#ALL] once the file is in use. Earlier releases moved rows in steps: the root
///   instances up to this key had left the live file
/// @param firstHidden the number of the segment's first entry in the table of hidden items
/// @param nextHidden the number of the next entry
/// @param staleBefore the items of the entries before this number must be removed from the file
/// @param hiddenSinceMs when the first of the hidden instances expired, 0 if none has
/// @param expiredMs no visible root instance ended before this time
/// @param isPacked whether the file has blocks

public record Segment(
    long number,
    long beforeMs,
    String file,
    long bytes,
    long instances,
    long visible,
    long movedUpTo,
    long firstHidden,
    long nextHidden,
    long staleBefore,
    long hiddenSinceMs,
    long expiredMs,
    boolean isPacked) {

  /// A key that is above all others.
  static final long ALL = Long.MAX_VALUE;

  /// Whether it has a file.
  public boolean isWritten() {
    return !file.isEmpty();
  }

  /// Whether its items have left the live file.
  public boolean isClosed() {
    return movedUpTo == ALL;
  }

  /// Whether the segment has visible rows.
  public boolean isUnconverted() {
    return !isPacked && visible > 0;
  }

  /// Whether the file may have items that searches must not see.
  public boolean isMasked() {
    return !isClosed() || nextHidden > firstHidden;
  }

  /// Whether the file has to be replaced by one without the hidden items.
  public boolean isStale() {
    return staleBefore > firstHidden;
  }

  /// The share of the file that searches see.
  public long visibleBytes() {
    return instances == 0 ? 0 : (long) ((double) bytes * visible / instances);
  }
}
