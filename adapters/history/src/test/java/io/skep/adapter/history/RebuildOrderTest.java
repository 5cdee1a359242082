package io.skep.adapter.history;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.history.TurnQueue.Turn;
import io.skep.adapter.history.store.Database;
import io.skep.domain.Seeds;
import io.skep.domain.engine.AdHocDraft;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.EngineSurvey;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.RandomTraffic;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.usertask.UserTaskCommand.AssignUserTask;
import io.skep.domain.engine.process.usertask.listener.GlobalListener;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerCommand.CreateGlobalListener;
import io.skep.domain.engine.process.usertask.listener.ListenerSource;
import io.skep.domain.engine.process.usertask.listener.TaskStep;
import io.skep.domain.view.Entity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A history is rebuilt from the state while the partition continues. Whether the writer reads the
/// state before or after it indexes the later turns must not change the result.
@Timeout(300)
@Tag("slow")
class RebuildOrderTest {
  /// The fields that a rebuilt history must share with a complete one.
  private static final List<Compared> COMPARED =
      List.of(
          new Compared(Entity.WAIT_STATE, "elementInstanceKey elementId details"),
          new Compared(Entity.TIMER, "timerKey elementId dueDate"),
          new Compared(Entity.PROCESS_INSTANCE, has("endDate"), "processInstanceKey state endDate"),
          new Compared(
              Entity.ELEMENT_INSTANCE,
              has("endDate"),
              "elementInstanceKey elementId state endDate"),
          new Compared(Entity.JOB, has("endTime"), "jobKey elementId type endTime"),
          new Compared(
              Entity.USER_TASK, has("completionDate"), "userTaskKey state assignee completionDate"),
          new Compared(
              Entity.INCIDENT,
              row -> "RESOLVED".equals(row.get("state")),
              "incidentKey elementId errorType jobKey state"),
          new Compared(
              Entity.MESSAGE_SUBSCRIPTION,
              row -> !"CREATED".equals(row.get("messageSubscriptionState")),
              "messageSubscriptionKey elementId messageName"));

  @TempDir private Path directory;

  /// @param hasEnded selects the rows that a rebuilt history may lack if they precede the gap's end
  /// @param fields names separated by spaces
  private record Compared(Entity entity, Predicate<Map<String, Object>> hasEnded, String fields) {
    Compared(Entity entity, String fields) {
      this(entity, _ -> false, fields);
    }

    Set<String> rows(HistoryFixture history, Predicate<Map<String, Object>> filter) {
      return history.all(entity).stream().filter(filter).map(this::describe).collect(toSet());
    }

    private String describe(Map<String, Object> row) {
      var text = new StringBuilder(entity.name());
      for (String field : fields.split(" ", -1)) text.append(' ').append(row.get(field));
      return text.toString();
    }
  }

  private static Predicate<Map<String, Object>> has(String field) {
    return row -> row.containsKey(field);
  }

  @Test
  void shouldKeepAJobWaitingThatThrowsAnUncaughtErrorAfterTheGap() throws Exception {
    try (var complete = new HistoryFixture(directory)) {
      EngineFixture engine = complete.engine;
      engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
      engine.create("order");

      var rebuild = new Rebuild(complete);
      engine.throwError(engine.activate("pay"), "unknown", "{}");

      assertEquals(1, complete.all(Entity.WAIT_STATE).size());
      rebuild.assertSameInBothOrders();
    }
  }

  @Test
  void shouldEndAJobWhoseErrorIsCaughtBeforeItsElementIsTerminated() throws Exception {
    try (var complete = new HistoryFixture(directory)) {
      EngineFixture engine = complete.engine;
      engine.deploy(
          ModelBuilder.process("order")
              .start("start")
              .task("pay")
              .interruptedBy("caught", Events.error("declined"))
              .end("end"));
      engine.create("order");

      var rebuild = new Rebuild(complete);
      engine.limitFollowUps(0);
      engine.throwError(engine.activate("pay"), "declined", "{}");

      assertEquals(1, engine.element("pay").parts(PartKind.JOB).length);
      rebuild.assertSameInBothOrders();
    }
  }

  @Test
  void shouldShowThePendingAssigneeOfATaskThatWaitsForAListener() throws Exception {
    try (var complete = new HistoryFixture(directory)) {
      EngineFixture engine = complete.engine;
      var steps = List.of(TaskStep.ASSIGNING);
      engine.process(
          new CreateGlobalListener(
              new GlobalListener("check", steps, "check", 2, false, 50, ListenerSource.API)));
      engine.deploy(
          ModelBuilder.process("order").start("start").userTask("approve", TasksTest.ANYBODY));
      engine.create("order");

      var rebuild = new Rebuild(complete);
      long taskKey = engine.element("approve").part(PartKind.USER_TASK);
      engine.process(new AssignUserTask(taskKey, "ada", true, ""));

      assertEquals("ASSIGNING", complete.all(Entity.USER_TASK).getFirst().get("state"));
      rebuild.assertSameInBothOrders();
    }
  }

