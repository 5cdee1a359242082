package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.EngineSurvey;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.view.Entity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The wait states of active elements.
@Timeout(60)
class WaitStatesTest {
  @TempDir private Path directory;

  private static List<String> waiting(HistoryFixture fixture) {
    return fixture.all(Entity.WAIT_STATE).stream()
        .map(each -> each.get("elementId") + " " + each.get("waitStateType"))
        .sorted()
        .toList();
  }

  private static void run(EngineFixture engine) {
    engine.deploy(
        ModelBuilder.process("order")
            .start("start")
            .parallel("fork")
            .task("work")
            .interruptedBy("late", Events.after("PT2H"))
            .end("late-end")
            .at("fork")
            .waitFor("pause", Events.after("PT1H"))
            .end("rested")
            .at("fork")
            .waitFor("call", Events.signal("bell"))
            .end("called"));
    engine.create("order");
  }

  @Test
  void shouldShowWhatElementsWaitForButNotTheirBoundaryEvents() {
    try (var fixture = new HistoryFixture(directory)) {
      // when
      run(fixture.engine);

      // then
      assertEquals(List.of("call SIGNAL", "pause TIMER", "work JOB"), waiting(fixture));
      assertEquals(
          "{\"waitStateType\":\"TIMER\",\"dueDate\":%d,\"repetitions\":0}"
              .formatted(EngineFixture.START_MS + Duration.ofHours(1).toMillis()),
          fixture.all(Entity.WAIT_STATE).stream()
              .filter(each -> each.get("elementId").equals("pause"))
              .findFirst()
              .orElseThrow()
              .get("details"));

      // and when
      fixture.engine.pass(Duration.ofHours(1));
      fixture.engine.work("work");

      // then
      assertEquals(List.of("call SIGNAL"), waiting(fixture));
    }
  }

  @Test
  void shouldKnowNoDeadlineOfAJobThatDidNotReachItsWorker() {
    try (var fixture = new HistoryFixture(directory)) {
      // given
      run(fixture.engine);
      var job = fixture.engine.activate("work");
      assertEquals(job.deadlineMs(), fixture.all(Entity.JOB).getFirst().get("deadline"));

      // when
      fixture.engine.process(
          new JobCommand.YieldJobs(
              List.of(new JobCommand.Activation(job.key(), job.deadlineMs()))));

      // then
      assertNull(fixture.all(Entity.JOB).getFirst().get("deadline"));
    }
  }

  @Test
  void shouldKnowThemFromTheState() {
    try (var fixture = new HistoryFixture(directory)) {
      // given
      fixture.engine.onStep(_ -> {});
      run(fixture.engine);

      // when
      var survey = new EngineSurvey(fixture.engine.engine());
      fixture.history().startAfter(1, fixture.position(), survey::next);

      // then
      assertEquals(List.of("call SIGNAL", "pause TIMER", "work JOB"), waiting(fixture));
    }
  }
}
