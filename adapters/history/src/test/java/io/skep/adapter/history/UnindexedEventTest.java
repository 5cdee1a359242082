package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.variable.VariableEvent.VariableCreated;
import io.skep.domain.search.HistoryGap;
import io.skep.domain.view.Entity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An event that the indexer throws on neither ends the history nor goes unnoticed.
@Timeout(60)
@Tag("slow")
class UnindexedEventTest {
  private static final long HOUR_MS = 3_600_000;

  /// Has no document to take its value from.
  private static final Event BROKEN = new VariableCreated(41, 42, 40, null, 0);

  @TempDir private Path directory;

  /// The event becomes a gap.
  ///
  /// @param isWrittenBetween replicas write at different moments, and have to get the same gaps
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldRecordAGapAndContinue(boolean isWrittenBetween) {
    try (var fixture = new HistoryFixture(directory)) {
      // given: the first event of each new instance's turn is broken
      EngineFixture engine = fixture.engine;
      engine.deploy(ModelBuilder.process("order").start("start").task("pay"));
      engine.onStep(
          step -> {
            var events = new ArrayList<Event>(step.events());
            if (!events.isEmpty()) events.addFirst(BROKEN);
            fixture.history().accept(1, fixture.position(), engine.nowMs(), events);
          });
      var positions = new ArrayList<Long>();

      // when
      for (long minutes : new long[] {0, 60, 120}) {
        engine.pass(Duration.ofMinutes(minutes));
        engine.create("order");
        positions.add(fixture.position());
        if (isWrittenBetween) fixture.all(Entity.JOB);
      }

      // then
      assertEquals(3, fixture.all(Entity.JOB).size());
      List<HistoryGap> gaps = fixture.history().gaps(1);
      long startMs = EngineFixture.START_MS;
      assertEquals(
          List.of(
              List.of(startMs, startMs + HOUR_MS, positions.get(1)),
              List.of(startMs + 3 * HOUR_MS, startMs + 3 * HOUR_MS, positions.get(2))),
          gaps.stream().map(gap -> List.of(gap.fromMs(), gap.toMs(), gap.upTo())).toList());
      assertEquals(gaps, fixture.history().inspect(1).toCompletableFuture().join().gaps());
    }
  }
}
