package io.skep.adapter.bpmn;

import static io.skep.domain.engine.EngineFixture.START_MS;
import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.decision.DecisionCommand.EvaluateDecision;
import io.skep.domain.engine.process.decision.DecisionResult;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.DeploymentCommand.FileRules;
import io.skep.domain.engine.process.deployment.Resource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which DMN files an engine deploys under which rules.
class DecisionRulesTest {
  private static final int LOGIC_OF_0_5 = ModelRules.RELEASE_0_5.number();
  private static final String RAGGED = table("<output name='a'/>", 1, 1);
  private static final String NOT_TRUE =
      """
      <decisionTable><input><inputExpression><text>false</text></inputExpression></input><output/>
        <rule><inputEntry><text>not(true)</text></inputEntry><outputEntry><text>1</text></outputEntry></rule>
      </decisionTable>""";

  private final Engine engine = new Engine(1, 1, new ResourceReader(), false);
  private int logicVersion = Engine.LOGIC_VERSION;

  /// A table with two inputs and one rule.
  private static String table(String outputs, int inputEntries, int outputEntries) {
    return "<decisionTable hitPolicy='PRIORITY'>%s%s<rule>%s%s</rule></decisionTable>"
        .formatted(
            "<input><inputExpression><text>1</text></inputExpression></input>".repeat(2),
            outputs,
            "<inputEntry><text>1</text></inputEntry>".repeat(inputEntries),
            "<outputEntry><text>7</text></outputEntry>".repeat(outputEntries));
  }

  private static String selecting(String rules) {
    return rules == null
        ? ""
        : "<extensionElements><z:properties><z:property name='skep.rules' value='%s'/></z:properties></extensionElements>"
            .formatted(rules);
  }

  /// @param before what the definitions have before the decision
  private static Resource file(String before, String decision) {
    String xml =
        """
        <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="rules" name="Rules" namespace="test"
            xmlns:z="http://camunda.org/schema/zeebe/1.0">
          %s<decision id="pick" name="Pick">%s</decision>
        </definitions>
        """
            .formatted(before, decision);
    return new Resource("pick.dmn", xml.getBytes(UTF_8));
  }

  private Answer run(Command command) {
    Outcome outcome = engine.process(command, logicVersion, START_MS, 1, 1);
    assertNull(outcome.fault());
    return outcome.answer();
  }

  private int deploy(Resource... files) {
    Answer answer = run(new DeployResources(List.of(files), TENANT));
    var deployed = assertInstanceOf(Answer.ResourcesDeployed.class, answer, answer::toString);
    return deployed.resources().getFirst().version();
  }

  private void assertRefused(Resource file, String expected, FileRules... rules) {
    Answer answer = run(new DeployResources(List.of(file), TENANT, false, List.of(rules)));
    String message = assertInstanceOf(Rejection.class, answer).message();
    assertTrue(message.contains(expected), message);
  }

  private DecisionResult evaluate() {
    Answer answer = run(new EvaluateDecision("pick", 0, json("{}"), TENANT));
    return assertInstanceOf(Answer.DecisionEvaluated.class, answer).result();
  }

  private String result() {
    return new String(evaluate().output(), UTF_8);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '~',
      textBlock =
          """
          <output/>                            ; 1 ; 1 ; Rule 1 of 'pick' must have one input entry for each input column, but it has 1 for 2
          <output/>                            ; 0 ; 1 ; it has 0 for 2
          <output/>                            ; 3 ; 1 ; it has 3 for 2
          <output/>                            ; 2 ; 2 ; Rule 1 of 'pick' must have one output entry for each output column, but it has 2 for 1
          <output name='a'/><output name='b'/> ; 2 ; 1 ; it has 1 for 2
          <output name='a'/><output name='a'/> ; 2 ; 2 ; Output columns 1 and 2 of 'pick' must have different names
          <output name='a'/><output name=' '/> ; 2 ; 2 ; Output column 2 of 'pick' must have a name
          <output><outputValues><text>'a','b'</text></outputValues></output> ; 2 ; 1 ; The values of output column 1 of 'pick'
          """)
  void shouldRefuseAMalformedTableOnlyUnderTheCurrentRules(
      String outputs, int inputEntries, int outputEntries, String expected) {
    String table = table(outputs, inputEntries, outputEntries);

    assertRefused(file("", table), expected);
    assertEquals(1, deploy(file(selecting("0.5"), table)));
  }

