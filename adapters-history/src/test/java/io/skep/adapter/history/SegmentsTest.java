package io.skep.adapter.history;

import static io.skep.adapter.history.SegmentedFixture.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.TurnQueue.Turn;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.Segment;
import io.skep.domain.engine.admin.erasure.ErasureCommand;
import io.skep.domain.engine.admin.history.HistoryCommand;
import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.protocol.PeerCall.CopyHistory;
import io.skep.domain.search.HistoryGap;
import io.skep.domain.view.Entity;
import io.skep.harness.Await;
import io.skep.port.out.SystemTime;
import io.skep.port.out.history.HistoryException;
import io.skep.port.out.history.HistoryFeed;
import io.skep.port.out.history.HistoryFeed.Stored;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// How segments are closed, replaced, dropped, copied and recovered.
@Timeout(300)
class SegmentsTest {
  private static final Duration LONG = Duration.ofDays(36_500);

  @TempDir private Path directory;
  private SegmentedFixture fixture;
  private final List<LocalHistory> others = new ArrayList<>();
  private long copyId;

  @AfterEach
  void close() {
    if (fixture != null) fixture.close();
    others.forEach(LocalHistory::stop);
  }

  /// Two segments of four instances each, whose texts are `text-0-` to `text-7-`.
  private List<Long> fill(Duration keepFor, long keepInstances) {
    fixture = new SegmentedFixture(directory, keepFor, keepInstances);
    var keys = new ArrayList<Long>();
    for (int i = 0; i < 8; i++) {
      keys.add(fixture.complete("text-" + i + "-"));
      if (i % 4 == 3) fixture.closeSegment();
    }
    return keys;
  }

  private HistorySettings settings(String name) {
    return new HistorySettings(true, directory.resolve(name), LONG, 1_000);
  }

  private LocalHistory other(String name) {
    others.add(new LocalHistory(settings(name), new SystemTime()));
    return others.getLast();
  }

  private LocalHistory resumed(LocalHistory history) {
    Stored stored = await(history.inspect(1));
    assertEquals(List.of(), stored.lostSegments());
    history.resume(1, stored.position(), _ -> {});
    for (Turn turn : fixture.log)
      if (turn.position() > stored.position())
        history.accept(1, turn.position(), turn.timeMs(), turn.events());
    return history;
  }

  private Path file(String replica, String segment) {
    return directory.resolve(replica).resolve("partition-1.segments").resolve(segment);
  }

  private boolean filesHave(String text) throws IOException {
    try (Stream<Path> files = Files.walk(directory.resolve("own"))) {
      for (Path file : files.filter(Files::isRegularFile).toList())
        if (Files.readString(file, ISO_8859_1).contains(text)) return true;
    }
    return false;
  }

  /// Copies the fixture's history, and returns how many bytes that took.
  private long fetch(LocalHistory receiver) {
    Stored own = await(receiver.inspect(1));
    copyId++;
    for (long offset = 0; ; ) {
      var wanted = new CopyHistory(1, copyId, offset, own.segments(), own.lostSegments());
      byte[] piece = await(fixture.history().give(wanted, fixture.position(), 100_000));
      await(receiver.receive(1, offset, piece));
      if (piece.length == 0) return offset;
      offset += piece.length;
    }
  }

  @Test
  void shouldReplaceOnlyTheSegmentOfADeletedInstanceAndAgreeWithAReplica() throws Exception {
    // given
    List<Long> keys = fill(LONG, 1_000);
    List<String> before = fixture.settle();
    assertTrue(filesHave("text-5-"));

    // when
    fixture.inBatch(BatchType.DELETE_PROCESS_INSTANCE, keys.get(5));

    // then
    List<String> after = fixture.settle();
    assertEquals(1, after.stream().filter(before::contains).count());
    assertEquals(2, after.size());
    assertFalse(filesHave("text-5-"));
    fixture.assertSameItems(fixture.history());
    // This one sees the deletion before it writes its files.
    assertEquals(after, fixture.settle(resumed(other("late"))));
  }

  @Test
  void shouldHideExpiredInstancesUntilTheirSegmentIsDroppedOrErased() throws Exception {
    // given
    fill(LONG, 3);
    List<String> before = fixture.settle();

    // when
    fixture.expire();

    // then
    List<String> after = fixture.settle();
    assertEquals(3, fixture.segmented.all(Entity.PROCESS_INSTANCE).size());
    assertEquals(1, after.size());
    assertTrue(before.containsAll(after));
    assertFalse(filesHave("text-3-"));
    assertTrue(filesHave("text-4-"));

    // and when
    fixture.engine.process(new ErasureCommand.ScrubFiles());

    // then
    fixture.settle();
    assertFalse(filesHave("text-4-"));
    fixture.assertSameItems(fixture.history());

    // and when no further instance expires for a day
    fixture.complete("last");
    fixture.expire();
    fixture.settle();
    assertTrue(filesHave("text-5-"));
    fixture.engine.pass(Duration.ofDays(1));
    fixture.segmented.expire();

    // then
    fixture.settle();
    assertFalse(filesHave("text-5-"));

    // and when
    fixture.engine.process(new PurgePartition(List.of()));

    // then
    assertEquals(List.of(), fixture.settle());
    assertFalse(filesHave("text-"));
  }

