package io.skep.domain.engine.process.element.adhoc;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.AdHocDraft;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.operation.modification.ModificationCommand;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ActivateActivities;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.expression.StaticText;
import java.util.List;
import org.junit.jupiter.api.Test;

class AdHocSubProcessTest {
  private final EngineFixture partition = new EngineFixture();

  @Test
  void shouldBeginWithTheActivitiesOfAList() {
    // given
    deploy(AdHocDraft.of("steps"));
    long instance = partition.create("order", "{\"steps\":[\"ask\",\"look\",\"ask\"]}");

    // when
    partition.work("ask");

    // then
    assertEquals(1, partition.elements("help#innerInstance").size());
    assertTrue(partition.isRunning(instance));
    partition.work("look");
    assertTrue(partition.isRunning(instance));
    partition.work("tell");
    partition.assertNothingLeft();
  }

  @Test
  void shouldStayActiveUntilAnActivityIsChosen() {
    // given
    deploy(AdHocDraft.of("steps"));
    partition.create("order", "{\"steps\":[]}");
    long key = partition.element("help").key();

    // when
    Answer answer = begin(key, false, new Activity("ask", json("{\"id\":7}")));

    // then
    assertInstanceOf(Answer.Done.class, answer);
    assertEquals("{\"id\":7}", partition.variables(partition.element("help#innerInstance").key()));
    partition.work("ask");
    partition.assertNothingLeft();
  }

  @Test
  void shouldEndWhatIsActiveForOthers() {
    // given
    deploy(AdHocDraft.of("steps"));
    partition.create("order", "{\"steps\":[\"ask\"]}");

    // when
    begin(partition.element("help").key(), true, new Activity("look", json("{}")));

    // then
    assertEquals(0, partition.elements("ask").size());
    partition.work("look", "tell");
    partition.assertNothingLeft();
  }

  @Test
  void shouldKeepApartWhatActivitiesWereGiven() {
    // given
    deploy(AdHocDraft.of("steps").collecting("answer", "answers"));
    long request = partition.createAwaiting("order", "{\"steps\":[]}", "answer", "answers");
    begin(
        partition.element("help").key(),
        false,
        new Activity("ask", json("{\"answer\":\"none\"}")),
        new Activity("ask", json("{\"answer\":\"none\"}")));
    var jobs = partition.activate("ask", 5);

    // when
    partition.complete(jobs.get(1), "{\"answer\":2}");
    partition.complete(jobs.get(0), "{}");

    // then
    assertEquals("{\"answers\":[2,\"none\"]}", partition.resultOf(request));
  }

  @Test
  void shouldEndTheRestOnceItsConditionHolds() {
    // given
    deploy(AdHocDraft.of("steps").until(FakeExpression.variable("solved"), true));
    partition.create("order", "{\"steps\":[\"ask\",\"look\"],\"solved\":false}");

    // when
    partition.complete(partition.activate("ask"), "{\"solved\":true}");

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldWaitForTheRestOnceItsConditionHolds() {
    // given
    deploy(AdHocDraft.of("steps").until(FakeExpression.variable("solved"), false));
    long instance = partition.create("order", "{\"steps\":[\"ask\",\"look\"],\"solved\":false}");

    // when
    partition.complete(partition.activate("ask"), "{\"solved\":true}");
    partition.setVariables(instance, "{\"solved\":false}");

    // then
    assertTrue(partition.isRunning(instance));
    assertRejected(
        Rejection.Reason.INVALID_STATE,
        begin(partition.element("help").key(), false, new Activity("ask", json("{}"))));
    partition.work("look", "tell");
    partition.assertNothingLeft();
  }

  @Test
  void shouldStayActiveWhileItsConditionDoesNotHold() {
    // given
    deploy(AdHocDraft.of("steps").until(FakeExpression.variable("solved"), true));
    partition.create("order", "{\"steps\":[\"ask\"],\"solved\":false}");

    // when
    partition.work("ask");

    // then
    begin(partition.element("help").key(), false, new Activity("ask", json("{}")));
    partition.complete(partition.activate("ask"), "{\"solved\":true}");
    partition.assertNothingLeft();
  }

  @Test
  void shouldLookForResultsInItsCondition() {
    // given
    deploy(
        AdHocDraft.of("steps")
            .collecting("answer", "answers")
            .until(
                FakeExpression.of(
                    "two",
                    visible ->
                        new String(
                                visible.context().variable("answers"),
                                java.nio.charset.StandardCharsets.UTF_8)
                            .equals("[1,1]")),
                true));
    partition.create("order", "{\"steps\":[\"ask\",\"ask\",\"ask\"]}");

    // when
    for (var job : partition.activate("ask", 2)) partition.complete(job, "{\"answer\":1}");

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldJoinBranchesThatBeganOneByOne() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .adHoc("help", AdHocDraft.of("steps"))
            .task("one")
            .parallel("join")
            .task("both")
            .alone()
            .task("two")
            .to("join")
            .endSubProcess());
    long instance = partition.create("order", "{\"steps\":[\"one\",\"two\"]}");

    // when
    partition.work("one");
    boolean waits = partition.activate("both", 1).isEmpty();
    partition.work("two");

    // then
    assertTrue(waits);
    assertEquals(1, partition.elements("help#innerInstance").size());
    partition.work("both");
    assertEquals(false, partition.isRunning(instance));
    partition.assertNothingLeft();
  }

