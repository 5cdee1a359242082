package io.skep.adapter.bpmn.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.bpmn.description.DescriptionScan;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.ResourcesDeployed;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Replayed;
import io.skep.domain.view.TargetTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TargetTimeCheckTest {
  private static String extension(String values) {
    var properties = new StringBuilder();
    for (String value : values.split(";", -1))
      properties.append("<zeebe:property name='skep.targetTime' value='%s'/>".formatted(value));
    return "<bpmn:extensionElements><zeebe:properties>%s</zeebe:properties></bpmn:extensionElements>"
        .formatted(properties);
  }

  private static byte[] onProcess(String values) {
    return Files.withElements(extension(values) + "<bpmn:startEvent id='start'/>");
  }

  private static Answer deploy(EngineFixture engine, byte[] file) {
    return engine.deploy(engine.file("order.bpmn", BpmnFile.read(file)));
  }

  @ParameterizedTest
  @CsvSource({"PT1S,1000", "' PT4H ',14400000", "P2DT30M,174600000", "'',"})
  void shouldReadTheTargetTimeOfAProcess(String value, Long expectedMs) {
    // given
    byte[] file = onProcess(value);

    // when
    Answer answer = deploy(new EngineFixture(), file);

    // then
    assertInstanceOf(ResourcesDeployed.class, answer);
    assertEquals(expectedMs, TargetTime.of(DescriptionScan.of(file), "order"));
  }

  @ParameterizedTest
  @CsvSource({
    "process, P1M, Write weeks and months as days",
    "process, 3 days, a duration such as PT4H",
    "process, =limit, a duration such as PT4H",
    "process, PT0S, from 1 second",
    "process, -P1D, from 1 second",
    "process, P3651D, to 3650 days",
    "process, P1D;P2D, more than once",
    "task, P1D, Move it to the process"
  })
  void shouldRefuseATargetTimeThatWouldBeIgnored(String owner, String values, String advice) {
    // given
    byte[] file =
        owner.equals("process")
            ? onProcess(values)
            : Files.after("<bpmn:task id='next'>%s</bpmn:task>".formatted(extension(values)));
    var earlier = new EngineFixture();
    earlier.follow(Replayed.UNCHECKED_TARGET_TIMES.replacedInLogic() - 1);

    // when
    Answer answer = deploy(new EngineFixture(), file);

    // then
    String message = assertInstanceOf(Rejection.class, answer).message();
    assertTrue(message.contains(advice), message);
    assertInstanceOf(ResourcesDeployed.class, deploy(earlier, file));
  }
}
