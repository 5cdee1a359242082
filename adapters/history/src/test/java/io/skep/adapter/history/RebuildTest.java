package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.EngineFixture.Step;
import io.skep.domain.engine.EngineSurvey;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.port.out.history.HistoryFeed.Backfill;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// An incomplete history is rebuilt from the engine's state.
@Timeout(60)
class RebuildTest {
  /// The state does not know when jobs and incidents began, nor what has come of them before.
  private static final Set<String> UNKNOWN =
      Set.of(
          "creationTime",
          "deploymentTime",
          "lastUpdateTime",
          "failureTime",
          "failureCount",
          "failures",
          "errorMessage",
          "errorHashCode",
          "messageVariables",
          "worker",
          "deadline",
          "activationNumber",
          "createdByKey",
          "state");

  private static final List<Entity> RUNNING =
      List.of(
          Entity.PROCESS_DEFINITION,
          Entity.PROCESS_INSTANCE,
          Entity.VARIABLE,
          Entity.JOB,
          Entity.INCIDENT);

  @TempDir private Path directory;

  private static void run(EngineFixture engine) {
    engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
    engine.deploy(ModelBuilder.process("caller").start("start").call("call", "order").end("end"));
    engine.create("order", "{\"amount\":20,\"name\":\"Ada\"}");
    engine.create("caller");
    ActivatedJob job = engine.activate("pay");
    engine.fail(job, 0, 0);
  }

  private static List<Map<String, Object>> known(HistoryFixture fixture, Entity entity) {
    List<Map<String, Object>> all = fixture.all(entity);
    all.forEach(each -> each.keySet().removeAll(UNKNOWN));
    return all;
  }

  private static void survey(HistoryFixture fixture) {
    var survey = new EngineSurvey(fixture.engine.engine());
    fixture.history().startAfter(1, fixture.position(), survey::next);
  }

  @Test
  @Tag("slow")
  void shouldRebuildTheSameRowsForRunningInstancesAsFromEvents() {
    try (var told = new HistoryFixture(directory.resolve("told"));
        var untold = new HistoryFixture(directory.resolve("untold"))) {
      // given
      run(told.engine);
      untold.engine.onStep(_ -> {});
      run(untold.engine);

      // when
      survey(untold);

      // then
      for (Entity entity : RUNNING)
        assertEquals(known(told, entity), known(untold, entity), entity::name);
      assertEquals(
          List.of("pay", "call", "pay"),
          untold.all(Entity.ELEMENT_INSTANCE).stream().map(each -> each.get("elementId")).toList());
    }
  }

  @Test
  void shouldApplyLaterEventsAndKeepEndedInstances() {
    try (var fixture = new HistoryFixture(directory)) {
      // given
      run(fixture.engine);
      long endedKey = fixture.engine.create("order");
      fixture.engine.cancel(endedKey);
      assertEquals(4, fixture.all(Entity.PROCESS_INSTANCE).size());
      fixture.engine.onStep(_ -> {});
      long missedKey = fixture.engine.create("order");
      fixture.restart();
      fixture.engine.onStep(step -> fixture.tell(step, fixture.position()));

      // when
      var hasEnded = new CountDownLatch(1);
      surveyAfter(hasEnded, fixture);
      fixture.engine.cancel(missedKey);
      hasEnded.countDown();

      // then
      List<Map<String, Object>> instances = fixture.all(Entity.PROCESS_INSTANCE);
      assertEquals(5, instances.size());
      for (Map<String, Object> instance : instances) {
        boolean isOver = Set.of(endedKey, missedKey).contains(instance.get("processInstanceKey"));
        assertEquals(isOver ? "TERMINATED" : "ACTIVE", instance.get("state"));
      }
    }
  }

  @Test
  @Tag("slow")
  void shouldRecordJobsThatEndBeforeTheSurveyReachesThem() {
    try (var fixture = new HistoryFixture(directory)) {
      // given
      fixture.engine.onStep(_ -> {});
      run(fixture.engine);
      long instanceKey = fixture.engine.create("order");
      fixture.engine.onStep(step -> fixture.tell(step, fixture.position()));
      var hasEnded = new CountDownLatch(1);

      // when
      surveyAfter(hasEnded, fixture);
      fixture.engine.cancel(instanceKey);
      hasEnded.countDown();

      // then
      Map<String, Object> job =
          fixture.all(Entity.JOB).stream()
              .filter(each -> each.get("processInstanceKey").equals(instanceKey))
              .findFirst()
              .orElseThrow();
      assertEquals("CANCELED", job.get("state"));
      assertEquals("pay", job.get("type"));
    }
  }

