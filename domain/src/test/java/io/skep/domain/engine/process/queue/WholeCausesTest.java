package io.skep.domain.engine.process.queue;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.json;
import static io.skep.domain.expression.FakeExpression.mapping;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Each;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Transfers;
import io.skep.domain.engine.admin.setting.SettingCommand.SetProcessPaused;
import io.skep.domain.engine.operation.modification.Ancestry;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.Move;
import io.skep.domain.engine.operation.transfer.ImportOptions;
import io.skep.domain.engine.process.element.ElementState;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.expression.StaticText;
import io.skep.domain.json.JsonObject;
import io.skep.domain.problem.ProblemCode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A delay changes neither a path nor a value. Where a test has a logic version, 18 shows the
/// result that logs of release 0.6 must keep.
class WholeCausesTest {
  private static final Assignment NO_ONE = new Assignment(null, null, null, null, null, null, null);

  private final EngineFixture partition = new EngineFixture();

  private void setPaused(String id, boolean isPaused) {
    partition.process(new SetProcessPaused(new ProcessName(TENANT, id), isPaused));
    partition.settle();
  }

  private List<String> jobs() {
    return partition.activateAny("work").stream().map(ActivatedJob::elementId).sorted().toList();
  }

  private String variable(long scopeKey, String name) {
    JsonObject all = json(partition.variables(scopeKey));
    return new String(all.value(all.indexOf(name)), UTF_8);
  }

  private static ModelBuilder reviews(ModelBuilder from) {
    from.parallel("fork");
    for (String id : List.of("legal", "finance"))
      from.at("fork")
          .task(id)
          .exclusive(id + "-ok")
          .when(FakeExpression.of("approved", visible -> visible.number("approved") == 1))
          .task(id + "-yes")
          .type("work")
          .at(id + "-ok")
          .otherwise()
          .task(id + "-no")
          .type("work");
    return from;
  }

  private static ModelBuilder payments() {
    return ModelBuilder.process("order")
        .start("start")
        .task("open")
        .accompaniedBy("paid", Events.message("payment", "id"));
  }

  private long payWhilePaused() {
    long key = partition.create("order", "{\"id\":\"a\",\"total\":0}");
    setPaused("order", true);
    for (int amount : List.of(10, 20, 500))
      partition.publish("payment", "a", "{\"amount\":%d}".formatted(amount));
    return key;
  }

  @ParameterizedTest
  @CsvSource({"18, legal-yes", "19, legal-no"})
  void shouldLetEachGatewayReadItsOwnResultAfterAPause(int logic, String legal) {
    // given
    partition.follow(logic);
    partition.deploy(reviews(ModelBuilder.process("order").start("start")));
    partition.create("order");
    ActivatedJob first = partition.activate("legal");
    ActivatedJob second = partition.activate("finance");
    setPaused("order", true);

    // when
    partition.complete(first, "{\"approved\":0}");
    partition.complete(second, "{\"approved\":1}");
    setPaused("order", false);

    // then
    assertEquals(List.of("finance-yes", legal), jobs());
  }

  @ParameterizedTest
  @CsvSource({"18, legal-yes", "19, legal-no"})
  void shouldLetEachGatewayReadItsOwnResultBesideALongLoop(int logic, String legal) {
    // given
    var unchecked = Partitions.unchecked(1).get(1);
    unchecked.follow(logic);
    unchecked.deploy(
        reviews(
            ModelBuilder.process("order")
                .start("start")
                .exclusive("size")
                .when(FakeExpression.of("large", visible -> visible.has("large")))
                .each(Each.times(600))
                .task("bulk")
                .at("size")
                .otherwise()));
    unchecked.create("order");
    ActivatedJob first = unchecked.activate("legal");
    ActivatedJob second = unchecked.activate("finance");

    // when: all in one log entry
    unchecked.engine().enter(1);
    unchecked.create("order", "{\"large\":true}");
    unchecked.complete(first, "{\"approved\":0}");
    unchecked.complete(second, "{\"approved\":1}");
    unchecked.settle();

    // then
    assertEquals(1, unchecked.elements(legal).size());
    assertEquals(1, unchecked.elements("finance-yes").size());
  }

  @ParameterizedTest
  @CsvSource({"18, 18, 500 500 500", "19, 19, 10 20 500", "18, 19, 10 20 500"})
  void shouldBookEachPaymentWithItsOwnAmount(int whilePaused, int afterward, String amounts) {
    // given
    partition.follow(whilePaused);
    partition.deploy(
        payments().task("book").inputs(mapping("own", visible -> visible.number("amount"))));
    payWhilePaused();

    // when
    partition.follow(afterward);
    setPaused("order", false);

    // then
    assertEquals(
        amounts,
        partition.elements("book").stream()
            .map(book -> variable(book.key(), "own"))
            .collect(joining(" ")));
  }

