package io.skep.domain.engine.operation.transfer;

import static io.skep.domain.engine.EngineFixture.START_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.Transfers;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.job.RetryPolicy;
import io.skep.domain.engine.process.timer.TimerChange;
import io.skep.domain.engine.process.timer.TimerCommand.RescheduleTimer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class WaitsInTransfersTest {
  private static ModelBuilder order() {
    return ModelBuilder.process("order")
        .retrying("pay", RetryPolicy.parse("PT1M,P1D", "", "", "", List.of()))
        .start("start")
        .task("pay")
        .accompaniedBy("remind", Events.every("R/PT1H"))
        .end("reminded");
  }

  private static long minutesToNext(EngineFixture partition) {
    return (partition.engine().nextDueAtMs() - START_MS) / 60_000;
  }

  @Test
  void shouldKeepABackoffItsCountAndTheRhythmOfAMovedCycle() {
    // given
    var source = new EngineFixture();
    source.deploy(order());
    long instance = source.create("order");
    source.fail(source.activate("pay"), 2, 0);
    long timer = source.element("pay").parts(PartKind.TIMER)[0];
    source.process(new RescheduleTimer(timer, TimerChange.by(-1_800_000)));
    var partitions = new Partitions(1);
    partitions.deploy(order());

    // when
    Transfers.install(
        partitions, Transfers.export(source.state(), instance).instance(), ImportOptions.USUAL);

    // then
    EngineFixture target = partitions.get(1);
    assertEquals(1, minutesToNext(target));
    target.pass(Duration.ofMinutes(1));
    target.fail(target.activate("pay"), 1, 0);
    assertEquals(30, minutesToNext(target));
    target.pass(Duration.ofMinutes(29));
    assertEquals(120, minutesToNext(target));
  }

  @Test
  void shouldKeepTheCountOfTimeouts() {
    // given
    var model = order().retrying("pay", RetryPolicy.parse("", "", "", "", List.of(), "2"));
    var source = new EngineFixture();
    source.deploy(model);
    long instance = source.create("order");
    source.pass(Duration.ofMillis(source.activate("pay").deadlineMs() - source.nowMs()));
    var partitions = new Partitions(1);
    partitions.deploy(model);

    // when
    Transfers.install(
        partitions, Transfers.export(source.state(), instance).instance(), ImportOptions.USUAL);

    // then
    EngineFixture target = partitions.get(1);
    target.pass(Duration.ofMillis(target.activate("pay").deadlineMs() - target.nowMs()));
    assertEquals(1, target.incidents().size());
  }
}
