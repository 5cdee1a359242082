package io.skep.port.out.backup;

import io.skep.domain.engine.admin.document.Content;
import java.util.List;

/// A log entry in the backup store.
///
/// @param timeMs the partition's time after the entry, epoch milliseconds
/// @param isRestorePoint whether the counts of messages after the entry are known, so that a
///   restore can end with it
/// @param mail the counts that the entry has changed; all counts at the first restore point of a
///   file
/// @param documents the contents that a restore needs from this entry on
public record ShippedEntry(
    LogEntry entry,
    long timeMs,
    boolean isRestorePoint,
    List<MailCount> mail,
    List<Content> documents) {
  public long index() {
    return entry.index();
  }
}
