package io.skep.converter;

import static io.skep.converter.Finding.Severity.HANDWORK;
import static io.skep.converter.Models.around;
import static io.skep.converter.Models.findings;
import static io.skep.converter.Models.flows;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.domain.engine.process.job.ActivatedJob;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The test plays the worker of the Spring Boot starter.
class ApplicationJobsTest {
  private static final ConversionOptions STARTER =
      ConversionOptions.defaults().withStarter(List.of("settings"));
  private static final String EVALUATE = "camunda7:evaluate";
  private static final String TIMER =
      "<timerEventDefinition><timeDuration>${settings.wait}</timeDuration></timerEventDefinition>";

  private static JsonNode headers(ActivatedJob job) {
    return Run.json(job.customHeaders().text());
  }

  private static String steps(ActivatedJob job) {
    return Run.shown(headers(job).get("evaluate").asText().getBytes(UTF_8));
  }

  private static String branch(String end, String condition) {
    return "<endEvent id='%1$s'/><sequenceFlow id='to-%1$s' sourceRef='x' targetRef='%1$s'>%2$s</sequenceFlow>"
        .formatted(end, condition);
  }

  private static String condition(String juel) {
    return "<conditionExpression>" + juel + "</conditionExpression>";
  }

  private static String parameters(String parameters) {
    return "<serviceTask id='x' c:type='external' c:topic='t'><extensionElements><c:inputOutput>%s</c:inputOutput></extensionElements></serviceTask>"
        .formatted(parameters);
  }

  @Test
  void shouldEvaluateAConditionWithABean() {
    // given
    Run run = new Run(STARTER, ExpressionSemanticsTest.model("bean")).start("{'amount': 500}");

    // when
    ActivatedJob job = run.work(EVALUATE, "{'local:_evaluated1': true}");

    // then
    assertEquals(
        "[{'variable':'_evaluated1','expression':'${amount > settings.limit}'}]", steps(job));
    run.job("yes");
    assertNull(run.variable("_evaluated1"));
    assertEquals(List.of(), findings(run.conversions.getFirst(), HANDWORK));
  }

  @Test
  void shouldNotCallABeanAfterAConditionThatIsTrue() {
    // given
    var model =
        around(
            "<exclusiveGateway id='x'/>"
                + branch("a", condition("${order == null}"))
                + branch("b", condition("${rules.allow(order)}"))
                + branch("c", condition("${true}")));
    Run run = new Run(STARTER, model).start("{'order': null}");

    // when
    ActivatedJob job = run.work(EVALUATE, "{'local:_unused': true, 'local:_evaluated1': false}");

    // then
    assertEquals(
        "[{'variable':'_unused','expression':'${order == null}'},{'variable':'_evaluated1','expression':'${rules.allow(order)}'}]",
        steps(job));
    assertEquals("true", headers(job).get("until").asText());
    assertTrue(run.passed().contains("a"), run.passed()::toString);
  }

  @Test
  void shouldEvaluateAScriptOnTheFlowOfAnActivity() {
    // given
    String script = "<conditionExpression language='groovy'>n in [1, 2]</conditionExpression>";
    Run run = new Run(STARTER, around("<task id='x'/>" + branch("a", script))).start("{'n': 1}");

    // when
    ActivatedJob job = run.work(EVALUATE, "{'local:_evaluated1': true}");

    // then
    assertEquals(
        "[{'variable':'_evaluated1','language':'groovy','script':'n in [1, 2]'}]", steps(job));
    assertTrue(run.passed().contains("a"), run.passed()::toString);
  }

