package io.skep.adapter.bpmn;

import static io.skep.domain.engine.EngineFixture.START_MS;
import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.createCommand;
import static io.skep.domain.engine.EngineFixture.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.process.condition.ConditionCommand.EvaluateConditional;
import io.skep.domain.engine.process.decision.DecisionCommand.EvaluateDecision;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollOutVersion;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import io.skep.domain.engine.process.element.InstanceDetails;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Real FEEL and DMN where there is no instance yet: in the condition of a rollout, in start events
/// and in the decisions that clients evaluate.
class RolloutExpressionsTest {
  private static final String NONE_START = "<startEvent id='start'/>";

  private final Engine engine = new Engine(1, 1, new ResourceReader(), false);
  private int logicVersion = Engine.LOGIC_VERSION;
  private int files;

  private Answer run(Command command) {
    Outcome outcome = engine.process(command, logicVersion, START_MS, 1, 1);
    assertNull(outcome.fault());
    return outcome.answer();
  }

  private void deploy(String name, String content, boolean isStaged) {
    var file = new Resource(name, content.getBytes(UTF_8));
    Answer answer = run(new DeployResources(List.of(file), TENANT, isStaged));
    assertInstanceOf(Answer.ResourcesDeployed.class, answer, answer::toString);
  }

  private void deployProcess(String elements, boolean isStaged) {
    deploy(
        "order.bpmn",
        """
        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" id="file%d" targetNamespace="test"
            xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">
          <process id="order" isExecutable="true">%s</process>
        </definitions>
        """
            .formatted(++files, elements),
        isStaged);
  }

  private Answer rollOutIf(String condition) {
    deployProcess(NONE_START, false);
    deployProcess(NONE_START, true);
    return run(
        new RollOutVersion(
            TENANT, "order", 0, 0, RollOutVersion.KEEP_SHARE, condition, false, null, false));
  }

  private void set(String name, String value, String tenantId) {
    run(new CreateClusterVariable(name, value.getBytes(UTF_8), tenantId));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          amount < 100                                                   | A-1 | 2
          =amount > 100                                                  | A-1 | 1
          amount                                                         | A-1 | 1
          missing.field > 1                                              | A-1 | 1
          assert(true, amount > 100)                                     | A-1 | 1
          list contains(camunda.vars.tenant.pilots, region)              | A-1 | 2
          amount < camunda.vars.env.limit                                | A-1 | 2
          starts with(camunda.processInstance.businessId, "A-")          | A-1 | 2
          starts with(camunda.processInstance.businessId, "A-")          | B-1 | 1
          camunda.processInstance.businessId = null                      | ''  | 2
          """)
  void shouldChooseTheCandidateOnlyIfTheConditionIsTrue(
      String condition, String businessId, int version) {
    // given
    set("pilots", "[\"north\"]", TENANT);
    set("limit", "50", "");
    assertInstanceOf(Answer.Done.class, rollOutIf(condition));
    Command create =
        createCommand("order", "{\"amount\":20,\"region\":\"north\"}")
            .with(List.of(), InstanceDetails.NONE.with(businessId));

    // when
    Answer answer = run(create);

    // then
    assertEquals(version, assertInstanceOf(Answer.InstanceCreated.class, answer).version());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          false                                    | a constant that is false
          1 > 2                                    | a constant that is false
          null                                     | a constant that is null
          "country = CH"                           | a constant that is "country = CH"
          vip and 1 = 2                            | a constant that is false
          amount + 1                               | not a boolean
          [vip]                                    | not a boolean
          count(items) or upper case(name)         | not a boolean
          if vip then "yes" else amount * 2        | a constant that is "yes"
          camunda.processInstance.businessId       | not a boolean
          start with(name, "A")                    | similar one is 'starts with'
          vip or starts with(name)                 | Use starts with(string, match)
          c.land = "CH" and vip and "DE" = c.land  | c.land cannot have two values
          """)
  void shouldRejectAConditionThatCanNeverHold(String condition, String reason) {
    Answer answer = rollOutIf(condition);

    assertRejected(Reason.INVALID_ARGUMENT, answer);
    assertTrue(((Rejection) answer).message().contains(reason), answer::toString);
    assertFalse(Rollouts.of(engine.state()).hasRunning());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "true",
        "vip or false",
        "not(vip and false)",
        "a = 1 and a = 1.0 and b = 2",
        "if vip then true else 0",
        "random number() < 0.5",
        "today() > date(\"2100-01-01\")",
        "flags[1]",
        "{f: function(x) x > 1, r: f(amount)}.r",
        "get or else(vip, false)"
      })
  void shouldAcceptAConditionThatCanHold(String condition) {
    assertInstanceOf(Answer.Done.class, rollOutIf(condition));
  }

  @Test
  void shouldReplayAFalseConditionThatAnEarlierReleaseAccepted() {
    logicVersion = 17;

    assertInstanceOf(Answer.Done.class, rollOutIf("false"));
  }

  @Test
  void shouldRejectAConditionThatIsNotFeel() {
    assertRejected(Reason.INVALID_ARGUMENT, rollOutIf("amount <"));
    assertFalse(Rollouts.of(engine.state()).hasRunning());
  }

  @ParameterizedTest
  @CsvSource({"16, 1", "17, 2"})
  void shouldShowTheVariablesOfATenantToItsDecisionsAndStartEvents(int logic, int seen) {
    // given
    logicVersion = logic;
    set("hours", "1", "");
    set("hours", "2", TENANT);
    deploy(
        "rules.dmn",
        """
        <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="rules" name="Rules" namespace="test">
          <decision id="hours" name="Hours">
            <literalExpression><text>camunda.vars.env.hours</text></literalExpression>
          </decision>
        </definitions>
        """,
        false);
    deployProcess(
        """
        <startEvent id="timer"><timerEventDefinition id="cycle">
          <timeCycle>=if camunda.vars.env.hours = 2 then "R/PT2H" else "R/PT1H"</timeCycle>
        </timerEventDefinition></startEvent>
        <startEvent id="condition"><conditionalEventDefinition id="when">
          <condition xsi:type="tFormalExpression">=camunda.vars.env.hours = x</condition>
        </conditionalEventDefinition></startEvent>
        """,
        false);

    // when
    Answer decided = run(new EvaluateDecision("hours", 0, json("{}"), TENANT));
    Answer started = run(new EvaluateConditional(json("{\"x\":" + seen + "}"), 0, TENANT));

    // then
    byte[] output = assertInstanceOf(Answer.DecisionEvaluated.class, decided).result().output();
    assertEquals(Integer.toString(seen), new String(output, UTF_8));
    assertEquals(1, assertInstanceOf(Answer.ConditionsEvaluated.class, started).instances().size());
    assertEquals(START_MS + Duration.ofHours(seen).toMillis(), engine.nextDueAtMs());
  }
}
