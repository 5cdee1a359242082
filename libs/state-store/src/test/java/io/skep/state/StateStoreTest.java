package io.skep.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.disk.Disk;
import io.skep.domain.engine.kernel.store.ArchiveException;
import io.skep.state.ModelReplica.ModelCheckpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateStoreTest {
  static final UUID GROUP = new UUID(1, 2);
  private static final CompactionLimits SMALL = new CompactionLimits(20_000, 0.45, 8);

  /// How many records a [Sample] holds.
  private static final int SAMPLED = 200;

  /// Of a sample's estimate, at worst: 0.5 / sqrt(200), times 1.13 because lengths vary.
  private static final double SAMPLE_DEVIATION = 0.04;

  /// The model's index entry is a hash and a length of zero.
  private static final int MOST_ENTRY_BYTES = 6;

  private final long seed = Long.getLong("seed", Long.getLong("firstSeed", System.nanoTime()));
  private final SplittableRandom random = new SplittableRandom(seed);

  @TempDir Path root;
  private StateDirectory directory;
  private StateStore store;
  private long index;

  @BeforeEach
  void open() throws IOException {
    directory = directory(SMALL);
    directory.clear();
    store = new StateStore(directory, "Do something.");
  }

  private StateDirectory directory(CompactionLimits limits) {
    return new StateDirectory(Disk.REAL, root.resolve("sm"), root.resolve("tmp"), GROUP, limits);
  }

  private CheckpointSize store(ModelCheckpoint checkpoint) throws IOException {
    index += 10;
    var size = store.store(new SnapshotName(3, index), checkpoint, () -> false);
    store.removeOld(List.of());
    assertTrue(checkpoint.isStored);
    return size;
  }

  private KeptState openNewest() throws IOException {
    return KeptState.open(directory.manifests().getFirst(), GROUP, "Do something.");
  }

  private long bytesOnDisk() throws IOException {
    try (var files = Files.list(directory.directory())) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    }
  }

  @Test
  void shouldHoldWhatWasStoredThroughAnyChanges() throws IOException {
    // given
    var replica = new ModelReplica(random, 60);
    replica.hugeOnceIn = 1_000;
    Map<SnapshotName, TreeMap<Long, byte[]>> history = new HashMap<>();

    for (int step = 0; step < 120; step++) {
      // when
      replica.create(random.nextInt(60));
      replica.change(random.nextInt(80));
      replica.end(random.nextInt(60));
      if (random.nextInt(3) == 0) replica.recreate(random.nextInt(10));
      ModelCheckpoint checkpoint = replica.checkpoint();
      store(checkpoint);
      history.put(new SnapshotName(3, index), checkpoint.then);

      // then
      String message = "step " + step + ", repeat with -Dseed=" + seed;
      replica.checkReadable(store.archive());
      assertEquals(Math.min(step + 1, 2), directory.manifests().size(), message);
      for (Path manifest : directory.manifests()) {
        try (var state = KeptState.open(manifest, GROUP, "")) {
          var expected = history.get(SnapshotName.of(manifest));
          ModelReplica.assertSame(expected, ModelReplica.content(state), message);
        }
      }
      if (random.nextInt(10) == 0) restart(replica);
    }
  }

  private void restart(ModelReplica replica) throws IOException {
    store.close();
    directory.clear();
    store = new StateStore(directory, "Do something.");
    KeptState state = openNewest();
    replica.restore(state);
    store.adopt(state);
  }

  @Test
  void shouldGiveBackTheNewestHead() throws IOException {
    // given
    var replica = new ModelReplica(random, 10_000);
    store(replica.checkpoint());

    // when
    store(replica.checkpoint());

    // then
    try (var state = openNewest()) {
      assertArrayEquals(replica.head, state.head());
    }
  }

  @Test
  void shouldKeepFilesSmallAndFewAndTheCostNearToWhatChanges() throws IOException {
    // given
    var replica = new ModelReplica(random, 200);
    replica.create(2_000);
    store(replica.checkpoint());
    long written = 0;
    long changed = 0;

    for (int step = 0; step < 200; step++) {
      // when, then
      replica.change(60);
      replica.end(40);
      replica.create(40);
      CheckpointSize size = storeWithinLimits(replica, step);
      written += size.changed() + size.copied();
      changed += size.changed();
    }
    double amplification = (double) written / changed;
    assertTrue(amplification < 4, () -> "%f, -Dseed=%d".formatted(amplification, seed));
  }

  @Test
  void shouldKeepToTheShareOfGarbageExactlyIfSamplesHoldAllRecords() throws IOException {
    // given
    var replica = new ModelReplica(random, 200);
    replica.create(SAMPLED);
    store(replica.checkpoint());

    for (int step = 0; step < 100; step++) {
      // when, then
      replica.change(6);
      replica.end(4);
      replica.create(4);
      storeWithinLimits(replica, step);
    }
  }

  /// Stores a checkpoint and accounts for every file in the directory. The limits apply to one
  /// snapshot: the files that it replaced stay for as long as the older snapshot is kept.
  private CheckpointSize storeWithinLimits(ModelReplica replica, int step) throws IOException {
    Manifest older = store.latest();
    ModelCheckpoint checkpoint = replica.checkpoint();
    CheckpointSize size = store(checkpoint);
    Manifest newest = store.latest();

    String message = "step " + step + ", repeat with -Dseed=" + seed;
    assertTrue(newest.files().size() <= SMALL.files(), message);
    assertOnlyFilesOf(List.of(older, newest), message);

    // Compaction decides by the older snapshot's files. All but their garbage counts as useful.
    long olderBytes = sum(older, FileEntry::length);
    long unchanged = checkpoint.liveBytes() - checkpoint.changedBytes();
    long useful = unchanged + olderBytes - sum(older, FileEntry::recordBytes);
    long garbage = sum(newest, FileEntry::recordBytes) - checkpoint.liveBytes();
    double allowed = SMALL.garbage() * (garbage + useful) + 5 * samplingDeviation(older);
    assertTrue(
        garbage <= allowed, garbage + " bytes of garbage, " + allowed + " allowed; " + message);

    long ended = (long) checkpoint.ended().length * StateFormat.TOMBSTONE_BYTES;
    assertTrue(sum(newest, FileEntry::tombstoneBytes) <= olderBytes / 8 + ended, message);
    return size;
  }

  /// The standard deviation of the estimated garbage, in bytes. Files are sampled independently. An
  /// estimate is too low by five of them once in three million times.
  private static double samplingDeviation(Manifest manifest) {
    return Math.sqrt(
        manifest.files().stream()
            .filter(file -> file.records() > SAMPLED)
            .mapToDouble(file -> Math.pow(SAMPLE_DEVIATION * file.recordBytes(), 2))
            .sum());
  }

  private static long sum(Manifest manifest, ToLongFunction<FileEntry> bytes) {
    return manifest.files().stream().mapToLong(bytes).sum();
  }

  private void assertOnlyFilesOf(List<Manifest> manifests, String message) throws IOException {
    var expected = new HashSet<Path>();
    for (Manifest manifest : manifests) {
      expected.add(manifest.name().in(directory.directory()));
      for (FileEntry entry : manifest.files()) {
        Path file = entry.in(directory.directory());
        if (!expected.add(file)) continue;
        expected.add(IndexFormat.of(file));
        assertEquals(entry.length(), Files.size(file), message);
        long entries = entry.records() * (IndexFormat.ENTRY_HEADER_BYTES + MOST_ENTRY_BYTES);
        assertTrue(
            Files.size(IndexFormat.of(file)) <= entries + IndexFormat.TRAILER_BYTES, message);
      }
    }
    try (var files = Files.list(directory.directory())) {
      assertEquals(expected, files.collect(Collectors.toSet()), message);
    }
  }

  @Test
  void shouldEstimateWhatIsInForceWithoutBias() throws IOException {
    // given: a file whose first half has ended, where the deviation is largest
    var replica = new ModelReplica(new SplittableRandom(1), 200);
    replica.create(2_000);
    ModelCheckpoint first = replica.checkpoint();
    store(first);
    replica.records = new TreeMap<>(first.then.tailMap(1_001L));
    ModelCheckpoint checkpoint = replica.checkpoint();
    double share = (double) checkpoint.liveBytes() / first.liveBytes();
    var samples = LongStream.range(0, 400).mapToObj(Sample::new).toList();

    // when
    try (var state = openNewest()) {
      state.forEach(
          (key, place, bytes) -> samples.forEach(sample -> sample.offer(key, place, bytes.length)));
    }

    // then: the mean of 400 errors deviates by a twentieth of what one does
    double[] errors =
        samples.stream().mapToDouble(one -> one.inForce(checkpoint) - share).toArray();
    assertEquals(0, Arrays.stream(errors).average().orElseThrow(), 3 * SAMPLE_DEVIATION / 20);
    double variance = Arrays.stream(errors).map(error -> error * error).average().orElseThrow();
    assertEquals(SAMPLE_DEVIATION, Math.sqrt(variance), SAMPLE_DEVIATION / 10);
  }

  @Test
  void shouldForgetWhatHasEndedOnceNothingOlderIsLeft() throws IOException {
    // given
    var replica = new ModelReplica(random, 50);
    replica.create(50);
    store(replica.checkpoint());

    // when
    for (int step = 0; step < 60; step++) {
      replica.create(400);
      store(replica.checkpoint());
      replica.end(400);
      store(replica.checkpoint());
    }

    // then
    long tombstones = store.latest().files().stream().mapToLong(FileEntry::tombstones).sum();
    assertTrue(tombstones < 4_000, () -> tombstones + " are left, -Dseed=" + seed);
  }

  @Test
  void shouldReadWhatAStoredRecordWasWhileALaterCheckpointIsWritten() throws IOException {
    // given
    var replica = new ModelReplica(random, 100);
    replica.create(500);
    store(replica.checkpoint());
    KeptState restored = openNewest();
    replica.restore(restored);
    store.adopt(restored);

    // when
    replica.change(400);
    store(replica.checkpoint());

    // then
    replica.checkReadable(restored.archive());
  }

  @Test
  void shouldNotStoreAnythingOnceAnotherStateIsToReplaceThisOne() throws IOException {
    // given
    var replica = new ModelReplica(random, 100);
    replica.create(500);
    store(replica.checkpoint());
    ModelCheckpoint checkpoint = replica.checkpoint();

    // when
    store.expectReplacement();

    // then
    assertThrows(
        SupersededException.class,
        () -> store.store(new SnapshotName(3, 99), checkpoint, () -> false));
    assertTrue(checkpoint.hasFailed);
    assertEquals(1, directory.manifests().size());
  }

  @Test
  void shouldKeepTheFilesOfASnapshotThatIsBeingSent() throws IOException {
    // given
    var replica = new ModelReplica(random, 100);
    replica.create(500);
    store(replica.checkpoint());
    Manifest sent = store.latest();
    TreeMap<Long, byte[]> expected = contentOf(sent);

    // when
    for (int step = 0; step < 10; step++) {
      replica.change(300);
      store.store(new SnapshotName(4, 100 + step), replica.checkpoint(), () -> false);
      store.removeOld(List.of(sent));
    }

    // then
    ModelReplica.assertSame(expected, contentOf(sent), "-Dseed=" + seed);
    store.removeOld(List.of());
    assertTrue(!Files.exists(sent.name().in(directory.directory())));
  }

  private TreeMap<Long, byte[]> contentOf(Manifest manifest) throws IOException {
    try (var state = KeptState.open(manifest.name().in(directory.directory()), GROUP, "")) {
      return ModelReplica.content(state);
    }
  }

  @Test
  void shouldEndWhenCalledOff() throws IOException {
    // given
    var replica = new ModelReplica(random, 10_000);
    replica.create(500);
    var calls = new int[1];
    ModelCheckpoint checkpoint = replica.checkpoint();

    // when
    var failure =
        assertThrows(
            IOException.class,
            () -> store.store(new SnapshotName(3, 1), checkpoint, () -> ++calls[0] > 3));

    // then
    assertTrue(failure.getMessage().contains("canceled"));
    assertEquals(4, calls[0]);
    assertTrue(checkpoint.hasFailed);
    assertEquals(0, bytesOnDisk());
  }

  @Test
  void shouldNameTheFileAndTheWayOutIfARecordIsDamaged() throws IOException {
    // given
    var replica = new ModelReplica(random, 500);
    replica.create(3);
    store(replica.checkpoint());
    Path file = store.latest().files(directory.directory()).getFirst();
    byte[] content = Files.readAllBytes(file);
    for (int at = StateFormat.HEADER_BYTES; at < content.length - 40; at++) content[at] ^= 1;
    Files.write(file, content);

    // when
    long place = Places.of(0, StateFormat.HEADER_BYTES);
    var failure = assertThrows(ArchiveException.class, () -> store.archive().read(place));

    // then
    assertTrue(failure.getMessage().contains(file.toString()), failure.getMessage());
    assertTrue(failure.getMessage().contains("Do something."), failure.getMessage());
  }

  @Test
  void shouldNotGoOnIfARecordThatIsToBeCopiedIsDamaged() throws IOException {
    // given
    store = new StateStore(directory(new CompactionLimits(0, 0.01, 8)), "Do something.");
    var replica = new ModelReplica(random, 500);
    replica.create(100);
    store(replica.checkpoint());
    Path file = store.latest().files(directory.directory()).getFirst();
    byte[] content = Files.readAllBytes(file);
    content[content.length / 2] ^= 1;
    Files.write(file, content);
    replica.change(50);
    ModelCheckpoint checkpoint = replica.checkpoint();

    // when
    var failure =
        assertThrows(
            ArchiveException.class,
            () -> store.store(new SnapshotName(3, 99), checkpoint, () -> false));

    // then
    assertTrue(failure.getMessage().contains(file.toString()), failure.getMessage());
    assertTrue(checkpoint.hasFailed);
  }
}
