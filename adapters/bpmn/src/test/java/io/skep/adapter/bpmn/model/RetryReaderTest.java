package io.skep.adapter.bpmn.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer.ResourcesDeployed;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.job.RetryPolicy;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryReaderTest {
  /// @param settings `name=value`, separated by semicolons
  private static String extensions(String others, String settings) {
    var xml = new StringBuilder("<bpmn:extensionElements>" + others + "<zeebe:properties>");
    xml.append("<zeebe:property name='owner' value='sales'/>");
    for (String setting : settings.split(";", -1)) {
      String[] parts = setting.split("=", 2);
      if (parts.length == 2)
        xml.append(
            "<zeebe:property name='skep.retry.%s' value='%s'/>".formatted(parts[0], parts[1]));
    }
    return xml + "</zeebe:properties></bpmn:extensionElements>";
  }

  private static String task(String id, String settings) {
    return "<bpmn:serviceTask id='%s'>%s</bpmn:serviceTask>"
        .formatted(id, extensions("<zeebe:taskDefinition type='work'/>", settings));
  }

  private static String subProcess(String id, String settings, String content) {
    return "<bpmn:subProcess id='%s'>%s<bpmn:startEvent id='%s-start'/>%s</bpmn:subProcess>"
        .formatted(id, extensions("", settings), id, content);
  }

  @Test
  void shouldReadAllSettings() {
    String settings =
        "backoff=PT1S, PT1M;multiplier=1.5;maxBackoff=PT1H;jitter=0.2;noRetryOn=a,b;noRetryOn=c;maxTimeouts=3";

    ProcessModel model = Files.process(Files.after(task("next", settings)));

    assertEquals(
        new RetryPolicy(List.of(1_000L, 60_000L), 1_500, 3_600_000, 200, List.of("a,b", "c"), 3),
        model.retryPolicy("next"));
    assertNull(model.retryPolicy("start"));
  }

  @Test
  void shouldTakeTheNearestPolicy() {
    String inner = subProcess("inner", "", task("deep", "") + task("own", "backoff=PT3S"));
    byte[] file =
        Files.withElements(
            extensions("", "backoff=PT1S")
                + "<bpmn:startEvent id='start'/>"
                + subProcess("outer", "backoff=PT2S", inner)
                + task("beside", ""));

    ProcessModel model = Files.process(file);

    assertEquals(
        List.of("PT1S", "PT2S", "PT3S"),
        Stream.of("beside", "deep", "own").map(id -> model.retryPolicy(id).backoffText()).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "backof=PT1S | but the name is 'backof'",
        "backoff=PT1S;backoff=PT2S | Expected backoff once",
        "backoff==delay | Expected backoff to be a duration",
        "jitter=0.5 | Expected a backoff beside"
      })
  void shouldRefuseAWrongPolicyButRunWhatAnEarlierVersionHasDeployed(String settings, String said) {
    byte[] file = Files.after(task("next", settings));
    var newest = new EngineFixture();
    var earlier = new EngineFixture();
    earlier.follow(7);

    var refusal = newest.deploy(newest.file("order.bpmn", BpmnFile.read(file)));
    var deployed = earlier.deploy(earlier.file("order.bpmn", BpmnFile.read(file)));

    String message = assertInstanceOf(Rejection.class, refusal).message();
    assertTrue(message.contains("next") && message.contains(said), message);
    assertInstanceOf(ResourcesDeployed.class, deployed);
    assertNull(Files.process(file).retryPolicy("next"));
  }
}
