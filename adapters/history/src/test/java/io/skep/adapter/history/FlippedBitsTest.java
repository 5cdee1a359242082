package io.skep.adapter.history;

import static io.skep.adapter.history.SegmentedFixture.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.store.Database;
import io.skep.domain.Seeds;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.protocol.PeerCall.CopyHistory;
import io.skep.domain.view.Entity;
import io.skep.harness.Await;
import io.skep.harness.BitFlips;
import io.skep.port.out.history.HistoryFeed.Stored;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A bit flips in a file of the history after the file was read. It reaches no other file, and a
/// scan finds it.
@Timeout(600)
class FlippedBitsTest {
  private static final String IBAN = "DE00001100XYZ";

  @TempDir private Path directory;
  private SegmentedFixture fixture;
  private LocalHistory history;
  private Database database;
  private long ended;
  private long running;
  private final List<Long> waiting = new ArrayList<>();

  enum Kind {
    RUN,
    SEGMENT,
    LIVE_FILE
  }

  /// Has instances in a segment, in a block of the live file and in a run, and has read them all.
  private void fill() throws Exception {
    close();
    fixture = new SegmentedFixture(Files.createTempDirectory(directory, "history"));
    history = fixture.history();
    database = history.database(1);
    for (int i = 0; i < 5; i++) fixture.complete("old " + i);
    fixture.closeSegment();
    ended = fixture.complete("recent");
    fixture.review("reviewed");
    fixture.pack();
    running = fixture.engine.create("order", "{\"text\":\"%s\"}".formatted(IBAN));
    fixture.engine.create("order", "{\"text\":\"%s\"}".formatted("long ".repeat(200)));
    waiting.clear();
    for (int i = 0; i < 30; i++)
      waiting.add(fixture.engine.create("root", "{\"text\":%s}".formatted(textOf(i))));
    fixture.settle();
    // Closing moves the write-ahead log into the live file.
    reopen();
    fixture.assertSameItems(history);
  }

  private static String textOf(int waitingIndex) {
    return "\"waits " + waitingIndex + "\"";
  }

  /// The index of a waiting instance that is in one file with the next. Where a file ends depends
  /// on the timing of the writer.
  private int firstOfTwoInOneRun() throws Exception {
    for (Path file : files(Kind.RUN)) {
      String content = Files.readString(file, StandardCharsets.ISO_8859_1);
      for (int i = 0; i + 1 < waiting.size(); i++)
        if (content.contains(textOf(i)) && content.contains(textOf(i + 1))) return i;
    }
    throw new AssertionError("Expected a run with two instances");
  }

  private void reopen() {
    fixture.resumed(history, fixture.segmented.failures::add);
  }

  @AfterEach
  void close() {
    if (fixture != null) fixture.close();
  }

  private List<Path> files(Kind kind) throws Exception {
    var runs = SegmentedFixture.runs(database);
    return kind == Kind.LIVE_FILE
        ? List.of(database.file())
        : database.segments().names().stream()
            .filter(name -> runs.contains(name) == (kind == Kind.RUN))
            .map(database.segments()::path)
            .toList();
  }

  /// Flips a bit in each occurrence of a text.
  private void damage(Kind kind, String text) throws Exception {
    int count = 0;
    for (Path file : files(kind)) count += BitFlips.inText(file, text);
    assertTrue(count > 0, text);
  }

  private void awaitFailure() {
    Await.within(Duration.ofMinutes(1))
        .until(
            "the history to fail",
            () -> !history.secure(1, fixture.position()) || !fixture.segmented.failures.isEmpty());
  }

  private void fetchFromOtherReplica() {
    Stored own = await(history.inspect(1));
    byte[] piece = {0};
    for (long offset = 0; piece.length > 0; offset += piece.length) {
      var wanted = new CopyHistory(1, 1, offset, own.segments(), own.lostSegments());
      piece = await(fixture.single.give(wanted, fixture.position(), 100_000));
      await(history.receive(1, offset, piece));
    }
    reopen();
  }

  @Test
  void shouldNotAnswerWithADamagedValueOfARun() throws Exception {
    fill();

    damage(Kind.RUN, IBAN);

    assertThrows(CompletionException.class, () -> fixture.segmented.all(Entity.VARIABLE));
    assertEquals(1, await(history.inspect(1)).lostSegments().size());
  }

