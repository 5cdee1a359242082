package io.skep.adapter.bpmn.model;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.expression.ProcessReader.Objection;
import io.skep.domain.expression.ProcessReader.Readable;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ForeignExtensionsTest {
  private static final String CAMUNDA = "xmlns:x='http://camunda.org/schema/1.0/bpmn'";
  private static final String COMMAND = "'skep convert FILE'";
  private static final String ASSIGNED = "<bpmn:userTask id='next' x:assignee='ann'/>";
  private static final String FOR_A_WORKER =
      """
      <bpmn:serviceTask id='work' x:type='external' x:topic='t'><bpmn:extensionElements>
        <zeebe:taskDefinition type='t'/><x:executionListener class='A'/>
      </bpmn:extensionElements></bpmn:serviceTask>
      """;

  private static byte[] file(String attributes, String element) {
    return new String(Files.after(element), UTF_8)
        .replace("targetNamespace", attributes + " targetNamespace")
        .getBytes(UTF_8);
  }

  private static List<Objection> objections(String attributes, String element) {
    return assertInstanceOf(Readable.class, BpmnFile.read(file(attributes, element))).objections();
  }

  @ParameterizedTest
  @CsvSource({
    "http://camunda.org/schema/1.0/bpmn, Camunda 7",
    "http://operaton.org/schema/1.0/bpmn, Operaton",
    "http://flowable.org/bpmn, Flowable",
    "http://activiti.org/bpmn, Activiti"
  })
  void shouldObjectToAnAssigneeThatWouldBeLost(String namespace, String engine) {
    // when
    Objection objection = objections("xmlns:x='" + namespace + "'", ASSIGNED).getFirst();

    // then
    assertEquals(3, objection.sinceLogic());
    assertTrue(objection.text().contains("- Element: next\n"), objection.text());
    assertEquals(!engine.equals("Flowable"), objection.text().contains(COMMAND), objection.text());
    assertTrue(objection.text().contains("'x:assignee' is for " + engine), objection.text());
    assertTrue(objection.text().contains("'zeebe:assignmentDefinition'"), objection.text());
  }

  @Test
  void shouldFindWhatLiesWithin() {
    // when
    var objections =
        objections(
            CAMUNDA,
            """
            <bpmn:subProcess id='next'><bpmn:startEvent id='inner'><bpmn:extensionElements>
              <x:inputOutput><x:outputParameter name='a'>1</x:outputParameter></x:inputOutput>
            </bpmn:extensionElements></bpmn:startEvent></bpmn:subProcess>
            """);

    // then
    String text = objections.getFirst().text();
    assertTrue(text.contains("- Element: inner\n") && text.contains("'zeebe:ioMapping'"), text);
  }

  @Test
  void shouldNameTheEngineBeforeWhatElseIsWrong() {
    // when
    String problems = Files.problems(file(CAMUNDA, "<bpmn:serviceTask id='next' x:class='A'/>"));

    // then
    assertTrue(problems.lines().toList().getFirst().contains(COMMAND), problems);
    assertTrue(problems.lines().toList().get(2).contains("Camunda 7"), problems);
    assertTrue(problems.contains("Must have exactly one 'zeebe:taskDefinition'"), problems);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<bpmn:userTask id='next'/>",
        "<bpmn:userTask id='next' x:asyncBefore='true' x:assignee=''/>",
        "<bpmn:task id='next'><bpmn:extensionElements><x:inputOutput/></bpmn:extensionElements></bpmn:task>",
        "<bpmn:task id='next'/>" + FOR_A_WORKER,
        """
        <bpmn:userTask id='next' x:assignee='ann'><bpmn:extensionElements>
          <zeebe:assignmentDefinition assignee='ann'/>
        </bpmn:extensionElements></bpmn:userTask>
        """
      })
  void shouldLetLeftoversPass(String element) {
    assertEquals(List.of(), objections(CAMUNDA, element));
  }

  @Test
  void shouldObjectToAnAssigneeInAModelThatIsHalfConverted() {
    // when
    var objections = objections(CAMUNDA, ASSIGNED + FOR_A_WORKER);

    // then
    assertEquals(1, objections.size());
    assertTrue(objections.getFirst().text().contains(COMMAND), objections::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "true | <bpmn:callActivity id='next' calledElement='other' x:asyncBefore='true'/>",
        "true | <bpmn:exclusiveGateway id='next'/><bpmn:task id='t'/><bpmn:sequenceFlow id='g' sourceRef='next' targetRef='t'><bpmn:conditionExpression>${a}</bpmn:conditionExpression></bpmn:sequenceFlow>",
        "false | <bpmn:serviceTask id='next'/>",
        "false | <bpmn:serviceTask id='next' x:class='A'><bpmn:extensionElements><zeebe:taskHeaders/></bpmn:extensionElements></bpmn:serviceTask>"
      })
  void shouldNameTheCommandOnlyWhereItHelps(boolean helps, String element) {
    // when
    String problems = Files.problems(file(CAMUNDA, element));

    // then
    assertEquals(helps, problems.contains(COMMAND), problems);
  }

  @Test
  void shouldBelieveAFileThatSaysItIsForCamunda8() {
    // given
    var said =
        " xmlns:m='http://camunda.org/schema/modeler/1.0' m:executionPlatform='Camunda Cloud'";

    // then
    assertEquals(List.of(), objections(CAMUNDA + said, ASSIGNED));
  }
}
