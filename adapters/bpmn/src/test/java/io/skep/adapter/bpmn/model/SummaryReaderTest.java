package io.skep.adapter.bpmn.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer.ResourcesDeployed;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.usertask.TaskSummary;
import io.skep.domain.expression.ModelReference;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SummaryReaderTest {
  private final EngineFixture engine = new EngineFixture();

  private static byte[] file(String tag, String... values) {
    var properties = new StringBuilder();
    for (String value : values)
      properties.append("<zeebe:property name='skep.summary' value='%s'/>".formatted(value));
    return Files.after(
        "<bpmn:%1$s id='next'><bpmn:extensionElements><zeebe:properties>%2$s</zeebe:properties></bpmn:extensionElements></bpmn:%1$s>"
            .formatted(tag, properties));
  }

  private long start(String summary) {
    byte[] file = file("userTask", summary);
    engine.deploy(engine.file("order.bpmn", BpmnFile.read(file)));
    return engine.create(
        Files.process(file).bpmnProcessId(), "{\"order\":{\"supplier\":\"Acme\"},\"amount\":1250}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Monthly check | Monthly check",
        "=order.supplier | Acme",
        "=amount | 1250",
        "=date(\"2027-03-04\") | 2027-03-04",
        "=order.supplier + \", \" + string(amount) + \" EUR\" | Acme, 1250 EUR",
        "=if note = null then \"No note\" else note | No note"
      })
  void shouldGiveATaskItsSummary(String summary, String expected) {
    start(summary);

    TaskSummary found = engine.element("next").taskSummary();

    assertEquals(List.of(expected, ""), List.of(found.text(), found.error()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "=order.supplier",
        "=(for each in [order] return each.supplier)[1]",
        "=get value(order, \"supplier\")"
      })
  void shouldKnowAndFollowTheVariablesThatItReads(String summary) {
    long instance = start(summary);

    engine.setVariables(instance, "{\"order\":{\"supplier\":\"Globex\"}}");

    TaskSummary found = engine.element("next").taskSummary();
    assertEquals("Globex", found.text());
    assertTrue(found.variables().contains("order"), found::toString);
  }

  @Test
  void shouldSayWhyThereIsNone() {
    start("=order.supplier + amount");

    String error = engine.element("next").taskSummary().error();

    assertTrue(error.startsWith("The expression gave null: ") && error.contains("1250"), error);
    assertEquals(List.of(), engine.incidents());
  }

  @Test
  void shouldLetTheChecksSeeItsFunctionsAndVariables() {
    List<ModelReference> found = ReferenceScan.of(file("userTask", "=strng(amount)"));

    assertTrue(
        found.stream()
            .anyMatch(
                each ->
                    each instanceof ModelReference.ToUnknownFunction function
                        && "string".equals(function.nearest())),
        found::toString);
    assertTrue(
        found.stream()
            .anyMatch(
                each ->
                    each instanceof ModelReference.ToVariable variable
                        && variable.name().equals("amount")),
        found::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "userTask | =a + | next",
        "userTask | a;b | more than once",
        "task | a | Only a user task"
      })
  void shouldRefuseAWrongSummaryButRunWhatAnEarlierReleaseHasDeployed(
      String tag, String values, String said) {
    byte[] file = file(tag, values.split(";", -1));
    var earlier = new EngineFixture();
    earlier.follow(Replayed.NO_TASK_SUMMARIES.replacedInLogic() - 1);

    var refusal = engine.deploy(engine.file("order.bpmn", BpmnFile.read(file)));
    var deployed = earlier.deploy(earlier.file("order.bpmn", BpmnFile.read(file)));

    String message = assertInstanceOf(Rejection.class, refusal).message();
    assertTrue(message.contains(said), message);
    assertInstanceOf(ResourcesDeployed.class, deployed);
    assertNull(Assignment.summaryOf(Files.process(file).find("next")));
  }
}
