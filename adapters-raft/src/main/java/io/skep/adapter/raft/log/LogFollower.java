package io.skep.adapter.raft.log;

import io.skep.adapter.raft.storage.SegmentName;
import io.skep.port.out.backup.DroppedEntryException;
import io.skep.port.out.backup.LogEntry;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the committed entries of a log while more are appended. It remembers where it stopped, so
/// that it reads each byte of a file once.
public final class LogFollower {
  private final Path directory;

  /// The entry that was not read yet, the first index of the file in which it is expected, and its
  /// offset there.
  private long next = -1;

  private long segmentFirst = -1;
  private long offset;

  /// @param partition the directory of the partition
  public LogFollower(Path partition) {
    directory = partition.resolve("current");
  }

  /// See [io.skep.port.out.PartitionLog#read].
  public synchronized List<LogEntry> read(long first, long last, int maxBytes) throws IOException {
    SegmentName segment = segmentOf(first);
    if (segment == null) return List.of();
    if (next != first || segmentFirst != segment.first()) offset = SegmentFile.HEADER_BYTES;
    segmentFirst = segment.first();
    next = first;
    var entries = new ArrayList<LogEntry>();
    try (var file = new SegmentFile(segment.file())) {
      for (long bytes = 0; next <= last && bytes < maxBytes; ) {
        SegmentFile.Entry entry = file.entryAt(offset);
        if (entry == null || entry.index() > next) break;
        if (entry.index() == next) {
          entries.add(new LogEntry(next++, entry.term(), LogCopy.contentOf(file.content(entry))));
          bytes += entry.bytes();
        }
        offset = entry.end();
      }
    } catch (NoSuchFileException _) {
      // The file was full and has another name now.
      return List.of();
    }
    return Collections.unmodifiableList(entries);
  }

  private @Nullable SegmentName segmentOf(long index) throws IOException {
    // A listing may miss a file that is being renamed.
    for (int attempt = 1; ; attempt++) {
      List<SegmentName> segments = SegmentName.allIn(directory);
      for (SegmentName segment : segments.reversed())
        if (segment.first() <= index && (segment.isOpen() || index <= segment.last()))
          return segment;
      if (attempt == 1) continue;
      if (segments.isEmpty() || segments.getLast().first() > index)
        throw new DroppedEntryException(index);
      return null;
    }
  }
}
