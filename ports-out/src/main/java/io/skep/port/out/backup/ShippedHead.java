package io.skep.port.out.backup;

import java.util.List;

/// The head file of a partition's shipped log: where the log begins, and how far it reaches at
/// least. The log's files may be ahead of the head. Times are epoch milliseconds.
///
/// @param follows whether an earlier complete backup and its log lead up to the start
/// @param untilMs the partition had no entries after `lastIndex` until this time
/// @param renewalMs after how many milliseconds the leader writes the head again
/// @param nextBackupId of the backup whose mark has ended the log, 0 if none has
public record ShippedHead(
    Start start, boolean follows, long lastIndex, long untilMs, long renewalMs, long nextBackupId) {

  /// The entry with the backup's mark, which is the last one in the backup.
  ///
  /// @param mail all counts after that entry
  public record Start(long index, long timeMs, List<MailCount> mail) {}

  /// Returns the head of the same log after it has grown.
  public ShippedHead reaching(long index, long timeMs, long nextId) {
    return new ShippedHead(start, follows, index, timeMs, renewalMs, nextId);
  }
}
