package io.skep.domain.engine.process.element.adhoc;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.engine.AdHocDraft;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Repairs;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.expression.StaticText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// An ad-hoc sub-process as the AI Agent connector uses it: what its worker gets, and what is where
/// afterwards.
class AdHocAgentTest {
  /// As the connector's `outputElement`: the id of the tool call, and its result.
  private static final Expression RESULT =
      FakeExpression.of(
          "result", visible -> text(visible, "toolCall") + "=" + text(visible, "toolCallResult"));

  private static final AdHocDraft AGENT =
      new AdHocDraft(
          null,
          "toolCallResults",
          RESULT,
          null,
          false,
          AdHocDraft.chosenBy(StaticText.string("agent")).work());

  private final EngineFixture partition = new EngineFixture();
  private final Repairs repairs = new Repairs(partition);

  private static String text(FakeExpression.Visible visible, String name) {
    return visible.has(name) ? new String(visible.context().variable(name), UTF_8) : "null";
  }

  /// The ad-hoc sub-process `solve` is the current element.
  private static ModelBuilder agent() {
    var model = ModelBuilder.process("order").start("start").adHoc("solve", AGENT);
    model.handler("news", Events.message("news", "id"), false).task("note").endHandler();
    model.task("look").alone().task("draft").task("send").alone().call("research", "library");
    model.alone().waitFor("reply", Events.message("reply", "toolCall"));
    return model.endSubProcess();
  }

  private long create(ModelBuilder model) {
    partition.deploy(ModelBuilder.process("library").start("library-start").task("read"));
    partition.deploy(model);
    return partition.create("order", "{\"id\":7}");
  }

  private static Activity tool(String id, int call) {
    return new Activity(id, json("{\"toolCall\":%d,\"toolCallResult\":0}".formatted(call)));
  }

  private Answer answer(ActivatedJob job, String variables, JobResult result) {
    return partition.process(new CompleteJob(job.key(), json(variables), result)).answer();
  }

  private void call(Activity... tools) {
    answer(partition.activate("agent"), "{}", new JobResult(List.of(tools), false, false));
  }

  private void finish(String variables) {
    answer(partition.activate("agent"), variables, new JobResult(List.of(), true, false));
  }

  /// What the next job of the agent has.
  private String results() {
    var job = partition.activate("agent", 1, "toolCallResults").getFirst();
    partition.fail(job, 1, 0);
    return new String(job.variables().value(0), UTF_8);
  }

  @Test
  void shouldGiveTheFirstJobItsInputsTheElementsAndAnEmptyCollection() {
    // when
    create(agent().inputs(FakeExpression.mapping("prompt", _ -> 1)));

    // then
    ActivatedJob job = partition.activate("agent");
    assertEquals(JobKind.AD_HOC_SUB_PROCESS, job.kind());
    assertEquals("solve", job.elementId());
    assertEquals(
        "{\"prompt\":1,\"adHocSubProcessElements\":[],\"toolCallResults\":[],\"id\":7}",
        job.variables().toString());
  }

  @Test
  void shouldCollectTheResultOfEachCallInTheOrderOfTheirEnds() {
    // given
    long instance = create(agent());
    call(tool("look", 1), tool("look", 2));
    var jobs = partition.activate("look", 2, "toolCall");

    // when
    partition.complete(jobs.getLast(), "{\"toolCallResult\":20}");
    partition.complete(jobs.getFirst(), "{\"toolCallResult\":10}");

    // then
    assertEquals("{\"toolCall\":2}", jobs.getLast().variables().toString());
    assertEquals("[\"2=20\",\"1=10\"]", results());
    assertEquals("{\"id\":7}", partition.variables(instance));
  }

  @Test
  void shouldReadTheResultOfSeveralElementsWhenTheLastHasEnded() {
    // given
    create(agent());
    call(tool("draft", 1));

    // when
    partition.complete(partition.activate("draft"), "{\"toolCallResult\":10}");

    // then
    assertEquals(List.of("send"), repairs.jobs());
    partition.work("send");
    assertEquals("[\"1=10\"]", results());
  }

  @Test
  void shouldTakeACatchEventForATool() {
    // given
    create(agent());
    call(tool("reply", 1));

    // when
    partition.publish("reply", "1", "{\"toolCallResult\":10}");

    // then
    assertEquals("[\"1=10\"]", results());
  }

  @Test
  void shouldKeepVariablesOfACallThatAToolHandsBackUnchanged() {
    // given
    long instance = create(agent());
    call(tool("research", 1));

    // when
    partition.work("read");

    // then
    assertEquals("[\"1=0\"]", results());
    assertEquals(-1, json(partition.variables(instance)).indexOf("toolCall"));
    assertEquals(-1, json(partition.variables(instance)).indexOf("toolCallResult"));
  }

  @Test
  void shouldKeepTheVariablesOfItsJobAndLetItEmptyTheCollection() {
    // given
    long instance = create(agent());
    call(tool("look", 1));
    partition.work("look");

    // when
    answer(
        partition.activate("agent"),
        "{\"agentContext\":5,\"toolCallResults\":[]}",
        new JobResult(List.of(tool("look", 2)), false, false));
    partition.work("look");

    // then
    assertEquals("[\"2=0\"]", results());
    assertEquals(
        "{\"agentContext\":5}",
        partition.activate("agent", 1, "agentContext").getFirst().variables().toString());
    assertEquals("{\"id\":7}", partition.variables(instance));
  }

