package io.skep.domain.engine.operation.migration;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.operation.migration.MigrationFixture.next;
import static io.skep.domain.engine.operation.migration.MigrationFixture.old;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Migrations of instances that are not at rest: they begin, end, compensate, or have steps left.
class MigrationUnderWayTest {
  private static final Assignment NOBODY = new Assignment(null, null, null, null, null, null, null);

  private final MigrationFixture migration = new MigrationFixture();
  private final EngineFixture partition = migration.partition;

  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  void shouldRepairAnIncidentOfTheProcessItself(int logic) {
    // given
    partition.follow(logic);
    migration.begin(withHandler(old(), "tpyo"), withHandler(next(), "key"));
    if (logic == 3) {
      assertRejected(Reason.NOT_FOUND, partition.process(migration.command()).answer());
      return;
    }

    // when
    migration.migrate();
    migration.resolve();

    // then
    assertEquals(List.of("work"), migration.jobs());
    partition.publish("stop", "k", "{}");
    assertEquals(List.of("tidy"), migration.jobs());
  }

  private static ModelBuilder withHandler(ModelBuilder model, String key) {
    return model
        .task("work")
        .handler("stop", Events.message("stop", key), true)
        .task("tidy")
        .endHandler();
  }

  @Test
  void shouldRefuseAProcessThatCouldNotBeginInTheTarget() {
    // given
    migration.begin(
        withHandler(old(), "tpyo"),
        ModelBuilder.process("new").startOnSignal("go", "go").task("work"));

    // then
    migration.assertRefused("none start event");
  }

  @ParameterizedTest
  @CsvSource({"START_LISTENER, work", "END_LISTENER, ''"})
  void shouldMigrateAProcessThatWaitsForItsOwnListener(JobKind kind, String after) {
    // given
    migration.begin(
        old().processHeardBy(kind, "first").processHeardBy(kind, "second"),
        next().task("work").processHeardBy(kind, "first").processHeardBy(kind, "second"));

    // when
    migration.migrate();

    // then
    partition.work("first", "second");
    assertEquals(after, String.join("", migration.jobs()));
  }

  @Test
  void shouldMigrateAProcessThatIsBeingCancelled() {
    // given
    var kind = JobKind.CANCEL_LISTENER;
    migration.begin(old().task("work").processHeardBy(kind, "tell"), next().task("work"));
    partition.cancel(migration.instance);
    migration.assertRefused("is being cancelled");

    // when
    migration.target =
        partition.deploy(next().processHeardBy(kind, "tell").processHeardBy(kind, "archive")).key();
    migration.migrate();

    // then
    partition.work("tell", "archive");
    partition.assertNothingLeft();
  }

  @Test
  void shouldRepairAnEventSubProcessAtItsBeginning() {
    // given
    Expression failing = FakeExpression.failing("no");
    migration.begin(
        old()
            .task("work")
            .handler("stop", Events.signal("stop"), true)
            .task("tidy")
            .endHandler()
            .at("stop")
            .inputs(failing),
        next().task("work").handler("halt", Events.signal("stop"), true).task("tidy").endHandler());
    partition.broadcast("stop", "{}");

    // when
    migration.migrate("stop>halt");
    migration.resolve();

    // then
    partition.work("tidy");
    partition.assertNothingLeft();
  }

  @Test
  void shouldContinueWithTheMappedEventOnceAnInterruptedTaskHasEnded() {
    // given
    var kind = JobKind.CANCELING_LISTENER;
    migration.begin(
        old()
            .userTask("ask", NOBODY)
            .heardBy(kind, "tell")
            .interruptedBy("stop", Events.signal("s")),
        next()
            .userTask("ask", NOBODY)
            .heardBy(kind, "tell")
            .interruptedBy("halt", Events.signal("s"))
            .task("tidy"));
    partition.broadcast("s", "{}");

    // when
    migration.assertRefused("about to enter element with id 'stop'", "ask");
    migration.migrate("ask", "stop>halt");

    // then
    partition.work("tell", "tidy");
    partition.assertNothingLeft();
  }

