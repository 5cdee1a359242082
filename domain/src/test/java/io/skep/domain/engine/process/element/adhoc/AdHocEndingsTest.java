package io.skep.domain.engine.process.element.adhoc;

import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.AdHocDraft;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Repairs;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ActivateActivities;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.expression.StaticText;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// An ad-hoc sub-process neither gets stuck nor ends early when an element in it is terminated or
/// waits at a join.
class AdHocEndingsTest {
  private static final AdHocDraft BY_WORKER = AdHocDraft.chosenBy(StaticText.string("choose"));

  private final EngineFixture partition = new EngineFixture();
  private final Repairs repairs = new Repairs(partition);

  /// `review` is slow to terminate, `guess` ends at once, `left` and `right` meet at a join.
  private long create(AdHocDraft how, String steps) {
    var model = ModelBuilder.process("order").start("start").adHoc("help", how);
    Repairs.slowTask(model, "review").alone().pass("guess").alone().task("look").task("report");
    model.alone().task("left").parallel("join").task("merge").alone().task("right").to("join");
    partition.deploy(model.endSubProcess().task("ship"));
    return partition.create("order", "{\"steps\":%s,\"solved\":false}".formatted(steps));
  }

  private Answer choose(boolean isDone, boolean endsRest, String... ids) {
    var activities = Arrays.stream(ids).map(id -> new Activity(id, json("{}"))).toList();
    var result = new JobResult(activities, isDone, endsRest);
    long job = partition.activate("choose").key();
    return partition.process(new CompleteJob(job, json("{}"), result)).answer();
  }

  @ParameterizedTest
  @CsvSource({"look, look", "look, help#innerInstance", "review, review"})
  void shouldAskTheWorkerWhenAnActivityIsTerminated(String chosen, String terminated) {
    // given
    create(BY_WORKER, "[]");
    choose(false, false, chosen);

    // when
    repairs.terminate(terminated);
    partition.restart();
    partition.work("tell");

    // then
    assertEquals(List.of("choose"), repairs.jobs());
  }

  @Test
  void shouldAskTheWorkerAlthoughOthersStillRun() {
    // given
    create(BY_WORKER, "[]");
    choose(false, false, "look", "left");

    // when
    repairs.terminate("look");

    // then
    assertEquals(List.of("choose", "left"), repairs.jobs());
  }

  @Test
  void shouldNotAskTheWorkerAboutWhatItHasReplacedItself() {
    // given
    create(BY_WORKER, "[]");
    choose(false, false, "review", "guess");

    // when
    choose(false, true, "look");
    partition.work("tell");

    // then
    assertEquals(List.of("look"), repairs.jobs());
  }

  @Test
  void shouldAskTheWorkerWhoHasEndedAllAndChosenNothing() {
    // given
    create(BY_WORKER, "[]");
    choose(false, false, "review", "guess");

    // when
    choose(false, true);
    partition.work("tell");

    // then
    assertEquals(List.of("choose"), repairs.jobs());
  }

  @ParameterizedTest
  @CsvSource({"true, look", "true, review", "false, look", "false, review"})
  void shouldBeTerminatedWhenItsLastTokenIsMovedOut(boolean hasWorker, String activity) {
    // given
    create(hasWorker ? BY_WORKER : AdHocDraft.of("steps"), "[\"%s\"]".formatted(activity));
    if (hasWorker) choose(false, false, activity);

    // when
    repairs.move(activity, "ship");
    partition.restart();
    partition.work("tell");

    // then
    assertEquals(List.of("ship"), repairs.jobs());
    partition.work("ship");
    partition.assertNothingLeft();
  }

  @Test
  void shouldContinueWhenOneOfSeveralTokensIsMovedOut() {
    // given
    create(AdHocDraft.of("steps"), "[\"look\",\"left\"]");

    // when
    repairs.move("look", "ship");

    // then
    assertEquals(List.of("left", "ship"), repairs.jobs());
  }

  @Test
  void shouldKeepAMovedTokenInItsActivation() {
    // given
    create(BY_WORKER, "[]");
    choose(false, false, "look");
    long activation = partition.element("look").scopeKey();

    // when
    repairs.move("look", "report");

    // then
    assertEquals(activation, partition.element("report").scopeKey());
    assertEquals(List.of("report"), repairs.jobs());
  }

  @ParameterizedTest
  @CsvSource({"4, ship", "3, ''"})
  void shouldEndWhenWhatWasReplacedEndsLastFromTheFourthLogicOn(int logic, String jobs) {
    // given
    partition.follow(logic);
    create(AdHocDraft.of("steps"), "[\"review\"]");
    var guess = List.of(new Activity("guess", json("{}")));

    // when
    partition.process(new ActivateActivities(partition.element("help").key(), guess, true));
    partition.work("tell");

    // then
    assertEquals(jobs, String.join(",", repairs.jobs()));
  }

  @Test
  void shouldEndWhenItsLastActivityIsTerminated() {
    // given
    create(AdHocDraft.of("steps"), "[\"look\"]");

    // when
    repairs.terminate("look");

    // then
    assertEquals(List.of("ship"), repairs.jobs());
  }

  @ParameterizedTest
  @CsvSource({"true, ship", "false, ''"})
  void shouldLookAtItsConditionWhenItsLastActivityIsTerminated(boolean solved, String jobs) {
    // given
    var how = AdHocDraft.of("steps").until(FakeExpression.variable("solved"), true);
    long instance = create(how, "[\"look\"]");
    partition.setVariables(instance, "{\"solved\":%s}".formatted(solved));

    // when
    repairs.terminate("look");

    // then
    assertEquals(jobs, String.join(",", repairs.jobs()));
    assertTrue(partition.isRunning(instance));
  }

  @Test
  void shouldEndWhenTheRestThatItWaitsForIsTerminated() {
    // given
    create(
        AdHocDraft.of("steps").until(FakeExpression.of("true", _ -> true), false),
        "[\"look\",\"guess\"]");

    // when
    repairs.terminate("look");

    // then
    assertEquals(List.of("ship"), repairs.jobs());
  }

  @Test
  void shouldFinishATerminationThatBeganUnderLogic3() {
    // given
    partition.follow(3);
    create(BY_WORKER, "[]");
    choose(false, false, "review");
    repairs.terminate("review");

    // when
    partition.follow(4);
    partition.work("tell");

    // then
    assertEquals(List.of("choose"), repairs.jobs());
  }

  @Test
  void shouldHaveOneResultOfActivitiesThatMeetAtAJoin() {
    // given
    var how = AdHocDraft.of("steps").collecting("answer", "answers");
    long instance =
        create(how.until(FakeExpression.of("true", _ -> true), true), "[\"left\",\"right\"]");

    // when
    partition.work("left", "right");
    partition.complete(partition.activate("merge"), "{\"answer\":1}");

    // then
    assertTrue(partition.variables(instance).endsWith("\"answers\":[1]}"));
    assertEquals(List.of("ship"), repairs.jobs());
  }

  @Test
  void shouldAskTheWorkerWhenAllWaitAtAJoin() {
    // given
    create(BY_WORKER, "[]");
    choose(false, false, "left");

    // when
    partition.work("left");

    // then
    choose(false, false, "right");
    partition.work("right");
    assertEquals(List.of("merge"), repairs.jobs());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldNotWaitForAJoinOnceItIsDone(boolean waitsAlready) {
    // given
    create(BY_WORKER, "[]");
    choose(false, false, "left", "guess");
    if (waitsAlready) partition.work("left");

    // when
    choose(true, false);
    partition.work("left");

    // then
    assertEquals(List.of("ship"), repairs.jobs());
  }
}
