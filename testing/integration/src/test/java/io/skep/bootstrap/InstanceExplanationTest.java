package io.skep.bootstrap;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.skep.bootstrap.BrokerWithCallers.Answer;
import io.skep.bootstrap.BrokerWithCallers.Api;
import io.skep.domain.access.Grants;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.domain.engine.process.element.lifecycle.InputMappings;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.Expression;
import io.skep.harness.Await;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.LeaderCalls;
import io.skep.port.out.Scheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What explanations show to whom, and what they cost.
@Tag("slow")
@Tag("analysis")
class InstanceExplanationTest {
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="x">
        <process id="pay" isExecutable="true">
          <startEvent id="start"/><sequenceFlow id="flow" sourceRef="start" targetRef="task"/>
          <serviceTask id="task"><extensionElements>
            <zeebe:taskDefinition type="work"/>
            <zeebe:ioMapping>
              <zeebe:input source="=person.salary * 2" target="double"/>
              <zeebe:input source="=double + 1" target="more"/>
              <zeebe:input source="=person.salarx" target="typo"/>
              <zeebe:input source="=n" target="open"/>
            </zeebe:ioMapping>
          </extensionElements></serviceTask>
        </process>
        <process id="payout" isExecutable="true">
          <startEvent id="asked"/><sequenceFlow id="in" sourceRef="asked" targetRef="large"/>
          <exclusiveGateway id="large" default="no"/>
          <sequenceFlow id="yes" sourceRef="large" targetRef="paid">
            <conditionExpression>=amount &gt; 1000 or salary &gt; 90000</conditionExpression>
          </sequenceFlow>
          <sequenceFlow id="no" sourceRef="large" targetRef="paid"/><endEvent id="paid"/>
        </process>
      </definitions>
      """;
  private static final Caller ROOT = new Caller("root", Set.of(Role.ADMINISTER), List.of());

  private static BrokerWithCallers broker;
  private static Api admin;
  private static String key;
  private static String instance;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    broker = new BrokerWithCallers(directory, "zeebe.broker.cluster.partitionsCount=1");
    admin = broker.as(ROOT);
    admin.upload("deployments", "resources", Map.of("pay.bpmn", MODEL)).json();
    String start = "{'processDefinitionId':'pay','variables':{'n':1,'person':{'salary':1234.25}}}";
    key = admin.post("process-instances", start).json().get("processInstanceKey").asText();
    instance = "process-instances/" + key;
    admin.put("element-instances/" + key + "/variables", "{'variables':{'n':2,'late':true}}");
  }

  @AfterAll
  static void stop() throws Exception {
    broker.close();
  }

  @Test
  void shouldHideWhatDerivesFromAMaskedVariable() {
    var clerk = new Caller("clerk", Set.of(Role.OPERATE), List.of());
    Api masked = broker.as(clerk, new MaskedVariables(List.of("person")));

    Answer explanation = masked.get(instance + "/explanation");
    Answer prompt = evaluate(masked, "'expression':'assert(1, false, string(person))'");

    assertEquals(
        List.of("MASKED", "MASKED", "MASKED", "EVALUATED", "EVALUATED", "EVALUATED"),
        explanation.json().findValuesAsText("outcome"));
    assertEquals("MASKED", prompt.json().get("outcome").asText());
    String revealed = admin.get(instance + "/explanation").body();
    for (String value :
        List.of("1234.25", "2468.5", "2469.5", "\"closestName\":\"person.salary\"")) {
      assertTrue(revealed.contains(value), revealed);
      assertFalse((explanation.body() + prompt.body()).contains(value), explanation::body);
    }
  }

  @Test
  void shouldNameTheMaskedVariableInsteadOfBlamingACorrectOne() {
    // given
    var clerk = new Caller("payer", Set.of(Role.OPERATE), List.of());
    Api masked = broker.as(clerk, new MaskedVariables(List.of("salary")));
    String start = "{'processDefinitionId':'payout','variables':{'amount':52,'salary':'615 EUR'}}";
    String own = admin.post("process-instances", start).json().get("processInstanceKey").asText();

    // when
    String explanation = masked.get("process-instances/%s/explanation".formatted(own)).body();

    // then
    assertTrue(explanation.contains("salary is masked, so Skep cannot show why"), explanation);
    assertFalse(explanation.contains("amount is 52, so"), explanation);
  }

  @Test
  void shouldShowNoExpressionWithoutThePermissionForTheModel() {
    var read = new Permit(ResourceType.PROCESS_DEFINITION, PermissionType.READ_PROCESS_INSTANCE);
    Grants grants = new Grants.Builder().on(read, "pay").build("eve", List.of());

    JsonNode answer =
        broker
            .as(new Caller("eve", Set.of(), List.of(), false, grants))
            .get(instance + "/explanation")
            .json();

    assertEquals(List.of(), answer.findValues("expression"));
    assertTrue(answer.toString().contains("READ_PROCESS_DEFINITION"), answer::toString);
  }

  @Test
  void shouldEvaluateAtAStepAndNameWhoSetAValue() {
    JsonNode steps = admin.get(instance + "/steps").json().get("items");

    JsonNode last = steps.get(steps.size() - 1);
    assertEquals("VARIABLES_SET", last.get("kind").asText());
    assertEquals("root", last.get("actor").asText());
    assertEquals(List.of("n", "late"), last.findValuesAsText("name"));
    assertEquals(
        "[1,null]",
        evaluate(admin, "'expression':'[n, late]','step':0").json().get("result").asText());
    assertEquals(
        "[2,true]", evaluate(admin, "'expression':'=[n, late]'").json().get("result").asText());
  }

  @Test
  void shouldSayAtWhichStepAnIncidentWasNoLongerOpen() {
    String own =
        admin
            .post("process-instances", "{'processDefinitionId':'pay'}")
            .json()
            .get("processInstanceKey")
            .asText();
    String filter = "{'filter':{'processInstanceKey':'" + own + "'}}";
    String job = admin.post("jobs/search", filter).json().findValue("jobKey").asText();
    admin.post("jobs/" + job + "/failure", "{'retries':0}");
    String incident =
        admin.post("incidents/search", filter).json().findValue("incidentKey").asText();
    admin.put("element-instances/" + own + "/variables", "{'variables':{'before':1}}");
    admin.post("incidents/" + incident + "/resolution", "{'withCurrentInputs':true}");
    admin.put("element-instances/" + own + "/variables", "{'variables':{'after':1}}");

    List<String> steps =
        admin
            .get("process-instances/" + own + "/steps")
            .json()
            .get("items")
            .valueStream()
            .dropWhile(step -> step.get("incidentKey").isNull())
            .map(
                step ->
                    "%s %s %s"
                        .formatted(
                            step.get("incidentKey").asText(),
                            step.findValuesAsText("name"),
                            step.get("resolvedIncidentKeys")))
            .toList();

    assertEquals(
        List.of(incident + " [] []", "null [before] []", "null [after] [\"" + incident + "\"]"),
        steps);
  }

  @Test
  void shouldRefuseBadInput() {
    assertEquals(400, evaluate(admin, "'expression':'1 +'").status());
    assertEquals(400, evaluate(admin, "'expression':'1','step':99").status());
    assertEquals(404, evaluate(admin, "'expression':'1','elementInstanceKey':'7'").status());
    assertEquals(400, admin.get(instance + "/explanation?elementInstanceKey=x").status());
  }

  @Test
  void shouldEndAnExpressionThatTakesTooLong() {
    Answer answer =
        evaluate(admin, "'expression':'some a in 1..9999, b in 1..9999 satisfies a + b < 0'");

    assertEquals("FAILED", answer.json().get("outcome").asText());
  }

  @Test
  void shouldWriteNothingToTheLog() {
    // The broker writes entries of its own now and then. One from these calls would fail every try.
    Await.within(Duration.ofMinutes(1))
        .untilAsserted(
            () -> {
              long before = position();
              admin.get(instance + "/explanation").json();
              admin.get(instance + "/steps").json();
              evaluate(admin, "'expression':'n'").json();
              assertEquals(before, position());
            });
  }

  @Test
  void shouldDoNoWorkForExplanationsInTheEngineOrThePartitions() {
    JavaClasses server =
        new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(
                "io.skep.domain.engine", "io.skep.partition", "io.skep.analysis.explain");

    noClasses()
        .that()
        .resideOutsideOfPackage("..explain")
        // They need the names only for a retry with current inputs, once for a model with task
        // summaries, and for a batch that sets a variable.
        .and()
        .doNotBelongToAnyOf(InputMappings.class, ProcessModel.class)
        .and()
        .doNotHaveSimpleName("UpdateTarget")
        .and()
        .doNotHaveSimpleName("KeptCopy")
        .should()
        .callMethod(Expression.class, "paths")
        .orShould()
        .callMethod(Expression.class, "mappings")
        .check(server);
    noClasses()
        .that()
        .resideInAPackage("..explain")
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(CommandGateway.class, LeaderCalls.class, Scheduler.class)
        .check(server);
  }

  private static long position() {
    return broker.cluster().component(0).status().partitions().getFirst().processedPosition();
  }

  private static Answer evaluate(Api api, String members) {
    return api.post(instance + "/expression/evaluation", "{" + members + "}");
  }
}
