package io.skep.adapter.raft.log;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.raft.log.SegmentFile.Entry;
import io.skep.adapter.raft.storage.SegmentName;
import io.skep.state.SnapshotFiles;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Properties;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.jspecify.annotations.Nullable;

/// Where the log of a partition ends, or its snapshot if that reaches further.
///
/// @param index -1 if there is nothing
/// @param currentTerm the highest term that the replica has stored
/// @param lastCommands the content of the last entry with commands; empty if the log has none
@SuppressWarnings("ArrayRecordComponent") // never compared
public record LogEnd(long term, long index, long currentTerm, byte[] lastCommands) {
  private static final int ATTEMPTS = 5;

  /// Reads it from the files, and changes nothing. The log may be in use.
  ///
  /// @param partition the partition's directory
  public static LogEnd read(Path partition, UUID group) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return readOnce(partition, group);
      } catch (NoSuchFileException e) {
        // A running log renames and deletes its files.
        if (attempt == ATTEMPTS) throw e;
      }
    }
  }

  private static LogEnd readOnce(Path partition, UUID group) throws IOException {
    Path log = partition.resolve("current");
    Entry last = null;
    byte[] commands = {};
    for (SegmentName segment : SegmentName.allIn(log).reversed()) {
      try (var file = new SegmentFile(segment.file())) {
        Entry found = null;
        Entry withCommands = null;
        long at = SegmentFile.HEADER_BYTES;
        for (Entry entry; (entry = file.entryAt(at)) != null; at = entry.end()) {
          found = entry;
          if (!file.content(entry).getStateMachineLogEntry().getLogData().isEmpty())
            withCommands = entry;
        }
        if (last == null) last = found;
        if (withCommands == null) continue;
        LogEntryProto content = file.content(requireNonNull(file.entryAt(withCommands.offset())));
        commands = content.getStateMachineLogEntry().getLogData().toByteArray();
        break;
      }
    }
    long currentTerm = currentTerm(log);
    SnapshotFiles snapshot = snapshot(partition, group);
    if (snapshot != null && (last == null || snapshot.index() > last.index()))
      return new LogEnd(snapshot.term(), snapshot.index(), currentTerm, new byte[0]);
    return last == null
        ? new LogEnd(0, -1, currentTerm, commands)
        : new LogEnd(last.term(), last.index(), currentTerm, commands);
  }

  /// The newest one.
  static @Nullable SnapshotFiles snapshot(Path partition, UUID group) throws IOException {
    Path states = partition.resolve("sm");
    return Files.isDirectory(states) ? SnapshotFiles.upTo(Long.MAX_VALUE, states, group) : null;
  }

  /// Not through Ratis, which would lock the directory.
  private static long currentTerm(Path log) throws IOException {
    var metadata = new Properties();
    metadata.load(new StringReader(Files.readString(log.resolve("raft-meta"))));
    return Long.parseLong(metadata.getProperty("term", "0"));
  }
}
