package io.skep.converter;

import static io.skep.converter.Models.around;
import static io.skep.converter.Models.flows;
import static io.skep.converter.Run.object;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.analysis.sandbox.Sandbox;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.operation.modification.ModificationCommand.Activation;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ScopeVariables;
import io.skep.domain.engine.operation.transfer.ImportCommand.ImportInstance;
import io.skep.domain.engine.operation.transfer.ImportOptions;
import io.skep.domain.engine.operation.transfer.InstanceExport;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.incident.Incident;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.engine.process.variable.VariableEvent.Assignment;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What instances of converted processes do where Camunda 7 offers no comparison: incidents,
/// modification, migration, export and import.
class ConvertedInstancesTest {
  private static final String NEXT =
      "<serviceTask id='next' c:type='external' c:topic='next'/>" + flows("x", "next");

  /// Its end listener runs before `count` is incremented by `step`.
  private static final String COUNTING =
      converted(
          "",
          """
          <serviceTask id='x' c:type='external' c:topic='work'><extensionElements>
            <c:executionListener event='end' delegateExpression='${audit}'/>
            <c:inputOutput><c:outputParameter name='count'>${count + step}</c:outputParameter></c:inputOutput>
          </extensionElements></serviceTask>
          <boundaryEvent id='b' attachedToRef='x'><errorEventDefinition/></boundaryEvent>"""
              + flows("b", "next"));

  private static final String USUAL = COUNTING.replace("skep.variableRules", "other");
  private static final String CALLED =
      "<process id='q' isExecutable='true'><startEvent id='s'/><serviceTask id='t' c:type='external' c:topic='work'/>%s</process>"
          .formatted(flows("s", "t"));

  private Sandbox box = new Sandbox(Models::read, EngineFixture.START_MS, 1);
  private long instance;

  @Test
  void shouldRepeatOnlyTheOutputParametersAfterTheirIncident() {
    // given
    start(COUNTING, "{'count': 1}");
    complete("work", "{}");
    complete("audit", "{}");

    // when
    resolveWith("{'step': 2}");

    // then
    assertNext("{'count':3,'step':2}");
  }

  @Test
  void shouldSkipAFailingOutputParameterOfAnInterruptedElement() {
    // given
    start(COUNTING, "{'count': 1}");

    // when
    accept(new ThrowError(box.jobs().getFirst().key(), "refused", "", JsonObject.empty()));

    // then
    assertNext("{'count':1}");
  }

  @Test
  void shouldKeepTheCalledInstanceWhileAnOutMappingHasAnIncident() {
    // given
    start(
        converted(
            "<process id='q' isExecutable='true'><startEvent id='s'/></process>",
            "<callActivity id='x' calledElement='q'><extensionElements><c:out sourceExpression='${total + 1}' target='total'/></extensionElements></callActivity>"),
        "{'total': 10}");
    assertEquals("q", box.incidents().getFirst().place().element().id());

    // when
    resolveWith("{'total': 1}");

    // then
    assertNext("{'total':2}");
  }

  @Test
  void shouldApplyOutputParametersOnceAfterAnImportDuringEndListeners() {
    // given
    start(COUNTING, "{'count': 1}");
    complete("work", "{'local:step': 2}");
    JsonObject exported = InstanceExport.of(box.state(), instance, "source", 1 << 20).instance();

    // when
    box = new Sandbox(Models::read, EngineFixture.START_MS, 1);
    assertInstanceOf(Answer.ResourcesDeployed.class, deploy(COUNTING));
    accept(new ImportInstance(exported, ImportOptions.USUAL));
    complete("audit", "{}");

    // then
    assertNext("{'count':3}");
  }

  @Test
  void shouldMigrateDuringEndListenersOnlyToTheSameRules() {
    // given
    start(COUNTING, "{'count': 1, 'step': 2}");
    complete("work", "{}");

    // when
    Answer toOtherRules = migrate(USUAL);
    Answer toSameRules = migrate(COUNTING.replace("count + step", "count + step + step"));
    complete("audit", "{}");

    // then
    String refusal = assertInstanceOf(Rejection.class, toOtherRules).message();
    assertTrue(refusal.contains("Migrate when the element has completed"), refusal);
    assertFalse(toSameRules instanceof Rejection, toSameRules::toString);
    assertNext("{'count':5,'step':2}");
  }

