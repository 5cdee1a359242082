package io.skep.adapter.bpmn;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A replay accepts the deployments that the log's release accepted, and no others.
class FormerDeploymentsTest {
  private static final String TIMER =
      "<task id='x'/><boundaryEvent id='b' attachedToRef='x' cancelActivity='false'><timerEventDefinition><timeCycle>%s</timeCycle></timerEventDefinition></boundaryEvent><sequenceFlow id='g' sourceRef='b' targetRef='e'/><endEvent id='e'/>";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<userTask id='x'/>",
        "<inclusiveGateway id='x'/>",
        "<endEvent id='x'><terminateEventDefinition/></endEvent>",
        "<subProcess id='x'><extensionElements><z:ioMapping><z:input target='a'/></z:ioMapping></extensionElements><startEvent id='i'/></subProcess>",
      })
  void shouldRefuseElementsThatTheFirstReleaseLacked(String element) {
    assertRefused(1, "p.bpmn", element);
    assertDeployed(3, "p.bpmn", element);
  }

  @ParameterizedTest
  @ValueSource(strings = {"p.BPMN", "p.json", "p"})
  void shouldRefuseOtherExtensionsInTheFirstRelease(String name) {
    assertRefused(1, name, "<task id='x'/>");
    assertDeployed(3, name, "<task id='x'/>");
  }

  @ParameterizedTest
  @CsvSource({"0 0 9 * * *, 3, 1", "R/PT0S, 1, 3", "R+2/PT1M, 1, 3"})
  void shouldCheckTimersByTheFormatsOfTheRelease(String cycle, int accepting, int refusing) {
    assertDeployed(accepting, "p.bpmn", TIMER.formatted(cycle));
    assertRefused(refusing, "p.bpmn", TIMER.formatted(cycle));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          <o:setting xmlns:o='urn:o' bindingType='any'/>                                     | 1  | 3
          <z:properties><z:property name='skep.retry.maxTimeouts' value='2'/></z:properties> | 3  | 8
          <z:properties><z:property name='skep.retry.maxTimeouts' value='2'/></z:properties> | 16 | 8
          """)
  void shouldAcceptExtensionsThatTheReleaseIgnored(String extension, int accepting, int refusing) {
    String task =
        "<task id='x'><extensionElements>%s</extensionElements></task>".formatted(extension);

    assertDeployed(accepting, "p.bpmn", task);
    assertRefused(refusing, "p.bpmn", task);
  }

  private static void assertDeployed(int logicVersion, String name, String element) {
    Answer answer = deploy(newEngine(), logicVersion, name, element);

    assertInstanceOf(Answer.ResourcesDeployed.class, answer, answer::toString);
  }

  private static void assertRefused(int logicVersion, String name, String element) {
    Engine engine = newEngine();
    long lastKey = engine.lastKey();

    Answer answer = deploy(engine, logicVersion, name, element);

    assertEquals(lastKey, engine.lastKey(), answer::toString);
  }

  private static Engine newEngine() {
    return new Engine(1, 1, new ResourceReader(), false);
  }

  private static Answer deploy(Engine engine, int logicVersion, String name, String element) {
    String xml =
        """
        <definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL' xmlns:z='http://camunda.org/schema/zeebe/1.0' targetNamespace='x'>
          <process id='p' isExecutable='true'><startEvent id='s'/><sequenceFlow id='f' sourceRef='s' targetRef='x'/>%s</process>
        </definitions>"""
            .formatted(element);
    var deploy = new DeployResources(List.of(new Resource(name, xml.getBytes(UTF_8))), "<default>");
    return engine.process(deploy, logicVersion, 1_000, 0, 0).answer();
  }
}
