package io.skep.camunda7.model;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.camunda7.model.Origin.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

class StepsTest {
  private static final String RECORDED =
      "<extensionElements>" + properties("continuations=true") + "</extensionElements>";

  private static String properties(String... pairs) {
    var xml = new StringBuilder("<properties>");
    for (String pair : pairs)
      xml.append("<property name='skep.camunda7.%s'/>".formatted(pair.replace("=", "' value='")));
    return xml + "</properties>";
  }

  private static String task(String id, String... properties) {
    return """
        <serviceTask id='%s'><extensionElements><taskDefinition type='t'/>
          <taskHeaders><header key='class' value='T'/></taskHeaders>%s
        </extensionElements></serviceTask>"""
        .formatted(id, properties(properties));
  }

  private static Steps read(String nodes, String... paths) {
    var xml = new StringBuilder("<definitions><process id='p'><startEvent id='s'/>" + nodes);
    for (String path : paths) {
      String[] ids = path.split(" ", -1);
      for (int i = 1; i < ids.length; i++)
        xml.append("<sequenceFlow sourceRef='%s' targetRef='%s'/>".formatted(ids[i - 1], ids[i]));
    }
    byte[] content = (xml + "</process></definitions>").getBytes(UTF_8);
    return ProcessModel.read("p.bpmn", content).getFirst().steps();
  }

  private static Step step(Steps steps, String id) {
    return steps.all().stream().filter(each -> each.elementId().equals(id)).findAny().orElseThrow();
  }

  private static List<Kind> kinds(List<Origin> origins) {
    return origins.stream().map(Origin::kind).sorted().toList();
  }

  @Test
  void shouldFindTheOriginsOfEachStep() {
    String timer =
        "<intermediateCatchEvent id='t'><timerEventDefinition/></intermediateCatchEvent>";
    String nodes = task("a") + task("b", "asyncBefore=true") + task("c") + task("d") + timer;

    Steps steps =
        read(
            RECORDED + nodes + "<exclusiveGateway id='x'/><userTask id='u'/>",
            "s a x t a",
            "x b c u d");

    assertFalse(steps.hasParallelPaths());
    assertEquals(List.of(Kind.START, Kind.TIMER), kinds(step(steps, "a").origins()));
    assertEquals(List.of(Kind.ASYNC_BEFORE), kinds(step(steps, "b").continuations()));
    assertEquals(List.of(Kind.ASYNC_BEFORE), kinds(step(steps, "c").origins()));
    assertEquals(List.of(), step(steps, "c").continuations());
    assertEquals(List.of(Kind.CALL), kinds(step(steps, "d").origins()));
  }

  @Test
  void shouldKeepThePathsOfOneTransactionExclusive() {
    String nodes = task("a", "asyncBefore=true", "exclusive=false") + task("b") + task("c");

    Steps steps = read(RECORDED + nodes + task("d"), "s a b c", "b d");

    assertFalse(step(steps, "b").isExclusive());
    assertTrue(step(steps, "c").isExclusive());
  }

  @Test
  void shouldContinueALoopBeforeAnOlderJobOfAnotherPath() {
    String nodes = task("a") + task("b") + task("other") + "<exclusiveGateway id='x'/>";

    Steps steps = read(nodes, "s a b x a", "s other");

    assertTrue(step(steps, "a").compareTurn(9, step(steps, "other"), 2) < 0);
    assertTrue(step(steps, "a").compareTurn(9, step(steps, "a"), 2) < 0);
  }

  @Test
  void shouldOrderAModelOfAnEarlierConversionWithoutKnowingItsOrigins() {
    Steps steps = read(task("a") + task("b") + task("other"), "s a b", "s other");

    assertTrue(steps.hasParallelPaths());
    assertTrue(step(steps, "a").compareTurn(1, step(steps, "other"), 2) < 0);
    assertTrue(step(steps, "b").compareTurn(3, step(steps, "other"), 2) < 0);
    assertEquals(List.of(Kind.UNKNOWN), kinds(step(steps, "b").origins()));
  }
}
