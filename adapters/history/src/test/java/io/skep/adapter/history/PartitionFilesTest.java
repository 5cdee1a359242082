package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.TurnQueue.Turn;
import io.skep.adapter.history.store.Database;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.EngineSurvey;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.admin.history.HistoryCommand;
import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.expression.ProcessReader.Document;
import io.skep.domain.protocol.PeerCall.CopyHistory;
import io.skep.domain.search.HistoryGap;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.harness.Await;
import io.skep.port.out.Reply;
import io.skep.port.out.SystemTime;
import io.skep.port.out.history.HistoryException;
import io.skep.port.out.history.HistoryFeed;
import io.skep.port.out.history.HistoryFeed.Stored;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Files that are copied, damaged, incomplete or cannot be written.
@Timeout(120)
@Tag("slow")
class PartitionFilesTest {
  private static final ModelBuilder ORDER =
      ModelBuilder.process("order").start("start").task("pay").end("end");
  private static final Search ALL =
      new Search(Entity.PROCESS_INSTANCE, Condition.ALWAYS, List.of(), Page.first(100), true);
  private static final int PIECE_BYTES = 100_000;

  @TempDir private Path directory;
  private final List<LocalHistory> others = new ArrayList<>();
  private HistoryFixture fixture;
  private EngineFixture engine;
  private Path file;

  @BeforeEach
  void open() {
    fixture = new HistoryFixture(directory.resolve("own"));
    file = directory.resolve("own/partition-1.db");
    engine = fixture.engine;
    engine.deploy(ORDER);
    engine.create("order");
    engine.work("pay");
    engine.create("order");
  }

  @AfterEach
  void close() {
    fixture.close();
    others.forEach(LocalHistory::stop);
  }

  private HistorySettings settings(String name) {
    return new HistorySettings(true, directory.resolve(name), Duration.ofDays(36_500), 1_000);
  }

  private LocalHistory other(String name) {
    others.add(new LocalHistory(settings(name), new SystemTime(), DescribedFiles.READER));
    return others.getLast();
  }

  private static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private static Hits found(LocalHistory history, long position) {
    history.resume(1, position, _ -> {});
    return await(history.search(1, position, ALL));
  }

