package io.skep.analysis.replay;

import static io.skep.analysis.replay.OrderModels.boundary;
import static io.skep.analysis.replay.OrderModels.element;
import static io.skep.analysis.replay.OrderModels.flow;
import static io.skep.analysis.replay.OrderModels.model;
import static io.skep.analysis.replay.OrderModels.order;
import static io.skep.analysis.replay.OrderModels.replaced;
import static io.skep.analysis.replay.OrderModels.script;
import static io.skep.analysis.replay.OrderModels.task;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.process.deployment.Resource;
import io.skep.port.in.query.InstanceReplays.Answer;
import io.skep.port.in.query.InstanceReplays.Awaited;
import io.skep.port.in.query.InstanceReplays.InputKind;
import io.skep.port.in.query.InstanceReplays.Obstacle;
import io.skep.port.in.query.InstanceReplays.Outcome;
import io.skep.port.in.query.InstanceReplays.Result;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// How a replay continues where the history has no input, and how its report names elements.
@Tag("slow")
@Tag("analysis")
class UnrecordedInputsTest {
  private static final String FEE = script("fee", "price");

  /// Each has the ID `new`.
  private static final Map<InputKind, String> WAITING =
      Map.of(
          InputKind.JOB,
          task("new"),
          InputKind.LISTENER,
          element(
              "task",
              "new",
              "<zeebe:executionListeners><zeebe:executionListener eventType='end' type='log'/></zeebe:executionListeners>"),
          InputKind.USER_TASK,
          element("userTask", "new", "<zeebe:userTask/>"),
          InputKind.MESSAGE,
          "<receiveTask id='new' messageRef='m'/>",
          InputKind.SIGNAL,
          "<intermediateCatchEvent id='new'><signalEventDefinition signalRef='s'/></intermediateCatchEvent>");

  private Production production;

  @BeforeEach
  void start(@TempDir Path directory) {
    production = new Production(directory);
    production.deploy(order(FEE));
    for (int i = 0; i < 2; i++)
      production.engine.start("order", json("{\"id\":\"a\",\"price\":1}"));
  }

  @AfterEach
  void stop() {
    production.close();
  }

  @ParameterizedTest
  @EnumSource
  void shouldContinueBehindANewElementWithItsAnswer(InputKind kind) {
    // given
    Resource model = order(WAITING.get(kind), FEE);
    assertEquals(List.of("new " + kind + " NONE 2"), inputs(replay(model)));

    // when
    production.answers = List.of(answer("new", kind, null), answer("gone", kind, null));
    Result result = replay(model);

    // then
    assertEquals(List.of("new " + kind + " ANSWER 2"), inputs(result));
    assertEquals(Outcome.DIFFERENT_PATH, result.groups().getFirst().difference().outcome());
    assertEquals("fee: 7 instead of 1", detailOf(result, "order/fee/variable/fee"));
  }

  @ParameterizedTest
  @EnumSource
  void shouldReportOnlyTheChangeBehindAnElementThatIsAlreadyLive(InputKind kind) {
    // given
    Resource live = order(WAITING.get(kind), FEE);
    production.deploy(live);
    Resource changed = replaced(live, "=price", "=price * 2");

    // when
    Result result = replay(changed);

    // then
    assertEquals(List.of("new " + kind + " ASSUMED 2"), inputs(result));
    assertEquals(List.of("The variable 'fee' differs after 'fee'."), descriptions(result));
    assertEquals(List.of(), descriptions(replay(live)));
    production.answers = List.of(answer("new", kind, null));
    assertEquals("fee: 14 instead of 7", detailOf(replay(changed), "order/fee/variable/fee"));
  }

  @Test
  void shouldAssumeNothingForATaskThatOnlyTheFilesHave() {
    production.deploy(order(task("live"), FEE));

    Result result = replay(order(task("live"), task("new"), FEE));

    assertEquals(List.of("live JOB ASSUMED 2", "new JOB NONE 2"), inputs(result));
    assertEquals(Outcome.MISSING_INPUT, result.groups().getFirst().difference().outcome());
  }