  @Test
  void shouldRecordAnInstanceThatEndedBeforeTheSurveyButWhoseEventsArriveLater() {
    try (var fixture = new HistoryFixture(directory)) {
      // given
      fixture.engine.onStep(_ -> {});
      run(fixture.engine);
      long instanceKey = fixture.engine.create("order");
      long position = fixture.position();
      var survey = new EngineSurvey(fixture.engine.engine());
      var late = new ArrayList<Step>();
      fixture.engine.onStep(late::add);
      fixture.engine.cancel(instanceKey);

      // when: it is surveyed before the turn is committed
      fixture.history().startAfter(1, position, fixture.backfill(survey));
      var search = Search.one(Entity.PROCESS_INSTANCE, instanceKey);
      fixture.history().search(1, position, search).toCompletableFuture().join();
      for (Step step : late) fixture.tell(step, fixture.position());

      // then
      List<Map<String, Object>> found = fixture.all(Entity.PROCESS_INSTANCE, search.condition());
      assertEquals("TERMINATED", found.getFirst().get("state"));
    }
  }

  @Test
  @Tag("slow")
  void shouldNotRebuildIfCommandsWereRejectedBeforeTheCheckpoint() {
    try (var fixture = new HistoryFixture(directory)) {
      // given
      var events = new ArrayList<Event>();
      fixture.engine.onStep(
          step -> {
            events.addAll(step.events());
            fixture.tell(step, fixture.position());
          });
      run(fixture.engine);
      Event known = events.getLast();
      List<Map<String, Object>> before = fixture.all(Entity.PROCESS_INSTANCE);
      fixture.engine.setClock(EngineFixture.START_MS + 1_000);
      fixture.engine.cancel(7);
      long position = fixture.position();
      fixture.history().secure(1, position);

      // when
      fixture.restart();
      fixture
          .history()
          .startAfter(
              1,
              position,
              _ -> {
                throw new IllegalStateException("it knows all that was before");
              });

      // then
      assertEquals(before, fixture.all(Entity.PROCESS_INSTANCE));

      // when: the log is run from its beginning
      fixture.restart();
      fixture.history().accept(1, position - 1, EngineFixture.START_MS, List.of(known));
      fixture.history().accept(1, position, fixture.engine.nowMs(), List.of());

      // then
      assertEquals(before, fixture.all(Entity.PROCESS_INSTANCE));
    }
  }

  @Test
  void shouldKnowTurnsAgainThatItHasSurveyed() {
    try (var fixture = new HistoryFixture(directory)) {
      // given: the first search came after all this, and the last checkpoint before it
      fixture.engine.onStep(_ -> {});
      run(fixture.engine);
      var turns = new ArrayList<Step>();
      fixture.engine.onStep(turns::add);
      fixture.engine.create("order");
      var survey = new EngineSurvey(fixture.engine.engine());
      long timeMs = fixture.engine.nowMs();
      fixture
          .history()
          .startAfter(
              1,
              fixture.position(),
              new Backfill() {
                @Override
                public boolean next(Consumer<Event> events) {
                  return survey.next(events);
                }

                @Override
                public long timeMs() {
                  return timeMs;
                }
              });
      List<Map<String, Object>> before = fixture.all(Entity.PROCESS_INSTANCE);
      assertEquals(4, before.size());

      // when
      fixture.restart();
      for (Step turn : turns) fixture.tell(turn, fixture.position());

      // then
      assertEquals(before, fixture.all(Entity.PROCESS_INSTANCE));
    }
  }

  /// Begins a survey that gets no further until the latch is open.
  private static void surveyAfter(CountDownLatch latch, HistoryFixture fixture) {
    var survey = new EngineSurvey(fixture.engine.engine());
    var backfill =
        new Backfill() {
          @Override
          public boolean next(Consumer<Event> events) {
            await(latch);
            return survey.next(events);
          }

          @Override
          public long position() {
            return fixture.position();
          }
        };
    fixture.history().startAfter(1, fixture.position(), backfill);
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  @Tag("slow")
  void shouldNotMixTwoLogs() {
    // given
    try (var before = new HistoryFixture(directory)) {
      run(before.engine);
      assertFalse(before.all(Entity.PROCESS_INSTANCE).isEmpty());
    }

    // when
    try (var after = new HistoryFixture(directory)) {
      after.engine.setClock(EngineFixture.START_MS + 1_000);
      after.engine.deploy(ModelBuilder.process("other").start("start").task("work").end("end"));
      after.engine.create("other");

      // then
      assertEquals(
          List.of("other"),
          after.all(Entity.PROCESS_INSTANCE).stream()
              .map(each -> each.get("processDefinitionId"))
              .toList());
    }
  }
}
