package io.skep.adapter.bpmn;

import static io.skep.domain.engine.EngineFixture.START_MS;
import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.createCommand;
import static io.skep.domain.engine.EngineFixture.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.decision.DecisionCommand.EvaluateDecision;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerDue;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Corrected expressions where the engine uses their results, under the rules of each version.
class ExpressionRulesTest {
  private static final String HALF_DAYS = "\"R/\" + string(duration(\"P1D\") * 0.5)";
  private static final String ID = "{\"id\":12345678901234567890}";

  private final Engine engine = new Engine(1, 1, new ResourceReader(), false);
  private int logicVersion = Engine.LOGIC_VERSION;
  private long nowMs = START_MS;
  private Outcome last;

  private Answer run(Command command) {
    last = engine.process(command, logicVersion, nowMs, 1, 1);
    assertNull(last.fault());
    return last.answer();
  }

  private Answer deployFile(String name, String content) {
    var file = new Resource(name, content.getBytes(UTF_8));
    return run(new DeployResources(List.of(file), TENANT, false));
  }

  /// @param rules `null` to select none
  private Answer deploy(String rules, String messageName, String elements) {
    return deployFile(
        "order.bpmn",
        """
        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" id="file" targetNamespace="test"
            xmlns:z="http://camunda.org/schema/zeebe/1.0">
          <message id="message" name='%s'>
            <extensionElements><z:subscription correlationKey="=id"/></extensionElements>
          </message>
          <process id="order" isExecutable="true">%s%s</process>
        </definitions>
        """
            .formatted(
                messageName,
                rules == null
                    ? ""
                    : "<extensionElements><z:properties><z:property name='skep.rules' value='%s'/></z:properties></extensionElements>"
                        .formatted(rules),
                elements));
  }

  private Answer deployCycle(String rules, String cycle) {
    return deploy(
        rules,
        "paid",
        "<startEvent id='start'><timerEventDefinition id='d'><timeCycle>=%s</timeCycle></timerEventDefinition></startEvent>"
            .formatted(cycle));
  }

  private void deployWith(String rules, String element) {
    String start =
        "<startEvent id='start'/><sequenceFlow id='f' sourceRef='start' targetRef='next'/>";
    assertDeployed(deploy(rules, "paid", start + element));
  }

  private static void assertDeployed(Answer answer) {
    assertInstanceOf(Answer.ResourcesDeployed.class, answer, answer::toString);
  }

  private static void assertRefused(String text, Answer answer) {
    String message = assertInstanceOf(Rejection.class, answer).message();
    assertTrue(message.contains(text), message);
  }

  private List<String> incidents() {
    return last.events().stream()
        .filter(IncidentCreated.class::isInstance)
        .map(event -> ((IncidentCreated) event).message())
        .toList();
  }

  @Test
  void shouldFireAStartTimerThatIsValidOnlyUnderTheNewRules() {
    // given
    assertDeployed(deployCycle(null, HALF_DAYS));
    nowMs += Duration.ofHours(12).toMillis();
    assertEquals(nowMs, engine.nextDueAtMs());

    // when
    run(new TriggerDue());

    // then
    assertEquals(START_MS + Duration.ofHours(24).toMillis(), engine.nextDueAtMs());
  }

  @ParameterizedTest
  @CsvSource({"17,", "18, 0.5"})
  void shouldStillRejectThatTimerUnderEarlierRules(int logic, String rules) {
    // given
    logicVersion = logic;

    // then
    assertRefused("Invalid cycle format 'R/P0D'", deployCycle(rules, HALF_DAYS));
  }

  @Test
  void shouldRejectAStartTimerThatIsValidOnlyUnderEarlierRules() {
    // given
    String cycle = "\"R/PT1H\" + substring(\"abc\", 0)";

    // then
    assertRefused("Invalid timer cycle expression", deployCycle(null, cycle));
    assertDeployed(deployCycle("0.5", cycle));
  }

  @Test
  void shouldRejectTheNameOfAStartEventThatDependsOnTheRules() {
    // given
    String name = "=\"over \" + string(100 / 0.01)";
    String start =
        "<startEvent id='start'><messageEventDefinition id='d' messageRef='message'/></startEvent>";

    // then
    assertRefused("is 'over 10000', but was 'over 1.00E+4'", deploy(null, name, start));
    assertDeployed(deploy("0.5", name, start));
  }

  @ParameterizedTest
  @CsvSource({"0.5, -6101065172474983726", "0.6, 12345678901234567890"})
  void shouldCorrelateByALongInteger(String rules, String correlationKey) {
    // given
    deployWith(rules, "<receiveTask id='next' messageRef='message'/>");
    long key =
        assertInstanceOf(Answer.InstanceCreated.class, run(createCommand("order", ID)))
            .processInstanceKey();

    // when
    run(new PublishMessage("paid", correlationKey, 0, "", json("{}"), TENANT));

    // then
    assertNull(engine.state().elements().get(key));
  }

  @ParameterizedTest
  @CsvSource({"0.5, 0", "0.6, 1"})
  void shouldRaiseAnIncidentForRetriesBeyond32Bits(String rules, int incidents) {
    // given
    deployWith(
        rules,
        "<serviceTask id='next'><extensionElements><z:taskDefinition type='pay' retries='=2 ** 32 + 3'/></extensionElements></serviceTask>");

    // when
    run(createCommand("order", "{}"));

    // then
    assertEquals(incidents, incidents().size());
  }

  @Test
  void shouldRaiseAnIncidentForAnIntegerThatAVariableCannotHold() {
    // given
    deployWith(
        null,
        "<scriptTask id='next'><extensionElements><z:script expression='=id * 11 + 1' resultVariable='r'/></extensionElements></scriptTask>");

    // when
    run(createCommand("order", ID));

    // then
    assertTrue(
        incidents().getFirst().contains("135802467913580246791, which a variable cannot hold"));
  }

  @Test
  void shouldReturnALongIntegerFromADecision() {
    // given
    assertDeployed(
        deployFile(
            "copy.dmn",
            """
            <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="file" name="File" namespace="test">
              <decision id="copy" name="Copy"><literalExpression><text>id</text></literalExpression></decision>
            </definitions>
            """));

    // when
    Answer answer = run(new EvaluateDecision("copy", 0, json(ID), TENANT));

    // then
    byte[] output = assertInstanceOf(Answer.DecisionEvaluated.class, answer).result().output();
    assertEquals("12345678901234567890", new String(output, UTF_8));
  }
}