  @ParameterizedTest
  @CsvSource({"18, 500", "19, 530"})
  void shouldLoseNoUpdateOfATotal(int logic, String total) {
    // given
    partition.follow(logic);
    Expression sum = FakeExpression.of("sum", it -> it.number("total") + it.number("amount"));
    partition.deploy(payments().script("add", sum, "total"));
    long key = payWhilePaused();

    // when
    setPaused("order", false);

    // then
    assertEquals(total, variable(key, "total"));
  }

  private static void deployQuotes(EngineFixture to) {
    to.deploy(ModelBuilder.process("quote").start("start").task("ask"));
    to.deploy(
        ModelBuilder.process("order")
            .start("start")
            .each(Each.times(3).collecting("kept", "prices"))
            .subProcess("each")
            .start("begin")
            .call("call", StaticText.string("quote"), true, false)
            .outputs(mapping("price", visible -> visible.number("price")))
            .script("keep", FakeExpression.variable("price"), "kept")
            .endSubProcess()
            .task("choose"));
  }

  private long quoteWhileSuspended() {
    deployQuotes(partition);
    long key = partition.create("order");
    partition.process(new SuspendProcessInstance(key));
    int price = 0;
    for (ActivatedJob job : partition.activateAny("ask"))
      partition.complete(job, "{\"price\":%d}".formatted(price += 10));
    return key;
  }

  @ParameterizedTest
  @CsvSource({"18, 18, '[30,30,30]'", "19, 19, '[10,20,30]'", "18, 19, '[10,20,30]'"})
  void shouldTakeTheResultsOfCallsOneByOneAfterASuspension(int before, int after, String prices) {
    // given
    partition.follow(before);
    long key = quoteWhileSuspended();
    assertEquals(List.of(), partition.elements("quote"), "the called instances have ended");

    // when
    partition.follow(after);
    partition.process(new ResumeProcessInstance(key));

    // then
    assertEquals(prices, variable(key, "prices"));
  }

  @Test
  void shouldKeepTheCausesApartInAnExport() {
    // given
    long sourceKey = quoteWhileSuspended();
    JsonObject exported = Transfers.export(partition.state(), sourceKey).instance();
    var other = new Partitions(1);
    EngineFixture target = other.get(1);
    deployQuotes(target);

    // when
    Transfers.install(other, exported, ImportOptions.USUAL);
    other.settle();
    long key = target.element("order").key();
    target.process(new ResumeProcessInstance(key));

    // then
    assertEquals("{\"prices\":[10,20,30]}", target.variables(key).replace("\"price\":30,", ""));
  }

