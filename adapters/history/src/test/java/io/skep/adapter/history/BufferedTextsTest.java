package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.TurnQueue.Turn;
import io.skep.adapter.history.index.Indexer;
import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.ElementDictionary;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.StoredValues;
import io.skep.adapter.history.store.Table;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.variable.VariableEvent.VariableCreated;
import io.skep.domain.engine.process.variable.VariableEvent.VariableUpdated;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.CauseFields;
import io.skep.domain.view.Entity;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Former values and payloads can be much larger than the turns that cause their rows.
class BufferedTextsTest {
  @TempDir private Path directory;

  private Database database() {
    return new Database(directory.resolve("partition-1.db"));
  }

  @Test
  void shouldBufferTheSignalThatReachesManyInstancesOnce() throws Exception {
    // given a payload whose members are too short to refer to their variables
    String payload =
        IntStream.range(0, 200)
            .mapToObj(i -> "\"v%d\":\"%s\"".formatted(i, "x".repeat(100)))
            .collect(Collectors.joining(",", "{", "}"));
    var engine = new EngineFixture();
    engine.deploy(ModelBuilder.process("wait").start("start").waitFor("go", Events.signal("go")));
    for (int i = 0; i < 3; i++) engine.create("wait");
    Batch batch;
    try (var store = new StoreFixture(database().file())) {
      batch = store.batch;
      Connection connection = store.connection;
      var indexer =
          new Indexer(
              batch,
              new ElementDictionary(connection, DescribedFiles.READER),
              new StoredValues(store::contents, () -> store.contents().open()),
              DescribedFiles.READER);
      var number = new AtomicLong();
      engine.onStep(
          step -> {
            indexer.begin(step.causes(), step.logicVersion(), 1, number.get() + 1);
            for (Event event : step.events())
              assertTrue(indexer.apply(event, 1, number.incrementAndGet()));
            assertTrue(indexer.end());
          });

      // when
      engine.broadcast("go", payload);
    }

    // then
    Set<String> texts = Collections.newSetFromMap(new IdentityHashMap<>());
    List<Row> causes = batch.part(Entity.CAUSE).rows;
    for (Row cause : causes)
      texts.add(cause.text(Table.of(Entity.CAUSE).column(CauseFields.VARIABLES)));
    assertEquals(3, causes.size());
    assertEquals(List.of(payload), List.copyOf(texts));
  }

  private static JsonObject text(String value) {
    return JsonObject.of(List.of("a"), List.of(Json.quote(value)));
  }

  @Test
  void shouldStoreFormerValuesEarlyWhenSmallTurnsHaveReplacedLargeOnes() throws Exception {
    Database database = database();
    var settings = new HistorySettings(true, directory, Duration.ofDays(1), 1_000);
    var random = new SplittableRandom(1);
    try (var writer =
        new IndexWriter(1, database, database.openForWriting(), settings, DescribedFiles.READER)) {
      // given: values that do not compress
      for (long key = 1; key <= 48; key++) {
        var noise = new byte[3 << 18];
        random.nextBytes(noise);
        var created =
            new VariableCreated(key, 100, 100, text(Base64.getEncoder().encodeToString(noise)), 0);
        writer.take(new Turn(2 * key, 1, List.of(created), null));
      }
      writer.write(false);

      // when
      for (long key = 1; key <= 48; key++) {
        var updated = new VariableUpdated(key, 100, 100, text(""), 0);
        writer.take(new Turn(100 + 2 * key, 1, List.of(updated), null));
      }

      // then
      assertTrue(writer.isLarge());
      writer.write(false);
      assertFalse(writer.isLarge());
    } finally {
      database.segments().reset();
    }
  }
}
