package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.history.TurnQueue.Turn;
import io.skep.adapter.history.postgres.PostgresSettings;
import io.skep.adapter.history.search.Searcher;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.Leaving;
import io.skep.adapter.history.store.Removal;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.batch.BatchCommand.ContinueBatches;
import io.skep.domain.engine.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.batch.BatchItem;
import io.skep.domain.engine.batch.BatchType;
import io.skep.domain.engine.batch.BatchWork;
import io.skep.domain.engine.purge.PurgeCommand.PurgePartition;
import io.skep.domain.search.Entity;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What is to leave the files, and what is to be deleted where it goes.
class IndexWriterTest {
  private static final ModelBuilder ORDER =
      ModelBuilder.process("order").start("start").task("pay").end("end");

  @TempDir private Path directory;
  private final List<Turn> turns = new ArrayList<>();
  private Database database;
  private IndexWriter writer;

  @BeforeEach
  void open() throws Exception {
    database = new Database(directory.resolve("partition-1.db"));
    // Nothing is connected to.
    var elsewhere = new PostgresSettings("", "", "", null);
    var settings = new HistorySettings(true, directory, Duration.ofDays(36_500), 0, elsewhere);
    writer = new IndexWriter(1, database, settings);
  }

  @AfterEach
  void close() throws Exception {
    writer.close();
  }

  private EngineFixture newPartition() {
    var engine = new EngineFixture();
    engine.onStep(
        step ->
            turns.add(new Turn(engine.engine().position(), engine.nowMs(), step.events(), null)));
    return engine;
  }

  private void write() throws Exception {
    for (Turn turn : turns) writer.take(turn);
    turns.clear();
    writer.write(false);
  }

  @Test
  void shouldKeepInstancesThatHaveKeysOfLostOnes() throws Exception {
    // given
    EngineFixture before = newPartition();
    before.deploy(ORDER);
    long lost = before.create("order");
    before.work("pay");
    write();
    Leaving leaving = writer.leaving(10);

    // when
    EngineFixture anew = newPartition();
    anew.pass(Duration.ofHours(1));
    anew.deploy(ORDER);
    long running = anew.create("order");
    write();
    writer.departed(leaving, List.of());

    // then
    assertEquals(List.of(lost), leaving.instanceKeys());
    assertEquals(lost, running);
    try (Connection connection = database.openForReading()) {
      assertEquals(
          List.of(running),
          new Searcher(connection).present(Entity.PROCESS_INSTANCE, List.of(running)));
    }
  }

  @Test
  void shouldNoteWhatIsToBeDeletedElsewhere() throws Exception {
    // given
    EngineFixture engine = newPartition();
    delete(engine, BatchType.DELETE_PROCESS_INSTANCE, 7);
    delete(engine, BatchType.DELETE_DECISION_INSTANCE, 7);
    write();
    engine.process(new PurgePartition(List.of()));
    write();

    // when
    List<Removal> first = writer.removals(2);
    writer.departed(new Leaving(List.of(), List.of()), first);

    // then
    assertEquals(
        List.of(
            new Removal(Removal.Kind.ENDED_BY, engine.nowMs()),
            new Removal(Removal.Kind.PROCESS_INSTANCE, 7)),
        first);
    assertEquals(List.of(new Removal(Removal.Kind.DECISION_INSTANCE, 7)), writer.removals(2));
  }

  private static void delete(EngineFixture engine, BatchType type, long key) {
    var item = new BatchItem(key, key);
    engine.process(new CreateBatch(1, 0, BatchWork.of(type), List.of(item)));
    engine.process(new ContinueBatches());
  }
}
