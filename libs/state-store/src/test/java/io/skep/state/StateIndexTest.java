package io.skep.state;

import static io.skep.state.ModelReplica.INDEX_VERSION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.disk.Disk;
import io.skep.state.ModelReplica.Indexed;
import io.skep.state.ModelReplica.ModelCheckpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateIndexTest {
  private static final CompactionLimits FOUR_FILES = new CompactionLimits(1 << 20, 0.45, 4);

  private final long seed = Long.getLong("seed", Long.getLong("firstSeed", System.nanoTime()));
  private final String message = "-Dseed=" + seed;
  private final ModelReplica replica = new ModelReplica(new SplittableRandom(seed), 50);

  /// What each checkpoint holds.
  private final List<TreeMap<Long, byte[]>> stored = new ArrayList<>();

  @TempDir Path root;
  private StateDirectory directory;
  private StateStore store;

  @BeforeEach
  void open() throws IOException {
    directory =
        new StateDirectory(
            Disk.REAL, root.resolve("sm"), root.resolve("tmp"), StateStoreTest.GROUP, FOUR_FILES);
    directory.clear();
    store = new StateStore(directory, "");
  }

  @AfterEach
  void close() {
    store.close();
  }

  private CheckpointSize checkpoint(boolean rewrites) throws IOException {
    replica.create(20);
    replica.change(5);
    replica.end(3);
    ModelCheckpoint checkpoint = replica.checkpoint();
    stored.add(checkpoint.then);
    var size = store.store(new SnapshotName(1, stored.size()), checkpoint, rewrites, () -> false);
    store.removeOld(List.of());
    return size;
  }

  private void checkpoints(int count) throws IOException {
    for (int i = 0; i < count; i++) checkpoint(false);
  }

  /// Restores a snapshot, and returns how many records had to be read.
  ///
  /// @param age 0 for the newest
  private int restore(int age, int version) throws IOException {
    try (var state = KeptState.open(directory.manifests().get(age), StateStoreTest.GROUP, "")) {
      Indexed restored = Indexed.restore(state, version);
      ModelReplica.assertSame(stored.get(stored.size() - 1 - age), restored.content, message);
      return restored.recordsRead;
    }
  }

  private int restore() throws IOException {
    return restore(0, INDEX_VERSION);
  }

  private List<Path> indexes() {
    return store.latest().files(directory.directory()).stream().map(IndexFormat::of).toList();
  }

  private void assertRebuilt() throws IOException {
    assertTrue(restore() > 0, message);
    assertEquals(0, restore(), message);
  }

  @Test
  void shouldReadNoRecordsAlsoAfterCompactions() throws IOException {
    // given
    long copied = 0;

    for (int i = 0; i < 10; i++) {
      // when
      copied += checkpoint(false).copied();

      // then
      assertEquals(0, restore(), message);
    }
    assertTrue(copied > 0, message);
  }

  @Test
  void shouldReadOnlyTheFileWhoseIndexIsMissingAndOnlyOnce() throws IOException {
    // given
    checkpoints(3);

    // when
    Files.delete(indexes().getLast());

    // then
    assertEquals(store.latest().files().getLast().records(), restore(), message);
    assertEquals(0, restore(), message);
  }

  @Test
  void shouldRebuildAnIndexThatIsDamagedOrTornAnywhere() throws IOException {
    // given
    checkpoints(1);
    Path index = indexes().getLast();
    byte[] whole = Files.readAllBytes(index);

    for (int at = whole.length - 1; at >= 0; at -= 11) {
      // when, then
      byte[] damaged = whole.clone();
      damaged[at] ^= 0x10;
      Files.write(index, damaged);
      assertRebuilt();
      Files.write(index, Arrays.copyOf(whole, at));
      assertRebuilt();
    }
  }

  @Test
  void shouldRebuildTheIndexOfAnotherStateFile() throws IOException {
    // given
    checkpoints(2);

    // when
    Files.copy(indexes().getFirst(), indexes().getLast(), StandardCopyOption.REPLACE_EXISTING);

    // then
    assertRebuilt();
  }

  @Test
  void shouldRebuildIndexesOfAnotherVersion() throws IOException {
    // given
    checkpoints(3);

    // when, then
    assertEquals(stored.getLast().size(), restore(0, INDEX_VERSION + 1), message);
    assertEquals(0, restore(0, INDEX_VERSION + 1), message);
  }

  @Test
  void shouldRestoreTheOlderSnapshotFromIndexesThatWereBuiltForTheNewer() throws IOException {
    // given
    checkpoints(1);
    replica.records.remove(replica.records.firstKey());
    replica.records.replaceAll((_, bytes) -> Arrays.copyOf(bytes, bytes.length + 1));
    checkpoints(1);
    for (Path index : indexes()) Files.delete(index);
    restore();

    // when, then
    assertEquals(stored.getFirst().size(), restore(1, INDEX_VERSION), message);
  }

  @Test
  void shouldRestoreIfAnIndexCannotBeWritten() throws IOException {
    // given
    checkpoints(1);
    Path index = indexes().getLast();
    Files.delete(index);
    Files.createDirectories(Path.of(index + ".unfinished", "in-the-way"));

    // when, then
    assertEquals(stored.getLast().size(), restore(), message);
    assertFalse(Files.exists(index));
  }

  @Test
  void shouldLeaveTheIndexToTheNextStartIfACompactedFileHasNone() throws IOException {
    // given
    checkpoints(2);
    Files.delete(indexes().getLast());

    // when
    checkpoint(true);

    // then
    assertFalse(Files.exists(indexes().getLast()), message);
    assertRebuilt();
  }

  @Test
  void shouldLeaveNoEntryOfWhatHasEndedAfterAnErasure() throws IOException {
    // given
    checkpoints(3);
    Files.createFile(Path.of(indexes().getFirst() + ".unfinished"));

    // when
    checkpoint(true);
    store.removeBefore(stored.size(), List.of());

    // then
    try (var files = Files.list(directory.directory())) {
      assertEquals(
          List.of("snapshot.1_4", "state.3", "state.3.index"),
          files.map(file -> file.getFileName().toString()).sorted().toList());
    }
    var keys = new ArrayList<Long>();
    try (var state = KeptState.open(directory.manifests().getFirst(), StateStoreTest.GROUP, "");
        var index = IndexScan.open(state.files().files().getFirst(), INDEX_VERSION)) {
      while (index.next()) keys.add(index.key());
    }
    assertEquals(List.copyOf(stored.getLast().keySet()), keys.stream().sorted().toList(), message);
  }
}
