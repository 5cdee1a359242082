package io.skep.domain.engine.operation.migration;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Each;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The migration of each kind of element, event and token.
class MigratedElementsTest {
  private static final Assignment NOBODY = new Assignment(null, null, null, null, null, null, null);
  private static final Duration HOUR = Duration.ofHours(1);

  private final EngineFixture partition = new EngineFixture();
  private long instance;
  private long target;

  @Test
  void shouldMigrateSubProcessesWithTheirVariables() {
    // given
    begin(
        old().subProcess("sub").start("s").task("work").endSubProcess(),
        next().subProcess("box").start("s").task("work").task("more").endSubProcess());
    partition.setLocalVariables(partition.element("sub").key(), "{\"a\":1}");

    // when
    migrate("sub>box", "work");
    partition.work("work");

    // then
    var job = partition.activate("more");
    assertEquals("{\"a\":1,\"key\":\"k\"}", job.variables().toString());
    partition.complete(job, "{}");
    partition.assertNothingLeft();
  }

  @Test
  void shouldMigrateAMultiInstanceWithWhatIsLeftOfIt() {
    // given
    begin(
        old().each(Each.times(3)).task("work"),
        next().each(Each.times(5)).task("each").task("after"));
    partition.complete(partition.activate("work", 1).getFirst(), "{}");

    // when
    migrate("work>each");

    // then
    assertEquals(2, completeAll("work"));
    partition.work("after");
    partition.assertNothingLeft();
  }

  @Test
  void shouldLeaveWhatACallActivityHasCalled() {
    // given
    partition.deploy(ModelBuilder.process("child").start("start").task("work"));
    begin(old().call("call", "child"), next().call("other", "none").task("after"));

    // when
    migrate("call>other");

    // then
    partition.work("work", "after");
    partition.assertNothingLeft();
  }

  @Test
  void shouldWaitForTheSameMessage() {
    // given
    begin(
        old().waitFor("paid", Events.message("payment", "key")),
        next().waitFor("settled", Events.message("other", "key")).task("after"));

    // when
    migrate("paid>settled");
    partition.publish("payment", "k", "{}", Duration.ZERO);

    // then
    partition.work("after");
    partition.assertNothingLeft();
  }

  @Test
  void shouldWaitUntilTheSameTime() {
    // given
    begin(
        old().waitFor("wait", Events.after("PT1H")),
        next().waitFor("wait", Events.after("PT9H")).task("after"));

    // when
    migrate("wait");
    partition.pass(HOUR);

    // then
    partition.work("after");
    partition.assertNothingLeft();
  }

