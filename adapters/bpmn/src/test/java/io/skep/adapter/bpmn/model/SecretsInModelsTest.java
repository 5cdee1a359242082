package io.skep.adapter.bpmn.model;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.json;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.engine.Answer.ResourcesDeployed;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.secret.SecretCommand.Withheld;
import io.skep.domain.engine.process.job.secret.SecretCommand.WithholdJobs;
import io.skep.domain.engine.process.job.secret.SecretSlot;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Models with real FEEL in an engine that replays, restarts and evicts after each command.
class SecretsInModelsTest {
  private static final String A = "camunda.secrets.A";

  private final EngineFixture engine = new EngineFixture();

  /// A task with the job type `work`.
  ///
  /// @param inputs targets and sources in turn
  private static byte[] task(String extensions, String children, String... inputs) {
    var mappings = new StringBuilder();
    for (int i = 0; i < inputs.length; i += 2)
      mappings.append("<zeebe:input target='%s' source='%s'/>".formatted(inputs[i], inputs[i + 1]));
    return Files.after(
        """
        <bpmn:serviceTask id="next"><bpmn:extensionElements><zeebe:taskDefinition type="work"/>
        <zeebe:ioMapping>%s</zeebe:ioMapping>%s</bpmn:extensionElements>%s</bpmn:serviceTask>
        """
            .formatted(mappings, extensions, children));
  }

  private static byte[] inputs(String... inputs) {
    return task("", "", inputs);
  }

  private Resource file(byte[] content) {
    return engine.file("order%d.bpmn".formatted(Arrays.hashCode(content)), BpmnFile.read(content));
  }

  private long deploy(Resource file) {
    return assertInstanceOf(ResourcesDeployed.class, engine.deploy(file))
        .processes()
        .getFirst()
        .key();
  }

  private long start(String variables, String... inputs) {
    deploy(file(inputs(inputs)));
    return engine.create("order", variables);
  }

  /// A variable of the next job, with `<NAME>` in each slot.
  private String handedOut(String variable) {
    return marked(engine.activate("work", 1, variable).getFirst());
  }

  private static String marked(ActivatedJob job) {
    var text = new StringBuilder(new String(job.variables().text(), ISO_8859_1));
    for (SecretSlot slot : job.secrets().reversed()) {
      int end = slot.at() + slot.length();
      assertEquals("camunda.secrets." + slot.name(), text.substring(slot.at(), end));
      text.replace(slot.at(), end, "<%s>".formatted(slot.name()));
    }
    return new String(text.toString().getBytes(ISO_8859_1), UTF_8).replace('"', '\'');
  }

  private void withhold(ActivatedJob job, boolean isPassing) {
    engine.process(
        new WithholdJobs(List.of(new Withheld(job.key(), job.deadlineMs(), "why", isPassing))));
  }

