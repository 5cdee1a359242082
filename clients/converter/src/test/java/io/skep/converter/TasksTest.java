package io.skep.converter;

import static io.skep.converter.Finding.Severity.HANDWORK;
import static io.skep.converter.Models.around;
import static io.skep.converter.Models.findings;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.usertask.UserTaskDetails;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Converted activities do in the engine what they did in Camunda 7.
class TasksTest {

  private static JsonNode variablesOf(ActivatedJob job) {
    return Run.json(job.variables().text());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          charge | <serviceTask id='x' c:type='external' c:topic='charge' c:asyncBefore='true'/>
          to-bern | <sendTask id='x' c:type='external' c:topic='to-${town}'/>
          com.acme.Ship | <serviceTask id='x' c:class='com.acme.Ship'/>
          archive | <businessRuleTask id='x' c:delegateExpression='#{archive}'/>
          mail.send | <serviceTask id='x' c:expression='${mail.send(execution)}'/>
          script | <scriptTask id='x' scriptFormat='groovy'><script>println 1</script></scriptTask>
          tell | <endEvent id='x'><messageEventDefinition c:type='external' c:topic='tell'/></endEvent>
          """)
  void shouldOfferAJob(String type, String element) {
    // given
    Run run = new Run(around(element)).start("{'town': 'bern'}");

    // when
    run.work(type, "{}");

    // then
    assertEquals(List.of("start", "x", "p"), run.passed());
  }

  @Test
  void shouldHandFieldsRetriesAndPriorityToTheWorker() {
    // given
    var model =
        around(
            """
            <serviceTask id='x' c:class='Mail' c:jobPriority='7'><extensionElements>
              <c:failedJobRetryTimeCycle>R5/PT5M</c:failedJobRetryTimeCycle>
              <c:field name='from' stringValue='shop'/>
              <c:field name='to'><c:expression>${user.mail}</c:expression></c:field>
            </extensionElements></serviceTask>""");

    // when
    Run run = new Run(model).start("{'user': {'mail': 'a@b'}}");

    // then
    ActivatedJob job = run.job("Mail");
    assertEquals("{'class':'Mail','from':'shop'}", Run.shown(job.customHeaders().text()));
    assertEquals("a@b", variablesOf(job).get("to").asText());
    assertEquals(List.of(5, 7), List.of(job.retries(), job.priority()));
    assertTrue(
        Models.text(run.conversions.getFirst().resource())
            .contains("\"skep.retry.backoff\" value=\"PT5M\""));
  }

  @Test
  void shouldMapParameters() {
    // given
    var model =
        around(
            """
            <serviceTask id='x' c:type='external' c:topic='t'><extensionElements><c:inputOutput>
              <c:inputParameter name='greeting'>Dear ${name}, "hello"</c:inputParameter>
              <c:inputParameter name='list'><c:list><c:value>1</c:value><c:value>${n + 1}</c:value></c:list></c:inputParameter>
              <c:inputParameter name='map'><c:map><c:entry key='n'>a</c:entry><c:entry key='m'>${n}</c:entry></c:map></c:inputParameter>
              <c:inputParameter name='nothing'/>
              <c:outputParameter name='twice'>${answer * 2}</c:outputParameter>
            </c:inputOutput></extensionElements></serviceTask>""");
    Run run = new Run(model).start("{'name': 'Ada', 'n': 4}");

    // when
    JsonNode seen = variablesOf(run.work("t", "{'answer': 21}"));

    // then
    assertEquals("Dear Ada, \"hello\"", seen.get("greeting").asText());
    assertEquals("[\"1\",5]", seen.get("list").toString());
    assertEquals(Run.json(Run.object("{'n': 'a', 'm': 4}").text()), seen.get("map"));
    assertTrue(seen.get("nothing").isNull());
    assertEquals("42", run.variable("twice"));
    assertNull(run.variable("greeting"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          <serviceTask id='x' c:expression='${n * 2}' c:resultVariable='r'/>
          <serviceTask id='x' c:expression="${execution.setVariable('r', n * 2)}"/>
          <scriptTask id='x' scriptFormat='feel' c:resultVariable='r'><script>n * 2</script></scriptTask>
          <task id='x'><extensionElements><c:inputOutput><c:outputParameter name='r'>${n * 2}</c:outputParameter></c:inputOutput></extensionElements></task>
          <endEvent id='x'><extensionElements><c:executionListener event='end' expression="${execution.setVariable('r', m * 2)}"/><c:executionListener event='start' expression="${execution.setVariable('m', n)}"/><c:executionListener event='start' expression='${true}'/></extensionElements></endEvent>
          """)
  void shouldComputeWithoutAWorker(String element) {
    // when
    Run run = new Run(around(element)).start("{'n': 4}");

    // then
    assertEquals("8", run.variable("r"));
    assertEquals(List.of("start", "x", "p"), run.passed());
  }

