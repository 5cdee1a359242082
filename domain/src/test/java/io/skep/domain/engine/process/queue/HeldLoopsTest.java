package io.skep.domain.engine.process.queue;

import static io.skep.domain.engine.EngineFixture.json;
import static io.skep.domain.expression.FakeExpression.mapping;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Each;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Transfers;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.variable.Expectation;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A parallel loop that does not fit under a hold makes room for itself.
class HeldLoopsTest extends HeldPartition {
  @Test
  void shouldFinishTheLoopsThatFitIntoTheMarginOneAfterTheOther() {
    // given
    partition.deploy(loop(80).end("end"));
    hold("loop", 8);

    // when
    for (int i = 0; i < 3; i++) partition.create("loop");
    settle();

    // then
    assertEquals(8, elementsOf("loop"));
    assertEquals(240, workOff("loop", 8 + MARGIN));
    partition.assertNothingLeft();
  }

  @Test
  void shouldFinishALongerLoopUnderTheHold() {
    // given
    partition.deploy(loop(150).end("end"));
    hold("loop", 8);
    partition.create("loop");

    // when
    int done = workOff("loop", 8 + MARGIN);

    // then
    assertEquals(150, done);
    partition.assertNothingLeft();
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 150})
  void shouldFinishALongerLoopOfSubProcessesUnderTheHold(int limit) {
    // given
    partition.deploy(
        ModelBuilder.process("loop")
            .start("start")
            .each(Each.times(400))
            .subProcess("item")
            .start("item-start")
            .task("work")
            .endSubProcess());
    hold("loop", limit);

    // when
    partition.create("loop");

    // then
    assertEquals(400, workOff("loop", 2 * limit + MARGIN));
    partition.assertNothingLeft();
  }

  @Test
  void shouldKeepALoopAtTheLimitUntilWorkersHaveCompletedItInLogic18() {
    // given
    partition.follow(18);
    partition.deploy(loop(20).end("end"));
    hold("loop", 8);

    // when
    for (int i = 0; i < 3; i++) partition.create("loop");
    settle();

    // then
    assertEquals(8, elementsOf("loop"));
    assertEquals(60, workOff("loop", 8));
    partition.assertNothingLeft();
  }

  @Test
  void shouldNotFillTheLimitWithSubProcessesThatCannotEnterTheirTasks() {
    // given
    partition.deploy(
        ModelBuilder.process("loop")
            .start("start")
            .each(Each.times(25))
            .subProcess("item")
            .start("item-start")
            .task("work")
            .subProcess("inner")
            .start("inner-start")
            .subProcess("inmost")
            .start("inmost-start")
            .task("second")
            .type("work")
            .endSubProcess()
            .endSubProcess()
            .endSubProcess());
    hold("loop", 20);

    // when
    partition.create("loop");

    // then
    assertEquals(50, workOff("loop", 20 + MARGIN));
    partition.assertNothingLeft();
  }

  @Test
  void shouldNotFillTheLimitWithSubProcessesThatWaitOnlyForTheirDeadlines() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .subProcess("scope")
            .start("scope-start")
            .subProcess("inner")
            .start("inner-start")
            .task("work")
            .endSubProcess()
            .endSubProcess()
            .interruptedBy("late", Events.after("PT1H")));
    hold("order", 2);

    // when
    for (int i = 0; i < 5; i++) partition.create("order");
    partition.restart();

    // then
    assertEquals(5, workOff("order", 4));
    partition.assertNothingLeft();
  }

  @Test
  void shouldStopALoopOfSubProcessesThatAllWaitThemselves() {
    // given
    partition.deploy(
        ModelBuilder.process("loop")
            .start("start")
            .each(Each.times(30))
            .subProcess("item")
            .start("item-start")
            .endSubProcess()
            .heardBy(JobKind.START_LISTENER, "work"));
    hold("loop", 5);

    // when
    partition.create("loop");
    settle();

    // then
    assertTrue(elementsOf("loop") <= 10, () -> elementsOf("loop") + " elements");
  }

  private static ModelBuilder loopThatReadsX() {
    return loop(150).inputs(mapping("seen", visible -> visible.number("x"))).end("end");
  }

  private long startAndOverwriteX(ModelBuilder model) {
    partition.deploy(model);
    hold("loop", 8);
    long key = partition.create("loop", "{\"x\":1}");
    settle();
    partition.complete(partition.activateAny("work").getFirst(), "{\"x\":2}");
    settle();
    return key;
  }

  private List<Long> seenByAllJobs() {
    release();
    return partition.activate("work", 1_000).stream()
        .map(job -> job.variables().value(job.variables().indexOf("seen")))
        .map(value -> Long.valueOf(new String(value, UTF_8)))
        .distinct()
        .toList();
  }

  @Test
  void shouldGiveLaterIterationsTheValueFromBeforeAnEarlyResultAfterARestart() {
    startAndOverwriteX(loopThatReadsX());

    partition.restart();

    assertEquals(List.of(1L), seenByAllJobs());
  }

  @Test
  void shouldGiveLaterIterationsARepairedValue() {
    long key = startAndOverwriteX(loopThatReadsX());

    var expected = new Expectation(List.of(new Expectation.Value("x", "2")), null);
    partition.process(new SetVariables(key, json("{\"x\":3}"), false, expected));

    assertEquals(List.of(1L, 3L), seenByAllJobs());
  }

  @Test
  void shouldRefuseAnExportThatWouldLoseTheEarlierValues() {
    long key = startAndOverwriteX(loopThatReadsX());

    String refusal = String.valueOf(Transfers.export(partition.state(), key).refusal());

    assertTrue(refusal.contains("a hold has stopped its loop"), refusal);
  }

  @Test
  void shouldKeepResultsBehindALoopWhoseModelHasACondition() {
    var onChange = Events.condition("x", visible -> visible.number("x") == 2);
    partition.deploy(loop(150).interruptedBy("changed", onChange).task("after"));
    hold("loop", 8);
    partition.create("loop", "{\"x\":1}");
    settle();

    assertEquals(List.of(), partition.activateAny("work"));
  }
}
