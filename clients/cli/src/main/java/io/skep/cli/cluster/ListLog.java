package io.skep.cli.cluster;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `skep cluster list-log`.
@Command(
    name = "list-log",
    description =
        "Lists the entries of a partition's log with their commands, but without variables. It reads the data directory of a stopped broker, and changes nothing.")
public final class ListLog implements Runnable {
  @Option(
      names = "--data",
      paramLabel = "DIRECTORY",
      required = true,
      description = "The broker's data directory")
  private @Nullable Path data;

  @Option(
      names = "--partition",
      paramLabel = "ID",
      description = "The partition; required if the directory has several")
  private @Nullable Integer partition;

  @Option(
      names = "--from",
      paramLabel = "INDEX",
      description = "Begin with this entry. Default: show the newest entries")
  private @Nullable Long from;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Maximum number of entries. Default: 20")
  private int limit = 20;

  @Mixin private Output output;

  private StoredLogs logs =
      (_, _, _, _) -> {
        throw new Problem(
            "Use the program 'skep' to read a data directory. This is only its client");
      };

  /// Gives the command the server's code for reading logs.
  public void use(StoredLogs reader) {
    logs = reader;
  }

  @Override
  public void run() {
    if (limit < 1) throw new Problem.Misuse("Use 1 or more for --limit");
    if (from != null && from < 0) throw new Problem.Misuse("Use 0 or more for --from");
    StoredLogs.Listing listing = logs.read(requireNonNull(data), partition, from, limit);
    if (!output.tookJson(json(listing))) show(listing);
    listing.problems().forEach(output::warn);
  }

  private void show(StoredLogs.Listing listing) {
    output.say(
        "Partition %d has %s, and %s",
        listing.partitionId(),
        listing.lastIndex() < 0
            ? "no entries"
            : "the entries " + listing.firstIndex() + " to " + listing.lastIndex(),
        listing.checkpointIndex() < 0
            ? "no checkpoint"
            : "a checkpoint at entry " + listing.checkpointIndex());
    var table = new Table("INDEX", "TIME", "NUMBER", "COMMAND", "ID", "SUBJECT");
    for (var entry : listing.entries())
      for (var command : entry.commands())
        table.wholeRow(
            entry.index(),
            entry.time(),
            command.number(),
            command.kind(),
            command.id(),
            command.subject());
    output.table(table, "No commands in this part of the log");
  }

  private static ObjectNode json(StoredLogs.Listing listing) {
    ObjectNode json =
        Json.object()
            .put("partitionId", listing.partitionId())
            .put("firstIndex", listing.firstIndex())
            .put("lastIndex", listing.lastIndex())
            .put("checkpointIndex", listing.checkpointIndex());
    var items = json.putArray("items");
    for (var entry : listing.entries())
      for (var command : entry.commands())
        items
            .addObject()
            .put("index", entry.index())
            .put("time", entry.time().toString())
            .put("number", command.number())
            .put("command", command.kind())
            .put("id", command.id())
            .put("subject", command.subject());
    listing.problems().forEach(json.putArray("problems")::add);
    return json;
  }
}
