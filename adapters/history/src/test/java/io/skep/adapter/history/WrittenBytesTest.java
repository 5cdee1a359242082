package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.skep.adapter.history.TurnQueue.Turn;
import io.skep.adapter.history.search.Searcher;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.copy.DatabaseSnapshot;
import io.skep.adapter.history.store.segment.SegmentFiles;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.FakeResources;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobEvent.JobCreated;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.value.JobState;
import io.skep.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Counts what the history gives to the operating system, which Linux counts for each thread.
@Timeout(300)
class WrittenBytesTest {
  private static final Path COUNTERS = Path.of("/proc/thread-self/io");
  private static final int STEPS = 2_000;
  private static final int STEPS_PER_WRITE = 20;

  @TempDir private Path directory;

  private final SplittableRandom random = new SplittableRandom(1);
  private final FakeResources resources = new FakeResources();
  private final Engine engine = new Engine(1, 1, resources, true);
  private final List<Long> jobs = new ArrayList<>();
  private final Set<String> counted = new HashSet<>();
  private Database database;
  private IndexWriter writer;
  private long nowMs = EngineFixture.START_MS;
  private long mergedBytes;

  @BeforeEach
  void open() throws Exception {
    assumeTrue(Files.isReadable(COUNTERS));
    database = new Database(directory.resolve("partition-1.db"));
    var settings = new HistorySettings(true, directory, Duration.ofDays(1), Long.MAX_VALUE);
    writer =
        new IndexWriter(1, database, database.openForWriting(), settings, DescribedFiles.READER);
    ProcessModel model =
        ModelBuilder.process("order")
            .start("start")
            .exclusive("again")
            .task("work")
            .to("again")
            .build();
    process(
        new DeployResources(List.of(resources.file("order.bpmn", model)), EngineFixture.TENANT));
  }

  @AfterEach
  void close() throws Exception {
    if (writer == null) return;
    writer.close();
    database.segments().reset();
  }

  /// The bytes that this thread has written, and those of the merges on another thread.
  private long written() throws IOException {
    return mergedBytes
        + Long.parseLong(Files.readString(COUNTERS).replaceAll("(?s).*wchar: (\\d+).*", "$1"));
  }

  private void process(Command command) throws Exception {
    Outcome outcome = engine.process(command, ++nowMs, 1, 1);
    for (Event event : outcome.events()) if (event instanceof JobCreated) jobs.add(event.key());
    writer.take(
        new Turn(
            engine.position(),
            nowMs,
            Engine.LOGIC_VERSION,
            List.copyOf(outcome.events()),
            List.copyOf(outcome.causes()),
            null,
            null));
  }

  /// Writes, and waits for the merges that follow.
  private void write() throws Exception {
    writer.write(false);
    counted.addAll(database.segments().names());
    Await.within(Duration.ofMinutes(2))
        .every(1)
        .until(
            "the merges",
            () -> {
              boolean isMore = writer.tidy(() -> {}) || writer.isMerging();
              for (String name : database.segments().names())
                if (counted.add(name)) mergedBytes += Files.size(database.segments().path(name));
              return !isMore;
            });
  }

  /// Starts orders with 4 KB that do not compress well.
  private void fillTo(int waiting) throws Exception {
    var noise = new byte[2_000];
    while (jobs.size() < waiting) {
      random.nextBytes(noise);
      process(
          EngineFixture.createCommand(
              "order", "{\"items\":\"%s\"}".formatted(HexFormat.of().formatHex(noise))));
      if (jobs.size() % 100 == 0) write();
    }
  }

  private void step() throws Exception {
    Collections.swap(jobs, random.nextInt(jobs.size()), jobs.size() - 1);
    process(
        new CompleteJob(
            jobs.removeLast(), EngineFixture.json("{\"step\":%d}".formatted(nowMs)), null, "", ""));
  }

  private long bytesPerStep() throws Exception {
    long before = written();
    for (int i = 1; i <= STEPS; i++) {
      step();
      if (i % STEPS_PER_WRITE == 0) write();
    }
    return (written() - before) / STEPS;
  }

  @Test
  void shouldWriteAsLittleForAStepAmongTenTimesAsManyInstances() throws Exception {
    fillTo(1_000);
    long amongFew = bytesPerStep();

    fillTo(10_000);
    long amongMany = bytesPerStep();

    // Most of it is the last pages of the catalog, which each write changes. Merges add a
    // logarithm.
    String found = amongFew + " and " + amongMany + " bytes for a step";
    assertTrue(amongFew < 8_000, found);
    assertTrue(amongMany < amongFew * 2, found);
  }

  @Test
  void shouldWriteNothingForASearch() throws Exception {
    // given
    fillTo(100);
    try (Connection connection = database.openForReading()) {
      var searcher = new Searcher(connection, database);
      Search completed =
          SegmentedFixture.all(Entity.JOB).with(JobFields.STATE.equalTo(JobState.COMPLETED));
      assertEquals(0, searcher.search(completed).total());
      long before = written();

      for (int i = 1; i <= 50; i++) {
        // when
        step();
        assertTrue(writer.show());

        // then
        assertEquals(i, searcher.search(completed).total());
      }
      assertEquals(before, written());
    }
  }

  @Test
  void shouldAddLittleToTheNextBackupAfterOnePercentHasChanged() throws Exception {
    // given
    fillTo(5_000);
    Map<String, Long> first = backUp("first");

    // when
    for (int i = 0; i < 50; i++) step();
    write();
    Map<String, Long> next = backUp("next");

    // then: a backup stores the live file, and each run that it lacks
    next.keySet().removeIf(name -> SegmentFiles.isName(name) && first.containsKey(name));
    long added = next.values().stream().mapToLong(bytes -> bytes).sum();
    long whole = first.values().stream().mapToLong(bytes -> bytes).sum();
    assertTrue(added < whole / 10, added + " of " + whole + " bytes");
  }

  private Map<String, Long> backUp(String name) throws Exception {
    try (var snapshot = new DatabaseSnapshot(database)) {
      snapshot.writeTo(directory.resolve(name).resolve("partition-1.db"));
    }
    try (Stream<Path> files = Files.walk(directory.resolve(name))) {
      return files
          .filter(Files::isRegularFile)
          .collect(
              Collectors.toMap(
                  file -> file.getFileName().toString(), file -> file.toFile().length()));
    }
  }
}
