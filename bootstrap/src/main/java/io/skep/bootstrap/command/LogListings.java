package io.skep.bootstrap.command;

import io.skep.adapter.raft.log.StoredLog;
import io.skep.adapter.sbe.codec.SbeLogCodec;
import io.skep.cli.cluster.StoredLogs;
import io.skep.cli.output.Problem;
import io.skep.partition.log.CommandSummary;
import io.skep.port.in.CommandPlace;
import io.skep.port.out.LogCodec;
import io.skep.port.out.backup.LogEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// Answers `skep cluster list-log` from a data directory.
final class LogListings implements StoredLogs {
  private final LogCodec codec = new SbeLogCodec();

  @Override
  public Listing read(
      Path dataDirectory, @Nullable Integer partitionId, @Nullable Long from, int limit) {
    try {
      SortedMap<Integer, StoredLog> logs = StoredLog.allIn(dataDirectory);
      int id = partitionId != null ? partitionId : logs.size() == 1 ? logs.firstKey() : 0;
      StoredLog log = logs.get(id);
      if (log == null)
        throw new Problem(
            "'%s' has the partitions %s. Choose one with --partition"
                .formatted(dataDirectory, logs.keySet()));
      return read(id, log, from, limit);
    } catch (IOException e) {
      throw new Problem(
          "Cannot read the logs in '%s': %s. Check that it is the data directory of a stopped broker"
              .formatted(dataDirectory, e),
          e);
    }
  }

  private Listing read(int partitionId, StoredLog log, @Nullable Long from, int limit)
      throws IOException {
    var entries = new ArrayList<Entry>();
    var problems = new ArrayList<String>();
    long lastIndex = log.lastIndex();
    long first = from == null ? lastIndex - limit + 1 : Math.max(from, log.firstIndex());
    problems.addAll(
        log.read(
            first,
            first + limit - 1,
            stored -> {
              try {
                if (stored.content().length > 0) entries.add(describe(partitionId, stored));
              } catch (LogCodec.MalformedCommandException e) {
                problems.add(
                    "Entry %d cannot be decoded: %s".formatted(stored.index(), e.getMessage()));
              }
            }));
    long checkpointIndex = -1;
    try {
      checkpointIndex = log.checkpointIndex();
    } catch (IOException e) {
      problems.add("The newest checkpoint cannot be read: " + e.getMessage());
    }
    return new Listing(
        partitionId, log.firstIndex(), lastIndex, checkpointIndex, entries, problems);
  }

  private Entry describe(int partitionId, LogEntry stored) {
    LogCodec.Entry entry = codec.decodeEntry(stored.content());
    var commands = new ArrayList<LoggedCommand>();
    for (int number = 1; number <= entry.commands().size(); number++) {
      var summary = CommandSummary.of(entry.commands().get(number - 1));
      var place = CommandPlace.of(partitionId, stored.index(), number, entry.batch());
      commands.add(new LoggedCommand(number, summary.kind(), summary.subject(), place.toString()));
    }
    return new Entry(stored.index(), Instant.ofEpochMilli(entry.batch().timeMs()), commands);
  }
}