  @Test
  void shouldNotMergeADamagedRun() throws Exception {
    // given
    fill();
    int first = firstOfTwoInOneRun();
    damage(Kind.RUN, textOf(first));

    // when: the deletion of another instance has the run rewritten
    long other = waiting.get(first + 1);
    fixture.inBatch(BatchType.CANCEL_PROCESS_INSTANCE, other);
    fixture.inBatch(BatchType.DELETE_PROCESS_INSTANCE, other);

    // then
    awaitFailure();
    fetchFromOtherReplica();
    fixture.assertSameItems(history);
  }

  @Test
  void shouldNotPackADamagedInstance() throws Exception {
    // given
    fill();
    damage(Kind.RUN, IBAN);

    // when
    fixture.inBatch(BatchType.CANCEL_PROCESS_INSTANCE, running);
    fixture.pack();

    // then
    assertFalse(history.secure(1, fixture.position()));
  }

  @Test
  void shouldNotBackUpADamagedLiveFile() throws Exception {
    fill();
    damage(Kind.LIVE_FILE, "approve");

    assertThrows(IOException.class, () -> history.copy(1).writeTo(directory.resolve("copy.db")));

    assertEquals(0, await(history.inspect(1)).position());
  }

  @Test
  void shouldNotSendADamagedLiveFileToAReplica() throws Exception {
    fill();
    damage(Kind.LIVE_FILE, "approve");
    var wanted = new CopyHistory(1, 1, 0, List.of(), List.of());

    assertThrows(
        CompletionException.class, () -> await(history.give(wanted, fixture.position(), 100_000)));
  }

  @Test
  void shouldNotWriteASegmentFromADamagedLiveFile() throws Exception {
    // given
    fill();
    List<Path> before = files(Kind.SEGMENT);
    damage(Kind.LIVE_FILE, "approve");

    // when
    fixture.closeSegment();

    // then
    awaitFailure();
    assertEquals(before, files(Kind.SEGMENT));
  }

  @Test
  void shouldNotOpenALiveFileThatWasDamagedWhileItWasClosed() throws Exception {
    fill();
    await(history.inspect(1));

    damage(Kind.LIVE_FILE, "approve");

    assertEquals(0, await(history.inspect(1)).position());
    assertTrue(database.damaged().exists());
  }

  @Test
  void shouldFindNoDamageAfterAllKindsOfChanges() throws Exception {
    // given
    fill();
    fixture.inBatch(BatchType.DELETE_PROCESS_INSTANCE, ended);
    fixture.closeSegment();
    fixture.settle();

    // when
    history.scan(_ -> {});

    // then
    assertEquals(List.of(), List.copyOf(fixture.segmented.failures));
    reopen();
    fixture.assertSameItems(history);
  }

  /// A flip in the live file may hit free space, and then changes nothing.
  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void shouldFindAndRepairAnyFlippedBit(Kind kind) {
    Seeds.of(
        Integer.getInteger("tries", 12),
        random -> {
          // given
          fill();
          boolean isStopped = random.nextBoolean();
          List<Path> files = files(kind);
          if (isStopped) await(history.inspect(1));
          BitFlips.inUsedByte(files.get(random.nextInt(files.size())), random);

          // when
          boolean isFound = isStopped && !opens();
          // SQLite reads the other files, and they are not verified by each search.
          if (!isFound && kind == Kind.RUN) assertRightOrRefused();
          if (!isFound) history.scan(_ -> {});
          isFound |= !fixture.segmented.failures.isEmpty();

          // then
          assertTrue(isFound || kind == Kind.LIVE_FILE);
          if (isFound) fetchFromOtherReplica();
          fixture.assertSameItems(history);
        });
  }

  private boolean opens() {
    Stored stored = await(history.inspect(1));
    if (stored.position() == 0 || !stored.lostSegments().isEmpty()) return false;
    history.resume(1, stored.position(), fixture.segmented.failures::add);
    history.accept(1, fixture.position(), fixture.engine.nowMs(), List.of());
    return history.secure(1, fixture.position());
  }

  private void assertRightOrRefused() {
    try {
      fixture.assertSameItems(history);
    } catch (CompletionException _) {
      assertFalse(history.secure(1, fixture.position()));
    }
  }
}
