package io.skep.bootstrap.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.adapter.backup.MemoryFiles.Killed;
import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Inputs;
import io.skep.adapter.config.Role;
import io.skep.adapter.raft.RestoreDirectory;
import io.skep.adapter.raft.RestoredData;
import io.skep.port.out.LogException;
import io.skep.port.out.backup.RestorePoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Kills a restore into a real data directory, and repeats it. It restores no shipped log, which
/// would need the files of a real Raft log.
final class KilledRestore {
  private KilledRestore() {}

  /// @param downloads before the kill. If the backup has fewer files, it comes after the last one
  static void check(World world, TakenBackup backup, int downloads) throws IOException {
    Path data = Files.createTempDirectory(world.directory, "data");
    var settings =
        List.of(
            "zeebe.broker.data.directory=" + data,
            "zeebe.broker.network.host=127.0.0.1",
            "zeebe.broker.cluster.partitionsCount=" + backup.parts.size());
    var inputs = new Inputs(settings, Map.of(), Map.of(), null, data, data);
    BrokerConfig config = BrokerConfig.ofEmbedded(Configuration.load(Role.BROKER, inputs));
    var directory = new RestoreDirectory(data);
    var restore =
        new RestoredData(
            config.internalApi(), world.store, world.store.logs(), RestorePoint.of(backup.id));

    directory.beginRestore();
    world.files.killAfter(downloads);
    assertThrows(
        Killed.class,
        () -> {
          restore.prepare(config.partitions().distribution());
          throw new Killed();
        });
    world.files.recover();
    assertThrows(LogException.class, directory::refuseUnfinishedRestore);

    directory.beginRestore();
    restore.restore(config.partitions().distribution());
    assertFalse(directory.hasUnfinishedRestore() || directory.isUnused());
    assertEquals(
        backup.parts.stream().map(it -> Entry.text(it.log.subList(0, it.markIndex))).toList(),
        states(data));
  }

  private static List<String> states(Path data) throws IOException {
    var states = new ArrayList<String>();
    try (Stream<Path> files = Files.walk(data)) {
      for (Path file : files.filter(it -> it.endsWith(ModelCluster.STATE)).sorted().toList())
        states.add(Files.readString(file));
    }
    return states;
  }
}