  @Test
  void shouldFollowTheTargetsRulesAfterAMigrationToTheUsualOnes() {
    // given
    start(COUNTING, "{'count': 1}");

    // when
    accepted(migrate(USUAL));
    complete("work", "{'step': 2}");
    complete("audit", "{}");

    // then
    assertNext("{'count':3}");
  }

  @Test
  void shouldFollowTheTargetsRulesAfterAMigrationFromTheUsualOnes() {
    // given
    start(USUAL, "{'count': 1}");

    // when
    accepted(migrate(COUNTING));
    complete("work", "{'step': 2}");
    complete("audit", "{'step': 4}");

    // then
    assertNext("{'count':5,'step':4}");
  }

  @Test
  void shouldNotMapTwiceByAMigrationFromTheUsualRulesDuringEndListeners() {
    // given
    start(USUAL, "{'count': 1, 'step': 2}");
    complete("work", "{}");

    // when
    Answer answer = migrate(COUNTING);
    complete("audit", "{}");

    // then
    assertInstanceOf(Rejection.class, answer);
    assertNext("{'count':3,'step':2}");
  }

  @Test
  void shouldResolveTheIncidentOfAnOutputParameterWithAMigratedModel() {
    // given
    start(COUNTING, "{'count': 1}");
    complete("work", "{}");
    complete("audit", "{}");

    // when
    accepted(migrate(COUNTING.replace("count + step", "count + 1")));
    resolveWith("{}");

    // then
    assertNext("{'count':2}");
  }

  @Test
  void shouldReturnVariablesByTheMappingsOfAMigratedCaller() {
    // given
    String model =
        converted(
            CALLED,
            "<callActivity id='x' calledElement='q'><extensionElements><c:out sourceExpression='${n + 1}' target='before'/></extensionElements></callActivity>");
    start(model, "{}");

    // when
    accepted(migrate(model.replace("skep.out.before", "skep.out.after")));
    complete("work", "{'n': 1}");

    // then
    assertNext("{'after':2}");
  }

  @Test
  void shouldStartNoInstanceWhileAnInMappingHasAnIncident() {
    // given
    start(
        converted(
            CALLED,
            "<callActivity id='x' calledElement='q'><extensionElements><c:in sourceExpression='${n + 1}' target='m'/></extensionElements></callActivity>"),
        "{}");
    assertEquals(List.of(), box.jobs());

    // when
    resolveWith("{'n': 1}");

    // then
    assertEquals(1, box.jobs().size());
    assertEquals("{'m':2}", Run.shown(box.variables(box.jobs().getFirst().place().key()).text()));
  }

  @Test
  void shouldRepeatTheCalledProcessesEndListenerAfterTheIncidentOfAnOutMapping() {
    // given
    start(
        converted(
            "<process id='q' isExecutable='true'><extensionElements><c:executionListener event='end' delegateExpression='${audit}'/></extensionElements><startEvent id='s'/></process>",
            "<callActivity id='x' calledElement='q'><extensionElements><c:out sourceExpression='${n + 1}' target='m'/></extensionElements></callActivity>"),
        "{}");
    complete("audit", "{}");

    // when
    resolveWith("{'n': 1}");
    complete("audit", "{}");

    // then
    assertNext("{'m':2}");
  }

  @Test
  void shouldThrowAnErrorAfterTheIncidentOfItsMessage() {
    // given
    start(
        converted(
            "<error id='e' errorCode='refused' c:errorMessage='By ${user}'/>",
            """
            <subProcess id='x'><startEvent id='s'/><endEvent id='t'><errorEventDefinition errorRef='e'/></endEvent>%s</subProcess>
            <boundaryEvent id='b' attachedToRef='x'><errorEventDefinition c:errorMessageVariable='why'/></boundaryEvent>%s"""
                .formatted(flows("s", "t"), flows("b", "next"))),
        "{}");

    // when
    resolveWith("{'user': 'Ada'}");

    // then
    assertNext("{'user':'Ada','why':'By Ada'}");
  }

  @Test
  void shouldApplyOutputParametersOnceIfAModificationEndsTheEndListeners() {
    // given
    start(COUNTING, "{'count': 1, 'step': 2}");
    complete("work", "{}");

    // when
    move("x", "next");

    // then
    assertNext("{'count':3,'step':2}");
  }

  @Test
  void shouldNotOverwriteWhatAModificationPassesWithAnOutputParameter() {
    // given
    start(COUNTING, "{'count': 1, 'step': 2}");
    var passed = List.of(new ScopeVariables("", object("{'count': 99}")));

    // when
    accept(
        new ModifyProcessInstance(
            instance,
            List.of(new Activation("next", 0, passed)),
            List.of(),
            List.of("x"),
            List.of()));

    // then
    assertNext("{'count':99,'step':2}");
  }

