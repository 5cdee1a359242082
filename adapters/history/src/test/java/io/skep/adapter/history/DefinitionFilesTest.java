package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.EngineSurvey;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.DeployedFileFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The history stores a file with several processes once.
class DefinitionFilesTest {
  private static final int PROCESSES = 20;
  private static final String XML = "<all>" + "x".repeat(20_000) + "</all>";

  @TempDir private Path directory;
  private HistoryFixture fixture;
  private EngineFixture engine;
  private Resource file;

  @BeforeEach
  void open() {
    fixture = new HistoryFixture(directory);
    engine = fixture.engine;
    ProcessModel[] models =
        IntStream.range(0, PROCESSES)
            .mapToObj(i -> ModelBuilder.process("p" + i).start("start").build())
            .toArray(ProcessModel[]::new);
    // With a byte order mark, the text differs from the deployed bytes.
    file = engine.fileWith("all.bpmn", '\uFEFF' + XML, models);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private List<Hit> whole(Entity entity) {
    List<Hit> hits =
        fixture
            .search(new Search(entity, Condition.ALWAYS, List.of(), Page.first(99), true))
            .hits();
    assertEquals(PROCESSES, hits.size());
    return hits;
  }

  private void assertEachVersionHasTheFile() {
    for (Hit hit : whole(Entity.PROCESS_DEFINITION)) {
      assertEquals(XML, ProcessDefinitionFields.XML.of(hit));
      assertArrayEquals(
          file.content(),
          ProcessDefinitionFields.DEPLOYMENT.content(hit, ProcessDefinitionFields.XML));
    }
    for (Hit hit : whole(Entity.DEPLOYED_FILE))
      assertArrayEquals(file.content(), DeployedFileFields.content(hit));
  }

  /// The size of the tables that have the files of processes.
  private long storedBytes() throws SQLException {
    fixture.all(Entity.PROCESS_DEFINITION);
    try (var database =
            DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("partition-1.db"));
        var statement = database.createStatement();
        var sum =
            statement.executeQuery(
                "SELECT sum(payload) FROM dbstat WHERE name IN ('process_definition', 'definition_file')")) {
      return sum.getLong(1);
    }
  }

  @Test
  void shouldStoreTheFileOnceAndReturnItForEachVersion() throws SQLException {
    // when
    engine.deploy(file);

    // then it is there as text and in Base64
    assertEachVersionHasTheFile();
    assertTrue(storedBytes() < 3L * XML.length(), "bytes: " + storedBytes());

    // when
    engine.process(new PurgePartition(List.of()));

    // then
    assertEquals(0, storedBytes());
    engine.deploy(file);
    assertEachVersionHasTheFile();
  }

  @Test
  void shouldStoreTheFileOnceWhenTheHistoryIsRebuilt() throws SQLException {
    // given
    engine.onStep(_ -> {});
    engine.deploy(file);
    fixture.restart();

    // when
    var survey = new EngineSurvey(engine.engine());
    fixture.history().startAfter(1, fixture.position(), fixture.backfill(survey));

    // then
    assertEachVersionHasTheFile();
    assertTrue(storedBytes() < 3L * XML.length(), "bytes: " + storedBytes());
  }

  @Test
  void shouldKeepTheFileInEachRowWhileBrokersOfRelease05MayGetACopy() throws SQLException {
    // when
    engine.follow(17);
    engine.deploy(file);

    // then
    assertEachVersionHasTheFile();
    assertTrue(storedBytes() > (long) PROCESSES * XML.length());
  }
}
