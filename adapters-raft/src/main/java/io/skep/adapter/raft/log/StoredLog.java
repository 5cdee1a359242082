package io.skep.adapter.raft.log;

import io.skep.adapter.raft.storage.BrokerMarker;
import io.skep.adapter.raft.storage.SegmentName;
import io.skep.port.out.backup.LogEntry;
import io.skep.state.SnapshotFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/// Reads the log of a partition, replicated or not, from the data directory of a stopped broker. It
/// neither locks nor repairs anything.
public final class StoredLog {
  private final Path partition;

  private StoredLog(Path partition) {
    this.partition = partition;
  }

  /// The logs in a data directory, by partition ID.
  ///
  /// @throws IOException if it is not a broker's data directory, or cannot be read
  public static SortedMap<Integer, StoredLog> allIn(Path dataDirectory) throws IOException {
    var logs = new TreeMap<Integer, StoredLog>();
    BrokerMarker.logsIn(dataDirectory.resolve("raft"))
        .forEach((id, directory) -> logs.put(id, new StoredLog(directory)));
    return logs;
  }

  /// The index of the newest checkpoint, -1 if there is none.
  public long checkpointIndex() throws IOException {
    UUID group = UUID.fromString(partition.getFileName().toString());
    SnapshotFiles newest = LogEnd.snapshot(partition, group);
    return newest == null ? -1 : newest.index();
  }

  /// The index at which the log begins, -1 if it has no files.
  public long firstIndex() throws IOException {
    List<SegmentName> segments = segments();
    return segments.isEmpty() ? -1 : segments.getFirst().first();
  }

  /// The index of the last entry that can be read, -1 if there is none.
  public long lastIndex() throws IOException {
    for (SegmentName segment : segments().reversed()) {
      try (var file = new SegmentFile(segment.file())) {
        long last = -1;
        long at = SegmentFile.HEADER_BYTES;
        for (SegmentFile.Entry entry; (entry = file.entryAt(at)) != null; at = entry.end())
          last = entry.index();
        if (last >= 0) return last;
      }
    }
    return -1;
  }

  /// Passes on the readable entries from `first` to `last`, both included.
  ///
  /// @return a sentence for each file that is torn or damaged before or right after `last`
  public List<String> read(long first, long last, Consumer<LogEntry> visitor) throws IOException {
    var problems = new ArrayList<String>();
    for (SegmentName segment : segments()) {
      if (segment.first() > last || (!segment.isOpen() && segment.last() < first)) continue;
      try (var file = new SegmentFile(segment.file())) {
        long next = segment.first();
        long at = SegmentFile.HEADER_BYTES;
        SegmentFile.Entry entry;
        for (; (entry = file.entryAt(at)) != null && next <= last; at = entry.end(), next++)
          if (next >= first)
            visitor.accept(
                new LogEntry(entry.index(), entry.term(), LogCopy.contentOf(file.content(entry))));
        if (entry == null && (next <= segment.last() || file.firstNonZero(at) < file.size()))
          problems.add("'%s' is torn or damaged from entry %d on".formatted(segment.file(), next));
      }
    }
    return problems;
  }

  private List<SegmentName> segments() throws IOException {
    return SegmentName.allIn(partition.resolve("current"));
  }
}