  @Test
  void shouldEvaluateInputParametersInTheirOrder() {
    // given
    var model =
        around(
            parameters(
                """
                <c:inputParameter name='a'>${n}</c:inputParameter>
                <c:inputParameter name='b'><c:map><c:entry key='k'><c:list><c:value>${rules.of(n)}</c:value></c:list></c:entry></c:map></c:inputParameter>
                <c:inputParameter name='c'>${n + 1}</c:inputParameter>"""));
    Run run = new Run(STARTER, model).start("{'n': 1}");

    // when
    ActivatedJob job =
        run.work("camunda7:evaluate-inputs", "{'local:b': {'k': [2]}, 'local:c': 2}");

    // then
    assertEquals(
        "[{'variable':'b','map':[{'list':[{'expression':'${rules.of(n)}'}],'key':'k'}]},{'variable':'c','expression':'${n + 1}'}]",
        steps(job));
    assertEquals(1, Run.json(job.variables().text()).get("a").asInt());
    assertEquals("2", Run.json(run.job("t").variables().text()).get("c").toString());
  }

  @Test
  void shouldEvaluateAnOutputParameter() {
    // given
    var model =
        around(parameters("<c:outputParameter name='price'>${rules.price(n)}</c:outputParameter>"));
    Run run = new Run(STARTER, model).start("{}");
    run.work("t", "{'n': 1}");

    // when
    run.work(EVALUATE, "{'local:_evaluated1': 12, 'local:_evaluated1__type': 'Long'}");

    // then
    assertEquals("12", run.variable("price"));
    assertEquals("'Long'", run.variable("price__type"));
  }

  @Test
  void shouldEvaluateACollectionAndAnAssignee() {
    // given
    var model =
        around(
            """
            <userTask id='x' c:assignee='${team.deputy(member)}'>
              <multiInstanceLoopCharacteristics c:collection='${team.members()}' c:elementVariable='member'/></userTask>""");
    Run run = new Run(STARTER, model).start("{}");

    // when
    run.work(EVALUATE, "{'local:_evaluated1': ['ada']}");
    ActivatedJob job = run.work(EVALUATE, "{'local:_evaluated2': 'bob'}");

    // then
    assertEquals("ada", Run.json(job.variables().text()).get("member").asText());
    assertTrue(run.task().toString().contains("bob"), run.task()::toString);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<task id='x'/><intermediateCatchEvent id='a'>#</intermediateCatchEvent><sequenceFlow id='f' sourceRef='x' targetRef='a'/>",
        "<userTask id='x'/><boundaryEvent id='a' attachedToRef='x'>#</boundaryEvent>",
        "<userTask id='x'><multiInstanceLoopCharacteristics><loopCardinality>2</loopCardinality></multiInstanceLoopCharacteristics></userTask><boundaryEvent id='a' attachedToRef='x'>#</boundaryEvent>",
        "<userTask id='x'/><subProcess id='h' triggeredByEvent='true'><startEvent id='a'>#</startEvent></subProcess>",
        "<eventBasedGateway id='x'/><intermediateCatchEvent id='a'>#</intermediateCatchEvent><sequenceFlow id='f' sourceRef='x' targetRef='a'/><intermediateCatchEvent id='b'><timerEventDefinition><timeDuration>P1D</timeDuration></timerEventDefinition></intermediateCatchEvent><sequenceFlow id='g' sourceRef='x' targetRef='b'/>"
      })
  void shouldEvaluateATimerBeforeItStarts(String elements) {
    // given
    Run run = new Run(STARTER, around(elements.replace("#", TIMER))).start("{}");

    // when
    run.work(EVALUATE, "{'local:_evaluated1': 'PT1H'}");
    run.pass(Duration.ofHours(1));

    // then
    assertEquals(List.of(), run.incidents());
    assertTrue(run.passed().contains("a"), run.passed()::toString);
  }

  @Test
  void shouldReportWhatNoJobCanEvaluate() {
    // given
    var model =
        around(
            """
            <task id='x'/><intermediateCatchEvent id='a'>
              <conditionalEventDefinition><condition>${settings.open}</condition></conditionalEventDefinition>
            </intermediateCatchEvent>"""
                + flows("x", "a"));

    // when
    List<Finding> handwork = findings(new Converter(STARTER).convert(model), HANDWORK);

    // then
    assertTrue(handwork.toString().contains("the bean 'settings'"), handwork::toString);
  }
}
