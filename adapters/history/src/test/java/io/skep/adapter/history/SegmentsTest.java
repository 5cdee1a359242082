package io.skep.adapter.history;

import static io.skep.adapter.history.SegmentedFixture.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.search.Searcher;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.copy.RowTransfer;
import io.skep.adapter.history.store.segment.Segment;
import io.skep.domain.engine.admin.erasure.ErasureCommand;
import io.skep.domain.engine.admin.history.HistoryCommand;
import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.protocol.PeerCall.CopyHistory;
import io.skep.domain.search.HistoryGap;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.harness.Await;
import io.skep.harness.FileText;
import io.skep.port.out.SystemTime;
import io.skep.port.out.history.HistoryException;
import io.skep.port.out.history.HistoryFeed;
import io.skep.port.out.history.HistoryFeed.Stored;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// How segments are closed, replaced, dropped, copied and recovered.
@Timeout(300)
@Tag("slow")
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

  /// Two segments of four instances each, in two blocks , whose texts are `text-0-` to `text-7-`.
  private List<Long> fill(Duration keepFor, long keepInstances) {
    fixture = new SegmentedFixture(directory, keepFor, keepInstances);
    var keys = new ArrayList<Long>();
    for (int i = 0; i < 8; i++) {
      keys.add(fixture.complete("text-" + i + "-"));
      if (i % 4 == 1) fixture.pack();
      if (i % 4 == 3) fixture.closeSegment();
    }
    return keys;
  }

  private HistorySettings settings(String name) {
    return new HistorySettings(true, directory.resolve(name), LONG, 1_000);
  }

  private LocalHistory other(String name) {
    others.add(new LocalHistory(settings(name), new SystemTime(), DescribedFiles.READER));
    return others.getLast();
  }

  private Path file(String replica, String segment) {
    return directory.resolve(replica).resolve("partition-1.segments").resolve(segment);
  }

  private boolean filesHave(String text) throws IOException {
    try (Stream<Path> files = Files.walk(directory.resolve("own"))) {
      for (Path file : files.filter(Files::isRegularFile).toList())
        if (FileText.of(file).contains(text)) return true;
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
    assertEquals(after, fixture.settle(fixture.resumed(other("late"))));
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
    assertEquals(2, Math.round((double) (whole - lagging) / segmentBytes));
    assertTrue(withoutLiveFile <= lagging);
    fixture.assertSameItems(fixture.resumed(replica));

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
    fixture.assertSameItems(fixture.resumed(replica));
    assertTrue(replica.keptDeleted(1, 0).getFirst().startsWith("damaged history segments"));
  }

  @Test
  void shouldNotPassOnADamagedSegmentAndRecordAGapIfItIsGivenUp() throws Exception {
    // given
    fill(LONG, 1_000);
    String name =
        fixture.settle().stream().min(Comparator.comparingInt(String::length)).orElseThrow();
    damage(name);

    // when
    assertThrows(CompletionException.class, () -> fetch(other("replica")));
    assertEquals(List.of(name), await(fixture.history().inspect(1)).lostSegments());
    await(fixture.history().abandonLostSegments(1));

    // then
    fixture.resumed(fixture.history());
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
              () ->
                  !names.containsAll(
                      SegmentedFixture.catalog(fixture.history().database(1)).stream()
                          .map(Segment::file)
                          .toList()));
      assertEquals(
          List.of("the history's file"), fixture.history().keptDeleted(1, fixture.position()));
      copy.writeTo(directory.resolve("restored/partition-1.db"));
    }

    // then
    LocalHistory restored = other("restored");
    assertTrue(await(restored.inspect(1)).segments().containsAll(names));
    fixture.assertSameItems(fixture.resumed(restored));
    assertEquals(fixture.settle(), fixture.settle(restored));
  }

  @Test
  void shouldMoveSegmentsAsideWhoseLiveFileIsLost() throws Exception {
    fill(LONG, 1_000);
    List<String> names = fixture.settle();
    await(fixture.history().inspect(1));
    fixture.history().database(1).delete();

    fixture.assertSameItems(fixture.resumed(fixture.history()));

    for (String name : names)
      assertTrue(Files.exists(fixture.history().database(1).segments().aside().resolve(name)));
  }

  @Test
  void shouldReportTheSegmentsOfADisabledHistoryWithoutItsLiveFile() throws Exception {
    Path segments = Files.createDirectories(directory.resolve("off/partition-1.segments"));
    var disabled = new HistorySettings(false, directory.resolve("off"), LONG, 1_000);
    others.add(new LocalHistory(disabled, new SystemTime(), DescribedFiles.READER));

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
    List<Entity> moving =
        Stream.of(Entity.values()).filter(entity -> Table.of(entity).isOfFamilies()).toList();
    var before = moving.stream().map(fixture.segmented::all).toList();

    try (var heir = new SegmentedFixture(directory.resolve("heir"), LONG, Long.MAX_VALUE)) {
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
  void shouldKeepAnAdoptedRootWithItsCalledInstanceThoughSegmentsCloseInBetween() throws Exception {
    // given
    fixture = new SegmentedFixture(directory, LONG, Long.MAX_VALUE);
    fixture.engine.create("root");
    fixture.engine.work("pay");
    fixture.engine.pass(Duration.ofHours(1));
    fixture.engine.work("ship");
    var before = fixture.segmented.all(Entity.PROCESS_INSTANCE);
    var parcels = new ArrayList<HistoryCommand.AdoptHistory>();
    fixture.segmented.handOver(600, parcels::add);

    try (var heir = new SegmentedFixture(directory.resolve("heir"), Duration.ofHours(2), 1_000)) {
      heir.engine.pass(Duration.ofMinutes(150));

      // when each row has its own parcel
      for (HistoryCommand.AdoptHistory parcel : parcels) {
        heir.engine.process(parcel);
        if (RowTransfer.read(parcel.rows()).items().stream()
            .noneMatch(item -> item.table().equals("process_instance"))) continue;
        heir.closeSegment();
        heir.settle();
      }

      // then the called instance expires no earlier than its root
      heir.expire();
      assertEquals(before, heir.segmented.all(Entity.PROCESS_INSTANCE));
      heir.closeSegment();
      heir.settle();
      List<Segment> all = SegmentedFixture.catalog(heir.history().database(1));
      assertEquals(List.of(2L), all.stream().map(Segment::instances).toList());
      // A parcel of a former leader may arrive late. This history has the items in runs.
      for (HistoryCommand.AdoptHistory parcel : parcels) {
        heir.engine.process(parcel);
        var instances = SegmentedFixture.all(Entity.PROCESS_INSTANCE);
        assertEquals(
            heir.segmented.search(instances),
            SegmentedFixture.search(heir.single, heir.position(), instances));
      }
    }
  }

  @Test
  void shouldShowASearchTheInstancesThatExpireWhileItRuns() throws Exception {
    // given a segment with a mask
    fill(LONG, 7);
    fixture.settle();
    fixture.expire();
    Database database = fixture.history().database(1);
    List<Search> searches =
        Stream.of(Entity.PROCESS_INSTANCE, Entity.JOB).map(SegmentedFixture::all).toList();
    List<Hits> before = searches.stream().map(fixture.segmented::search).toList();

    try (var _ = database.segments().hold();
        Connection connection = database.openForReading()) {
      var running = new Searcher(connection, database);
      running.atOnce(
          () -> {
            assertEquals(before.getFirst(), running.search(searches.getFirst()));

            // when a later search uses the same connections to the segment
            fixture.complete("later");
            fixture.expire();
            fixture.assertSameItems(fixture.history());

            // then
            for (int i = 0; i < searches.size(); i++)
              assertEquals(before.get(i), running.search(searches.get(i)));
            return this;
          });
    }
    fixture.assertSameItems(fixture.history());
  }

  @Test
  void shouldReportAMissingSegmentThatABackupMeets() throws Exception {
    // given
    fill(LONG, 1_000);
    String name = fixture.settle().getFirst();
    Files.delete(file("own", name));

    // when
    try (HistoryFeed.Copy copy = fixture.history().copy(1)) {
      assertThrows(IOException.class, () -> copy.writeTo(directory.resolve("b/partition-1.db")));
    }

    // then
    assertTrue(fixture.segmented.failures.take().getMessage().contains(name));
    assertEquals(List.of(name), await(fixture.history().inspect(1)).lostSegments());
  }

  @Test
  void shouldReportAllDamagedSegmentsWhenAskedToVerifyThem() throws Exception {
    // given
    fill(LONG, 1_000);
    List<String> names = fixture.settle();
    fixture.history().verifySegments(1);
    assertEquals(List.of(), List.copyOf(fixture.segmented.failures));
    for (String name : names) damage(name);

    // when
    fixture.history().verifySegments(1);

    // then
    assertTrue(fixture.segmented.failures.take().getMessage().contains("damaged"));
    assertEquals(Set.copyOf(names), Set.copyOf(await(fixture.history().inspect(1)).lostSegments()));
  }

  private void damage(String segment) throws IOException {
    byte[] bytes = Files.readAllBytes(file("own", segment));
    bytes[bytes.length - 1] ^= 1;
    Files.write(file("own", segment), bytes);
  }
}
