package io.skep.adapter.history;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.json;
import static io.skep.domain.engine.FakeDecisions.decisions;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.adapter.history.store.rows.EarlierRelease;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.admin.envelope.AttributedCommand;
import io.skep.domain.engine.operation.batch.BatchCommand.ContinueBatches;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.process.decision.DecisionCommand.EvaluateDecision;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeleteResource;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.expression.ProcessReader.Document;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.DeployedFileFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The history of decisions and deployed files, which exist without a process.
class DecisionsAndFilesTest {
  @TempDir private Path directory;
  private HistoryFixture fixture;
  private EngineFixture engine;

  @BeforeEach
  void open() {
    fixture = new HistoryFixture(directory.resolve("history"));
    engine = fixture.engine;
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private List<Hit> decisionInstances() {
    var all =
        new Search(Entity.DECISION_INSTANCE, Condition.ALWAYS, List.of(), Page.first(10), false);
    return fixture.search(all).hits();
  }

  @Test
  @Tag("slow")
  void shouldForgetDecisionsThatABatchDeletes() {
    // given
    engine.deploy(engine.file("rules.dmn", decisions("rules", "pick")));
    // Of these it is known that they have failed.
    engine.process(new EvaluateDecision("pick", 0, json("{}"), TENANT));
    engine.process(new EvaluateDecision("pick", 0, json("{}"), TENANT));
    List<Hit> both = decisionInstances();
    long first = both.getFirst().id();

    // when
    var work = BatchWork.of(BatchType.DELETE_DECISION_INSTANCE);
    engine.process(new CreateBatch(1, 0, work, List.of(new BatchItem(first, first))));
    engine.process(new ContinueBatches());

    // then
    assertEquals(2, both.size());
    assertEquals(List.of(both.getLast()), decisionInstances());
  }

  @Test
  @Tag("slow")
  void shouldKeepWhoDeployedAVersionAndWhen() {
    // given
    var files =
        List.of(
            engine.file("a.bpmn", ModelBuilder.process("order").start("start").build()),
            engine.file("a.dmn", decisions("rules", "pick")),
            engine.file("a.form", new Document(ResourceKind.FORM, "entry", "")),
            engine.file("a.rpa", new Document(ResourceKind.FILE, "robot", "v1")));
    engine.process(new AttributedCommand(new DeployResources(files, TENANT), "ada"));

    // when
    engine.process(new AttributedCommand(new DeployResources(files, TENANT), "bob"));
    fixture.all(Entity.DEPLOYED_FILE);
    fixture.restart();
    fixture.history().accept(1, fixture.position(), engine.nowMs(), List.of());

    // then
    long now = engine.nowMs();
    assertEquals(
        List.of(
            "DECISIONS rules ada " + now,
            "FORM entry ada " + now,
            "OTHER robot ada " + now,
            "PROCESS order ada " + now),
        fixture.all(Entity.DEPLOYED_FILE).stream()
            .map(
                file ->
                    "%s %s %s %s"
                        .formatted(
                            file.get("kind"),
                            file.get("resourceId"),
                            file.get("deployedBy"),
                            file.get("deploymentTime")))
            .sorted()
            .toList());
  }

  @Test
  void shouldListFilesOfAHistoryThatKeptNoAuthors() throws SQLException {
    // given
    var file = engine.file("a.form", new Document(ResourceKind.FORM, "entry", ""));
    engine.deploy(file);
    fixture.all(Entity.FORM);
    fixture.close();
    try (var former =
            DriverManager.getConnection(
                "jdbc:sqlite:" + directory.resolve("history/partition-1.db"));
        var statement = former.createStatement()) {
      EarlierRelease.dropChecksums(former);
      statement.execute("DROP VIEW deployed_file");
      for (String column : List.of("deploymentTime", "deployedBy", "bytes"))
        statement.execute("ALTER TABLE form DROP COLUMN " + column);
    }

    // when
    fixture.restart();
    fixture.history().accept(1, fixture.position(), engine.nowMs(), List.of());

    // then
    Hit found =
        fixture
            .search(
                new Search(Entity.DEPLOYED_FILE, Condition.ALWAYS, List.of(), Page.first(1), true))
            .hits()
            .getFirst();
    assertNull(DeployedFileFields.DEPLOYMENT_TIME.of(found));
    assertArrayEquals(file.content(), DeployedFileFields.content(found));
  }

  @Test
  @Tag("slow")
  void shouldKnowFilesUntilTheyAreDeleted() {
    // when
    engine.deploy(engine.file("a.rpa", new Document(ResourceKind.FILE, "robot", "v1")));

    // then
    var file = fixture.all(Entity.RESOURCE).getFirst();
    assertEquals("robot", file.get("resourceId"));
    assertEquals("a.rpa", file.get("resourceName"));
    assertEquals("v1", file.get("versionTag"));
    assertEquals(1L, file.get("version"));

    // when
    engine.process(new DeleteResource((long) file.get("resourceKey")));

    // then
    assertEquals(List.of(), fixture.all(Entity.RESOURCE));
  }
}