  private List<String> names(String name) throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve(name))) {
      return files.map(each -> each.getFileName().toString()).sorted().toList();
    }
  }

  @Test
  void shouldGiveTwoReplicasTheirCopiesAtOnce() throws IOException {
    // given: a refused command has a position, and changes no row
    engine.cancel(4711);
    List<LocalHistory> receivers = List.of(other("a"), other("b"));
    for (LocalHistory each : receivers) assertEquals(Stored.NOTHING, await(each.inspect(1)));

    // when
    int bytes = PIECE_BYTES;
    for (long offset = 0; bytes > 0; offset += bytes) {
      for (int id = 0; id < 2; id++) {
        var wanted = new CopyHistory(1, id, offset);
        byte[] piece = await(fixture.history().give(wanted, fixture.position(), PIECE_BYTES));
        await(receivers.get(id).receive(1, offset, piece));
        bytes = piece.length;
      }
    }

    // then
    for (LocalHistory each : receivers) {
      assertEquals(fixture.position(), await(each.inspect(1)).position());
      assertEquals(fixture.search(ALL), found(each, fixture.position()));
    }
    assertEquals(List.of(), names("own").stream().filter(name -> name.contains("copy")).toList());
  }

  @Test
  void shouldKeepItsFileUntilACopyHasComeWhole() throws IOException {
    long position = await(fixture.history().inspect(1)).position();
    await(fixture.history().receive(1, 0, new byte[100]));

    assertThrows(
        CompletionException.class, () -> await(fixture.history().receive(1, 200, new byte[0])));

    assertEquals(position, await(fixture.history().inspect(1)).position());
    assertEquals(List.of("partition-1.db", "partition-1.segments"), names("own"));
  }

  @Test
  void shouldDeleteAPartialCopyThatACrashHasLeftWithoutADatabase() throws IOException {
    Files.createDirectories(directory.resolve("crashed"));
    Files.writeString(directory.resolve("crashed/partition-1.db.copy"), "personal data");

    assertEquals(Stored.NOTHING, await(other("crashed").inspect(1)));

    assertEquals(List.of(), names("crashed"));
  }

  @Test
  void shouldReportDeletedDataAsKeptWhileAnEarlierCopyIsBeingFetched() {
    // given
    LocalHistory history = fixture.history();
    long length = await(history.give(new CopyHistory(1, 7, 0), fixture.position(), 1 << 24)).length;
    String copy = "a copy of the history that another broker is fetching";
    assertFalse(history.keptDeleted(1, fixture.position()).contains(copy));

    // when
    engine.create("order");

    // then
    assertTrue(history.keptDeleted(1, fixture.position()).contains(copy));
    for (int piece = 1; piece > 0; length += piece)
      piece =
          await(history.give(new CopyHistory(1, 7, length), fixture.position(), PIECE_BYTES))
              .length;
    assertFalse(history.keptDeleted(1, fixture.position()).contains(copy));
  }

  @Test
  void shouldCopyExactlyWhatWasBeforeThePosition() throws IOException {
    // given
    long position = fixture.position();
    Hits before = fixture.search(ALL);

    // when
    try (HistoryFeed.Copy copy = fixture.history().copy(1)) {
      engine.cancel(4711);
      engine.create("order");
      assertEquals(3, fixture.search(ALL).total());
      copy.writeTo(directory.resolve("restored/partition-1.db"));
    }

    // then
    LocalHistory restored = other("restored");
    assertEquals(position, await(restored.inspect(1)).position());
    assertEquals(before, found(restored, position));
  }

  @Test
  void shouldMoveAsideWhatIsNoDatabase() throws IOException {
    await(fixture.history().inspect(1));
    Files.writeString(file, "no database ".repeat(1_000));

    assertEquals(0, await(fixture.history().inspect(1)).position());

    assertEquals(List.of("partition-1.db.damaged", "partition-1.segments"), names("own"));
    // The runs are of no use without that file.
    fixture.history().resume(1, 0, fixture.failures::add);
    assertTrue(fixture.history().secure(1, 0));
    Await.within(Duration.ofMinutes(1))
        .until("no run", () -> fixture.history().database(1).segments().names().isEmpty());
    assertFalse(names("own").contains("partition-1.segments.damaged"));
  }

  private void zeroRootOf(String table) throws Exception {
    await(fixture.history().inspect(1));
    long page;
    try (Connection connection = new Database(file).openForInspecting();
        Statement statement = connection.createStatement();
        ResultSet found =
            statement.executeQuery(
                "SELECT rootpage FROM sqlite_master WHERE name = '%s'".formatted(table))) {
      page = found.getLong(1);
    }
    try (var out = new RandomAccessFile(file.toFile(), "rw")) {
      out.seek((page - 1) * 16_384);
      out.write(new byte[16_384]);
    }
  }

  @Test
  void shouldDetectADamagedPageThatNoQueryReads() throws Exception {
    zeroRootOf("block_part");
    assertEquals(fixture.position(), await(fixture.history().inspect(1)).position());

    fixture.history().resume(1, fixture.position(), fixture.failures::add);

    assertTrue(fixture.failures.take().getMessage().contains(file.toString()));
    assertEquals(0, await(fixture.history().inspect(1)).position());
    assertTrue(names("own").contains("partition-1.db.damaged"));
  }

  @Test
  void shouldHaveASearchRepeatedThatMeetsDamage() throws Exception {
    // given: nothing is inspected, so no check runs
    engine.deploy(engine.file("a.form", new Document(ResourceKind.FORM, "entry", "")));
    fixture.all(Entity.FORM);
    zeroRootOf("form");
    fixture.restart();
    fixture.history().accept(1, fixture.position(), engine.nowMs(), List.of());

    // when
    var thrown = assertThrows(CompletionException.class, () -> fixture.all(Entity.FORM));

    // then
    var cause = assertInstanceOf(HistoryException.class, thrown.getCause());
    assertEquals(Reply.Reason.UNREACHABLE, cause.reason());
    assertEquals(1, fixture.failures.size());
    assertEquals(0, await(fixture.history().inspect(1)).position());
  }

  @Test
  void shouldNotCallSecuredWhatIsInAFileThatWasDeleted() throws Exception {
    assertTrue(fixture.history().secure(1, fixture.position()));
    Files.delete(file);

    assertFalse(fixture.history().secure(1, fixture.position()));

    assertTrue(fixture.failures.take().getMessage().contains("the file is gone"));
  }

  @Test
  void shouldKeepAGapWithItsTimesUntilAPurge() {
    // given
    long known = await(fixture.history().inspect(1)).position();
    long knownMs = engine.nowMs();
    engine.setClock(knownMs + 5_000);
    engine.work("pay");
    var gap = new HistoryGap(known, fixture.position(), knownMs, knownMs + 5_000);

    // when: a survey fails, and the next does not
    giveUp(
        _ -> {
          throw new IllegalStateException(new SQLException("it ends here"));
        });
    assertThrows(CompletionException.class, () -> await(fixture.history().whenSecured(1, known)));
    assertEquals(0, await(fixture.history().inspect(1)).position());
    giveUp(new EngineSurvey(engine.engine())::next);
    await(fixture.history().whenSecured(1, fixture.position()));

    // then
    assertEquals(List.of(gap), fixture.history().gaps(1));
    Stored stored = await(fixture.history().inspect(1));
    assertEquals(fixture.position(), stored.position());
    assertEquals(List.of(gap), stored.gaps());

    // and when
    fixture.history().resume(1, fixture.position(), _ -> {});
    engine.process(new PurgePartition(List.of()));

    // then
    assertEquals(List.of(), await(fixture.history().inspect(1)).gaps());
  }

  private void giveUp(HistoryFeed.Backfill survey) {
    long timeMs = engine.nowMs();
    fixture.history().resume(1, fixture.position(), _ -> {});
    fixture
        .history()
        .startAfter(
            1,
            fixture.position(),
            new HistoryFeed.Backfill() {
              @Override
              public boolean next(Consumer<Event> events) {
                return survey.next(events);
              }

              @Override
              public long timeMs() {
                return timeMs;
              }
            });
  }

  @Test
  void shouldDistinguishABusyWriterFromOneThatHangs() {
    // given: the writer of partition 2 computes, and that of partition 3 is blocked
    LocalHistory history = fixture.history();
    var released = new CompletableFuture<Boolean>();
    occupy(
        2,
        () -> {
          while (!released.isDone()) Thread.onSpinWait();
        });
    occupy(3, released::join);

    // when
    HistoryException busy;
    HistoryException hanging;
    try {
      CompletionStage<Stored> ofBusy = history.inspect(2);
      hanging = failureOf(history.inspect(3));
      busy = failureOf(ofBusy);
    } finally {
      released.complete(true);
    }

    // then
    assertTrue(busy.isBehind() && !busy.getMessage().contains("disk"), busy::getMessage);
    assertFalse(hanging.isBehind());
    assertTrue(
        hanging.getMessage().contains("the disk has accepted no writes"), hanging::getMessage);
    assertEquals(5, await(history.inspect(2)).position());
  }

  /// Makes the writer of a new partition run a task, and waits until it has begun.
  private void occupy(int partitionId, Runnable task) {
    var begun = new CompletableFuture<Boolean>();
    fixture.history().resume(partitionId, 5, _ -> {});
    fixture
        .history()
        .startAfter(
            partitionId,
            5,
            _ -> {
              begun.complete(true);
              task.run();
              return false;
            });
    begun.join();
  }

  private static HistoryException failureOf(CompletionStage<Stored> stage) {
    return assertInstanceOf(
        HistoryException.class,
        assertThrows(CompletionException.class, () -> await(stage)).getCause());
  }

  @Test
  void shouldSayThatTheDiskIsFull() throws Exception {
    // given
    var database = new Database(directory.resolve("full/partition-1.db"));
    try (Connection connection = database.openForWriting();
        Statement statement = connection.createStatement()) {
      var writer =
          new IndexWriter(1, database, connection, settings("full"), DescribedFiles.READER);
      statement.execute("PRAGMA max_page_count = 1");
      var turns = new ArrayList<Turn>();
      engine.onStep(
          step ->
              turns.add(
                  new Turn(
                      fixture.position(),
                      engine.nowMs(),
                      step.logicVersion(),
                      step.events(),
                      step.causes(),
                      null,
                      null)));
      engine.cancel(
          engine.create(
              "order", "{\"text\":\"%s\"}".formatted(new BigInteger(200_000, new Random(1)))));
      engine.process(new HistoryCommand.CloseHistorySegment(1));
      for (Turn turn : turns) writer.take(turn);

      // when
      var thrown = assertThrows(SQLException.class, () -> writer.write(false));

      // then
      assertTrue(thrown.getMessage().contains("disk is full"), thrown::getMessage);
    }
  }
}
