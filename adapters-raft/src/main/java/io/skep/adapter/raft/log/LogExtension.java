package io.skep.adapter.raft.log;

import io.skep.adapter.raft.storage.SegmentName;
import io.skep.domain.engine.admin.document.Content;
import io.skep.port.out.backup.RestorePoint;
import io.skep.port.out.backup.ShippedEntry;
import io.skep.port.out.backup.ShippedFile;
import io.skep.port.out.backup.ShippedLogs;
import io.skep.port.out.document.DocumentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// Appends shipped entries to the log of a partition that was restored from a backup, and fetches
/// the documents that they name. Syncs nothing.
public final class LogExtension {
  private final ShippedLogs logs;
  private final RestorePoint.End end;
  private final Path partition;
  private long next;
  private long term;
  private long bytes;

  /// What was added.
  ///
  /// @param term of the last entry, 0 if there was none
  /// @param bytes of entries and documents
  public record Added(long term, long bytes) {}

  /// @param partition the directory into which the backup's files were fetched
  public LogExtension(ShippedLogs logs, RestorePoint.End end, Path partition) {
    this.logs = logs;
    this.end = end;
    this.partition = partition;
    next = end.startIndex() + 1;
  }

  /// Takes as long as it takes.
  ///
  /// @param segmentBytes how large files of the log get
  /// @throws IOException if a file is missing or damaged; the message names it
  public Added append(int segmentBytes) throws IOException {
    if (end.index() < next) return new Added(0, 0);
    Path log = partition.resolve("current");
    // A backup without a log has a snapshot of its mark.
    long found = SegmentName.allIn(log).isEmpty() ? 0 : next;
    LogReader.Found existing = LogReader.read(log, Long.MAX_VALUE, found, (_, _, _) -> true);
    try (var writer = LogWriter.open(log, LogCopy.WITHOUT_SYNCS, existing, next, segmentBytes)) {
      logs.read(end.files(), (file, entries) -> append(file, entries, writer));
      writer.sync();
      writer.trim();
    }
    return new Added(term, bytes);
  }

  private void append(ShippedFile file, List<ShippedEntry> entries, LogWriter writer)
      throws IOException {
    for (ShippedEntry each : entries) {
      if (each.index() > end.index()) return;
      // Also of an entry that is there already: two leaders may name different documents.
      for (Content content : each.documents()) {
        logs.fetchDocument(file.backupId(), content, partition.resolve(DocumentFiles.DIRECTORY));
        bytes += content.size();
      }
      if (each.index() < next) continue;
      term = each.entry().term();
      next = writer.append(term, each.entry().content()) + 1;
      bytes += each.entry().content().length;
    }
  }
}