  @Test
  void shouldFollowALinkThatWaitsForAListener() {
    // given
    migration.begin(
        old().link("from", "to").task("before").at("from").heardBy(JobKind.END_LISTENER, "tell"),
        next()
            .link("from", "other")
            .task("after")
            .at("from")
            .heardBy(JobKind.END_LISTENER, "tell"));

    // when
    migration.migrate("from");

    // then
    partition.work("tell", "after");
    partition.assertNothingLeft();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  void shouldMigrateARunningCompensationHandler(int logic) {
    // given
    partition.follow(logic);
    migration.begin(undoing(old()), undoing(next()).task("refund"));
    partition.work("book");
    if (logic == 3) {
      migration.assertRefused("flow scope", "undo", "unbook");
      return;
    }

    // when
    migration.assertRefused("Compensation handlers must", "undo", "unbook>refund");
    migration.migrate("undo", "unbook");

    // then
    partition.work("unbook", "refund");
    partition.assertNothingLeft();
  }

  private static ModelBuilder undoing(ModelBuilder model) {
    return model.task("book").undoneBy("booked", "unbook").undo("undo");
  }

  @Test
  void shouldDropACompletedActivityWhoseCompensationEventIsGone() {
    // given
    migration.begin(
        old().task("book").undoneBy("booked", "unbook").task("wait"),
        next().task("wait").undo("undo").task("after"));
    partition.work("book");

    // when
    migration.assertRefused("no compensation event 'undo'", "wait", "booked>undo");
    migration.migrate("wait");

    // then
    partition.work("wait", "after");
    partition.assertNothingLeft();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6})
  void shouldMigrateBetweenAnyTwoSteps(int turns) {
    // given a target that counts a token for the sub-process' start event, and a source that does
    // not
    partition.limitFollowUps(1);
    migration.begin(
        old().subProcess("sub").start("s").pass("pass").task("work").endSubProcess(),
        next()
            .subProcess("sub")
            .start("s")
            .pass("pass")
            .task("work")
            .handler("stop", Events.signal("stop"), true)
            .endHandler()
            .endSubProcess()
            .task("after"));
    for (int i = 0; i < turns; i++) partition.process(new ContinueFollowUps());
    assertTrue(partition.engine().hasBacklog());

    // when
    migration.migrate("start", "sub", "s", "pass", "work");

    // then
    for (String job : List.of("work", "after")) {
      partition.settle();
      assertEquals(List.of(job), migration.jobs());
      partition.work(job);
    }
    partition.settle();
    partition.assertNothingLeft();
  }

  @Test
  void shouldNotLetAnInclusiveJoinOvertakeAParallelJoinThatIsAboutToFire() {
    // given a token at the inclusive join, and the step of the parallel join left for a later turn
    migration.begin(joins(old()), joins(next()));
    partition.limitFollowUps(1);
    partition.complete(partition.activate("work"), "{}");

    // when
    migration.migrate();
    partition.settle();

    // then
    assertEquals(List.of("after"), migration.jobs());
  }

  private static ModelBuilder joins(ModelBuilder model) {
    model.parallel("fork").task("work").parallel("both").inclusive("any").task("after");
    return model.at("fork").to("both").at("fork").to("any");
  }

  @Test
  void shouldMigrateASuspendedInstanceWithTheStepsThatItHolds() {
    // given
    partition.deploy(old().task("first").task("second"));
    migration.target =
        partition
            .deploy(
                next()
                    .task("first")
                    .task("renamed")
                    .accompaniedBy("late", Events.after("PT1H"))
                    .task("remind"))
            .key();
    migration.instance = partition.create("old");
    partition.limitFollowUps(1);
    partition.complete(partition.activate("first"), "{}");
    partition.process(new SuspendProcessInstance(migration.instance));
    partition.settle();
    partition.limitFollowUps(100);

    // when
    migration.assertRefused("there is no element 'second'");
    migration.migrate("second>renamed");
    assertEquals(List.of(), migration.jobs());
    partition.process(new ResumeProcessInstance(migration.instance));
    partition.pass(Duration.ofHours(1));

    // then
    assertEquals(List.of("remind", "renamed"), migration.jobs());
  }

  @Test
  void shouldHoldWhatAMigrationAddsToASuspendedInstance() {
    // given
    migration.begin(
        old().task("work"),
        next().task("work").accompaniedBy("late", Events.after("PT1H")).task("remind"));
    partition.process(new SuspendProcessInstance(migration.instance));
    partition.follow(3);
    migration.assertRefused("suspended", "work");
    partition.follow(4);

    // when
    migration.migrate("work");
    partition.pass(Duration.ofHours(2));
    assertEquals(List.of("work"), migration.jobs());
    partition.process(new ResumeProcessInstance(migration.instance));
    partition.pass(Duration.ofSeconds(1));

    // then
    assertEquals(List.of("remind", "work"), migration.jobs());
  }

  @Test
  void shouldEndAfterTheElementThatTakesThePlaceOfTheLast() {
    // given
    partition.deploy(old().task("work").task("more"));
    migration.target = partition.deploy(next().task("renamed").task("more")).key();
    var details = new InstanceDetails(List.of(), "b", List.of("work"));
    var create = EngineFixture.createCommand("old", "{}").with(List.of(), details);
    migration.instance =
        ((Answer.InstanceCreated) partition.process(create).answer()).processInstanceKey();

    // when
    migration.migrate("work>renamed");
    partition.work("work");

    // then
    partition.assertNothingLeft();
  }
}
