package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.adapter.history.store.rows.EarlierRelease;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.EngineSurvey;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.view.Entity;
import io.skep.port.out.Reply;
import io.skep.port.out.history.HistoryException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A file of a version that kept no timers and messages gets those that are still there.
@Timeout(60)
@Tag("slow")
class TimerAndMessageBackfillTest {
  private static final List<Entity> ADDED =
      List.of(Entity.TIMER, Entity.MESSAGE, Entity.MESSAGE_START);

  @TempDir private Path directory;

  private static void run(EngineFixture engine) {
    engine.deploy(TimersTest.order("order"));
    engine.deploy(TimersTest.nightly());
    engine.deploy(ModelBuilder.process("refund").startOnMessage("asked", "refund").end("end"));
    engine.create("order");
    engine.publish("refund", "a", "{}", Duration.ofDays(1));
    engine.publish("payment", "b", "{}", Duration.ofDays(1));
  }

  private static List<List<Map<String, Object>>> added(HistoryFixture fixture) {
    var added = ADDED.stream().map(fixture::all).toList();
    // It is the definition's, and the state does not know it.
    added.forEach(items -> items.forEach(item -> item.remove("deploymentTime")));
    return added;
  }

  private void change(HistoryFixture fixture, String... statements) throws Exception {
    fixture.history().stop();
    EarlierRelease.downgrade(fixture.history().database(1));
    try (Connection file =
            DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("partition-1.db"));
        Statement statement = file.createStatement()) {
      for (String each : statements) statement.execute(each);
    }
    fixture.restart();
  }

  /// Surveys the engine's state, and returns once the writer's next turn confirms that it was read.
  private static void survey(HistoryFixture fixture) {
    var survey = new EngineSurvey(fixture.engine.engine());
    var end = new CompletableFuture<Void>();
    fixture.history().offerSurvey(1, events -> survey.next(events) || !end.complete(null));
    while (!end.isDone()) fixture.history().whenSecured(1, 0).toCompletableFuture().join();
    fixture.history().whenSecured(1, 0).toCompletableFuture().join();
  }

  @Test
  void shouldReadThemFromTheStateOnceAndWithoutAGap() throws Exception {
    try (var fixture = new HistoryFixture(directory)) {
      // given
      run(fixture.engine);
      var before = added(fixture);
      assertFalse(before.contains(List.of()));
      var instances = fixture.all(Entity.PROCESS_INSTANCE);
      change(
          fixture,
          "DROP TABLE timer",
          "DROP TABLE message",
          "DROP TABLE message_start",
          "DELETE FROM progress WHERE id = 4");
      fixture.history().accept(1, fixture.position(), fixture.engine.nowMs(), List.of());
      assertEquals(instances, fixture.all(Entity.PROCESS_INSTANCE));
      var early = assertThrows(CompletionException.class, () -> fixture.all(Entity.TIMER));
      assertEquals(Reply.Reason.UNREACHABLE, ((HistoryException) early.getCause()).reason());

      // when
      survey(fixture);

      // then
      assertEquals(before, added(fixture));
      assertEquals(List.of(), fixture.history().gaps(1));
      fixture.restart();
      fixture.history().accept(1, fixture.position(), fixture.engine.nowMs(), List.of());
      assertEquals(before, added(fixture));
    }
  }

  @Test
  void shouldDropWhatHasEndedWhileAFormerVersionWroteTheFile() throws Exception {
    try (var fixture = new HistoryFixture(directory)) {
      // given
      run(fixture.engine);
      assertEquals(4, fixture.all(Entity.TIMER).size());
      fixture.engine.onStep(_ -> {});
      fixture.engine.pass(Duration.ofHours(3));
      change(
          fixture, "UPDATE progress SET position = %d WHERE id = 1".formatted(fixture.position()));
      fixture.history().accept(1, fixture.position(), fixture.engine.nowMs(), List.of());

      // when
      survey(fixture);

      // then
      assertEquals(
          List.of("nightly START_EVENT 24h x-1", "order BOUNDARY_EVENT 4h x2"),
          TimersTest.timers(fixture));
    }
  }

  @Test
  void shouldKnowThemAfterAGap() {
    try (var whole = new HistoryFixture(directory.resolve("whole"));
        var late = new HistoryFixture(directory.resolve("late"))) {
      // given
      run(whole.engine);
      late.engine.onStep(_ -> {});
      run(late.engine);

      // when
      late.history().startAfter(1, late.position(), new EngineSurvey(late.engine.engine())::next);

      // then
      assertEquals(added(whole), added(late));
    }
  }
}
