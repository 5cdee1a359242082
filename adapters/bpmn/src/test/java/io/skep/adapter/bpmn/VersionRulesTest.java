package io.skep.adapter.bpmn;

import static io.skep.domain.engine.EngineFixture.START_MS;
import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.createCommand;
import static io.skep.domain.engine.EngineFixture.json;
import static io.skep.domain.engine.ModelRules.RELEASE_0_4;
import static io.skep.domain.engine.ModelRules.RELEASE_0_6;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.process.condition.ConditionCommand.EvaluateConditional;
import io.skep.domain.engine.process.decision.DecisionCommand.EvaluateDecision;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.DeploymentCommand.FileRules;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobEvent.JobCreated;
import io.skep.domain.engine.process.variable.VariableEvent.Assignment;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Which rules a version gets, as seen in the results of real FEEL and DMN.
class VersionRulesTest {
  /// Under the rules of 0.4, the second mapping reads the result of the first.
  private static final String OF_0_4 = "100 PT0S";

  private static final String OF_0_5 = "200 PT0S";
  private static final String OF_0_6 = "200 PT12H";

  private final Engine engine = new Engine(1, 1, new ResourceReader(), false);
  private int logicVersion = Engine.LOGIC_VERSION;

  @ParameterizedTest
  @CsvSource({"16, " + OF_0_4, "17, " + OF_0_5, "18, " + OF_0_6})
  void shouldKeepTheResultsOfRunningAndNewInstances(int logic, String result) {
    // given
    logicVersion = logic;
    deploy(order(1, ""));
    long job = start();

    // when
    upgrade();

    // then
    assertEquals(result, complete(job));
    assertEquals(result, complete(start()));
  }

  @Test
  void shouldKeepTheRulesOf05ForAVersionThatWasDeployedBefore() {
    logicVersion = 16;
    deploy(order(1, ""));
    logicVersion = 17;
    long job = start();

    upgrade();

    assertEquals(OF_0_5, complete(job));
  }

  @Test
  void shouldGiveAnEditedFileTheCurrentRules() {
    // given
    deployOn04(order(1, ""));
    long job = start();

    // when
    deploy(order(2, ""));

    // then
    assertEquals(OF_0_6, complete(start()));
    assertEquals(OF_0_4, complete(job));
  }

  @Test
  void shouldInheritTheRulesIfOnlyAnotherFileHasChanged() {
    deployOn04(order(1, ""), decision(1));

    assertTrue(deploy(order(1, ""), decision(1)).duplicate());
    assertEquals(2, deploy(order(1, ""), decision(2)).version());

    assertEquals(OF_0_4, complete(start()));
    assertEquals("\"PT12H\"", decide());
  }

  @Test
  void shouldEvaluateADecisionByItsOwnRules() {
    deployOn04(order(1, ""), decision(1));

    deploy(order(2, ""), decision(1));

    assertEquals(OF_0_6, complete(start()));
    assertEquals("\"PT0S\"", decide());
  }

  @Test
  void shouldGiveARestoredFileTheRulesThatItHad() {
    deployOn04(order(1, ""), decision(1));
    deploy(order(2, ""), decision(2));

    assertEquals(3, deploy(order(1, ""), decision(1)).version());

    assertEquals(OF_0_4, complete(start()));
    assertEquals("\"PT0S\"", decide());
  }

  @Test
  void shouldInheritTheRulesInAStagedDeployment() {
    deployOn04(order(1, ""), decision(1));

    run(new DeployResources(List.of(order(1, ""), decision(2)), TENANT, true));

    assertNull(engine.state().processes().newest("order", TENANT).deployed().rules());
  }

  @ParameterizedTest
  @CsvSource({"0.4, " + OF_0_4, "0.5, " + OF_0_5, "0.6, " + OF_0_6})
  void shouldFollowTheProperty(String rules, String result) {
    deploy(order(1, rules));

    assertEquals(result, complete(start()));
    assertTrue(deploy(order(1, rules)).duplicate());
  }