  @Test
  void shouldOfferJobsForListenersInTheirOrder() {
    // given
    var model =
        around(
            """
            <userTask id='x'><extensionElements>
              <c:executionListener event='start' class='Log'/>
              <c:executionListener event='start' class='Log'><c:field name='level' stringValue='high'/></c:executionListener>
              <c:taskListener event='create' delegateExpression='${notify}'/>
            </extensionElements></userTask>""");
    Run run = new Run(model).start("{}");

    // when
    run.work("Log", "{}");
    ActivatedJob second = run.work("Log-2", "{}");
    run.work("notify", "{}");

    // then
    assertEquals("high", Run.json(second.customHeaders().text()).get("level").asText());
    assertEquals("CREATED", run.task().step().name());
    assertEquals(
        List.of(4, 5, 6),
        findings(run.conversions.getFirst(), HANDWORK).stream().map(Finding::line).toList());
  }

  @Test
  void shouldAssignAUserTask() {
    // given
    var model =
        around(
            """
            <userTask id='x' c:assignee='${boss}' c:candidateGroups='sales, ${teams}' c:candidateUsers='${people}'
                c:dueDate='P1W' c:followUpDate='2026-04-01T10:00:00+0200' c:priority='700' c:formKey='app:a.html'/>""");

    // when
    Run run = new Run(model).start("{'boss': 'ada', 'teams': ['a', 'b'], 'people': 'bo, cy'}");

    // then
    UserTaskDetails task = run.task().details();
    assertEquals("ada", task.assignee());
    assertEquals(List.of("sales", "a", "b"), task.candidateGroups());
    assertEquals(List.of("bo", "cy"), task.candidateUsers());
    assertTrue(task.dueDate().startsWith("2026-03-09T00:00"), task.dueDate());
    assertTrue(task.followUpDate().matches("2026-04-01T10:00.*\\+02:00"), task.followUpDate());
    assertEquals(100, task.priority());
    assertEquals("app:a.html", task.externalForm());
  }

  @Test
  void shouldTakeDatesOfATaskFromTextsWithoutAnOffset() {
    // given
    var model = around("<userTask id='x' c:dueDate='${due}' c:followUpDate='${none}'/>");

    // when
    Run run = new Run(model).start("{'due': '2026-04-01T10:00:00', 'none': null}");

    // then
    assertEquals(List.of(), run.incidents());
    assertEquals("2026-04-01T10:00:00Z", run.task().details().dueDate());
  }

  @ParameterizedTest
  @ValueSource(strings = {"error", "escalation"})
  void shouldReturnVariablesWithAThrow(String kind) {
    // given
    var model =
        around(
            """
            <%1$s id='failed' %1$sCode='F'/>
            <process id='q' isExecutable='true'><startEvent id='s'/>
              <serviceTask id='check' c:type='external' c:topic='check'/>
              <endEvent id='e'><%1$sEventDefinition %1$sRef='failed'/></endEvent>%2$s</process>"""
                .formatted(kind, Models.flows("s", "check", "e")),
            """
            <callActivity id='x' calledElement='q'><extensionElements><c:out variables='all'/></extensionElements></callActivity>
            <boundaryEvent id='b' attachedToRef='x'><%1$sEventDefinition %1$sRef='failed'/></boundaryEvent>"""
                .formatted(kind));

    // when
    Run run = new Run(model).start("{}");
    run.work("check", "{'reason': 'late'}");

    // then
    assertTrue(run.passed().contains("b"));
    assertEquals("'late'", run.variable("reason"));
    assertEquals(List.of(), findings(run.conversions.getFirst(), HANDWORK));
  }

  /// Camunda 7 runs a handler for each item, of a task and of a sub-process alike.
  @ParameterizedTest
  @CsvSource({"book", "x"})
  void shouldCompensateEachItemOfALoop(String loopOf) {
    // given
    String loop =
        "<multiInstanceLoopCharacteristics><loopCardinality>2</loopCardinality></multiInstanceLoopCharacteristics>";
    var model =
        around(
            """
            <subProcess id='x'>%s<startEvent id='s'/><serviceTask c:type='external' c:topic='undo' id='undo' isForCompensation='true'/>
              <task id='book'>%s</task>%s
              <boundaryEvent id='b' attachedToRef='book'><compensateEventDefinition/></boundaryEvent>
              <association id='a' associationDirection='One' sourceRef='b' targetRef='undo'/></subProcess>
            <endEvent id='e'><compensateEventDefinition/></endEvent>%s"""
                .formatted(
                    loopOf.equals("x") ? loop : "",
                    loopOf.equals("book") ? loop : "",
                    Models.flows("s", "book"),
                    Models.flows("x", "e")));

    // when
    Run run = new Run(model).start("{}");

    // then
    assertEquals(2, run.jobs("undo").size());
    assertEquals(List.of(), findings(run.conversions.getFirst(), HANDWORK));
  }