  private void give(String name, String value, boolean holdsSecrets, String tenantId) {
    engine.process(
        new CreateClusterVariable(name, value.getBytes(UTF_8), tenantId, holdsSecrets, json("{}")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          camunda.secrets.A                                      | '<A>'
          camunda.secrets.`db-key` + camunda.secrets.`tls.key`   | '<db-key><tls.key>'
          "ü\\n" + camunda.secrets.A + "_B"                      | 'ü\\n<A>_B'
          {a: {"b c": camunda.secrets.A}, n: 1}                  | {'a':{'b c':'<A>'},'n':1}
          if true then camunda.secrets.A else camunda.secrets.B  | '<A>'
          {k: if false then camunda.secrets.A else "x"}          | {'k':'x'}
          get or else(missing, camunda.secrets.A)                | '<A>'
          camunda.secrets.A.length                               | null
          {camunda: {secrets: {A: 1}}, b: camunda.secrets.A}.b   | 1
          data                                                   | 'camunda.secrets.A'
          data + " " + camunda.secrets.A + data                  | 'camunda.secrets.A <A>camunda.secrets.A'
          if false then camunda.secrets.A else data              | 'camunda.secrets.A'
          {a: camunda.secrets.A, b: data}.b                      | 'camunda.secrets.A'
          get value(camunda.secrets, "A")                        | null
          """)
  void shouldMarkOnlyWhatTheModelNames(String source, String expected) {
    // when
    start("{'data':'camunda.secrets.A'}", "v", "=" + source);

    // then
    assertEquals("{'v':%s}".formatted(expected), handedOut("v"));
  }

  @Test
  void shouldMarkOnlyItsOwnReferenceAmongDrawnTexts() {
    List<String> pieces =
        List.of(A, "camunda.", "amunda.secrets.A", "\u001c", "\"", "\\", "é", "😀", "\n");
    deploy(file(inputs("v.w", "=before + camunda.secrets.A + after")));
    Seeds.of(
        30,
        random -> {
          // given
          var texts = new ArrayList<String>();
          for (int text = 0; text < 2; text++)
            texts.add(
                String.join("", random.ints(4, 0, pieces.size()).mapToObj(pieces::get).toList()));
          var variables =
              JsonObject.of(List.of("before", "after"), texts.stream().map(Json::quote).toList());

          // when
          engine.create("order", variables.toString());

          // then
          String expected =
              new String(Json.quote(texts.get(0) + "<A>" + texts.get(1)), UTF_8).replace('"', '\'');
          assertEquals("{'v':{'w':%s}}".formatted(expected), handedOut("v"));
        });
  }

  @Test
  void shouldGiveTextToMappingsThatCopyOrReplaceIt() {
    // when
    start(
        "{'data':'camunda.secrets.A'}",
        "a.x",
        "=" + A,
        "a.y",
        "=" + A,
        "b",
        "=a.x",
        "a.y",
        "=data");

    // then
    assertEquals(
        "{'a':{'x':'<A>','y':'%1$s'},'b':'%1$s','data':'%1$s'}".formatted(A),
        marked(engine.activate("work")));
  }

  @Test
  void shouldHaveNoSecretsWhereVariableIsCalledCamunda() {
    // when
    start("{'camunda':{'secrets':{'A':'camunda.secrets.A'}}}", "v", "=" + A);

    // then
    assertEquals("{'v':'camunda.secrets.A'}", handedOut("v"));
  }

  @Test
  void shouldRaiseIncidentIfFunctionMakesTextOfReference() {
    // when
    start("{}", "v", "=to base64(camunda.secrets.A)");

    // then
    assertEquals(IncidentType.IO_MAPPING_ERROR, engine.incident().type());
    assertTrue(engine.incident().message().contains("given to 'to base64'"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          ="camunda.secrets.A"                            | stands in a text
          Bearer camunda.secrets.A                        | stands in a text
          =[1, camunda.secrets.A]                         | stands in a list
          =for i in 1..2 return camunda.secrets.A         | stands in a list
          =if x then {a: camunda.secrets.A} else null     | behind 'if'
          =camunda.secrets.`../A`                         | name of a secret
          """)
  void shouldRefuseReferenceThatWouldNotBeFilled(String source, String problem) {
    // given
    Resource file = file(inputs("v", source));

    // when
    var rejection = assertInstanceOf(Rejection.class, engine.deploy(file));

    // then
    assertTrue(rejection.message().contains(problem), rejection.message());
    var former = new EngineFixture();
    former.follow(6);
    assertInstanceOf(
        ResourcesDeployed.class,
        former.deploy(former.file("a.bpmn", BpmnFile.read(inputs("v", source)))));
  }

  @Test
  void shouldKeepOutcomeOfModelFromBeforeUntilItIsDeployedAgain() {
    // given
    engine.follow(6);
    Resource file = file(inputs("v", "=" + A));
    long former = deploy(file);
    engine.create("order");
    assertEquals("{'v':null}", handedOut("v"));

    // when
    engine.follow(7);
    engine.create("order");

    // then
    assertEquals("{'v':null}", handedOut("v"));
    long newer = deploy(file);
    assertNotEquals(former, newer);
    engine.restart();
    assertEquals(newer, deploy(file));
    engine.create("order");
    assertEquals("{'v':'<A>'}", handedOut("v"));
  }

  @Test
  void shouldStopJobWhoseTextWasChangedUntilItIsSetBack() {
    // given
    start("{}", "url", "=\"https://shop/?key=\" + " + A);
    long task = engine.element("next").key();

    // when
    engine.setLocalVariables(task, "{'url':'https://else/?key=camunda.secrets.A'}");

    // then
    assertEquals(List.of(), engine.activate("work", 1));
    assertEquals(IncidentType.SECRET_RESOLUTION_ERROR, engine.incident().type());
    engine.setLocalVariables(task, "{'url':'https://shop/?key=camunda.secrets.A'}");
    engine.resolve(engine.incident().key());
    assertEquals("{'url':'https://shop/?key=<A>'}", handedOut("url"));
  }

  @Test
  void shouldNeedNoSecretOfVariableThatWorkerDoesNotFetch() {
    start("{'other':1}", "v", "=" + A);
    assertEquals("{'other':1}", handedOut("other"));
  }

  @Test
  void shouldWaitTwiceForStoreAndThenRaiseIncident() {
    // given
    start("{}", "v", "=" + A);

    for (long waitMs : List.of(1_000L, 2_000L)) {
      // when
      ActivatedJob job = engine.activate("work");
      withhold(job, true);

      // then
      assertRejected(Rejection.Reason.INVALID_STATE, engine.complete(job, "{}"));
      engine.pass(Duration.ofMillis(waitMs - 1));
      assertEquals(List.of(), engine.activate("work", 1));
      engine.pass(Duration.ofMillis(1));
    }
    withhold(engine.activate("work"), true);
    assertEquals(IncidentType.SECRET_RESOLUTION_ERROR, engine.incident().type());
    engine.resolve(engine.incident().key());
    assertEquals(3, engine.activate("work").retries());
  }

  @Test
  void shouldLeaveLaterActivationAlone() {
    // given
    start("{}", "v", "=" + A);
    ActivatedJob first = engine.activate("work");
    engine.pass(Duration.ofMinutes(6));
    engine.activate("work");

    // when
    withhold(first, false);

    // then
    assertEquals(List.of(), engine.incidents());
  }

  @Test
  void shouldKeepPlacesThroughSuspensionMigrationAndRestart() {
    // given
    long instance = start("{}", "v", "=" + A);
    ActivatedJob job = engine.activate("work");
    long target = deploy(file(inputs("v", "=camunda.secrets.B")));

    // when
    engine.process(new SuspendProcessInstance(instance));
    withhold(job, false);
    engine.process(
        new MigrateProcessInstance(instance, target, List.of(new Mapping("next", "next"))));
    engine.restart();
    engine.process(new ResumeProcessInstance(instance));
    engine.resolve(engine.incident().key());

    // then
    assertEquals(target, engine.element("next").definition().key());
    assertEquals("{'v':'<A>'}", handedOut("v"));
    engine.cancel(instance);
    engine.assertNothingLeft();
  }

  @Test
  void shouldMarkEachIterationAndNoListener() {
    // given
    deploy(
        file(
            task(
                "<zeebe:executionListeners><zeebe:executionListener eventType='start' type='hear'/></zeebe:executionListeners>",
                """
                <bpmn:multiInstanceLoopCharacteristics><bpmn:extensionElements>
                <zeebe:loopCharacteristics inputCollection='=["x", "yy"]' inputElement="item"/>
                </bpmn:extensionElements></bpmn:multiInstanceLoopCharacteristics>
                """,
                "v",
                "=item + " + A)));
    engine.create("order");

    // when
    for (var jobs = engine.activate("hear", 9);
        !jobs.isEmpty();
        jobs = engine.activate("hear", 9)) {
      for (ActivatedJob job : jobs) {
        assertEquals(List.of(), job.secrets());
        engine.complete(job, "{}");
      }
    }

    // then
    assertEquals(List.of("{'v':'x<A>'}", "{'v':'yy<A>'}"), List.of(handedOut("v"), handedOut("v")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          camunda.vars.env.shop.auth                 | 'Bearer <A>'
          camunda.vars.cluster.shop                  | {'auth':'Bearer <A>','all':[1.5,'<B>'],'n':2}
          camunda.vars.env.shop.auth + "!"           | 'Bearer <A>!'
          camunda.vars.env.plain                     | 'camunda.secrets.A'
          camunda.vars.env.hidden                    | 'camunda.secrets.B'
          camunda.vars.cluster.hidden                | '<A>'
          get value(camunda.vars.cluster, data)      | 'camunda.secrets.A'
          """)
  void shouldMarkReferencesOfClusterVariablesOfThatKind(String source, String expected) {
    // given
    give(
        "shop",
        "{\"auth\":\"Bearer camunda.secrets.A\",\"all\":[1.5,\"camunda.secrets.B\"],\"n\":2}",
        true,
        "");
    give("plain", "\"camunda.secrets.A\"", false, "");
    give("hidden", "\"camunda.secrets.A\"", true, "");
    give("hidden", "\"camunda.secrets.B\"", false, EngineFixture.TENANT);
    engine.restart();

    // when
    start("{'data':'hidden'}", "v", "=" + source);

    // then
    assertEquals("{'v':%s}".formatted(expected), handedOut("v"));
  }
}