  @ParameterizedTest
  @CsvSource({
    "<context><contextEntry><variable name=''/>%s</contextEntry></context>",
    "<relation><column name=''/><row>%s</row></relation>"
  })
  void shouldRefuseAnEmptyKeyOnlyUnderTheCurrentRules(String form) {
    String logic = form.formatted("<literalExpression><text>1</text></literalExpression>");

    assertRefused(file("", logic), "Must have a name");
    assertEquals(1, deploy(file(selecting("0.5"), logic)));
  }

  @Test
  void shouldRefuseAMalformedTableInAContextOrAnUnusedKnowledgeModel() {

    assertRefused(
        file(
            "<businessKnowledgeModel id='rate' name='rate'><encapsulatedLogic>%s</encapsulatedLogic></businessKnowledgeModel>"
                .formatted(RAGGED),
            NOT_TRUE),
        "Rule 1 of 'rate'");
    assertRefused(
        file("", "<context><contextEntry>%s</contextEntry></context>".formatted(RAGGED)),
        "Rule 1 of 'pick'");
  }

  @Test
  void shouldKeepDeployingAndEvaluatingAMalformedTableOfAnEarlierRelease() {
    // given
    Resource ragged = file("", RAGGED);
    logicVersion = LOGIC_OF_0_5;
    deploy(ragged);

    // when
    logicVersion = Engine.LOGIC_VERSION;

    // then
    assertEquals(1, deploy(ragged));
    assertEquals(2, deploy(ragged, new Resource("new.txt", new byte[] {'a'})));
    assertEquals(3, deploy(file("", NOT_TRUE)));
    assertEquals(4, deploy(ragged));
    assertEquals("7", result());
    assertRefused(file(" ", RAGGED), "Rule 1 of 'pick'");
    assertRefused(ragged, "Rule 1 of 'pick'", new FileRules("pick.dmn", ModelRules.RELEASE_0_6));
  }

  @ParameterizedTest
  @CsvSource({",, 1", "0.6,, 1", "0.5,, null", ", 0.4, null", "0.5, 0.5, null"})
  void shouldEvaluateByTheSelectedRules(String ofDefinitions, String ofDecision, String expected) {
    deploy(file(selecting(ofDefinitions), selecting(ofDecision) + NOT_TRUE));

    assertEquals(expected, result());
  }

  @ParameterizedTest
  @CsvSource({"0.7,, to be one of 0.4", "'',, to be one of 0.4", "0.5, 0.6, has several values"})
  void shouldRefuseUnknownAndConflictingRulesExceptInOldLogs(
      String ofDefinitions, String ofDecision, String expected) {
    // given
    Resource file = file(selecting(ofDefinitions), selecting(ofDecision) + NOT_TRUE);
    logicVersion = LOGIC_OF_0_5;
    deploy(file);

    // when
    logicVersion = Engine.LOGIC_VERSION;

    // then
    assertRefused(file, expected);
  }

  @Test
  void shouldRefuseRulesOfAnotherElement() {
    String table = NOT_TRUE.replace("<decisionTable>", "<decisionTable>" + selecting("0.5"));

    assertRefused(file("", table), "Move it to the definitions or to a decision");
  }

  @Test
  void shouldNumberOnlyTheDecisionsOfAnEvaluation() {
    // given
    String knowledge =
        """
        <businessKnowledgeModel id="rate" name="rate"><encapsulatedLogic>%s</encapsulatedLogic></businessKnowledgeModel>
        <decision id="first" name="First">%1$s</decision>"""
            .formatted(NOT_TRUE);
    String decision =
        """
        <informationRequirement><requiredDecision href="#first"/></informationRequirement>
        <knowledgeRequirement><requiredKnowledge href="#rate"/></knowledgeRequirement>
        <literalExpression><text>rate() + first</text></literalExpression>""";
    deploy(file(knowledge, decision));

    // when
    DecisionResult result = evaluate();

    // then
    assertEquals(List.of(result.key() + "-1", "", result.key() + "-2"), result.instanceKeys());
  }
}
