package io.skep.analysis.sandbox;

import static io.skep.domain.engine.EngineFixture.START_MS;
import static io.skep.domain.engine.EngineFixture.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Each;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.timer.TimerEvent.TimerTriggered;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.json.SortedJson;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SandboxTest {
  private static final long HOUR_MS = 3_600_000;
  private static final List<Resource> FILES = List.of(new Resource("p.bpmn", "p".getBytes(UTF_8)));

  private int parsed;

  @Test
  void shouldRunAnInstanceWithJobsAndMessages() {
    // given
    Sandbox sandbox = deployed(start().task("work").receive("wait", Events.message("paid", "id")));
    long instance = startInstance(sandbox);

    // when
    sandbox.process(new CompleteJob(sandbox.jobs().getFirst().key(), json("{\"a\":1}")));

    // then
    assertEquals(List.of(), sandbox.jobs());
    long waiting = sandbox.messageSubscriptions().getFirst().elementInstanceKey();
    assertEquals(json("{\"a\":1,\"id\":\"7\"}"), SortedJson.of(sandbox.variables(waiting)));
    sandbox.process(new PublishMessage("paid", "7", 0, "", json("{}"), Tenants.DEFAULT));
    assertFalse(sandbox.isActive(instance));
  }

  @Test
  void shouldRunMoreStepsThanOneTurnTakes() {
    Sandbox sandbox = deployed(start().each(Each.times(1_000)).pass("many"));

    assertFalse(sandbox.isActive(startInstance(sandbox)));
  }

  @Test
  void shouldFireEachTimerAtItsOwnTime() {
    // given
    Sandbox sandbox =
        deployed(start().waitFor("a", Events.after("PT1H")).waitFor("b", Events.after("PT2H")));
    var hours = new ArrayList<Long>();
    sandbox.onEvent(
        event -> {
          if (event instanceof TimerTriggered) hours.add((sandbox.nowMs() - START_MS) / HOUR_MS);
        });
    startInstance(sandbox);

    // when
    sandbox.advanceTo(START_MS + 10 * HOUR_MS);

    // then
    assertEquals(List.of(1L, 3L), hours);
    assertEquals(START_MS + 10 * HOUR_MS, sandbox.nowMs());
  }

  @Test
  void shouldSkipTimeWithoutFiringTimers() {
    Sandbox sandbox = deployed(start().waitFor("a", Events.after("PT1H")));
    long instance = startInstance(sandbox);

    sandbox.skipTo(START_MS + 2 * HOUR_MS);

    assertTrue(sandbox.isActive(instance));
    assertEquals(1, sandbox.timers().size());
  }

  @Test
  void shouldStopACallWithTooManyEvents() {
    Sandbox sandbox = deployed(start().each(Each.times(1_000)).pass("many"));
    sandbox.limitEvents(100);

    assertThrows(Sandbox.LimitExceeded.class, () -> startInstance(sandbox));
  }

  @Test
  void shouldParseAFileOnceForAllSandboxes() {
    var models = new ParsedModels(readerOf(start().task("work")));

    for (int i = 0; i < 3; i++) new Sandbox(models, START_MS, i).deploy(FILES);
    assertEquals(1, parsed);

    models.retain(List.of());
    new Sandbox(models, START_MS, 0).deploy(FILES);
    assertEquals(2, parsed);
  }

  private static ModelBuilder start() {
    return ModelBuilder.process("p").start("start");
  }

  private ProcessReader readerOf(ModelBuilder builder) {
    ProcessModel model = builder.end("end").build();
    return (_, _) -> {
      parsed++;
      return new ProcessReader.Readable(List.of(model), List.of(), 1);
    };
  }

  private Sandbox deployed(ModelBuilder builder) {
    var sandbox = new Sandbox(readerOf(builder), START_MS, 1);
    assertInstanceOf(Answer.ResourcesDeployed.class, sandbox.deploy(FILES));
    return sandbox;
  }

  private static long startInstance(Sandbox sandbox) {
    Answer answer = sandbox.start("p", json("{\"id\":\"7\"}"));
    return assertInstanceOf(Answer.InstanceCreated.class, answer).processInstanceKey();
  }
}
