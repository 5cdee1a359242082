package io.skep.state.delta;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertThrowsExactly;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.disk.CrashingDisk;
import io.skep.disk.CrashingDisk.Crash;
import io.skep.disk.Disk;
import io.skep.domain.Seeds;
import io.skep.state.FileEntry;
import io.skep.state.IndexFormat;
import io.skep.state.ModelNode;
import io.skep.state.ModelReplica;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sends snapshots between two models, without a network.
class SnapshotDeltaTest {
  private static final String PERSONAL = "Ada Lovelace, 12 St James's Square";

  @TempDir Path root;
  private final List<ModelNode> nodes = new ArrayList<>();
  private ModelNode leader;
  private ModelNode follower;
  private long index;
  private long erasedIndex = -1;
  private int recordBytes = 200;
  private long sentBytes;

  /// The link fails when so many bytes have been sent.
  private long breaksAtBytes = Long.MAX_VALUE;

  private Consumer<ByteBuffer> inTransit = _ -> {};

  @AfterEach
  void close() {
    nodes.forEach(ModelNode::close);
  }

  private ModelNode node(Disk disk, SplittableRandom random) throws IOException {
    nodes.add(
        new ModelNode(root.resolve("node-" + nodes.size()), disk, random.split(), recordBytes));
    return nodes.getLast();
  }

  /// The follower has stored the leader's records in files of its own, and then missed changes.
  private void lagBehind(SplittableRandom random, Disk disk, int records, int changes)
      throws IOException {
    erasedIndex = -1;
    leader = node(ModelNode.UNSYNCED, random);
    follower = node(disk, random);
    leader.replica.create(records / 2);
    leader.checkpoint(++index, false);
    leader.replica.create(records / 2);
    leader.replica.records.put(-1L, PERSONAL.getBytes(ISO_8859_1));
    follower.follow(leader, ++index);
    leader.replica.change(changes);
    leader.replica.end(changes);
    leader.replica.create(changes);
    leader.checkpoint(++index, false);
  }

  private void sendDelta() throws IOException {
    sentBytes = 0;
    DeltaLink link =
        request -> {
          sentBytes += request.remaining();
          if (sentBytes > breaksAtBytes) throw new InterruptedIOException("the link is down");
          inTransit.accept(request);
          follower.incoming.heardFrom(1);
          byte[] response = follower.incoming.answer(1, request, () -> false);
          return () -> response;
        };
    new DeltaSender(link, 16_384).send(leader.directory, leader.snapshot(), erasedIndex);
  }

  private void transferDelta() throws IOException {
    sendDelta();
    install(List.of(leader.manifest()));
  }

  private void transferAll() throws IOException {
    var files = new ArrayList<>(leader.stateFiles());
    files.add(leader.manifest());
    install(files);
  }

  private void install(List<Path> files) throws IOException {
    Path received = follower.receive(files);
    follower.incoming.accept();
    follower.install(received);
    assertInstalled();
    assertEquals(List.of(), follower.temporaryFiles());
  }

  private void assertInstalled() {
    ModelReplica.assertSame(leader.stored, follower.stored, "the follower's records");
    assertArrayEquals(leader.replica.head, follower.replica.head);
    assertEquals(leader.snapshot().name(), follower.snapshot().name());
  }

  @Test
  @Tag("slow")
  void shouldEndWithTheLeadersRecordsThroughAnyHistory() {
    Seeds.of(
        2,
        random -> {
          lagBehind(random, ModelNode.UNSYNCED, 400, 20);
          leader.replica.hugeOnceIn = 3_000;
          for (int step = 0; step < 40; step++) {
            change(random);
            if (random.nextInt(3) == 0) follower.follow(leader, ++index);
            if (random.nextInt(10) == 0) erasedIndex = ++index;
            leader.checkpoint(++index, erasedIndex == index - 1);
            switch (random.nextInt(6)) {
              case 0 -> interrupt(random);
              case 1 -> receivePartOfAllFiles(random);
              case 2 -> follower.restart();
              case 3 -> transferSomehow();
              default -> {}
            }
          }
          transferSomehow();
        });
  }

  private void change(SplittableRandom random) {
    leader.replica.create(random.nextInt(60));
    leader.replica.change(random.nextInt(60));
    leader.replica.end(random.nextInt(20) == 0 ? 1_000 : random.nextInt(50));
    leader.replica.recreate(random.nextInt(10));
  }

