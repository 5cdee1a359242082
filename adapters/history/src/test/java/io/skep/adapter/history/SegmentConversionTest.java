package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.TurnQueue.Turn;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.Progress;
import io.skep.adapter.history.store.rows.EarlierRelease;
import io.skep.adapter.history.store.segment.Segment;
import io.skep.domain.engine.admin.history.EndedNoteCommand.AddEndedNote;
import io.skep.domain.engine.admin.history.EndedNoteCommand.EndedInstance;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.engine.admin.history.HistoryCommand;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.harness.Await;
import io.skep.harness.FileText;
import io.skep.port.out.SystemTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteCommitListener;
import org.sqlite.SQLiteConnection;

/// The rows of an earlier release become blocks and runs, wherever its broker is killed or loses
/// its power.
@Timeout(300)
@Tag("slow")
class SegmentConversionTest {
  private static final String SEGMENTS = "partition-1.segments";

  @TempDir private Path directory;
  private SegmentedFixture fixture;
  private Database killed;

  /// Directories with the files as a killed process leaves them.
  private final List<Path> images = new ArrayList<>();

  @BeforeEach
  void open() {
    fixture = new SegmentedFixture(directory, Duration.ofDays(36_500), Long.MAX_VALUE, false);
    killed = new Database(directory.resolve("killed/partition-1.db"));
  }

  @AfterEach
  void close() {
    killed.segments().reset();
    fixture.close();
  }

  private static HistorySettings settings(Path folder) {
    return new HistorySettings(true, folder, Duration.ofDays(36_500), 1_000);
  }

  /// Gives the killed broker two segments of rows, the second half moved, and rows of all kinds in
  /// its live file.
  ///
  /// @return the keys of the orders, of which the first three are in the first segment
  private List<Long> writeFilesOfEarlierRelease() throws Exception {
    var keys = new ArrayList<Long>();
    var cuts = new ArrayList<Long>();
    for (int i = 0; i < 9; i++) {
      keys.add(fixture.complete("text-" + i + "-" + "x".repeat(5_000)));
      if (i % 3 == 2) cuts.add(fixture.engine.nowMs());
      if (i % 3 > 0) continue;
      fixture.engine.create("root");
      fixture.engine.work("pay", "ship");
    }
    fixture.engine.create("review", "{\"id\":\"waiting\"}");
    fixture.settle();
    Database copy = EarlierRelease.copy(fixture.history().database(1), killed.file());
    EarlierRelease.closeSegment(copy, 5, cuts.get(0), Long.MAX_VALUE);
    EarlierRelease.closeSegment(copy, 7, cuts.get(1), keys.get(4));
    try (Connection file = killed.openForInspecting()) {
      Statements.execute(
          file, "INSERT INTO segment(number, beforeMs) VALUES(9, " + cuts.get(2) + ")");
      Statements.execute(file, "DELETE FROM progress WHERE id > 4");
      Statements.execute(file, "PRAGMA auto_vacuum = NONE");
      Statements.execute(file, "VACUUM");
    }
    return keys;
  }

  private LocalHistory open(Path folder) {
    return fixture.resumed(
        new LocalHistory(settings(folder), new SystemTime(), DescribedFiles.READER));
  }

  @Test
  void shouldAddANoteToAnInstanceThatIsNotConvertedYet() throws Exception {
    // given
    long key = writeFilesOfEarlierRelease().get(1);
    fixture.upgrade();

    // when
    fixture.engine.process(
        new AddEndedNote(new EndedInstance(key, 1, "<default>", "order"), "Refunded", "ada"));

    // then
    LocalHistory history = open(directory.resolve("killed"));
    try {
      Search notes = SegmentedFixture.all(Entity.NOTE);
      assertEquals(1, SegmentedFixture.search(history, fixture.position(), notes).hits().size());
      fixture.assertSameItems(history);
      fixture.settle(history);
      fixture.assertSameItems(history);
    } finally {
      history.stop();
    }
  }

  @Test
  void shouldLoseAndDoubleNothingAfterACrashOrAPowerCutAtEachStep() throws Exception {
    // given a log that deletes from a segment, and then upgrades
    long deleted = writeFilesOfEarlierRelease().get(1);
    var stages = new ArrayList<>(List.of(fixture.log.size()));
    fixture.inBatch(BatchType.DELETE_PROCESS_INSTANCE, deleted);
    stages.add(fixture.log.size());
    fixture.upgrade();
    fixture.complete("after the upgrade");
    stages.add(fixture.log.size());
    fixture.closeSegment();
    stages.add(fixture.log.size());

    // when
    convert(stages);
    List<Path> powerCuts = powerCuts();
    Path halfWritten = images.getFirst().resolve(SEGMENTS).resolve("1.unfinished");
    Files.writeString(halfWritten, "deleted");

    // then
    assertTrue(images.size() >= 22, images::toString);
    assertTrue(powerCuts.size() >= 10, powerCuts::toString);
    images.addAll(powerCuts);
    for (Path image : images) {
      LocalHistory restarted = open(image);
      try {
        fixture.assertSameItems(restarted);
        fixture.settle(restarted);
        fixture.assertSameItems(restarted);
        assertEquals(
            List.of(15L),
            SegmentedFixture.catalog(restarted.database(1)).stream()
                .map(Segment::instances)
                .toList(),
            image::toString);
      } finally {
        restarted.stop();
      }
    }
    assertFalse(Files.exists(halfWritten));
  }

