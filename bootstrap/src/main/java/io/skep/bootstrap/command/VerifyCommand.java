package io.skep.bootstrap.command;

import io.skep.adapter.backup.StoredBackups;
import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Inputs;
import io.skep.adapter.config.Role;
import io.skep.adapter.config.keys.BackupKeys;
import io.skep.adapter.config.keys.BrokerKeys;
import io.skep.adapter.config.keys.NetworkKeys;
import io.skep.adapter.raft.RestoredData;
import io.skep.disk.Directories;
import io.skep.partition.backup.Rehearsal;
import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.RestorePoint;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// `skep backups verify`: restores all partitions into a scratch directory, and replays them.
public final class VerifyCommand {
  private final Function<BrokerConfig, Rehearsal> rehearsals;
  private final PrintStream out;

  /// @param rehearsals builds the rehearsal of a broker that is never started
  public VerifyCommand(Function<BrokerConfig, Rehearsal> rehearsals, PrintStream out) {
    this.rehearsals = rehearsals;
    this.out = out;
  }

  /// Only reads the store, and deletes the scratch directory in the end.
  ///
  /// @param configuration of a broker, of which only the backup store and sizes are used
  /// @throws RuntimeException if the verification fails; the message says why
  public void run(RestoreCommand.Request request, Configuration configuration) {
    var backups = new StoredBackups(BackupKeys.settings(configuration));
    RestorePoint point = request.target().plan(backups);
    try {
      Backup backup = backups.find(point.backupId());
      // The restore says what is wrong with a backup that has no partitions.
      int partitions = backup == null ? 1 : Math.max(1, backup.partitionCount());
      Path scratch = createScratch(request.directory());
      try {
        verify(backups, point, scratchBroker(configuration, scratch, partitions));
      } finally {
        Directories.deleteAll(scratch);
      }
    } catch (IOException e) {
      throw new IllegalStateException(
          "Expected to verify backup %d, but: %s".formatted(point.backupId(), e), e);
    }
  }

  private static Path createScratch(@Nullable String parent) throws IOException {
    return parent == null
        ? Files.createTempDirectory("skep-verify")
        : Files.createTempDirectory(Files.createDirectories(Path.of(parent)), "skep-verify");
  }

  /// Has none of the cluster's exporters, connectors, databases or members.
  private static BrokerConfig scratchBroker(Configuration real, Path scratch, int partitions) {
    var settings =
        List.of(
            "zeebe.broker.data.directory=" + scratch.toAbsolutePath(),
            "zeebe.broker.network.host=127.0.0.1",
            BrokerKeys.PARTITIONS_COUNT.name() + "=" + partitions,
            NetworkKeys.MAX_MESSAGE_SIZE.name() + "=" + real.of(NetworkKeys.MAX_MESSAGE_SIZE),
            BrokerKeys.LOG_SEGMENT_SIZE.name() + "=" + real.of(BrokerKeys.LOG_SEGMENT_SIZE));
    var inputs = new Inputs(settings, Map.of(), Map.of(), null, scratch, scratch);
    return BrokerConfig.ofEmbedded(Configuration.load(Role.BROKER, inputs));
  }

  private void verify(StoredBackups backups, RestorePoint point, BrokerConfig scratch) {
    var data = new RestoredData(scratch.internalApi(), backups, backups.logs(), point);
    RestoredData.Result restored = data.restore(scratch.partitions().distribution());
    for (var each : rehearsals.apply(scratch).run(restored.layout(), data::replay))
      out.printf(
          "Partition %d: replayed %,d log entries up to position %d, and %,d digests match.%n",
          each.partitionId(), each.entries(), each.position(), each.digests());
    RestoreTarget.warnOfDoubts(point, out);
    for (String problem : restored.erasures().problems()) out.printf("Warning: %s.%n", problem);
    out.printf("Verified %s (%,d bytes).%n", RestoreTarget.describe(point), restored.bytes());
  }
}