  @Test
  void shouldResolveAnIncidentByTheOtherDefinition() {
    // given
    begin(
        old().waitFor("paid", Events.message("payment", "missing")),
        next().waitFor("paid", Events.message("payment", "key")));

    // when
    migrate("paid");
    partition.resolve(partition.incident().key());
    partition.publish("payment", "k", "{}", Duration.ZERO);

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldKeepAUserTaskAndHowItIsImplemented() {
    // given
    begin(old().userTask("ask", NOBODY), next().userTask("review", NOBODY).ask("job", NOBODY));
    long task = partition.element("ask").part(PartKind.USER_TASK);

    // when
    assertRejected(Reason.INVALID_STATE, answer("ask>job"));
    migrate("ask>review");
    partition.process(new CompleteUserTask(task, json("{}"), ""));

    // then
    assertEquals(1, partition.elements("job").size());
  }

  @Test
  void shouldWaitForANewEventOfAUserTaskOnceItsIncidentIsResolved() {
    // given
    begin(
        old().userTask("ask", NOBODY),
        next().userTask("ask", NOBODY).interruptedBy("stop", Events.message("stop", "order")));
    migrate("ask");

    // when
    partition.setVariables(instance, "{\"order\":\"o\"}");
    partition.resolve(partition.incident().key());
    partition.publish("stop", "o", "{}", Duration.ZERO);

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldRefuseAnotherTypeOfTheEventThatWaits() {
    // given
    begin(
        old().waitFor("wait", Events.after("PT1H")),
        next().waitFor("wait", Events.message("payment", "key")));

    // then
    assertRejected(Reason.INVALID_STATE, answer("wait"));
  }

  @Test
  void shouldRefuseAnotherTypeOfABoundaryEvent() {
    // given
    begin(
        old().task("work").interruptedBy("edge", Events.condition("a", _ -> true)),
        next().task("work").interruptedBy("edge", Events.signal("s")));

    // then
    assertRejected(Reason.INVALID_STATE, answer("work", "edge"));
  }

  @Test
  void shouldRefuseToMergeEvents() {
    // given
    var two = old().task("work").interruptedBy("a", Events.signal("a"));
    begin(
        two.at("work").interruptedBy("b", Events.signal("b")),
        next().task("work").interruptedBy("a", Events.signal("a")));

    // then
    assertRejected(Reason.INVALID_STATE, answer("work", "a", "b>a"));
  }

  @Test
  void shouldNotSetATimerAgainThatHasRunOut() {
    // given
    begin(
        old().task("work").accompaniedBy("late", Events.after("PT1H")).task("remind"),
        next().task("work").accompaniedBy("late", Events.after("PT1H")).task("remind"));
    partition.pass(HOUR);

    // when
    migrate("work", "late", "remind");
    partition.pass(HOUR);

    // then
    assertEquals(1, completeAll("remind"));
  }

  @Test
  void shouldNotListenAgainInAScopeThatAnEventSubProcessHasTakenOver() {
    // given
    begin(
        old().task("work").handler("stop", Events.signal("stop"), true).task("tidy").endHandler(),
        next().task("work").handler("stop", Events.signal("stop"), true).task("tidy").endHandler());
    partition.broadcast("stop", "{}");
    long tidy = partition.element("tidy").key();

    // when
    migrate("stop", "tidy");
    partition.broadcast("stop", "{}");

    // then
    assertEquals(tidy, partition.element("tidy").key());
    partition.work("tidy");
    partition.assertNothingLeft();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldKeepWaitingForAnEventThatBecomesNonInterrupting(boolean isMessage) {
    // given
    EventDefinition event = isMessage ? Events.message("note", "key") : Events.signal("note");
    begin(
        old().task("work").interruptedBy("edge", event),
        next().task("work").accompaniedBy("edge", event).task("read"));

    // when
    migrate("work", "edge");
    for (int i = 0; i < 2; i++) {
      if (isMessage) partition.publish("note", "k", "{}", Duration.ZERO);
      else partition.broadcast("note", "{}");
    }

    // then
    assertEquals(2, completeAll("read"));
    partition.work("work");
    partition.assertNothingLeft();
  }

  @Test
  void shouldHaveATokenAtAJoinFollowItsFlow() {
    // given
    ModelBuilder before = joining(old(), "a", "b");
    ModelBuilder after = joining(next(), "renamed", "b");
    begin(before, after);
    partition.work("a");
    String flows = flowFrom(before, "a") + ">" + flowFrom(after, "renamed");

    // when
    assertRejected(Reason.INVALID_ARGUMENT, answer("b", flowFrom(before, "a") + ">b"));

    migrate("b", flows);

    // then
    partition.work("b", "after");
    partition.assertNothingLeft();
  }

  @Test
  void shouldContinueAtAJoinThatNoLongerLacksATokenAfterMigration() {
    // given
    ModelBuilder before = joining(old(), "a", "b", "c");
    ModelBuilder after = joining(next(), "a", "b").at("fork").task("c");
    begin(before, after);
    partition.work("a", "b");
    String a = flowFrom(before, "a") + ">" + flowFrom(after, "a");

    // when
    String merged = flowFrom(before, "b") + ">" + flowFrom(after, "a");
    assertRejected(Reason.INVALID_STATE, answer("c", a, merged));
    migrate("c", a, flowFrom(before, "b") + ">" + flowFrom(after, "b"));

    // then
    partition.work("after", "c");
    partition.assertNothingLeft();
  }

  private static ModelBuilder joining(ModelBuilder model, String first, String... others) {
    model.parallel("fork").task(first).parallel("join").task("after");
    for (String other : others) model.at("fork").task(other).to("join");
    return model;
  }

  private static String flowFrom(ModelBuilder model, String id) {
    return model.build().find(id).node().outgoing().getFirst().id();
  }

  private static ModelBuilder old() {
    return ModelBuilder.process("old").start("start");
  }

  /// Its elements have other places than those of [#old].
  private static ModelBuilder next() {
    return ModelBuilder.process("new").start("start").pass("added");
  }

  private void begin(ModelBuilder from, ModelBuilder to) {
    partition.deploy(from);
    target = partition.deploy(to).key();
    instance = partition.create("old", "{\"key\":\"k\"}");
  }

  private int completeAll(String type) {
    var jobs = partition.activate(type, 10);
    jobs.forEach(job -> partition.complete(job, "{}"));
    return jobs.size();
  }

  /// @param mappings `source>target`, or an id that stays
  private Answer answer(String... mappings) {
    List<Mapping> plan =
        Arrays.stream(mappings)
            .map(text -> new Mapping(text.replaceAll(">.*", ""), text.replaceAll(".*>", "")))
            .toList();
    return partition.process(new MigrateProcessInstance(instance, target, plan)).answer();
  }

  private void migrate(String... mappings) {
    Answer answer = answer(mappings);
    assertInstanceOf(Answer.Done.class, answer, answer::toString);
    partition.restart();
  }
}