  @Test
  void shouldDeleteExpireAndHandOverRowsBeforeTheClusterPacks() throws Exception {
    // given
    List<Long> keys = writeFilesOfEarlierRelease();

    // when
    fixture.inBatch(BatchType.DELETE_PROCESS_INSTANCE, keys.get(4));
    long endMs = (long) fixture.segmented.all(Entity.PROCESS_INSTANCE).getFirst().get("endDate");
    var cut = new Expiry.Cut(endMs + 1, List.of());
    fixture.engine.process(
        new HistoryCommand.ExpireHistory(
            new Expiry(cut, Expiry.Cut.NONE, Expiry.Cut.NONE, false, endMs, List.of())));
    LocalHistory history = open(killed.directory());

    // then the segment with the expired instance stays, and the one with the deleted instance does
    // not
    try {
      fixture.assertSameItems(history);
      List<String> segments = fixture.settle(history);
      fixture.assertSameItems(history);
      assertEquals(1, segments.size());
      var texts = new StringBuilder();
      for (String name : history.database(1).segments().names())
        texts.append(FileText.of(history.database(1).segments().path(name)));
      assertTrue(texts.toString().contains("text-3-"));
      assertFalse(texts.toString().contains("text-4-"));

      // and a removed partition hands over the rest
      try (var heir = new HistoryFixture(directory.resolve("heir"))) {
        var _ =
            new LocalRetention(settings(killed.directory()), history)
                .handOver(1, 1, 1 << 20, heir.engine::process);
        assertEquals(fixture.segmented.all(Entity.JOB), heir.all(Entity.JOB));
      }
    } finally {
      history.stop();
    }
  }

  @Test
  void shouldLogTheStartAndTheEndOfAConversion() throws Exception {
    // given
    writeFilesOfEarlierRelease();
    fixture.upgrade();
    fixture.complete("after the upgrade");
    var lines = new ArrayList<String>();

    // when
    try (var writer =
        new IndexWriter(
            1, killed, killed.openForWriting(), settings(directory), DescribedFiles.READER)) {
      writer.conversion().logTo(lines::add);
      for (Turn turn : fixture.log) writer.take(turn);
      writer.write(false);
      Await.within(Duration.ofMinutes(2))
          .every(5)
          .until("the last step", () -> !writer.tidy(() -> {}));
    }

    // then
    assertEquals(
        List.of(
            "Started converting the history of an earlier release in '%s', and in 2 segments with 9 instances"
                .formatted(killed),
            "Finished converting the history in '%s'".formatted(killed)),
        lines);
  }

  /// Runs the log on the earlier release's file, and takes an image just before each commit.
  ///
  /// @param stages after so many turns each, the writer finishes its background work
  private void convert(List<Integer> stages) throws Exception {
    Connection connection = killed.openForWriting();
    connection
        .unwrap(SQLiteConnection.class)
        .addCommitListener(
            new SQLiteCommitListener() {
              @Override
              public void onCommit() {
                takeImage();
              }

              @Override
              public void onRollback() {}
            });
    try (var writer =
        new IndexWriter(1, killed, connection, settings(directory), DescribedFiles.READER)) {
      for (int i = 1; i < stages.size(); i++) {
        for (Turn turn : fixture.log.subList(stages.get(i - 1), stages.get(i))) writer.take(turn);
        writer.write(false);
        writer.conversion().limitSteps(Duration.ZERO);
        Await.within(Duration.ofMinutes(2))
            .every(5)
            .until("the last step", () -> !writer.tidy(() -> {}));
      }
    }
  }

  /// The worst that a power cut leaves of each image: the live file has lost all transactions since
  /// its last sync, while the other files have been created and deleted.
  private List<Path> powerCuts() throws Exception {
    var cuts = new ArrayList<Path>();
    var firstBySyncs = new HashMap<Long, Path>();
    for (Path image : images) {
      Path synced = firstBySyncs.putIfAbsent(syncsOf(image), image);
      if (synced != null) cuts.add(copy(synced, image, "cut-" + cuts.size()));
    }
    return cuts;
  }

  /// Reads a copy, because opening a live file changes it.
  private long syncsOf(Path image) throws Exception {
    Path copy = copy(image, image, "read-" + image.getFileName());
    try (Connection file = new Database(copy.resolve("partition-1.db")).openForInspecting()) {
      return Progress.SYNCS.read(file);
    }
  }

  private void takeImage() {
    Path from = directory.resolve("killed");
    try {
      images.add(copy(from, from, "image-" + images.size()));
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Creates a directory with the live file of one directory, and the segments and runs of another.
  private Path copy(Path withLiveFile, Path withSegments, String name) throws IOException {
    Path image = directory.resolve(name);
    Files.createDirectories(image.resolve(SEGMENTS));
    for (String file : List.of("partition-1.db", "partition-1.db-wal"))
      Files.copy(withLiveFile.resolve(file), image.resolve(file));
    if (Files.exists(withSegments.resolve(SEGMENTS)))
      copyAll(withSegments.resolve(SEGMENTS), image.resolve(SEGMENTS));
    return image;
  }

  private static void copyAll(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.list(from)) {
      for (Path file : files.toList()) {
        try {
          Files.copy(file, to.resolve(file.getFileName()));
        } catch (NoSuchFileException _) {
          // The thread that writes a segment has deleted a temporary file.
        }
      }
    }
  }
}