  @Test
  void shouldPreferAWorkerAndThrowTheErrorOfAnAnswer() {
    production.workers = "{'first':'complete'}";
    production.answers =
        List.of(answer("first", InputKind.JOB, "unused"), answer("pay", InputKind.JOB, "declined"));

    Result result =
        replay(order(task("first"), task("pay"), boundary("<errorEventDefinition/>"), FEE));

    assertEquals(List.of("first JOB WORKER 2", "pay JOB ANSWER 2"), inputs(result));
    assertEquals(
        List.of("start", "first", "pay", "aside", "end"),
        result.groups().getFirst().paths().replayed().stream()
            .filter(id -> !id.contains("-"))
            .toList());
  }

  @Test
  void shouldLetAnAnswerChooseTheEventBehindAGateway() {
    // given
    String signal = WAITING.get(InputKind.SIGNAL) + flow("either", "new") + flow("new", "end");
    String message =
        "<intermediateCatchEvent id='paid'><messageEventDefinition messageRef='m'/></intermediateCatchEvent>";
    Resource model =
        replaced(
            order("<eventBasedGateway id='either'/>", message, FEE),
            "</process>",
            signal + "</process>");
    assertEquals(List.of("paid MESSAGE NONE 2", "new SIGNAL NONE 2"), inputs(replay(model)));

    // when
    production.answers = List.of(answer("new", InputKind.SIGNAL, null));

    // then
    assertEquals(List.of("new SIGNAL ANSWER 2"), inputs(replay(model)));
  }

  @Test
  void shouldStopInALoopThatAnAssumptionNeverLeaves() {
    Resource live = replaced(order(task("poll"), FEE), flow("fee", "end"), flow("fee", "poll"));
    production.deploy(live);

    Result result = replay(live);

    assertEquals(Obstacle.PARTLY_COMPARED, result.groups().getFirst().difference().obstacle());
    assertEquals(List.of("poll JOB ASSUMED 2", "poll JOB NONE 2"), inputs(result));
  }

  @Test
  void shouldNameElementsAndKeepTheIdsOfDifferences() {
    // given
    production.deploy(model("child", named(task("pack"), "Pack")));
    String call = element("callActivity", "call", "<zeebe:calledElement processId='child'/>");
    production.accepted = List.of("order/start/to/log/instead-of/fee");

    // when
    Result added = replay(order(named(task("log"), "Log&#10; 100%s"), named(FEE, "Add fee")));
    Result twins = replay(order(named(task("log"), "Fee"), named(FEE, "Fee")));

    // then
    assertEquals(
        List.of(
            "Waits at 'Log 100%s' for a job result.",
            "From 'start', goes to 'Log 100%s' instead of 'Add fee'."),
        descriptions(added));
    assertEquals(List.of(), added.unusedAcceptances());
    assertEquals(List.of("Log 100%s JOB NONE 2"), inputs(added));
    assertEquals(
        "From 'start', goes to 'Fee (log)' instead of 'Fee (fee)'.", descriptions(twins).getLast());
    assertEquals(
        "Waits at 'Pack' in 'child' for a job result.",
        descriptions(replay(order(call, FEE))).getFirst());
  }

  private static String named(String element, String name) {
    return element.replaceFirst(">", " name='" + name + "'>");
  }

  private static Answer answer(String elementId, InputKind kind, String errorCode) {
    return new Answer(new Awaited("order", elementId, kind), json("{\"price\":7}"), errorCode);
  }

  private Result replay(Resource... files) {
    return production.pages("order", 0, List.of(), files).getFirst();
  }

  private static List<String> inputs(Result result) {
    return result.unrecordedInputs().stream()
        .map(
            each ->
                "%s %s %s %d"
                    .formatted(each.name(), each.input().kind(), each.source(), each.count()))
        .toList();
  }

  private static List<String> descriptions(Result result) {
    return result.differences().stream()
        .map(each -> each.group().difference().description())
        .toList();
  }

  private static String detailOf(Result result, String id) {
    return result.differences().stream()
        .filter(each -> each.id().equals(id))
        .map(each -> each.group().examples().getFirst().detail())
        .findFirst()
        .orElse(descriptions(result).toString());
  }
}