  @Test
  void shouldDeployAgainAFileWhosePropertyAnEarlierReleaseHasIgnored() {
    logicVersion = 17;
    deploy(order(1, "0.4"));
    upgrade();
    assertEquals(OF_0_5, complete(start()));

    assertFalse(deploy(order(1, "0.4")).duplicate());

    assertEquals(OF_0_4, complete(start()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.7", "latest", " "})
  void shouldRefuseUnknownRules(String rules) {
    Answer answer = run(new DeployResources(List.of(order(1, rules)), TENANT));

    String message = assertInstanceOf(Rejection.class, answer).message();
    assertTrue(message.contains("'skep.rules' to be one of 0.4, 0.5, 0.6"), message);
  }

  @Test
  void shouldChangeTheRulesOfTheSameBytesOnRequest() {
    // given
    deployOn04(order(1, ""));
    assertTrue(deployWith(RELEASE_0_4).duplicate());

    // when
    assertEquals(2, deployWith(RELEASE_0_6).version());

    // then
    assertEquals(OF_0_6, complete(start()));
    assertTrue(deploy(order(1, "")).duplicate());
  }

  @Test
  void shouldGiveAMigratedInstanceTheRulesOfItsTarget() {
    // given
    deployOn04(order(1, ""));
    var created = (Answer.InstanceCreated) run(create());
    long job = createdJob();
    long target = deploy(order(2, "")).key();

    // when
    Answer answer =
        run(
            new MigrateProcessInstance(
                created.processInstanceKey(), target, List.of(new Mapping("work", "work"))));

    // then
    assertFalse(answer instanceof Rejection, answer::toString);
    assertEquals(OF_0_6, complete(job));
  }

  @ParameterizedTest
  @CsvSource({"16, 1", "17, 2"})
  void shouldKeepWhatAStartEventSees(int logic, int seen) {
    // given
    logicVersion = logic;
    run(new CreateClusterVariable("limit", new byte[] {'1'}, ""));
    run(new CreateClusterVariable("limit", new byte[] {'2'}, TENANT));
    deploy(
        process(
            1,
            """
            <startEvent id="start"><conditionalEventDefinition id="when">
              <condition xsi:type="tFormalExpression">=camunda.vars.env.limit = x</condition>
            </conditionalEventDefinition></startEvent>
            <sequenceFlow id="flow" sourceRef="start" targetRef="work"/>
            <serviceTask id="work">
              <extensionElements><zeebe:taskDefinition type="work"/></extensionElements>
            </serviceTask>
            """));

    // when
    upgrade();
    run(new EvaluateConditional(json("{\"x\":" + seen + "}"), 0, TENANT));

    // then
    assertTrue(engine.events().stream().anyMatch(JobCreated.class::isInstance));
  }

  private void upgrade() {
    logicVersion = Engine.LOGIC_VERSION;
  }

  private void deployOn04(Resource... files) {
    logicVersion = 16;
    deploy(files);
    upgrade();
  }

  private Answer run(Command command) {
    Outcome outcome = engine.process(command, logicVersion, START_MS, 1, 1);
    assertNull(outcome.fault());
    return outcome.answer();
  }

  private DeployedProcess deploy(Resource... files) {
    return deployed(new DeployResources(List.of(files), TENANT));
  }

  private DeployedProcess deployWith(ModelRules rules) {
    var requested = List.of(new FileRules("order.bpmn", rules));
    return deployed(new DeployResources(List.of(order(1, "")), TENANT, false, requested));
  }

  private DeployedProcess deployed(DeployResources command) {
    Answer answer = run(command);
    return assertInstanceOf(Answer.ResourcesDeployed.class, answer, answer::toString)
        .processes()
        .getFirst();
  }

  private static Command create() {
    return createCommand("order", "{\"order\":{\"net\":100}}");
  }

  /// Returns the key of the new instance's job.
  private long start() {
    run(create());
    return createdJob();
  }

  private long createdJob() {
    for (Event event : engine.events()) if (event instanceof JobCreated job) return job.key();
    throw new AssertionError("No job was created");
  }

  /// Returns the gross price and the delay that the output mappings give.
  private String complete(long job) {
    run(new CompleteJob(job, json("{}")));
    String order = assigned("order");
    return order.replaceAll(".*\"gross\":(\\d+).*", "$1 ") + assigned("delay").replace("\"", "");
  }

  private String assigned(String name) {
    for (Event event : engine.events())
      if (event instanceof Assignment each && each.document().name(each.member()).equals(name))
        return new String(each.document().value(each.member()), UTF_8);
    throw new AssertionError("No value was assigned to " + name);
  }

  private String decide() {
    Answer answer = run(new EvaluateDecision("delay", 0, json("{}"), TENANT));
    return new String(
        assertInstanceOf(Answer.DecisionEvaluated.class, answer).result().output(), UTF_8);
  }

  /// @param rules the value of the property; empty for none
  private static Resource order(int edit, String rules) {
    String property =
        """
        <extensionElements><zeebe:properties>
          <zeebe:property name="skep.rules" value="%s"/>
        </zeebe:properties></extensionElements>
        """
            .formatted(rules);
    return process(
        edit,
        (rules.isEmpty() ? "" : property)
            + """
            <startEvent id="start"/>
            <sequenceFlow id="flow" sourceRef="start" targetRef="work"/>
            <serviceTask id="work"><extensionElements>
              <zeebe:taskDefinition type="work"/>
              <zeebe:ioMapping>
                <zeebe:output source="=50" target="order.net"/>
                <zeebe:output source="=order.net * 2" target="order.gross"/>
                <zeebe:output source='=duration("P1D") * 0.5' target="delay"/>
              </zeebe:ioMapping>
            </extensionElements></serviceTask>
            """);
  }

  private static Resource process(int edit, String elements) {
    String xml =
        """
        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" id="edit%d" targetNamespace="test"
            xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">
          <process id="order" isExecutable="true">%s</process>
        </definitions>
        """
            .formatted(edit, elements);
    return new Resource("order.bpmn", xml.getBytes(UTF_8));
  }

  private static Resource decision(int edit) {
    String xml =
        """
        <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="delays" name="Edit %d" namespace="test">
          <decision id="delay" name="Delay">
            <literalExpression><text>duration("P1D") * 0.5</text></literalExpression>
          </decision>
        </definitions>
        """
            .formatted(edit);
    return new Resource("delays.dmn", xml.getBytes(UTF_8));
  }
}
