package io.skep.adapter.raft.log;

import io.skep.adapter.raft.log.SegmentFile.Entry;
import io.skep.adapter.raft.storage.SegmentName;
import io.skep.disk.Disk;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/// Copies a range of a log while entries are appended to it. The copy is a log that can be opened,
/// with the same entries at the same indexes; those that Ratis had written for itself are empty in
/// it, as they name the members of the cluster.
public final class LogCopy implements AutoCloseable {
  private static final byte[] NOTHING = {};

  /// A copy that a crash leaves behind is thrown away.
  static final Disk WITHOUT_SYNCS =
      new Disk() {
        @Override
        public void sync(FileChannel file) {}

        @Override
        public void syncContent(FileChannel file) {}

        @Override
        public void syncDirectory(Path directory) {}
      };

  private final long last;
  private final LogWriter writer;
  private long next;
  private long term;

  private LogCopy(long first, long last, LogWriter writer) {
    this.next = first;
    this.last = last;
    this.writer = writer;
  }

  /// Copies a range of entries.
  ///
  /// @param from the directory of the log
  /// @param to an empty directory, or one that is made
  /// @param first the index of the first entry
  /// @param last that of the last one, not lower
  /// @param segmentBytes how large files of the copy get
  /// @return the term of the last entry
  /// @throws IOException if entries are missing: the first ones were dropped, or the last ones are
  ///   not on the disk yet
  public static long make(Path from, Path to, long first, long last, int segmentBytes)
      throws IOException {
    Files.createDirectories(to);
    var nothing = new LogReader.Found(List.of(), first, 0);
    var writer = LogWriter.open(to, WITHOUT_SYNCS, nothing, first, segmentBytes);
    try (var copy = new LogCopy(first, last, writer)) {
      for (SegmentName segment : SegmentName.allIn(from))
        if (segment.isOpen() || segment.last() >= first) copy.take(segment);
      return copy.end(from);
    }
  }

  private void take(SegmentName segment) throws IOException {
    if (next > last) return;
    try (var file = new SegmentFile(segment.file())) {
      long at = SegmentFile.HEADER_BYTES;
      for (Entry entry; next <= last && (entry = file.entryAt(at)) != null; at = entry.end()) {
        if (entry.index() < next) continue;
        if (entry.index() > next) return;
        writer.append(entry.term(), contentOf(file.content(entry)));
        term = entry.term();
        next++;
      }
    }
  }

  static byte[] contentOf(LogEntryProto entry) {
    return entry.hasStateMachineLogEntry()
        ? entry.getStateMachineLogEntry().getLogData().toByteArray()
        : NOTHING;
  }

  private long end(Path from) throws IOException {
    if (next <= last)
      throw new IOException(
          "Expected entries up to %d in the log in '%s', but there is no entry %d"
              .formatted(last, from, next));
    writer.sync();
    writer.trim();
    return term;
  }

  @Override
  public void close() throws IOException {
    writer.close();
  }
}
