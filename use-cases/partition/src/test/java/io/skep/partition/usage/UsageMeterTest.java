package io.skep.partition.usage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Each;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.FakeResources;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.engine.process.queue.QueueCommand.TakeTurns;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerDue;
import io.skep.port.out.SimulatedTime;
import java.util.List;
import org.junit.jupiter.api.Test;

class UsageMeterTest {
  private static final long MS = 1_000_000;

  private final SimulatedTime time = new SimulatedTime();
  private final FakeResources resources = new FakeResources();
  private final Engine engine = new Engine(1, 1, resources, false);
  private final UsageMeter meter = new UsageMeter(time);
  private int logicVersion = Engine.LOGIC_VERSION;
  private long entries;

  /// Applies a log entry that takes `nanos`.
  private void entry(long nanos, Command... commands) {
    engine.enter(++entries);
    for (Command command : commands) {
      long request = command instanceof ContinueFollowUps ? -1 : entries;
      engine.process(command, logicVersion, time.nowMs(), entries, request);
    }
    meter.applied(engine, nanos);
  }

  private Command start(String id, int items) {
    ProcessModel model =
        ModelBuilder.process(id).start("start").each(Each.times(items)).task("work").build();
    entry(
        0, new DeployResources(List.of(resources.file(id + ".bpmn", model)), EngineFixture.TENANT));
    return EngineFixture.createCommand(id, "{}");
  }

  private static ProcessName name(String id) {
    return new ProcessName("", id);
  }

  private ProcessUsage usage(String id) {
    return meter.all().stream()
        .filter(usage -> usage.process().equals(name(id)))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void shouldDivideTheTimeOfAnEntryByWork() {
    entry(100 * MS, start("large", 200), start("small", 1));

    assertEquals(100e6, (double) (usage("large").nanos() + usage("small").nanos()), 2);
    assertTrue(usage("large").nanos() > 90 * MS);
    assertEquals(1, usage("large").instances());
    assertEquals(201, usage("large").elements());
  }

  @Test
  void shouldMeasureGrowthInKilobytesIfValuesAreLarge() {
    start("heavy", 1);
    String variables = "{\"text\":\"%s\"}".formatted("x".repeat(500_000));

    entry(MS, EngineFixture.createCommand("heavy", variables));

    assertEquals(500, usage("heavy").growth(), 2);
  }

  @Test
  void shouldNameBusyProcessesUntilTheirTimeIsForgotten() {
    // when
    entry(400 * MS, start("busiest", 1));
    entry(60 * MS, start("busy", 1));
    entry(MS, start("modest", 1));

    // then
    List<ProcessName> order = List.of(name("busy"), name("busiest"));
    assertEquals(new TakeTurns(true, order), meter.triggerDue());
    assertEquals(new TakeTurns(false, order), meter.continueSteps());

    // when
    time.pass(1_000);

    // then
    assertEquals(new TakeTurns(true, List.of(name("busiest"))), meter.triggerDue());

    // when
    time.pass(3_000);

    // then
    assertEquals(new TriggerDue(), meter.triggerDue());
    assertEquals(new ContinueFollowUps(), meter.continueSteps());
  }

  @Test
  void shouldSeparateGrowthInTheBackgroundFromGrowthByClientsAndForgetBoth() {
    // given
    entry(MS, start("loop", 2_000));
    long byClient = usage("loop").size();
    assertEquals(0, usage("loop").backgroundGrowth());

    // when
    while (engine.hasBacklog()) entry(MS, new ContinueFollowUps());
    time.pass(10_000);

    // then
    assertEquals(2_002 / 2.0, usage("loop").growth(), 0.01);
    assertEquals((2_002 - byClient) / 2.0, usage("loop").backgroundGrowth(), 0.01);
  }

  @Test
  void shouldNotTakeWhatANewLeaderFindsForGrowth() {
    // given
    Command start = start("loop", 100);
    entry(400 * MS, start);

    // when
    meter.prepare(engine);
    entry(MS, start);

    // then
    assertEquals(204, usage("loop").size());
    assertEquals(102, usage("loop").growth(), 0.01);
    assertEquals(new TriggerDue(), meter.triggerDue());
  }
}