  @Test
  void shouldContinueAfterACrashAtEachStep() throws Exception {
    // given
    fixture = new SegmentedFixture(directory);
    long deleted = fixture.complete("deleted");
    for (int i = 0; i < 2; i++) fixture.complete("kept");
    fixture.closeSegment();
    int closed = fixture.log.size();
    fixture.inBatch(BatchType.DELETE_PROCESS_INSTANCE, deleted);
    List<String> expected = fixture.settle();

    // when the files are copied as a killed process leaves them
    var images = new ArrayList<String>();
    var database = new Database(directory.resolve("killed/partition-1.db"));
    try (var writer = new IndexWriter(1, database, database.openForWriting(), settings("killed"))) {
      for (List<Turn> turns :
          List.of(
              fixture.log.subList(0, closed), fixture.log.subList(closed, fixture.log.size()))) {
        for (Turn turn : turns) writer.take(turn);
        writer.write(false);
        var seen = new HashSet<List<Segment>>();
        Await.within(Duration.ofMinutes(2))
            .every(5)
            .until(
                "the last step",
                () -> {
                  if (seen.add(SegmentedFixture.catalog(database)))
                    images.add(image("image-" + images.size()));
                  return !writer.tidy();
                });
      }
    }
    // A file that has its name and is not in the catalog yet, and one that is half written.
    Files.createDirectories(file(images.getFirst(), ""));
    Files.copy(file("own", expected.getFirst()), file(images.getFirst(), expected.getFirst()));
    Files.writeString(file(images.getFirst(), "1.unfinished"), "deleted");

    // then
    assertTrue(images.size() >= 4, images::toString);
    for (String image : images) {
      LocalHistory restarted = resumed(other(image));
      fixture.assertSameItems(restarted);
      assertEquals(expected, fixture.settle(restarted), image);
      fixture.assertSameItems(restarted);
      assertFalse(Files.exists(file(image, "1.unfinished")));
    }
  }

  private String image(String name) throws IOException {
    Files.createDirectories(file(name, ""));
    for (String each : List.of("partition-1.db", "partition-1.db-wal"))
      Files.copy(directory.resolve("killed").resolve(each), directory.resolve(name).resolve(each));
    for (String each : new Database(directory.resolve("killed/partition-1.db")).segments().names())
      Files.copy(file("killed", each), file(name, each));
    return name;
  }

  @Test
  void shouldSendAReplicaOnlyWhatItLacks() throws Exception {
    // given
    fill(LONG, 1_000);
    List<String> names = fixture.settle();
    long segmentBytes = Files.size(file("own", names.getFirst()));
    LocalHistory replica = other("replica");

    // when it has nothing, then lags, then has lost its live file
    long whole = fetch(replica);
    fixture.complete("later");
    long lagging = fetch(replica);
    Files.delete(directory.resolve("replica/partition-1.db"));
    long withoutLiveFile = fetch(replica);

    // then
    assertEquals(2, (whole - lagging) / segmentBytes);
    assertEquals(lagging, withoutLiveFile);
    fixture.assertSameItems(resumed(replica));

    // and when a search meets a damaged segment
    await(replica.inspect(1));
    Files.write(file("replica", names.getFirst()), new byte[(int) segmentBytes]);
    var failures = new LinkedBlockingQueue<HistoryException>();
    replica.resume(1, fixture.position(), failures::add);
    assertThrows(CompletionException.class, () -> fixture.assertSameItems(replica));

    // then
    assertTrue(failures.take().getMessage().contains(names.getFirst()));
    assertEquals(List.of(names.getFirst()), await(replica.inspect(1)).lostSegments());
    assertTrue(fetch(replica) < segmentBytes + 100, "the segment and two headers");
    fixture.assertSameItems(resumed(replica));
    assertTrue(replica.keptDeleted(1, 0).getFirst().startsWith("damaged history segments"));
  }

