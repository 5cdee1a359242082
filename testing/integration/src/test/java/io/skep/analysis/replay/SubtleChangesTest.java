package io.skep.analysis.replay;

import static io.skep.analysis.replay.OrderModels.decision;
import static io.skep.analysis.replay.OrderModels.element;
import static io.skep.analysis.replay.OrderModels.flow;
import static io.skep.analysis.replay.OrderModels.model;
import static io.skep.analysis.replay.OrderModels.order;
import static io.skep.analysis.replay.OrderModels.replaced;
import static io.skep.analysis.replay.OrderModels.script;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.json.JsonObject;
import io.skep.port.in.query.InstanceReplays.Group;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Changes that leave the flows taken and the process's variables as they are.
@Tag("slow")
@Tag("analysis")
class SubtleChangesTest {
  private static final String EACH =
      "<task id='each'><multiInstanceLoopCharacteristics isSequential='true'><extensionElements><zeebe:loopCharacteristics inputCollection='=[1, 2]' inputElement='n'/></extensionElements></multiInstanceLoopCharacteristics></task>";
  private static final String RATE =
      element(
          "businessRuleTask",
          "rate",
          "<zeebe:calledDecision decisionId='rate' resultVariable='rate' bindingType='deployment'/>");

  private Production production;
  private Resource original;

  @BeforeEach
  void start(@TempDir Path directory) {
    production = new Production(directory);
  }

  @AfterEach
  void stop() {
    production.close();
  }

  @Test
  void shouldReportAnotherItemOfAnIterationThatNeedsNoInput() {
    run(order(EACH));
    assertEquals(
        "The next item of 'each' differs. next item: 3 instead of 2", replay("[1, 2]", "[1, 3]"));
  }

  @Test
  void shouldReportIterationsThatNoLongerWaitForEachOther() {
    run(order(EACH));
    assertEquals(
        "The order of iterations of 'each' differs. order of iterations: parallel instead of sequential",
        replay("isSequential='true'", ""));
  }

  @Test
  void shouldReportAnotherHeaderOfAUserTask() {
    run(
        order(
            element(
                "userTask",
                "approve",
                "<zeebe:userTask/><zeebe:taskHeaders><zeebe:header key='unit' value='EUR'/></zeebe:taskHeaders>")));
    assertEquals(
        "The header 'unit' of 'approve' differs. header 'unit': \"USD\" instead of \"EUR\"",
        replay("EUR", "USD"));
  }

  @Test
  void shouldReportAnotherEscalationForACallerThatIsNotReplayed() {
    Resource model =
        order(
            "<intermediateThrowEvent id='tell'><escalationEventDefinition escalationRef='e'/></intermediateThrowEvent>");
    run(replaced(model, "<signal ", "<escalation id='e' escalationCode='late'/><signal "));
    assertEquals(
        "The escalation code of 'tell' differs. escalation code: \"lost\" instead of \"late\"",
        replay("'late'", "'lost'"));
  }

  @Test
  void shouldReportAnotherBindingOfAProcessOrDecision() {
    String call =
        element(
            "callActivity",
            "call",
            "<zeebe:calledElement bindingType='deployment' processId='child'/>");
    run(order(call, RATE), model("child", script("fee", "1")), decision("1"));
    production.deploy(model("child", script("fee", "2")), decision("2"));

    assertEquals(
        "The binding of 'call' differs. binding: LATEST instead of DEPLOYMENT; fee at 'fee' in 'child': 2 instead of 1; fee: 2 instead of 1; binding at 'rate': LATEST instead of DEPLOYMENT; rate at 'rate': 2 instead of 1",
        replay("'deployment'", "'latest'"));
  }

  @Test
  void shouldReportAnotherBindingOfALinkedResource() {
    String link =
        "<zeebe:linkedResources><zeebe:linkedResource resourceId='steps.txt' resourceType='text' linkName='steps' bindingType='deployment'/></zeebe:linkedResources>";
    run(
        order(element("serviceTask", "pay", "<zeebe:taskDefinition type='pay'/>" + link)),
        Production.file("steps.txt", "1"));

    assertEquals(
        "The binding of a linked resource of 'pay' differs. binding of a linked resource: LATEST instead of DEPLOYMENT",
        replay("'deployment'", "'latest'"));
  }

  @Test
  void shouldReportAJoinThatBecomesAMerge() {
    String branches =
        "<parallelGateway id='fork'/><task id='a'/><task id='b'/><parallelGateway id='join'/>"
            + flow("fork", "a")
            + flow("fork", "b")
            + flow("a", "join")
            + flow("b", "join");
    run(order(branches));
    assertEquals(
        "'join' runs more often. null",
        replay("parallelGateway id='join'", "exclusiveGateway id='join'"));
  }

  @Test
  void shouldIgnoreATimerThatEndsWithinTheCommandThatCreatedIt() {
    run(
        order(
            "<subProcess id='late' triggeredByEvent='true'><startEvent id='tick'>"
                + OrderModels.timer("PT1H")
                + "</startEvent></subProcess>"));
    assertTrue(replay("PT1H", "PT2H").startsWith("Same path"));
  }

  @Test
  void shouldRefuseADecisionThatReplacesNothing() {
    run(order(RATE), decision("1"));
    Resource copy = replaced(decision("2"), "id='rate'", "id='rate2'");

    var failure =
        assertThrows(CompletionException.class, () -> production.replay("order", List.of(), copy));

    assertTrue(failure.getMessage().contains("rate2. Keep the ID"), failure.getMessage());
  }

  /// Runs an instance of the first file, and cancels it if it waits.
  private void run(Resource... files) {
    original = files[0];
    production.deploy(files);
    production.engine.start("order", JsonObject.empty());
    new RandomWorld(production.engine, production::process, new SplittableRandom(0)).run(0);
  }

  private String replay(String old, String text) {
    Group group = production.replay("order", List.of(), replaced(original, old, text)).getFirst();
    return group.difference().description() + " " + group.examples().getFirst().detail();
  }
}
