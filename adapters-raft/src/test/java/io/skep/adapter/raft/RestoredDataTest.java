package io.skep.adapter.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.backup.BackupSettings;
import io.skep.adapter.backup.BackupSettings.Kind;
import io.skep.adapter.backup.StoredBackups;
import io.skep.adapter.raft.Cluster.Broker;
import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.domain.cluster.PartitionDistribution;
import io.skep.port.out.LogException;
import io.skep.port.out.backup.BackupStore.Part;
import io.skep.port.out.backup.BackupStore.Progress;
import io.skep.port.out.backup.PartitionCopy;
import io.skep.port.out.backup.RestorePoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
@Tag("slow")
class RestoredDataTest {
  @TempDir Path directory;

  private StoredBackups backups() {
    return new StoredBackups(
        new BackupSettings(Kind.FILESYSTEM, directory.resolve("backups"), null, 0, "1.2.3"));
  }

  private Cluster cluster(String name, int size) {
    return new Cluster(directory.resolve(name), size, 1);
  }

  /// Stores what the leader has by now.
  private void store(long backupId, Cluster cluster) throws IOException {
    Broker leader = cluster.leader(1);
    long index = leader.replica().indices.getLast();
    backups().begin(backupId, 1, null);
    backups().store(backupId, 1, 0, 100, () -> leader.log().copy(index, _ -> {}));
  }

  private void restore(long backupId, Cluster cluster, int nodeId) {
    InternalApiSettings settings = cluster.settings(nodeId);
    int size = settings.clusterSize();
    new RestoredData(settings, backups(), backups().logs(), RestorePoint.of(backupId))
        .restore(PartitionDistribution.roundRobin(size, settings.partitionCount(), size));
  }

  private static List<String> commit(Cluster cluster, int from, int to) {
    var texts = new ArrayList<String>();
    for (int i = from; i < to; i++) {
      texts.add("text " + i);
      cluster.commit(texts.getLast());
    }
    return texts;
  }

  private static void awaitSnapshot(Cluster cluster, long index) {
    RecordingReplica.await(
        "a snapshot", () -> cluster.leader(1).log().progress().snapshotIndex() >= index);
  }

  @ParameterizedTest
  @CsvSource({"1, 1, 3", "1, 3, 3", "3, 1, 3", "3, 3, 3", "1, 1, 1000", "3, 3, 1000"})
  void shouldBringBackAPartitionInClustersOfAnySize(int sizeBefore, int size, int between)
      throws Exception {
    // given
    List<String> texts;
    try (var cluster = cluster("before", sizeBefore)) {
      cluster.entriesBetweenSnapshots = between;
      for (int id = 0; id < sizeBefore; id++) cluster.startListening(id);
      for (int id = 0; id < sizeBefore; id++) cluster.broker(id).open();
      texts = commit(cluster, 0, 10);
      if (between < 10) awaitSnapshot(cluster, 2);
      texts.addAll(commit(cluster, 10, 12));
      store(7, cluster);
      commit(cluster, 12, 15);
    }

    // when
    try (var restored = cluster("after", size)) {
      for (int id = 0; id < size; id++) restore(7, restored, id);
      for (int id = 0; id < size; id++) restored.startListening(id);
      for (int id = 0; id < size; id++) restored.broker(id).open();
      Broker leader = restored.leader(1);

      // then
      assertEquals(texts, distinct(leader.replica().state));
      restored.commit("another");
      for (int id = 0; id < size; id++) {
        var state = restored.broker(id).replica().state;
        RecordingReplica.await("all to have it", () -> state.contains("another"));
      }
    }
  }

