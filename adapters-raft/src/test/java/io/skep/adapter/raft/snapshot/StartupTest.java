package io.skep.adapter.raft.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.raft.Cluster;
import io.skep.adapter.raft.RecordingReplica;
import io.skep.domain.Seeds;
import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.StateReader;
import io.skep.port.out.Checkpoint;
import io.skep.port.out.StoredState;
import io.skep.state.ModelReplica;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a start leaves unread is checked later, and extra checkpoints shorten the replay.
class StartupTest {
  private static final int ENTRIES_BETWEEN_SNAPSHOTS = 10;

  private final ModelReplica model = new ModelReplica(new SplittableRandom(Seeds.first()), 10);
  private final IndexingReplica replica = new IndexingReplica();
  private final List<Long> purged = new ArrayList<>();
  private final List<Exception> failures = new ArrayList<>();

  @TempDir Path root;
  private RaftStorage storage;
  private SnapshotStore store;
  private Snapshots snapshots;
  private long index;

  /// Looks at no record that has an index entry.
  private final class IndexingReplica extends RecordingReplica implements StoredState.IndexVisitor {
    boolean hasLongReplay;
    boolean rejectsEntries;
    int recordsRead;

    @Override
    public Checkpoint checkpoint() {
      hasLongReplay = false;
      return model.checkpoint();
    }

    @Override
    public boolean hasLongReplay() {
      return hasLongReplay;
    }

    @Override
    public void restore(StoredState stored) throws IOException {
      recordsRead = 0;
      try {
        stored.forEachIndexed(ModelReplica.INDEX_VERSION, this);
      } catch (CorruptStateException e) {
        throw new IOException(e.getMessage(), e);
      }
    }

    @Override
    public boolean has(long key) {
      return false;
    }

    @Override
    public byte[] record(long key, long place, byte[] bytes) {
      recordsRead++;
      return new byte[1];
    }

    @Override
    public void entry(long key, long place, int recordBytes, StateReader entry) {
      if (rejectsEntries) throw new CorruptStateException("an entry does not fit");
    }
  }

  @BeforeEach
  void open() throws IOException {
    storage =
        RaftStorage.newBuilder()
            .setDirectory(Files.createDirectory(root.resolve("partition")).toFile())
            .setOption(RaftStorage.StartupOption.RECOVER)
            .setStorageFreeSpaceMin(SizeInBytes.valueOf(0))
            .build();
    storage.initialize();
    // A fallback needs a log. Only the name of its file is looked at.
    Files.write(root.resolve("partition/current/log_0-1"), new byte[100]);
    start();
  }

  @AfterEach
  void close() throws IOException {
    store.close();
    storage.close();
  }

  /// Returns the index of the restored snapshot, -1 if there is none.
  private long start() throws IOException {
    if (store != null) store.close();
    store = new SnapshotStore(1, new UUID(1, 2));
    store.init(storage);
    TermIndex restored = store.restore(replica);
    try (var cluster = new Cluster(root.resolve("unused"), 1, 1)) {
      cluster.entriesBetweenSnapshots = ENTRIES_BETWEEN_SNAPSHOTS;
      snapshots = new Snapshots(store, Runnable::run, replica, 1, cluster.settings(0), 0);
    }
    return restored == null ? -1 : restored.getIndex();
  }

  /// Applies entries, and takes a checkpoint if one is due then.
  private void apply(int entries) {
    for (int i = 0; i < entries; i++) snapshots.applied(1);
    index += entries;
    model.create(1);
    if (snapshots.isDue(System.nanoTime()))
      snapshots.take(TermIndex.valueOf(1, index), purged::add, failures::add);
  }

  /// Stores two snapshots. Only the newer one has a file that is larger than what a start checks.
  private Path storeLargeFile() {
    apply(10);
    for (long key = 1_000; key < 1_200; key++) model.records.put(key, new byte[90_000]);
    apply(10);
    return root.resolve("partition/sm/state.1");
  }

  private static void damageNearItsEnd(Path file) throws IOException {
    try (var open = new RandomAccessFile(file.toFile(), "rw")) {
      open.seek(open.length() - 10_000);
      open.write(1);
    }
  }

  @Test
  void shouldFindDamageAfterTheStartAndFallBackAtTheNext() throws IOException {
    // given
    Path file = storeLargeFile();
    damageNearItsEnd(file);
    assertEquals(20, start());
    assertEquals(0, replica.recordsRead);
    apply(10);
    apply(10);
    assertEquals(List.of(-1L, -1L), purged.subList(2, 4), "the log has to stay");

    // when
    snapshots.check(failures::add);

    // then
    String message = failures.getFirst().getMessage();
    assertTrue(message.contains("'%s' is damaged".formatted(file)), message);
    assertTrue(message.contains("Restore"), message);
    assertEquals(10, start());
  }

  @Test
  void shouldDropTheOlderSnapshotOnceTheNewerIsChecked() throws IOException {
    // given
    storeLargeFile();
    start();
    assertFalse(store.isChecked());

    // when
    snapshots.check(failures::add);
    apply(10);

    // then
    assertTrue(store.isChecked());
    assertEquals(List.of(), failures);
    assertEquals(20, purged.getLast());
    assertFalse(Files.exists(root.resolve("partition/sm/snapshot.1_10")));
  }

  @Test
  void shouldFallBackAtOnceIfASmallFileIsDamaged() throws IOException {
    // given
    apply(10);
    model.records.put(1_000L, new byte[20_000]);
    apply(10);

    // when
    damageNearItsEnd(root.resolve("partition/sm/state.1"));

    // then
    assertEquals(10, start());
  }

  @Test
  void shouldReadTheRecordsIfTheReplicaRejectsIndexEntries() throws IOException {
    // given
    apply(10);
    replica.rejectsEntries = true;

    // when, then
    assertEquals(10, start());
    assertEquals(1, replica.recordsRead);
  }

  @Test
  void shouldShortenALongReplayWithoutDroppingMoreOfTheLog() {
    // given
    apply(10);
    apply(3);
    assertEquals(10, store.latestIndex());

    // when
    for (int i = 0; i < 3; i++) {
      replica.hasLongReplay = true;
      apply(2);
    }

    // then
    assertEquals(19, store.latestIndex());
    assertEquals(List.of(-1L), purged);

    // and the regular checkpoints come as they would have
    apply(1);
    apply(10);
    assertEquals(List.of(-1L, 10L, 20L), purged);
  }
}
