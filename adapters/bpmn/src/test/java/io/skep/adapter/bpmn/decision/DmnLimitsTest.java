package io.skep.adapter.bpmn.decision;

import static io.skep.adapter.bpmn.decision.DmnText.decision;
import static io.skep.adapter.bpmn.decision.DmnText.file;
import static io.skep.adapter.bpmn.decision.DmnText.literal;
import static io.skep.adapter.bpmn.decision.DmnText.read;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Isolated("sets limits of the JVM")
class DmnLimitsTest {
  @ParameterizedTest
  @CsvSource({
    "jdk.xml.totalEntitySizeLimit, 5",
    "jdk.xml.maxGeneralEntitySizeLimit, 5",
    "jdk.xml.maxElementDepth, 3"
  })
  void shouldNotDependOnTheLimitsOfTheJvm(String limit, String value) {
    // given
    var described = "<description>&quot;&lt;&gt;&amp;&quot;&quot;</description>";

    // when
    System.setProperty(limit, value);
    try {
      // then
      assertEquals("rules", read(file(decision("a", described, literal("1")))).id());
    } finally {
      System.clearProperty(limit);
    }
  }
}