  private void transferSomehow() throws IOException {
    try {
      sendDelta();
    } catch (IOException e) {
      assertTrue(e.getMessage().startsWith("it has only"), e::toString);
      transferAll();
      return;
    }
    install(List.of(leader.manifest()));
  }

  /// Also after the last record, when only the manifest is missing.
  private void interrupt(SplittableRandom random) {
    breaksAtBytes = random.nextInt(60_000);
    try {
      sendDelta();
    } catch (IOException e) {
      assertTrue(e.getMessage().matches("the link is down|it has only.*"), e::toString);
    }
    breaksAtBytes = Long.MAX_VALUE;
  }

  private void receivePartOfAllFiles(SplittableRandom random) throws IOException {
    List<Path> files = leader.stateFiles();
    int last = random.nextInt(files.size());
    Path received = follower.receive(files.subList(0, last + 1));
    truncate(received.resolve(files.get(last).getFileName()), random.nextDouble());
  }

  private static void truncate(Path file, double share) throws IOException {
    byte[] content = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(content, (int) (share * content.length)));
  }

  @Test
  void shouldSendAndWriteOnlyWhatHasChanged() {
    Seeds.of(
        1,
        random -> {
          // given
          missTenChanges(random, 5_000);
          List<FileEntry> before = follower.snapshot().files();

          // when
          sendDelta();
          Path received = follower.receive(List.of(leader.manifest()));
          follower.incoming.accept();

          // then
          assertTrue(Files.exists(IndexFormat.of(before.getFirst().in(received))));
          follower.install(received);
          assertInstalled();
          assertTrue(sentBytes < leader.snapshot().bytes() / 50, sentBytes + " bytes");
          assertTrue(follower.snapshot().files().containsAll(before));
          assertTrue(follower.snapshot().bytes() < leader.snapshot().bytes() * 1.01);
        });
  }

  @Test
  @Tag("slow")
  void shouldCopyMoreRecordsThanOneSortedRunOrOneFileTakes() {
    Seeds.of(
        1,
        random -> {
          recordBytes = 4;
          missTenChanges(random, 66_000);
          erasedIndex = index;

          transferDelta();

          assertTrue(sentBytes < 66_000, sentBytes + " bytes");
          assertEquals(2, follower.snapshot().files().size());
        });
  }

  private void missTenChanges(SplittableRandom random, int records) throws IOException {
    leader = node(ModelNode.UNSYNCED, random);
    follower = node(ModelNode.UNSYNCED, random);
    leader.replica.create(records);
    follower.follow(leader, ++index);
    leader.replica.change(5);
    leader.replica.end(5);
    leader.checkpoint(++index, false);
  }

  @Test
  void shouldKeepNoFileWithErasedData() {
    Seeds.of(
        1,
        random -> {
          // given: also in the files of an interrupted transfer
          lagBehind(random, ModelNode.UNSYNCED, 1_000, 5);
          follower.receive(follower.stateFiles());
          assertTrue(follower.hasFileWith(PERSONAL));
          leader.replica.records.remove(-1L);
          erasedIndex = ++index;
          leader.checkpoint(++index, true);

          // when
          transferDelta();

          // then
          assertFalse(follower.hasFileWith(PERSONAL));
          assertTrue(sentBytes < leader.snapshot().bytes() / 4, sentBytes + " bytes");
        });
  }

  @Test
  void shouldEndWithTheLeadersRecordsFromTheFilesOfAnotherHistory() {
    Seeds.of(
        1,
        random -> {
          lagBehind(random, ModelNode.UNSYNCED, 300, 0);
          follower = node(ModelNode.UNSYNCED, random);
          follower.replica.create(600);
          follower.checkpoint(1, false);

          transferDelta();
        });
  }

  @Test
  void shouldAskForAllFilesIfItsOwnAreDamagedOrMissing() {
    Seeds.of(
        1,
        random -> {
          lagBehind(random, ModelNode.UNSYNCED, 300, 5);
          Path file = follower.stateFiles().getFirst();
          byte[] content = Files.readAllBytes(file);
          content[random.nextInt(content.length)] ^= 1;
          Files.write(file, content);
          assertRefused("state.0");

          follower = node(ModelNode.UNSYNCED, random);
          assertRefused("it has only 0 bytes");
        });
  }

  @Test
  void shouldAskForAllFilesIfTheResultDiffers() {
    Seeds.of(
        1,
        random -> {
          lagBehind(random, ModelNode.UNSYNCED, 300, 20);
          inTransit = request -> flipLastBit(request, DeltaProtocol.FINISH);
          assertRefused("differ from the leader's");

          leader.replica.records.put(Long.MAX_VALUE, new byte[10]);
          leader.replica.records.keySet().removeIf(key -> key != Long.MAX_VALUE);
          leader.checkpoint(++index, false);
          inTransit = request -> flipLastBit(request, DeltaProtocol.RECORDS);
          assertRefused("arrived damaged");
        });
  }

  private static void flipLastBit(ByteBuffer request, byte type) {
    int last = request.limit() - 1;
    if (request.get(0) == type) request.put(last, (byte) (request.get(last) ^ 1));
  }

  private void assertRefused(String reason) throws IOException {
    var refusal = assertThrowsExactly(IOException.class, this::sendDelta);
    assertTrue(refusal.getMessage().contains(reason), refusal::toString);
    assertEquals(List.of(), follower.temporaryFiles());
    // The manifest alone must not do.
    follower.receive(List.of(leader.manifest()));
    assertThrows(IOException.class, follower.incoming::accept);
    transferAll();
  }

  @Test
  void shouldResumeInterruptedTransfers() {
    Seeds.of(
        1,
        random -> {
          // given: a third of one file has arrived at an empty follower
          lagBehind(random, ModelNode.UNSYNCED, 8_000, 0);
          leader.checkpoint(++index, true);
          long total = leader.snapshot().bytes();
          follower = node(ModelNode.UNSYNCED, random);
          Path file = leader.stateFiles().getFirst();
          truncate(follower.receive(List.of(file)).resolve(file.getFileName()), 0.33);

          // when: the second attempt breaks off too
          breaksAtBytes = total * 6 / 10;
          assertThrows(InterruptedIOException.class, this::sendDelta);
          breaksAtBytes = Long.MAX_VALUE;
          transferDelta();

          // then
          assertTrue(sentBytes < total / 2, sentBytes + " of " + total);
        });
  }

  @Test
  void shouldLeaveTheOldOrTheNewSnapshotWhereverItCrashes() {
    Seeds.of(
        1,
        random -> {
          long seed = random.nextLong();
          for (boolean isErased : List.of(false, true)) {
            int step = 1;
            while (crashesAt(step, new SplittableRandom(seed), isErased)) step++;
            assertTrue(step > 10, "only " + step);
          }
        });
  }

  private boolean crashesAt(int step, SplittableRandom random, boolean isErased)
      throws IOException {
    // given
    var disk = new CrashingDisk(root.resolve("graveyard-" + nodes.size()));
    lagBehind(random, disk, 100, 10);
    if (isErased) erasedIndex = index;
    TreeMap<Long, byte[]> old = follower.stored;

    // when
    disk.crashAt(step);
    try {
      sendDelta();
      Path received = follower.receive(List.of(leader.manifest()));
      follower.incoming.accept();
      disk.cutPower();
      follower.install(received);
      assertInstalled();
      return false;
    } catch (Crash _) {
      disk.cutPower();
      disk.recover();
      follower.restart();
    }

    // then
    ModelReplica.assertSame(old, follower.stored, "step " + step);
    assertEquals(List.of(), follower.temporaryFiles());
    transferDelta();
    return true;
  }

  @Test
  void shouldDeleteAnAbandonedTransferButNoRunningOne() {
    Seeds.of(
        1,
        random -> {
          // given
          lagBehind(random, ModelNode.UNSYNCED, 100, 10);
          long before = System.nanoTime() - 1;
          sendDelta();
          follower.receive(leader.stateFiles());

          // when, then
          assertFalse(follower.incoming.deleteIfSilentSince(before));
          assertEquals(2, follower.temporaryFiles().size());
          assertTrue(follower.incoming.deleteIfSilentSince(System.nanoTime()));
          assertEquals(List.of(), follower.temporaryFiles());
          assertThrows(IOException.class, follower.incoming::accept);
          transferDelta();
        });
  }

  @Test
  void shouldNotLetAFormerLeaderBegin() {
    Seeds.of(
        1,
        random -> {
          lagBehind(random, ModelNode.UNSYNCED, 100, 10);
          Path received = follower.receive(leader.stateFiles());
          follower.incoming.heardFrom(2);

          assertThrows(InterruptedIOException.class, this::sendDelta);

          assertEquals(List.of(received), follower.temporaryFiles());
        });
  }
}
