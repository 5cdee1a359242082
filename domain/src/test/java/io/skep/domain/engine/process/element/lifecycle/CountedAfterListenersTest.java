package io.skep.domain.engine.process.element.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.AdHocDraft;
import io.skep.domain.engine.Each;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Repairs;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// An activity counts as completed when its end listeners have run.
class CountedAfterListenersTest {
  private static final Expression ALL_THREE =
      FakeExpression.of("all", visible -> visible.number("numberOfCompletedInstances") == 3);

  private final EngineFixture partition = new EngineFixture();
  private final Repairs repairs = new Repairs(partition);

  private void deployLoop(Each each) {
    var model = ModelBuilder.process("order").start("start").each(each).task("pay");
    partition.deploy(model.heardBy(JobKind.END_LISTENER, "audit"));
  }

  @ParameterizedTest
  @CsvSource({"4, 2", "3, 0"})
  void shouldWaitForAllListenersFromTheFourthLogicOn(int logic, int auditsLeft) {
    // given
    partition.follow(logic);
    deployLoop(Each.times(3).until(ALL_THREE));
    partition.create("order");
    partition.work("pay");

    // when
    partition.restart();
    partition.complete(partition.activate("audit"), "{}");

    // then
    assertEquals(auditsLeft, repairs.jobs().size());
    partition.work("audit");
    partition.assertNothingLeft();
  }

  @Test
  void shouldNotCountAgainWhatTheThirdLogicHasCounted() {
    // given
    partition.follow(3);
    deployLoop(Each.times(4).inSequence().until(ALL_THREE));
    partition.create("order");
    partition.work("pay");
    partition.restart();

    // when
    partition.follow(4);
    partition.work("audit", "pay", "audit");

    // then
    assertEquals(List.of("pay"), repairs.jobs());
    partition.work("pay", "audit");
    partition.assertNothingLeft();
  }

  @Test
  void shouldSeeWhatAListenerSetsInTheCondition() {
    // given
    deployLoop(Each.times(3).inSequence().until(FakeExpression.variable("enough")));
    partition.create("order", "{\"enough\":false}");
    partition.work("pay");

    // when
    partition.complete(partition.activate("audit"), "{\"enough\":true}");

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldCollectWhatAListenerSets() {
    // given
    deployLoop(Each.times(2).collecting("mark", "marks"));
    long request = partition.createAwaiting("order", "{}", "marks");
    partition.work("pay");
    var audits = partition.activate("audit", 2);

    // when
    partition.complete(audits.getLast(), "{\"mark\":\"b\"}");
    partition.complete(audits.getFirst(), "{\"mark\":\"a\"}");

    // then
    assertEquals("{\"marks\":[\"a\",\"b\"]}", partition.resultOf(request));
  }

  @Test
  void shouldCountAnActivityAsTerminatedWhoseListenerHadNotAnswered() {
    // given
    deployLoop(
        Each.times(3)
            .until(
                FakeExpression.of(
                    "one each",
                    visible ->
                        visible.number("numberOfTerminatedInstances") == 1
                            && visible.number("numberOfCompletedInstances") == 1)));
    partition.create("order");
    partition.work("pay");

    // when
    repairs.terminate(partition.elements("pay").getLast().key());
    partition.complete(partition.activate("audit"), "{}");

    // then
    partition.assertNothingLeft();
  }

  @ParameterizedTest
  @CsvSource({"4, true, 1", "4, false, 1", "3, false, 2"})
  void shouldRepeatOnlyTheConditionAfterItsIncident(int logic, boolean isHeard, int total) {
    // given
    partition.follow(logic);
    var each = Each.times(1).until(FakeExpression.variable("enough"));
    var model = ModelBuilder.process("order").start("start").each(each).task("pay");
    model.outputs(FakeExpression.mapping("total", visible -> visible.number("total") + 1));
    partition.deploy(isHeard ? model.heardBy(JobKind.END_LISTENER, "audit") : model);
    long request = partition.createAwaiting("order", "{\"total\":0}", "total");
    partition.work("pay", "audit");

    // when
    partition.restart();
    partition.setVariables(partition.element("order").key(), "{\"enough\":true}");
    partition.resolve(partition.incident().key());

    // then
    assertEquals("{\"total\":%d}".formatted(total), partition.resultOf(request));
  }

  @Test
  void shouldCollectWhatAListenerSetsInAnAdHocSubProcess() {
    // given
    var how = AdHocDraft.of("steps").collecting("answer", "answers");
    var model = ModelBuilder.process("order").start("start").adHoc("help", how).task("ask");
    partition.deploy(model.heardBy(JobKind.END_LISTENER, "audit").endSubProcess());
    long request = partition.createAwaiting("order", "{\"steps\":[\"ask\"]}", "answers");
    partition.work("ask");

    // when
    partition.complete(partition.activate("audit"), "{\"answer\":5}");

    // then
    assertEquals("{\"answers\":[5]}", partition.resultOf(request));
  }

  private void bookWithoutAudit() {
    var model = ModelBuilder.process("trip").start("start").task("book");
    model.heardBy(JobKind.END_LISTENER, "audit").undoneBy("booked", "cancel");
    partition.deploy(model.undo("undo").task("refund"));
    partition.create("trip");
    partition.work("book");
  }

  @Test
  void shouldNotUndoWhatWasTerminatedBeforeItsListenerAnswered() {
    // given
    bookWithoutAudit();

    // when
    repairs.move("book", "undo");

    // then
    assertEquals(List.of("refund"), repairs.jobs());
  }

  @Test
  void shouldUndoOnceWhatWasBegunAgain() {
    // given
    bookWithoutAudit();

    // when
    repairs.move("book", "book");
    partition.work("book", "audit");

    // then
    assertEquals(List.of("cancel"), repairs.jobs());
  }

  @Test
  void shouldUndoWhatWasCompletedInASubProcessWithAListener() {
    // given
    var model = ModelBuilder.process("trip").start("start").subProcess("plan").start("in");
    model.task("book").undoneBy("booked", "cancel").endSubProcess();
    partition.deploy(model.heardBy(JobKind.END_LISTENER, "audit").undo("undo"));
    partition.create("trip");

    // when
    partition.work("book");
    partition.restart();
    partition.work("audit");

    // then
    assertEquals(List.of("cancel"), repairs.jobs());
  }
}
