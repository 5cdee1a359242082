package io.skep.bootstrap.backup;

import io.skep.adapter.backup.MemoryFiles;
import io.skep.bootstrap.backup.TakenBackup.Part;
import io.skep.port.out.backup.DamagedBackupException;
import io.skep.port.out.backup.ShippedEntry;
import io.skep.port.out.backup.ShippedHead;
import io.skep.port.out.backup.ShippedLogs;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/// Writes a partition's log to the store in the order of a leader's `LogSection`.
final class LogShipping {
  private static final long RENEWAL_MS = 30_000;

  private final MemoryFiles files;
  private final ShippedLogs logs;

  /// The mark after which the log is shipped, `null` in a gap.
  private Part open;

  private Part lastMarked;

  LogShipping(MemoryFiles files, ShippedLogs logs) {
    this.files = files;
    this.logs = logs;
  }

  void marked(Part part) {
    if (lastMarked != null) lastMarked.next = part;
    if (open == null) open = part;
    lastMarked = part;
  }

  boolean needsBackup() {
    return open == null;
  }

  void ship(long nowMs) throws IOException {
    while (open != null && (!tryOpen(nowMs) || open.next != null)) open = open.next;
  }

  private boolean tryOpen(long nowMs) throws IOException {
    try {
      return shipOpen(nowMs);
    } catch (DamagedBackupException _) {
      return false;
    }
  }

  /// @return `false` if the backup is gone
  private boolean shipOpen(long nowMs) throws IOException {
    if (open.backup.isGone) return false;
    Entry mark = open.log.get(open.markIndex - 1);
    if (open.head == null) {
      var start =
          new ShippedHead.Start(open.markIndex, mark.timeMs(), List.copyOf(mark.mail().values()));
      if (!write(new ShippedHead(start, false, open.markIndex, mark.timeMs(), RENEWAL_MS, 0)))
        return false;
    }
    int last = open.next == null ? open.log.size() : open.next.markIndex;
    long nextId = open.next == null ? 0 : open.next.backup.id;
    if (open.shippedIndex() < last && !append(last, nextId)) return false;
    if (nextId != 0)
      return write(open.head.reaching(last, open.log.get(last - 1).timeMs(), nextId));
    // Early enough for the longest pause between two calls.
    return nowMs - open.head.untilMs() < RENEWAL_MS / 2
        || write(open.head.reaching(last, nowMs, 0));
  }

  private boolean append(int last, long nextId) throws IOException {
    int first = open.shippedIndex() + 1;
    List<ShippedEntry> entries =
        IntStream.rangeClosed(first, last).mapToObj(i -> open.log.get(i - 1).shipped(i)).toList();
    try {
      return logs.append(open.backup.id, open.partitionId, entries, nextId);
    } finally {
      for (String name : files.names(open.directory() + first + "-" + last + "-"))
        open.files.put(last, name);
    }
  }

  private boolean write(ShippedHead head) throws IOException {
    if (!logs.write(open.backup.id, open.partitionId, head)) return false;
    open.head = head;
    return true;
  }
}