  @ParameterizedTest
  @CsvSource({"4, '[\"null=30\"]'", "3, '[]'"})
  void shouldCollectAnEventAsAResultWithoutACallFromTheFourthLogicOn(int logic, String results) {
    // given
    partition.follow(logic);
    create(agent());
    call(tool("look", 1));

    // when
    partition.publish("news", "7", "{}");
    partition.complete(partition.activate("note"), "{\"toolCallResult\":30}");

    // then
    assertEquals(results, results());
    assertEquals(List.of("agent", "look"), repairs.jobs());
  }

  @Test
  void shouldCollectAnEventWhoseMessageCameBeforeTheAgentBegan() {
    // given
    partition.publish("news", "7", "{\"toolCallResult\":30}");

    // when
    create(agent());
    partition.work("note");

    // then
    assertEquals("[\"null=30\"]", results());
  }

  @Test
  void shouldCancelToolCallsForAnEventWithoutAResultOrAJobOfTheirOwn() {
    // given
    create(agent());
    call(tool("draft", 1));
    partition.publish("news", "7", "{}");
    partition.work("note");

    // when
    answer(
        partition.activate("agent"),
        "{\"toolCallResults\":[]}",
        new JobResult(List.of(tool("look", 2)), false, true));

    // then
    assertEquals(List.of("look"), repairs.jobs());
    partition.work("look");
    assertEquals("[\"2=0\"]", results());
  }

  @Test
  void shouldWaitForTheOtherToolsIfTheWorkerChoosesNothing() {
    // given
    create(agent());
    call(tool("look", 1), tool("draft", 2));
    partition.work("look");

    // when
    call();

    // then
    assertEquals(List.of("draft"), repairs.jobs());
    partition.work("draft", "send");
    assertEquals("[\"1=0\",\"2=0\"]", results());
  }

  @Test
  void shouldPassOnTheCollectionAndNoOtherVariable() {
    // given
    long instance = create(agent().task("ship"));

    // when
    finish("{\"agent\":5}");

    // then
    assertEquals("{\"id\":7,\"toolCallResults\":[]}", partition.variables(instance));
  }

  @ParameterizedTest
  @CsvSource({"4, true", "3, false"})
  void shouldPassOnTheCollectionBesideMappingsFromTheFourthLogicOn(int logic, boolean isPassed) {
    // given
    partition.follow(logic);
    var mapping = FakeExpression.mapping("answer", visible -> visible.number("agent"));
    long instance = create(agent().outputs(mapping).task("ship"));
    call(tool("look", 1));
    partition.work("look");

    // when
    finish("{\"agent\":5}");

    // then
    String collection = isPassed ? "\"toolCallResults\":[\"1=0\"]," : "";
    assertEquals("{\"id\":7,%s\"answer\":5}".formatted(collection), partition.variables(instance));
  }

  @Test
  void shouldBeginWithAnEmptyCollectionWhenItIsEnteredAgain() {
    // given
    create(agent().task("follow-up").to("solve"));
    call(tool("look", 1));
    partition.work("look");
    finish("{}");

    // when
    partition.work("follow-up");

    // then
    assertEquals("[]", results());
  }

  @Test
  void shouldCatchAnErrorOfItsJobOnItsEdge() {
    // given
    create(agent().interruptedBy("failed", Events.error("TOO_MANY_CALLS")).task("apologize"));
    call(tool("look", 1), tool("draft", 2));
    partition.work("look");

    // when
    Answer answer = partition.throwError(partition.activate("agent"), "TOO_MANY_CALLS", "{}");

    // then
    assertInstanceOf(Answer.Done.class, answer);
    assertEquals(List.of("apologize"), repairs.jobs());
  }

  @Test
  void shouldCatchAnErrorOfItsJobInAnEventSubProcessOfItsOwn() {
    // given
    var model = ModelBuilder.process("order").start("start").adHoc("solve", AGENT);
    model.handler("failed", Events.error(""), true).task("apologize").endHandler();
    create(model.task("look").endSubProcess().task("ship"));

    // when
    partition.throwError(partition.activate("agent"), "TOO_MANY_CALLS", "{}");
    partition.work("apologize");

    // then
    assertEquals(List.of("ship"), repairs.jobs());
  }

  @Test
  void shouldRaiseAnIncidentIfTheErrorOfItsJobIsNotCaught() {
    // given
    create(agent());

    // when
    partition.throwError(partition.activate("agent"), "TOO_MANY_CALLS", "{}");

    // then
    assertEquals(IncidentType.UNHANDLED_ERROR_EVENT, partition.incident().type());
    partition.resolve(partition.incident().key());
    finish("{}");
    assertEquals(List.of(), partition.elements("order"));
  }

  @Test
  void shouldRefuseAnErrorOfItsJobInTheThirdLogic() {
    // given
    partition.follow(3);
    create(agent());

    // then
    assertRejected(
        Reason.INVALID_STATE, partition.throwError(partition.activate("agent"), "ANY", "{}"));
  }

  @Test
  void shouldCatchAnErrorOfAToolOnTheToolsEdgeAndCollectWhatFollows() {
    // given
    var model = ModelBuilder.process("order").start("start").adHoc("solve", AGENT).task("look");
    create(model.interruptedBy("failed", Events.error("")).task("explain").endSubProcess());
    call(tool("look", 1));

    // when
    partition.throwError(partition.activate("look"), "NOT_FOUND", "{}");
    partition.complete(partition.activate("explain"), "{\"toolCallResult\":404}");

    // then
    assertEquals("[\"1=404\"]", results());
  }
}