  @Test
  void shouldLeaveTheIncidentOfAnOutputParameterByAModification() {
    // given
    start(COUNTING, "{'count': 1}");
    complete("work", "{}");
    complete("audit", "{}");

    // when
    move("x", "next");

    // then
    assertEquals(List.of(), box.incidents());
    assertNext("{'count':1}");
  }

  @Test
  void shouldApplyNoInputParametersToAScopeThatAModificationCreates() {
    // given
    start(
        converted(
            "",
            """
            <userTask id='x'/><subProcess id='part'><extensionElements>
              <c:inputOutput><c:inputParameter name='a'>${2}</c:inputParameter></c:inputOutput>
            </extensionElements><startEvent id='s'/><serviceTask id='inner' c:type='external' c:topic='next'/>%s</subProcess>%s"""
                .formatted(flows("s", "inner"), flows("next", "part"))),
        "{'a': 1}");

    // when
    move("x", "inner");

    // then
    assertNext("{'a':1}");
  }

  @Test
  void shouldApplyNoOutputParametersWhenTheInstanceIsCanceled() {
    // given
    start(COUNTING, "{'count': 1, 'step': 2}");

    // when
    accept(new CancelProcessInstance(instance));

    // then
    assertFalse(box.isActive(instance));
    assertEquals(List.of(), box.events().stream().filter(Assignment.class::isInstance).toList());
  }

  @Test
  void shouldKeepTheUsualRulesWithoutTheProperty() {
    // given
    start(USUAL, "{'count': 1}");

    // when
    complete("work", "{'step': 2}");
    complete("audit", "{'local:a': 1}");

    // then
    assertNext("{'count':3,'local:a':1}");
  }

  @Test
  void shouldRefuseUnknownRules() {
    // when
    Answer answer = deploy(COUNTING.replace("\"camunda7\"", "\"camunda6\""));

    // then
    String refusal = assertInstanceOf(Rejection.class, answer).message();
    assertTrue(refusal.contains("'skep.variableRules' to be 'camunda7'"), refusal);
  }

  @Test
  void shouldMaskAVariableThatIsMarkedAsLocal() {
    // when
    JsonObject masked =
        new MaskedVariables(List.of("iban")).mask(object("{'local:iban': 1, 'local:name': 2}"));

    // then
    assertEquals("{'local:iban':'[masked]','local:name':2}", Run.shown(masked.text()));
  }

  private static String converted(String roots, String elements) {
    return Models.text(
        Models.CONVERTER.convert(List.of(around(roots, elements + NEXT))).getFirst().resource());
  }

  private Answer deploy(String model) {
    return box.deploy(List.of(new Resource("p.bpmn", model.getBytes(UTF_8))));
  }

  private void start(String model, String variables) {
    assertInstanceOf(Answer.ResourcesDeployed.class, deploy(model));
    instance =
        assertInstanceOf(Answer.InstanceCreated.class, box.start("p", object(variables)))
            .processInstanceKey();
  }

  private Answer migrate(String model) {
    assertInstanceOf(Answer.ResourcesDeployed.class, deploy(model));
    long target = box.state().processes().latest("p", EngineFixture.TENANT).key();
    return box.process(
        new MigrateProcessInstance(instance, target, List.of(new Mapping("x", "x"))));
  }

  private void move(String from, String to) {
    var activation = new Activation(to, 0, List.of());
    accept(
        new ModifyProcessInstance(
            instance, List.of(activation), List.of(), List.of(from), List.of()));
  }

  private void complete(String jobType, String variables) {
    assertEquals(jobType, box.jobs().getFirst().type());
    accept(new CompleteJob(box.jobs().getFirst().key(), object(variables), null, "", ""));
  }

  private void resolveWith(String variables) {
    Incident incident = box.incidents().getFirst();
    accept(new SetVariables(incident.place().key(), object(variables), false));
    accept(new ResolveIncident(incident.key()));
  }

  private void accept(Command command) {
    accepted(box.process(command));
  }

  private static void accepted(Answer answer) {
    assertFalse(answer instanceof Rejection, answer::toString);
  }

  private void assertNext(String variables) {
    assertEquals(List.of("next"), box.jobs().stream().map(job -> job.type()).toList());
    assertEquals(variables, Run.shown(box.variables(box.jobs().getFirst().place().key()).text()));
  }
}
