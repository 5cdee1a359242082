package io.skep.adapter.bpmn.model;

import static io.skep.adapter.bpmn.model.Files.process;
import static io.skep.adapter.bpmn.model.Files.withElements;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.adapter.bpmn.model.xml.QuickBpmnParser;
import java.io.ByteArrayInputStream;
import org.camunda.bpm.model.xml.ModelException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Isolated("sets limits of the JVM")
class XmlLimitsTest {
  private static final String START = "<bpmn:startEvent id=\"start\"/>";

  @Test
  void shouldReadAsManyReferencesAsThereAre() {
    // given
    var text = "&quot;&amp;&lt;".repeat(100_000);

    // when
    var process =
        process(withElements("<bpmn:documentation>" + text + "</bpmn:documentation>" + START));

    // then
    assertEquals("order", process.bpmnProcessId());
  }

  @ParameterizedTest
  @CsvSource({
    "jdk.xml.totalEntitySizeLimit, 5",
    "jdk.xml.maxGeneralEntitySizeLimit, 5",
    "jdk.xml.maxElementDepth, 30"
  })
  void shouldNotDependOnTheLimitsOfTheJvm(String limit, String value) {
    // given
    var text = "<bpmn:documentation>&quot;&lt;&gt;&amp;&quot;&quot;</bpmn:documentation>";
    var file = withElements(text + nested(50));

    // when
    System.setProperty(limit, value);
    try {
      var model = new QuickBpmnParser().parseModelFromStream(new ByteArrayInputStream(file));

      // then
      assertEquals("order", model.getDefinitions().getRootElements().iterator().next().getId());
    } finally {
      System.clearProperty(limit);
    }
  }

  @Test
  void shouldRefuseElementsThatAreTooDeep() {
    // given
    var file = withElements(nested(200));

    // then
    assertThrows(
        ModelException.class,
        () -> new QuickBpmnParser().parseModelFromStream(new ByteArrayInputStream(file)));
  }

  private static String nested(int levels) {
    var text = new StringBuilder();
    for (int i = 0; i < levels; i++) text.append("<bpmn:subProcess id=\"s%d\">".formatted(i));
    return text.append("</bpmn:subProcess>".repeat(levels)).toString();
  }
}
