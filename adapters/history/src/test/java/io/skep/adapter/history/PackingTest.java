package io.skep.adapter.history;

import static io.skep.adapter.history.SegmentedFixture.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Table;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.search.Tally;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import io.skep.harness.FileText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Which instances are packed, and what happens to their blocks.
@Timeout(120)
class PackingTest {
  @TempDir private Path directory;
  private SegmentedFixture fixture;

  @BeforeEach
  void open() {
    fixture = new SegmentedFixture(directory, Duration.ofDays(36_500), 4);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private long unpacked(Entity entity) throws Exception {
    fixture.settle();
    return SegmentedFixture.unpacked(fixture.history().database(1), entity);
  }

  private long number(String query) throws Exception {
    fixture.settle();
    return SegmentedFixture.number(fixture.history().database(1), query);
  }

  @Test
  void shouldPackAFamilyOnlyOnceItsRootHasEnded() throws Exception {
    // given
    fixture.engine.create("root");
    fixture.engine.work("pay");
    fixture.pack();
    assertEquals(0, number("SELECT count(*) FROM block"));

    // when
    fixture.engine.work("ship");
    fixture.restart();
    fixture.pack();

    // then
    assertEquals(2, number("SELECT instances FROM block"));
    for (Table table : Table.OF_FAMILIES) assertEquals(0, unpacked(table.entity()), table::name);
    fixture.assertSameItems(fixture.history());
  }

  @Test
  void shouldKeepAVeryLargeFamilyInRuns() throws Exception {
    fixture.complete("x".repeat(10));
    long large = fixture.engine.create("order");
    for (int i = 0; i < 6; i++)
      fixture.engine.setVariables(
          large, "{\"text\":\"%s\"}".formatted(Integer.toString(i).repeat(900_000)));
    fixture.engine.work("pay");

    fixture.closeSegment();

    assertEquals(1, fixture.settle().size());
    assertEquals(1, unpacked(Entity.PROCESS_INSTANCE));
    fixture.assertSameItems(fixture.history());
  }

  @Test
  void shouldFindTasksOfBothKindsWithTheirEntries() throws Exception {
    fixture.engine.deploy(
        ModelBuilder.process("manual").start("start").task(UserJobTask.JOB_TYPE).end("end"));
    fixture.engine.cancel(fixture.review("one"));
    fixture.engine.create("manual");
    fixture.engine.work(UserJobTask.JOB_TYPE);

    fixture.pack();

    assertEquals(0, unpacked(Entity.TASK));
    assertEquals(2, fixture.segmented.all(Entity.TASK).size());
    fixture.assertSameItems(fixture.history());
  }

  @Test
  void shouldFindPackedTasksByTheirSummariesAndTheVariablesOfThose() throws Exception {
    // given
    for (String name : List.of("supplier", "iban")) {
      var assignment =
          new Assignment(null, null, null, null, null, null, null, FakeExpression.variable(name));
      fixture.engine.deploy(
          ModelBuilder.process(name).start("start").userTask("check", assignment));
      fixture.engine.cancel(fixture.engine.create(name, "{\"%s\":\"Acme %1$s\"}".formatted(name)));
    }
    Field key = TaskFields.USER_TASK_KEY;
    var readsIban =
        new Condition.Related(
            Entity.TASK,
            key,
            key,
            Condition.compare(TaskFields.SUMMARY_VARIABLES, Operator.LIKE, "ib*"));
    Condition hasAcme = TaskFields.SUMMARY.compare(Operator.CONTAINS_IGNORING_CASE, "acme");

    // when
    fixture.pack();

    // then
    assertEquals(0, unpacked(Entity.TASK));
    assertEquals(2, fixture.segmented.all(Entity.TASK, hasAcme).size());
    assertEquals(
        List.of("Acme supplier"),
        fixture
            .segmented
            .all(Entity.TASK, Condition.all(hasAcme, new Condition.Unrelated(readsIban)))
            .stream()
            .map(task -> task.get("summary"))
            .toList());
    fixture.assertSameItems(fixture.history());
  }

  @Test
  void shouldDeleteWholeBlocksAndRewriteTheOneThatExpiresInPart() throws Exception {
    // given
    for (int i = 0; i < 9; i++) {
      fixture.complete("text-" + i + "-");
      if (i % 3 == 2) fixture.pack();
    }

    // when
    fixture.expire();

    // then
    assertEquals(2, number("SELECT count(*) FROM block"));
    assertEquals(4, number("SELECT sum(instances) FROM block"));
    String file = FileText.of(fixture.history().database(1).file());
    assertTrue(file.contains("text-5-"));
    assertFalse(file.contains("text-4-") || file.contains("text-2-"));
    fixture.assertSameItems(fixture.history());
  }

  @Test
  void shouldReportADeletionAsKeptUntilItsSegmentIsReplaced() throws Exception {
    // given
    long deleted = fixture.complete("secret");
    fixture.complete("public");
    fixture.closeSegment();
    List<String> before = fixture.settle();
    LocalHistory history = fixture.history();
    Path file = history.database(1).segments().path(before.getFirst());

    // when the packing writes the deletion, and the writer's thread asks directly after its write
    fixture.inBatch(BatchType.DELETE_PROCESS_INSTANCE, deleted);
    fixture.pack();
    long position = fixture.position();
    boolean isHonest =
        await(
            history
                .whenSecured(1, position)
                .thenApply(
                    _ -> !history.keptDeleted(1, position).isEmpty() || !Files.exists(file)));

    // then
    assertTrue(isHonest);
  }

  /// They have not ended in the open window, in which other replicas would not pack them.
  @Test
  void shouldLeaveAdoptedInstancesOutOfAWindowAfterARestart() throws Exception {
    // given
    fixture.pack();
    try (var removed = new HistoryFixture(directory.resolve("removed"))) {
      var partitions = new Partitions(2);
      removed.follow(partitions.get(2));
      partitions.deploy(ModelBuilder.process("brief").start("start").end("end"));
      removed.engine.pass(Duration.ofDays(1));
      removed.engine.create("brief");
      removed.handOver(20_000, fixture.engine::process);
    }

    // when
    fixture.restart();
    fixture.pack();

    // then
    assertEquals(1, unpacked(Entity.PROCESS_INSTANCE));
    assertEquals(0, number("SELECT count(*) FROM block"));
  }

  /// The parts of the blocks are destroyed, so any search that reads one fails.
  @Test
  void shouldCountAndRuleOutValuesWithoutReadingABlock() throws Exception {
    // given
    for (int i = 0; i < 4; i++) fixture.complete("text-" + i);
    fixture.pack();
    change("UPDATE block_part SET data = x'00' WHERE name <> '#keys'");
    var absent =
        Condition.all(
            VariableFields.NAME.equalTo("text"), VariableFields.VALUE.equalTo("\"other\""));

    // when
    var byElement =
        await(
            fixture
                .history()
                .count(
                    1,
                    fixture.position(),
                    new Tally(
                        Entity.ELEMENT_INSTANCE,
                        Condition.ALWAYS,
                        List.of(ElementInstanceFields.ELEMENT_ID),
                        null)));

    // then
    assertEquals(List.of(4L, 4L, 4L), byElement.stream().map(Tally.Group::count).toList());
    assertEquals(List.of(), fixture.segmented.all(Entity.VARIABLE, absent));
    assertEquals(
        List.of(),
        fixture.segmented.all(
            Entity.PROCESS_INSTANCE,
            Condition.compare(ProcessInstanceFields.BUSINESS_ID, Operator.LIKE, "*a*")));
  }

  @Test
  void shouldReportADamagedBlock() throws Exception {
    fixture.complete("text");
    fixture.pack();
    change(
        "UPDATE block_part SET data = CAST(substr(data, 1, length(data) - 4) || '1234' AS BLOB) WHERE name = 'job'");

    assertThrows(CompletionException.class, () -> fixture.segmented.all(Entity.JOB));

    assertTrue(fixture.segmented.failures.take().getMessage().contains("damaged"));
  }

  private void change(String sql) throws Exception {
    fixture.settle();
    try (Connection connection = fixture.history().database(1).openForInspecting()) {
      Statements.execute(connection, sql);
    }
  }
}
