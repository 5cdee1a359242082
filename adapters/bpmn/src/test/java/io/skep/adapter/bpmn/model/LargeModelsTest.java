package io.skep.adapter.bpmn.model;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Reading a model holds up its partition, so it must not take more than its size suggests.
@Tag("slow")
class LargeModelsTest {
  private static final int SMALL = 300;
  private static final String TASK =
      "<bpmn:serviceTask id='n#'><bpmn:extensionElements><zeebe:taskDefinition type='t'/></bpmn:extensionElements></bpmn:serviceTask>";

  @ParameterizedTest
  @ValueSource(
      strings = {
        TASK,
        """
        <bpmn:task id='n#'/><bpmn:endEvent id='e#'/>
        <bpmn:boundaryEvent id='b#' attachedToRef='n#'><bpmn:errorEventDefinition/></bpmn:boundaryEvent>
        <bpmn:sequenceFlow id='d#' sourceRef='b#' targetRef='e#'/>
        """,
        "<bpmn:subProcess id='n#'><bpmn:startEvent id='s#'/></bpmn:subProcess>",
        """
        <bpmn:exclusiveGateway id='n#' default='d#'/><bpmn:endEvent id='e#'/>
        <bpmn:sequenceFlow id='d#' sourceRef='n#' targetRef='e#'/>
        """
      })
  void shouldTakeTimeInProportion(String node) {
    // given
    byte[] small = chain(node, SMALL);
    byte[] large = chain(node, 8 * SMALL);

    // when
    Files.process(small);
    long smallNs = cpuNs(small);
    long largeNs = cpuNs(large);

    // then: the square would be 64 times
    assertTrue(largeNs < 24 * smallNs, smallNs + " ns, then " + largeNs);
  }

  private static long cpuNs(byte[] file) {
    var threads = ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadCpuTime();
    Files.process(file);
    return threads.getCurrentThreadCpuTime() - before;
  }

  private static byte[] chain(String node, int length) {
    boolean isChoice = node.contains("Gateway");
    var elements = new StringBuilder("<bpmn:startEvent id='n0'/>");
    for (int i = 1; i <= length; i++) {
      String condition =
          isChoice && i > 1 ? "<bpmn:conditionExpression>=a</bpmn:conditionExpression>" : "";
      elements.append(node.replace("#", String.valueOf(i)));
      elements.append(
          "<bpmn:sequenceFlow id='f%d' sourceRef='n%d' targetRef='n%d'>%s</bpmn:sequenceFlow>"
              .formatted(i, i - 1, i, condition));
    }
    return Files.withElements(elements.toString());
  }
}
