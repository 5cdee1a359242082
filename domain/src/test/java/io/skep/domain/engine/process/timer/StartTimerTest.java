package io.skep.domain.engine.process.timer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeleteResource;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DistributeDeployment;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerDue;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class StartTimerTest {
  private final EngineFixture partition = new EngineFixture();

  private static ModelBuilder startedBy(TimerDefinition timer, String task) {
    return ModelBuilder.process("report").startOnTimer("time", timer).task(task);
  }

  @Test
  void shouldStartAsOftenAsItsCycleSays() {
    // given
    partition.deploy(startedBy(Events.every("R2/PT10S"), "write"));

    // then
    assertEquals(0, partition.activate("write", 10).size());
    partition.pass(Duration.ofSeconds(10));
    assertEquals(1, partition.activate("write", 10).size());
    partition.pass(Duration.ofSeconds(100));
    assertEquals(1, partition.activate("write", 10).size());
  }

  @Test
  void shouldStartAtOnceIfItsDateIsPast() {
    // given
    partition.deploy(startedBy(Events.on("2001-01-01T00:00:00Z"), "write"));

    // when
    partition.process(new TriggerDue());
    partition.pass(Duration.ofDays(1));

    // then
    partition.work("write");
    partition.assertNothingLeft();
  }

  @Test
  void shouldStartTheNewestVersionOnly() {
    // given
    partition.deploy(startedBy(Events.every("R/PT10S"), "old"));
    partition.pass(Duration.ofSeconds(5));
    partition.deploy(startedBy(Events.every("R/PT10S"), "new"));

    // when
    partition.pass(Duration.ofSeconds(10));

    // then
    assertEquals(0, partition.activate("old", 10).size());
    assertEquals(1, partition.activate("new", 10).size());
  }

  @Test
  void shouldContinueAfterARestart() {
    // given
    partition.deploy(startedBy(Events.every("R3/PT10S"), "write"));
    partition.pass(Duration.ofSeconds(15));

    // when
    partition.restart();

    // then
    assertEquals(EngineFixture.START_MS + 20_000, partition.engine().nextDueAtMs());
    partition.pass(Duration.ofSeconds(100));
    assertEquals(3, partition.activate("write", 10).size());
  }

  @Test
  void shouldNotMakeUpForADateWhenItsVersionIsTheNewestAgain() {
    // given
    partition.deploy(startedBy(Events.on("2026-03-02T00:00:10Z"), "first"));
    DeployedProcess second = partition.deploy(startedBy(Events.every("R/PT1H"), "second"));
    partition.pass(Duration.ofSeconds(20));

    // when
    partition.process(new DeleteResource(second.key()));
    partition.pass(Duration.ofHours(2));

    // then
    assertEquals(0, partition.activate("first", 10).size());
    partition.assertNothingLeft();
  }

  @Test
  void shouldStartOnThePartitionOfItsDeploymentAlone() {
    // given
    var other = new EngineFixture(2, 2);
    var model = startedBy(Events.every("R/PT10S"), "write").build();
    var file = other.file("report.bpmn", model);
    var process =
        new DeployedProcess("report", 1, (1L << 51) + 7, file, EngineFixture.TENANT, false);

    // when
    other.process(new DistributeDeployment((1L << 51) + 6, List.of(process)));

    // then
    assertEquals(Long.MAX_VALUE, other.engine().nextDueAtMs());
  }
}