  @Test
  void shouldFindAnIdleAdHocSubProcess() throws Exception {
    try (var complete = new HistoryFixture(directory)) {
      var idle = new AdHocDraft(null, "", null, null, true, null);
      complete.engine.deploy(
          ModelBuilder.process("case").start("start").adHoc("any", idle).task("work"));
      complete.engine.create("case");

      assertEquals(1, complete.all(Entity.WAIT_STATE).size());
      new Rebuild(complete).assertSameInBothOrders();
    }
  }

  @Test
  void shouldLinkInstancesThatAreCalledAfterTheGap() throws Exception {
    try (var complete = new HistoryFixture(directory)) {
      // given: one call activity has an incident, and a called instance has yet to reach another
      EngineFixture engine = complete.engine;
      engine.deploy(ModelBuilder.process("middle").start("start").task("pay").call("in", "leaf"));
      engine.deploy(ModelBuilder.process("root").start("start").call("call", "middle"));
      engine.deploy(ModelBuilder.process("early").start("start").call("call", "leaf"));
      engine.create("root");
      engine.create("early");

      // when
      var rebuild = new Rebuild(complete);
      engine.deploy(ModelBuilder.process("leaf").start("start").task("ship"));
      engine.resolve(engine.incident().key());
      engine.work("pay");

      // then
      assertEquals(5, complete.all(Entity.PROCESS_INSTANCE).size());
      rebuild.assertSameInBothOrders();
    }
  }

  @Test
  void shouldMatchACompleteHistoryUnderRandomTraffic() {
    Seeds.of(
        Integer.getInteger("seeds", 6),
        random -> {
          try (var complete = new HistoryFixture(Files.createTempDirectory(directory, "seed"))) {
            var traffic = new RandomTraffic(random, complete::follow);
            for (int step = 0; step < 60; step++) traffic.step();
            var rebuild = new Rebuild(complete);
            for (int step = 0; step < 60; step++) traffic.step();
            rebuild.assertSame(random.nextInt(rebuild.turns.size() + 1));
          }
        });
  }

  /// A gap that ends when this object is created, and the turns that follow it.
  private final class Rebuild {
    private final HistoryFixture complete;
    private final long gapEnd;
    private final Supplier<EngineSurvey> surveys;
    private final Set<String> endedBefore = new HashSet<>();
    private final List<Turn> turns = new ArrayList<>();

    Rebuild(HistoryFixture complete) {
      this.complete = complete;
      EngineFixture engine = complete.engine;
      gapEnd = complete.position();
      surveys = engine.surveysFromNow();
      for (Compared each : COMPARED) endedBefore.addAll(each.rows(complete, each.hasEnded()));
      complete.onTurn(
          step ->
              turns.add(
                  new Turn(
                      complete.position(),
                      engine.nowMs(),
                      step.logicVersion(),
                      step.events(),
                      step.causes(),
                      null,
                      null)));
    }

    void assertSameInBothOrders() throws IOException, SQLException {
      assertSame(0);
      assertSame(turns.size());
    }

    /// @param turnsFirst how many turns the writer indexes before it reads the current state
    void assertSame(int turnsFirst) throws IOException, SQLException {
      Path folder = Files.createTempDirectory(directory, "rebuilt");
      write(folder, turnsFirst);
      try (var rebuilt = new HistoryFixture(folder)) {
        rebuilt.engine = complete.engine;
        rebuilt.history().accept(1, complete.position(), 0, List.of());
        Set<String> expected = rows(complete);
        Set<String> actual = rows(rebuilt);
        String order = " after %d of %d turns".formatted(turnsFirst, turns.size());
        assertEquals(Set.of(), without(without(expected, actual), endedBefore), "missing" + order);
        assertEquals(Set.of(), without(actual, expected), "unexpected" + order);
      }
    }

    private void write(Path folder, int turnsFirst) throws IOException, SQLException {
      var backfill = complete.backfill(surveys.get());
      var settings = new HistorySettings(true, folder, Duration.ofDays(1), 1_000);
      var database = new Database(folder.resolve("partition-1.db"));
      try (var writer =
          new IndexWriter(
              1, database, database.openForWriting(), settings, DescribedFiles.READER)) {
        writer.take(new Turn(gapEnd, 0, List.of(), backfill));
        for (Turn turn : turns.subList(0, turnsFirst)) writer.take(turn);
        while (writer.isIncomplete()) {
          writer.write(false);
          writer.survey();
        }
        for (Turn turn : turns.subList(turnsFirst, turns.size())) writer.take(turn);
        writer.write(false);
      }
    }
  }

  private static Set<String> rows(HistoryFixture history) {
    var rows = new HashSet<String>();
    for (Compared each : COMPARED) rows.addAll(each.rows(history, _ -> true));
    var calls =
        new Compared(
            Entity.PROCESS_INSTANCE,
            "processInstanceKey parentElementInstanceKey rootProcessInstanceKey");
    rows.addAll(calls.rows(history, has("endDate").negate()));
    var variables = new Compared(Entity.VARIABLE, "scopeKey name value");
    var elements = history.engine.state().elements();
    rows.addAll(variables.rows(history, row -> elements.get((Long) row.get("scopeKey")) != null));
    return rows;
  }

  private static Set<String> without(Set<String> rows, Set<String> others) {
    return rows.stream().filter(row -> !others.contains(row)).collect(toSet());
  }
}
