package io.skep.cli.cluster;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The logs in the data directory of a broker that need not be running.
@FunctionalInterface
public interface StoredLogs {
  /// Reads a part of a log, and changes nothing.
  ///
  /// @param partitionId `null` for the only partition in the directory
  /// @param from the index of the first entry; `null` for the newest entries
  /// @param limit how many entries at most, 1 or more
  /// @throws io.skep.cli.output.Problem if the directory has no such log, or cannot be read
  Listing read(Path dataDirectory, @Nullable Integer partitionId, @Nullable Long from, int limit);

  /// A part of a log. Each index is -1 if there is no such entry.
  ///
  /// @param firstIndex where the whole log begins
  /// @param lastIndex where the whole log ends
  /// @param entries without those that Raft writes for itself
  /// @param problems what could not be read
  record Listing(
      int partitionId,
      long firstIndex,
      long lastIndex,
      long checkpointIndex,
      List<Entry> entries,
      List<String> problems) {}

  /// A log entry, with the time that its leader gave it.
  record Entry(long index, Instant time, List<LoggedCommand> commands) {}

  /// A command, without its variables.
  ///
  /// @param number in its entry, from 1
  /// @param subject its keys and IDs; may be empty
  /// @param id the value for `skep.broker.data.skipCommands`
  record LoggedCommand(int number, String kind, String subject, String id) {}
}