  @Test
  void shouldNotMixTheBranchesOfTwoActivations() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .adHoc("help", AdHocDraft.of("steps"))
            .parallel("fork")
            .task("one")
            .parallel("join")
            .task("both")
            .at("fork")
            .task("two")
            .to("join")
            .endSubProcess());
    partition.create("order", "{\"steps\":[\"fork\",\"fork\"]}");

    // when
    partition.complete(partition.activate("one", 2).getFirst(), "{}");
    partition.complete(partition.activate("two", 2).getLast(), "{}");

    // then
    assertEquals(List.of(), partition.activate("both", 1));
  }

  @Test
  void shouldRaiseAnIncidentForAnElementThatCannotBeActivated() {
    // given
    deploy(AdHocDraft.of("steps"));
    long instance = partition.create("order", "{\"steps\":[\"ask\",\"sing\"]}");

    // when
    var incident = partition.incident();

    // then
    assertEquals(IncidentType.EXTRACT_VALUE_ERROR, incident.type());
    assertEquals(
        "Expected an element 'sing' that can be activated in ad-hoc sub-process 'help', but there is none",
        incident.message());
    partition.setVariables(instance, "{\"steps\":[\"ask\"]}");
    partition.resolve(incident.key());
    partition.work("ask");
    partition.assertNothingLeft();
  }

  @Test
  void shouldRepeatTheResultThatCouldNotBeAdded() {
    // given
    deploy(AdHocDraft.of("steps").collecting("answer", "answers"));
    long request = partition.createAwaiting("order", "{\"steps\":[\"ask\"]}", "answers");
    long key = partition.element("help").key();
    partition.setLocalVariables(key, "{\"answers\":1}");

    // when
    partition.complete(partition.activate("ask"), "{\"answer\":3}");

    // then
    partition.setLocalVariables(key, "{\"answers\":[1]}");
    partition.resolve(partition.incident().key());
    assertEquals("{\"answers\":[1,3]}", partition.resultOf(request));
  }

  @Test
  void shouldRejectActivitiesOfWhatIsNoAdHocSubProcess() {
    // given
    deploy(AdHocDraft.of("steps"));
    long instance = partition.create("order", "{\"steps\":[]}");
    long key = partition.element("help").key();

    // then
    assertRejected(Rejection.Reason.NOT_FOUND, begin(instance, false));
    assertRejected(Rejection.Reason.NOT_FOUND, begin(key, false, new Activity("sing", json("{}"))));
  }

  @Test
  void shouldCompleteWhenAnEventHasInterruptedIt() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .adHoc("help", AdHocDraft.of("steps").until(FakeExpression.variable("no"), true))
            .handler("stop", Events.signal("stop"), true)
            .task("stopping")
            .endHandler()
            .task("ask")
            .endSubProcess());
    partition.create("order", "{\"steps\":[\"ask\"],\"no\":false}");

    // when
    partition.broadcast("stop", "{}");

    // then
    assertEquals(0, partition.elements("ask").size());
    partition.work("stopping");
    partition.assertNothingLeft();
  }

  @Test
  void shouldBeginWithAnActivityOfAModifiedInstance() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .task("first")
            .adHoc("help", AdHocDraft.of("steps").collecting("answer", "answers"))
            .task("ask")
            .endSubProcess());
    long request = partition.createAwaiting("order", "{}", "answers");
    var first = partition.element("first");

    // when
    modify(first.processInstanceKey(), List.of(first.key()));
    modify(first.processInstanceKey(), List.of());

    // then
    assertEquals(2, partition.elements("help#innerInstance").size());
    for (var job : partition.activate("ask", 5)) partition.complete(job, "{\"answer\":1}");
    assertEquals("{\"answers\":[1,1]}", partition.resultOf(request));
    partition.assertNothingLeft();
  }

  @Test
  void shouldLetAWorkerChoose() {
    // given
    deploy(AdHocDraft.chosenBy(StaticText.string("choose")));
    long instance = partition.create("order");
    ActivatedJob first = partition.activate("choose");

    // when
    choose(first, new JobResult(List.of(activity("ask"), activity("ask")), false, false));
    boolean isAsked = !partition.activate("choose", 1).isEmpty();
    var asked = partition.activate("ask", 5);
    partition.complete(asked.getFirst(), "{}");
    ActivatedJob second = partition.activate("choose");
    partition.complete(asked.getLast(), "{}");
    Answer late = choose(second, new JobResult(List.of(), true, false));

    // then
    assertEquals(JobKind.AD_HOC_SUB_PROCESS, first.kind());
    assertEquals(false, isAsked);
    assertRejected(Rejection.Reason.NOT_FOUND, late);
    assertTrue(partition.isRunning(instance));
    choose(partition.activate("choose"), new JobResult(List.of(), true, false));
    partition.assertNothingLeft();
  }

  @Test
  void shouldWaitForTheRestOrEndItAsTheWorkerSays() {
    for (boolean endsRest : new boolean[] {false, true}) {
      // given
      deploy(AdHocDraft.chosenBy(StaticText.string("choose")));
      long instance = partition.create("order");
      choose(
          partition.activate("choose"),
          new JobResult(List.of(activity("ask"), activity("look")), false, false));
      partition.work("ask");

      // when
      choose(partition.activate("choose"), new JobResult(List.of(), true, endsRest));

      // then
      assertEquals(!endsRest, partition.isRunning(instance));
      partition.work("look", "tell");
      assertEquals(List.of(), partition.activate("choose", 1));
      partition.assertNothingLeft();
    }
  }

  @Test
  void shouldEndInALaterTurn() {
    // given
    partition.limitFollowUps(1);
    deploy(AdHocDraft.chosenBy(StaticText.string("choose")));
    partition.create("order");
    partition.settle();

    // when
    choose(partition.activate("choose"), new JobResult(List.of(), true, false));
    partition.settle();

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldRefuseWhatAWorkerCannotChoose() {
    // given
    deploy(AdHocDraft.chosenBy(StaticText.string("choose")));
    partition.create("order");
    ActivatedJob job = partition.activate("choose");

    // then
    for (var result :
        List.of(
            new JobResult(List.of(activity("ask")), true, false),
            new JobResult(List.of(activity("sing")), false, false)))
      assertRejected(Rejection.Reason.INVALID_ARGUMENT, choose(job, result));
    partition.fail(job, 0, 0);
    assertEquals(IncidentType.AD_HOC_SUB_PROCESS_NO_RETRIES, partition.incident().type());
  }

  private static Activity activity(String id) {
    return new Activity(id, json("{}"));
  }

  private Answer choose(ActivatedJob job, JobResult result) {
    return partition.process(new CompleteJob(job.key(), json("{}"), result)).answer();
  }

  private void modify(long instance, List<Long> terminations) {
    var activation = new ModificationCommand.Activation("ask", -1, List.of());
    assertInstanceOf(
        Answer.Done.class,
        partition
            .process(
                new ModificationCommand.ModifyProcessInstance(
                    instance, List.of(activation), terminations))
            .answer());
  }

  @Test
  void shouldMigrateWhatIsActive() {
    // given
    deploy(AdHocDraft.of("steps"));
    long instance = partition.create("order", "{\"steps\":[\"ask\"]}");
    long target =
        partition
            .deploy(
                ModelBuilder.process("other")
                    .start("start")
                    .adHoc("assist", AdHocDraft.of("steps"))
                    .task("question")
                    .task("next")
                    .endSubProcess())
            .key();

    // when
    Answer answer =
        partition
            .process(
                new ModificationCommand.MigrateProcessInstance(
                    instance,
                    target,
                    List.of(
                        new ModificationCommand.Mapping("help", "assist"),
                        new ModificationCommand.Mapping("ask", "question"))))
            .answer();

    // then
    assertInstanceOf(Answer.Done.class, answer, answer::toString);
    partition.work("ask", "next");
    partition.assertNothingLeft();
  }

  private Answer begin(long key, boolean endsRest, Activity... activities) {
    return partition.process(new ActivateActivities(key, List.of(activities), endsRest)).answer();
  }

  private void deploy(AdHocDraft how) {
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .adHoc("help", how)
            .task("ask")
            .alone()
            .task("look")
            .task("tell")
            .endSubProcess()
            .end("end"));
  }
}
