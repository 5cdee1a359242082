package io.skep.gateway.backup;

import io.skep.port.out.backup.MailCount;
import io.skep.port.out.backup.ShippedEntry;
import io.skep.port.out.backup.ShippedFile;
import io.skep.port.out.backup.ShippedHead;
import io.skep.port.out.backup.ShippedLogs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A restore point in the shipped log of one partition. It moves only backward, and reads one file
/// at a time.
final class LogCursor {
  private final ShippedLogs logs;
  private final Point start;

  /// The files that have not been read, in order.
  private final List<ShippedFile> unread;

  /// The restore points before the current one in the file that was read last.
  private final List<Point> earlier = new ArrayList<>();

  private Point current = new Point(Long.MAX_VALUE, Long.MAX_VALUE, Map.of());

  /// The time of the first entry in the file after the one that was read last.
  private long skippedMs = Long.MAX_VALUE;

  /// The entries of the file that was read last.
  private List<ShippedEntry> read = List.of();

  private record Point(long index, long timeMs, Map<Integer, MailCount> mail) {}

  /// Finds the last restore point up to a time. The search begins at the end, because a partition's
  /// time can have been reset.
  ///
  /// @param files all after the start
  /// @param timeMs epoch milliseconds
  LogCursor(ShippedLogs logs, ShippedHead.Start start, List<ShippedFile> files, long timeMs)
      throws IOException {
    this.logs = logs;
    this.start = new Point(start.index(), start.timeMs(), with(Map.of(), start.mail()));
    unread = new ArrayList<>(files);
    while (!unread.isEmpty() && isAfter(unread.getLast(), timeMs))
      skippedMs = unread.removeLast().firstMs();
    do moveBack();
    while (current.timeMs() > timeMs && !isAtStart());
  }

  private static boolean isAfter(ShippedFile file, long timeMs) {
    return Math.min(file.firstMs(), file.lastMs()) > timeMs;
  }

  private static Map<Integer, MailCount> with(Map<Integer, MailCount> mail, List<MailCount> more) {
    if (more.isEmpty()) return mail;
    var all = new HashMap<>(mail);
    for (MailCount count : more) all.put(count.partitionId(), count);
    return all;
  }

  /// Moves to the previous restore point, or to the mark of the backup.
  void moveBack() throws IOException {
    while (earlier.isEmpty() && !unread.isEmpty()) {
      Map<Integer, MailCount> mail = Map.of();
      if (!read.isEmpty()) skippedMs = read.getFirst().timeMs();
      read = logs.read(unread.removeLast());
      for (ShippedEntry entry : read) {
        if (!entry.isRestorePoint() || entry.index() >= current.index()) continue;
        mail = with(mail, entry.mail());
        earlier.add(new Point(entry.index(), entry.timeMs(), mail));
      }
    }
    current = earlier.isEmpty() ? start : earlier.removeLast();
  }

  boolean isAtStart() {
    return current.index() == start.index();
  }

  long index() {
    return current.index();
  }

  long timeMs() {
    return current.timeMs();
  }

  /// The time of the first entry after the restore point, or [Long#MAX_VALUE] if there is none.
  long nextMs() {
    for (ShippedEntry entry : read) if (entry.index() > current.index()) return entry.timeMs();
    return skippedMs;
  }

  /// The messages that the partition has exchanged with another one up to here.
  MailCount mail(int partitionId) {
    return current.mail().getOrDefault(partitionId, MailCount.none(partitionId));
  }
}