  @Test
  void shouldPutWhatOthersHaveAddedBesideTheLogs() throws Exception {
    // given
    List<String> names = List.of("records/5.records", "history/partition-1.db", "documents/a/b");
    try (var cluster = cluster("before", 1)) {
      cluster.startListening(0);
      cluster.broker(0).open();
      commit(cluster, 0, 2);
      Broker leader = cluster.leader(1);
      long index = leader.replica().indices.getLast();
      PartitionCopy.Addition files =
          parent -> {
            for (String name : names) {
              Files.createDirectories(parent.resolve(name).getParent());
              Files.writeString(parent.resolve(name), name);
            }
          };
      backups().begin(7, 1, null);
      backups().store(7, 1, 0, 100, () -> leader.log().copy(index, files));
    }

    // when
    try (var restored = cluster("after", 1)) {
      restore(7, restored, 0);

      // then
      Path data = restored.settings(0).dataDirectory();
      for (String name : names)
        assertEquals(name, Files.readString(data.resolve(name.replace("records/", "records/1/"))));
    }
  }

  /// A commit may have been repeated.
  private static List<String> distinct(List<String> texts) {
    return texts.stream().distinct().toList();
  }

  @Test
  void shouldSendOnlyWhatIsNew() throws Exception {
    // given
    try (var cluster = cluster("before", 1)) {
      cluster.entriesBetweenSnapshots = 100;
      cluster.start(0);
      commit(cluster, 0, 100);
      awaitSnapshot(cluster, 90);
      store(1, cluster);
      commit(cluster, 100, 102);

      // when
      store(2, cluster);
    }

    // then
    Part second = backups().find(2).parts().getFirst();
    assertEquals(Progress.COMPLETED, second.progress());
    assertTrue(second.newBytes() < second.bytes() / 2, second::toString);
    backups().delete(1, "");
    assertEquals(List.of(2L), backups().ids());
    restore(2, cluster("after", 1), 0);
  }

  @Test
  void shouldLeaveADirectoryWithDataAlone() throws Exception {
    // given
    var used = cluster("before", 1);
    try (used) {
      used.start(0);
      commit(used, 0, 1);
      store(1, used);
    }

    // when
    var refusal = assertThrows(LogException.class, () -> restore(1, used, 0));

    // then
    assertTrue(refusal.getMessage().contains("holds raft"), refusal.getMessage());
  }

  @Test
  void shouldSayWhatIsMissingOrDamaged() throws Exception {
    // given
    try (var cluster = cluster("before", 1)) {
      cluster.start(0);
      commit(cluster, 0, 3);
      store(1, cluster);
    }
    var after = cluster("after", 1);
    Path part = directory.resolve("backups/1/partition-1/current");
    Path log;
    try (var files = Files.list(part)) {
      log = files.findFirst().orElseThrow();
    }
    byte[] whole = Files.readAllBytes(log);
    byte[] damaged = whole.clone();
    damaged[damaged.length / 2]++;

    // when
    Files.write(log, damaged);
    var damage = assertThrows(LogException.class, () -> restore(1, after, 0));
    Files.delete(log);
    var loss = assertThrows(LogException.class, () -> restore(1, after, 0));
    var none = assertThrows(LogException.class, () -> restore(5, after, 0));

    // then
    assertTrue(damage.getMessage().contains("the backup is damaged"), damage.getMessage());
    assertTrue(loss.getMessage().contains(log + "', which belongs"), loss.getMessage());
    assertTrue(none.getMessage().contains("not in the store"), none.getMessage());
    assertFalse(Files.exists(after.settings(0).dataDirectory().resolve("raft")));

    // when
    Files.write(log, whole);

    // then
    restore(1, after, 0);
  }

  @Test
  void shouldRefuseAPartWhoseStoringFailed() throws Exception {
    // given
    backups().begin(1, 1, null);
    assertThrows(
        IOException.class,
        () ->
            backups()
                .store(
                    1,
                    1,
                    0,
                    100,
                    () -> {
                      throw new IOException("no disk");
                    }));

    // when
    var refusal = assertThrows(LogException.class, () -> restore(1, cluster("after", 1), 0));

    // then
    assertTrue(refusal.getMessage().contains("it is not complete"), refusal.getMessage());
  }
}