  @Test
  void shouldLetADeadlineThatHasPassedWinAgainstALaterMessage() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .receive("wait", Events.message("payment", "id"))
            .interruptedBy("late", Events.after("PT1H"))
            .task("remind"));
    partition.create("order", "{\"id\":\"a\"}");
    setPaused("order", true);

    // when
    partition.pass(Duration.ofHours(2));
    partition.publish("payment", "a", "{}");
    setPaused("order", false);

    // then
    assertEquals(1, partition.elements("remind").size());
  }

  @ParameterizedTest
  @CsvSource({"5, answered", "15, reminded"})
  void shouldCountATimeoutFromWhenItsWaitWouldHaveBegun(int minutes, String winner) {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .task("ask")
            .pass("log")
            .firstOf("race")
            .waitFor("answer", Events.message("answer", "id"))
            .task("answered")
            .type("work")
            .at("race")
            .waitFor("timeout", Events.after("PT10M"))
            .task("reminded")
            .type("work"));
    partition.create("order", "{\"id\":\"a\"}");
    ActivatedJob job = partition.activate("ask");
    setPaused("order", true);
    partition.complete(job, "{}");

    // when
    partition.pass(Duration.ofMinutes(minutes));
    partition.publish("answer", "a", "{}", Duration.ZERO);
    partition.pass(Duration.ofHours(1));
    setPaused("order", false);

    // then
    assertEquals(List.of(winner), jobs());
  }

  @Test
  void shouldGiveWorkThatAPauseHasDelayedItsWholeTime() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .task("pack")
            .task("ship")
            .type("work")
            .interruptedBy("late", Events.after("PT10M")));
    long key = partition.create("order");
    ActivatedJob job = partition.activate("pack");
    setPaused("order", true);
    partition.complete(job, "{}");
    partition.pass(Duration.ofHours(1));
    partition.setVariables(key, "{\"a\":1}");

    // when
    setPaused("order", false);
    partition.pass(Duration.ofMinutes(9));

    // then
    assertEquals(List.of("ship"), jobs());
  }

  private long stopBeforeAFaultyTask() {
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .parallel("fork")
            .task("pack")
            .script("faulty", FakeExpression.failing("must not run"), "x")
            .task("ship")
            .type("work")
            .at("fork")
            .task("bill"));
    long key = partition.create("order");
    ActivatedJob job = partition.activate("pack");
    partition.activate("bill");
    setPaused("order", true);
    partition.complete(job, "{}");
    return key;
  }

  private Answer move(long key, String from, String to) {
    var move = new Move(from, 0, to, Ancestry.INFERRED, 0, List.of());
    return partition
        .process(new ModifyProcessInstance(key, List.of(), List.of(), List.of(), List.of(move)))
        .answer();
  }

  @Test
  void shouldMoveAStoppedTokenPastAFaultyTask() {
    // given
    long key = stopBeforeAFaultyTask();
    assertEquals(ElementState.ACTIVATING, partition.element("faulty").state());

    // when
    assertInstanceOf(Answer.Done.class, move(key, "faulty", "ship"));
    partition.settle();

    // then
    assertEquals(List.of(), partition.elements("faulty"));
    assertEquals(ElementState.ACTIVATING, partition.element("ship").state());
    setPaused("order", false);
    assertEquals(List.of(), partition.incidents());
    assertEquals(List.of("ship"), jobs());
  }

  @Test
  void shouldRefuseToMoveATokenWhoseResultWouldBeLost() {
    // given
    long key = stopBeforeAFaultyTask();
    partition.process(
        new CompleteJob(partition.element("bill").part(PartKind.JOB), json("{\"sum\":1}")));

    // when
    Answer answer = move(key, "bill", "ship");

    // then
    assertRejected(Rejection.Reason.INVALID_STATE, answer);
    setPaused("order", false);
    assertEquals("1", variable(key, "sum"));
  }

  @Test
  void shouldCancelAnInstanceWithCausesAndGiveItsMessagesBack() {
    // given
    partition.deploy(payments().task("book"));
    long key = payWhilePaused();

    // when
    partition.cancel(key);
    partition.settle();
    setPaused("order", false);
    partition.create("order", "{\"id\":\"a\"}");

    // then: the first payment was correlated before its handler stopped
    assertEquals(2, partition.elements("book").size());
  }

  @Test
  void shouldRefuseAtOnceToCompleteATaskWithListenersDuringAPause() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .userTask("check", NO_ONE)
            .heardBy(JobKind.COMPLETING_LISTENER, "work"));
    partition.create("order");
    var complete =
        new CompleteUserTask(partition.element("check").part(PartKind.USER_TASK), json("{}"), "");
    setPaused("order", true);

    // when
    Answer answer = partition.process(complete).answer();

    // then
    assertEquals(ProblemCode.PROCESS_PAUSED, assertInstanceOf(Rejection.class, answer).code());
    setPaused("order", false);
    partition.process(complete);
    partition.work("work");
    partition.assertNothingLeft();
  }

  @Test
  void shouldRunTheCancelingListenersOfATaskThatAnEarlierCauseEnds() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .userTask("check", NO_ONE)
            .heardBy(JobKind.CANCELING_LISTENER, "withdraw")
            .interruptedBy("late", Events.after("PT1H")));
    partition.create("order");
    long taskKey = partition.element("check").part(PartKind.USER_TASK);
    setPaused("order", true);
    partition.pass(Duration.ofHours(2));
    partition.settle();

    // when
    Answer answer = partition.process(new CompleteUserTask(taskKey, json("{}"), "")).answer();
    setPaused("order", false);

    // then
    assertEquals(ProblemCode.PROCESS_PAUSED, assertInstanceOf(Rejection.class, answer).code());
    assertEquals(1, partition.activateAny("withdraw").size());
  }

  @Test
  void shouldNotTakeALateListenersResultForThatOfTheCancelingListener() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .parallel("fork")
            .userTask("check", NO_ONE)
            .heardBy(JobKind.CREATING_LISTENER, "prepare")
            .heardBy(JobKind.CANCELING_LISTENER, "withdraw")
            .at("fork")
            .task("stop")
            .terminate("kill"));
    partition.create("order");
    ActivatedJob job = partition.activate("prepare");
    ActivatedJob stop = partition.activate("stop");
    setPaused("order", true);
    partition.complete(stop, "{}");

    // when
    assertInstanceOf(Answer.Done.class, partition.complete(job, "{}"));
    setPaused("order", false);

    // then
    assertEquals(1, partition.elements("check").size());
    partition.work("withdraw");
    partition.assertNothingLeft();
  }

  @Test
  void shouldRefuseVariablesBeyondTheLimitOfWaitingRequests() {
    // given
    partition.limitTo(16);
    long key = stopBeforeAFaultyTask();
    String large = "{\"text\":\"%s\"}".formatted("x".repeat(200_000));

    // when
    Answer answer = null;
    for (int i = 0; i < 50 && !(answer instanceof Rejection); i++)
      answer = partition.setVariables(key, large);

    // then
    assertEquals(ProblemCode.PROCESS_PAUSED, assertInstanceOf(Rejection.class, answer).code());
    setPaused("order", false);
    assertInstanceOf(Answer.Done.class, partition.setVariables(key, large));
  }
}