  @Test
  void shouldMakeAFormOfFields() {
    // given
    var model =
        around(
            """
            <userTask id='x'><extensionElements><c:formData>
              <c:formField id='count' label='How many' type='long' defaultValue='2'>
                <c:validation><c:constraint name='required'/><c:constraint name='min' config='1'/></c:validation>
              </c:formField>
              <c:formField id='size' type='enum'><c:value id='s' name='Small'/></c:formField>
            </c:formData></extensionElements></userTask>""");

    // when
    Run run = new Run(model).start("{}");

    // then
    Resource form = run.conversions.getFirst().forms().getFirst();
    JsonNode fields = Run.json(form.content()).get("components");
    assertEquals("p-x.form", form.name());
    assertEquals("{\"required\":true,\"min\":1}", fields.at("/0/validate").toString());
    assertEquals(2, fields.at("/0/defaultValue").intValue());
    assertEquals("Small", fields.at("/1/values/0/label").asText());
    assertTrue(run.task().details().formKey() > 0);
  }

  @Test
  void shouldFindTheFormOfAKey() {
    // given
    var model = around("<userTask id='x' c:formKey='camunda-forms:deployment:forms/entry.form'/>");
    var form = Models.file("forms/entry.form", "{\"id\": \"Form_1\", \"components\": []}");

    // when
    Run run = new Run(model, form).start("{}");

    // then
    assertTrue(run.task().details().formKey() > 0);
  }

  @Test
  void shouldCountALoopFromZeroAndEndItByItsCondition() {
    // given
    var model =
        around(
            """
            <serviceTask id='x' c:type='external' c:topic='t'>
              <extensionElements><c:inputOutput>
                <c:inputParameter name='label'>${item} ${loopCounter}/${nrOfInstances}</c:inputParameter>
              </c:inputOutput></extensionElements>
              <multiInstanceLoopCharacteristics isSequential='true' c:collection='items' c:elementVariable='item'>
                <completionCondition>${nrOfCompletedInstances / nrOfInstances >= 0.6}</completionCondition>
              </multiInstanceLoopCharacteristics>
            </serviceTask>""");
    Run run = new Run(model).start("{'items': ['a', 'b', 'c']}");

    // when
    var labels =
        List.of(run.work("t", "{}"), run.work("t", "{}")).stream()
            .map(job -> variablesOf(job).get("label").asText());

    // then
    assertEquals(List.of("a 0/3", "b 1/3"), labels.toList());
    assertEquals("p", run.passed().getLast());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {"3 | 3", "0 | 0", "'2' | 2"})
  void shouldLoopAsOftenAsACardinalitySays(String value, int jobs) {
    // given
    var model =
        around(
            """
            <serviceTask id='x' c:class='T'><multiInstanceLoopCharacteristics>
              <loopCardinality>${n}</loopCardinality></multiInstanceLoopCharacteristics></serviceTask>""");

    // when
    Run run = new Run(model).start("{'n': " + value + "}");

    // then
    assertEquals(jobs, run.jobs("T").size());
    assertEquals(List.of(), run.incidents());
  }

  @Test
  void shouldPassOnlyWhatACallNames() {
    // given
    String called =
        "<process id='q' isExecutable='true'><startEvent id='s'/><serviceTask id='t' c:class='T'/>%s</process>"
            .formatted(Models.flows("s", "t"));
    var model =
        around(
            called,
            """
            <callActivity id='x' calledElement='q' c:calledElementBinding='deployment'><extensionElements>
              <c:in source='a' target='b'/><c:in sourceExpression='${a + 1}' target='c'/>
              <c:in businessKey='#{execution.processBusinessKey}'/>
              <c:out source='result' target='got'/>
            </extensionElements></callActivity>""");
    Run run = new Run(model).start("{'a': 1, 'secret': 2}", "A-1");

    // when
    ActivatedJob job = run.work("T", "{'result': 3, 'other': 4}");

    // then
    assertEquals(
        Run.json(Run.object("{'b': 1, 'b__type': null, 'c': 2}").text()), variablesOf(job));
    assertEquals("A-1", job.businessId());
    assertEquals("3", run.variable("got"));
    assertNull(run.variable("other"));
  }
}