  @Test
  void shouldNotPassOnADamagedSegmentAndRecordAGapIfItIsGivenUp() throws Exception {
    // given
    fill(LONG, 1_000);
    String name =
        fixture.settle().stream().min(Comparator.comparingInt(String::length)).orElseThrow();
    byte[] bytes = Files.readAllBytes(file("own", name));
    bytes[bytes.length - 1] ^= 1;
    Files.write(file("own", name), bytes);

    // when
    assertThrows(CompletionException.class, () -> fetch(other("replica")));
    assertEquals(List.of(name), await(fixture.history().inspect(1)).lostSegments());
    await(fixture.history().abandonLostSegments(1));

    // then
    resumed(fixture.history());
    assertEquals(4, fixture.segmented.all(Entity.PROCESS_INSTANCE).size());
    HistoryGap gap = fixture.history().gaps(1).getFirst();
    assertEquals(3_000, gap.toMs() - gap.fromMs());
  }

  @Test
  void shouldKeepTheSegmentsOfABackupThoughTheyAreReplacedMeanwhile() throws Exception {
    // given
    List<Long> keys = fill(LONG, 1_000);
    List<String> names = fixture.settle();

    // when
    try (HistoryFeed.Copy copy = fixture.history().copy(1)) {
      fixture.inBatch(BatchType.DELETE_PROCESS_INSTANCE, keys.getFirst());
      Await.within(Duration.ofMinutes(2))
          .until(
              "the replacement",
              () -> fixture.history().database(1).segments().names().size() == 3);
      assertEquals(
          List.of("the history's file"), fixture.history().keptDeleted(1, fixture.position()));
      copy.writeTo(directory.resolve("restored/partition-1.db"));
    }

    // then
    LocalHistory restored = other("restored");
    assertEquals(names, await(restored.inspect(1)).segments());
    fixture.assertSameItems(resumed(restored));
    assertEquals(fixture.settle(), fixture.settle(restored));
  }

  @Test
  void shouldMoveSegmentsAsideWhoseLiveFileIsLost() throws Exception {
    fill(LONG, 1_000);
    List<String> names = fixture.settle();
    await(fixture.history().inspect(1));
    fixture.history().database(1).delete();

    fixture.assertSameItems(resumed(fixture.history()));

    for (String name : names)
      assertTrue(Files.exists(fixture.history().database(1).segments().aside().resolve(name)));
  }

  @Test
  void shouldReportTheSegmentsOfADisabledHistoryWithoutItsLiveFile() throws Exception {
    Path segments = Files.createDirectories(directory.resolve("off/partition-1.segments"));
    var disabled = new HistorySettings(false, directory.resolve("off"), LONG, 1_000);
    others.add(new LocalHistory(disabled, new SystemTime()));

    assertEquals(
        List.of("the disabled history: delete '%s'".formatted(segments)),
        others.getLast().keptDeleted(1, 0));
  }

  @Test
  void shouldHandOverSegmentsToAnHeirThatClosesItsOwnMeanwhile() throws Exception {
    // given
    fill(LONG, 1_000);
    fixture.engine.create("root");
    fixture.engine.work("pay", "ship");
    fixture.closeSegment();
    fixture.complete("live");
    fixture.settle();
    List<Entity> moving = Stream.of(Entity.values()).filter(Segment::holds).toList();
    var before = moving.stream().map(fixture.segmented::all).toList();

    try (var heir = new SegmentedFixture(directory.resolve("heir"))) {
      heir.engine.pass(Duration.ofDays(1));

      // when each parcel comes again after its rows have gone into a segment
      fixture.segmented.handOver(
          1 << 20,
          rows -> {
            heir.engine.process(rows);
            heir.closeSegment();
            heir.settle();
            heir.engine.process(rows);
          });

      // then
      assertEquals(before, moving.stream().map(heir.segmented::all).toList());
      assertEquals(List.of(), fixture.settle());
    }
  }

  @Test
  void shouldConvertAFileIntoSegmentsOfTheConfiguredSize() throws Exception {
    // given
    fixture = new SegmentedFixture(directory);
    for (int i = 0; i < 25; i++) fixture.complete("x".repeat(20_000));
    fixture.settle();
    HistorySettings own = settings("own");
    var small =
        new HistorySettings(
            true, own.directory(), LONG, 1_000, SizeLimit.NONE, null, own.audit(), 200_000);

    // when
    for (long cut;
        (cut = await(new LocalRetention(small, fixture.history()).due(1, 0, 0)).segmentBeforeMs())
            != 0; ) {
      fixture.engine.process(new HistoryCommand.CloseHistorySegment(cut));
      fixture.settle();
    }

    // then
    List<Segment> all = SegmentedFixture.catalog(fixture.history().database(1));
    assertEquals(List.of(10L, 10L), all.stream().map(Segment::instances).toList());
    fixture.assertSameItems(fixture.history());
  }
}
