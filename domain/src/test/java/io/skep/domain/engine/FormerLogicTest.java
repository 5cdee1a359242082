package io.skep.domain.engine;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.recovery.RecoveryCommand.BeginRecovery;
import io.skep.domain.engine.operation.modification.ModificationCommand.Activation;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ScopeVariables;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.ConfigureUniqueness;
import io.skep.domain.engine.process.camunda7.Camunda7Rules;
import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.element.task.LinkedFile;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.expression.ProcessReader.Document;
import io.skep.domain.expression.ProcessReader.Objection;
import io.skep.domain.expression.ProcessReader.Readable;
import io.skep.domain.expression.StaticText;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Commands in a log of logic version 1 do what they did when it was written.
class FormerLogicTest {
  private final EngineFixture partition = new EngineFixture();

  @BeforeEach
  void followTheFirst() {
    partition.follow(1);
  }

  @Test
  void shouldSkipListenersOfAnEventAfterAnEventBasedGateway() {
    // given
    partition.deploy(
        ModelBuilder.process("race")
            .start("start")
            .firstOf("first")
            .waitFor("paid", Events.signal("paid"))
            .heardBy(JobKind.START_LISTENER, "audit")
            .task("after")
            .at("first")
            .waitFor("late", Events.signal("late")));
    partition.create("race");

    // when
    partition.broadcast("paid", "{}");

    // then
    assertEquals(0, partition.activate("audit", 1).size());
    assertEquals(1, partition.activate("after", 1).size());
  }

  @Test
  void shouldUseTheFormerIncidentMessage() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .waitFor("paid", Events.message("payment", "key"))
            .end("end"));

    // when
    partition.create("order", "{\"key\":true}");

    // then
    assertEquals(
        "Expected the correlation key 'key' to be a string or a whole number, but: Expected result of the expression 'key' to be 'STRING', but was 'BOOLEAN'.",
        partition.incident().message());
  }

  @Test
  void shouldRunRemainingFollowUpsWithTheNewestLogic() {
    // given
    partition.deploy(
        ModelBuilder.process("race")
            .start("start")
            .firstOf("first")
            .waitFor("paid", Events.signal("paid"))
            .heardBy(JobKind.START_LISTENER, "audit")
            .task("after")
            .at("first")
            .waitFor("late", Events.signal("late")));
    partition.create("race");
    partition.limitFollowUps(0);
    partition.broadcast("paid", "{}");
    partition.limitFollowUps(Engine.MAX_FOLLOW_UPS);

    // when
    partition.follow(Engine.LOGIC_VERSION);
    int turns = partition.settle();

    // then
    assertEquals(1, turns);
    assertEquals(1, partition.activate("audit", 1).size());
  }

  @Test
  void shouldGiveListenerJobsNoCustomHeaders() {
    // given
    var listener =
        new Listener(
            JobKind.START_LISTENER,
            StaticText.string("audit"),
            StaticText.of("3"),
            json("{\"a\":\"b\"}"));
    partition.deploy(ModelBuilder.process("order").start("start").task("work").heardBy(listener));

    // when
    partition.create("order");

    // then
    assertEquals("{}", partition.activate("audit").customHeaders().toString());
  }

  @Test
  void shouldSetTaskVariablesWithoutRunningUpdatingListeners() {
    // given
    partition.deploy(task(JobKind.UPDATING_LISTENER));
    partition.create("order");
    long task = partition.element("ask").key();

    // when
    Answer answer = partition.setLocalVariables(task, "{\"a\":1}");

    // then
    assertInstanceOf(Answer.Done.class, answer);
    assertEquals("{\"a\":1}", partition.variables(task));
    assertEquals(0, partition.activate("check", 1).size());
  }

  @Test
  void shouldShowTaskListenersTheVariablesFromBeforeTheCompletion() {
    // given
    partition.deploy(task(JobKind.COMPLETING_LISTENER));
    partition.create("order", "{\"a\":1}");
    long task = partition.element("ask").part(PartKind.USER_TASK);

    // when
    partition.process(new CompleteUserTask(task, json("{\"a\":2}"), ""));

    // then
    assertEquals("{\"a\":1}", partition.activate("check").variables().toString());
  }

  @Test
  void shouldFailIfTheProcessIsTheAncestorAfterAnEarlierActivationInIt() {
    // given
    long instance = createNested();

    // when
    Answer answer =
        partition
            .process(modification(instance, activation("first", -1), activation("first", instance)))
            .answer();

    // then
    assertRejected(Reason.PROCESSING_ERROR, answer);
    assertEquals(1, partition.elements("first").size());
  }

  @Test
  void shouldDropProcessVariablesOfAnActivationAfterAnEarlierActivation() {
    // given
    long instance = createNested();
    modify(instance, activation("inner", -1));

    // when
    var variables = List.of(new ScopeVariables("", json("{\"a\":1}")));
    modify(instance, activation("first", -1), new Activation("inner", -1, variables));

    // then
    assertEquals(2, partition.elements("inner").size());
    assertEquals("{}", partition.variables(instance));
  }

  @Test
  void shouldFailIfOneActivationMakesTheAncestorOfAnotherAmbiguous() {
    // given
    long instance = createNested();
    modify(instance, activation("inmost", -1));
    long sub = partition.element("sub").key();

    // when
    Answer answer =
        partition
            .process(modification(instance, activation("inmost", sub), activation("inmost", -1)))
            .answer();

    // then
    assertRejected(Reason.PROCESSING_ERROR, answer);
    assertEquals(1, partition.elements("inmost").size());
  }

  @Test
  void shouldNotRetryAFailedSubscriptionWhenItsIncidentIsResolved() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .task("first")
            .subProcess("sub")
            .start("sub-start")
            .task("inner")
            .endSubProcess()
            .interruptedBy("stop", Events.message("stop", "id")));
    long instance = partition.create("order");
    modify(instance, activation("inner", -1));
    partition.setVariables(instance, "{\"id\":\"7\"}");

    // when
    partition.resolve(partition.incident().key());

    // then
    assertEquals(0, partition.incidents().size());
    assertEquals(0, partition.state().processSubscriptions().size());
  }

  @Test
  void shouldRefuseToMigrateAnInstanceWithCompensableActivities() {
    // given
    ModelBuilder model =
        ModelBuilder.process("order")
            .start("start")
            .task("book")
            .undoneBy("booked", "cancel")
            .at("book")
            .task("wait");
    partition.deploy(model);
    long instance = partition.create("order");
    partition.work("book");
    long target = partition.deploy(model).key();

    // when
    var mappings = List.of(new Mapping("wait", "wait"));
    Answer answer =
        partition.process(new MigrateProcessInstance(instance, target, mappings)).answer();

    // then
    assertRejected(Reason.INVALID_STATE, answer);
  }

  @Test
  void shouldRefuseProcessesWithLinkedFiles() {
    // given
    var file = new LinkedFile(StaticText.string("script"), Binding.LATEST, "RPA", "");
    var model = ModelBuilder.process("order").start("start").task("work").linked(file).build();

    // when
    Answer answer = partition.deploy(partition.file("order.bpmn", model));

    // then
    assertRejected(Reason.INVALID_ARGUMENT, answer);
    assertEquals(0, partition.state().processes().size());
  }

  @Test
  void shouldRefuseProcessesWithNewerListenerKinds() {
    // given
    var model =
        ModelBuilder.process("order")
            .processHeardBy(JobKind.CANCEL_LISTENER, "refund")
            .start("start")
            .build();

    // when
    Answer answer = partition.deploy(partition.file("order.bpmn", model));

    // then
    assertRejected(Reason.INVALID_ARGUMENT, answer);
  }

  @Test
  void shouldAcceptModelsWithNewerObjectionsAndRefuseNewerFeatures() {
    // given
    var models = List.of(ModelBuilder.process("order").start("start").build());

    // then
    Answer later = partition.deploy(partition.file("a.bpmn", new Readable(models, List.of(), 2)));
    assertRejected(Reason.INVALID_ARGUMENT, later);
    var objected =
        partition.file(
            "a.bpmn", new Readable(models, List.of(new Objection(2, "nobody publishes it")), 1));
    assertInstanceOf(Answer.ResourcesDeployed.class, partition.deploy(objected));

    // when
    partition.follow(Engine.LOGIC_VERSION);

    // then
    Answer refused = partition.deploy(objected);
    assertRejected(Reason.INVALID_ARGUMENT, refused);
    assertTrue(refused.toString().contains("'a.bpmn': nobody publishes it"), refused::toString);
  }

  private static ModelBuilder task(JobKind listener) {
    return ModelBuilder.process("order")
        .start("start")
        .userTask("ask", new Assignment(null, null, null, null, null, null, null))
        .heardBy(listener, "check");
  }

  /// At its first task, before a sub-process that has another in it.
  private long createNested() {
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .task("first")
            .subProcess("sub")
            .start("sub-start")
            .task("inner")
            .subProcess("deep")
            .start("deep-start")
            .task("inmost")
            .endSubProcess()
            .endSubProcess());
    return partition.create("order");
  }

  private static Activation activation(String elementId, long ancestorKey) {
    return new Activation(elementId, ancestorKey, List.of());
  }

  private static ModifyProcessInstance modification(long instance, Activation... activations) {
    return new ModifyProcessInstance(instance, List.of(activations), List.of());
  }

  private void modify(long instance, Activation... activations) {
    assertInstanceOf(
        Answer.Done.class, partition.process(modification(instance, activations)).answer());
  }

  @Test
  void shouldValidateFilesAsLogic2Did() {
    // given
    var models = List.of(ModelBuilder.process("order").start("start").build());
    var foreign = new Readable(models, List.of(new Objection(3, "for another engine")), 1);
    var objected = partition.file("a.bpmn", foreign);
    var later = partition.file("b.bpmn", new Readable(models, List.of(), 3));
    var form = partition.file("c.form", new Document(ResourceKind.FORM, "ask", "", 3));

    // when
    partition.follow(2);

    // then
    assertInstanceOf(Answer.ResourcesDeployed.class, partition.deploy(objected));
    assertRejected(Reason.INVALID_ARGUMENT, partition.deploy(later));
    assertRejected(Reason.INVALID_ARGUMENT, partition.deploy(form));

    // when
    partition.follow(3);

    // then
    assertRejected(Reason.INVALID_ARGUMENT, partition.deploy(objected));
    assertInstanceOf(Answer.ResourcesDeployed.class, partition.deploy(later, form));
  }

  @Test
  void shouldRefuseTextFiles() {
    var prompt = partition.file("prompt.txt", new Document(ResourceKind.FILE, "prompt.txt", ""));

    partition.follow(6);
    assertRejected(Reason.INVALID_ARGUMENT, partition.deploy(prompt));

    partition.follow(7);
    assertInstanceOf(Answer.ResourcesDeployed.class, partition.deploy(prompt));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          15 | {"local:score":7}
          16 | {"seen":true,"retry":true}
          """)
  void shouldIgnoreCamunda7RulesBeforeLogic16(int logicVersion, String variables) {
    // given
    partition.follow(logicVersion);
    ProcessModel plain =
        ModelBuilder.process("order")
            .start("start")
            .task("check")
            .task("pay")
            .heardBy(JobKind.START_LISTENER, "audit")
            .interruptedBy("refused", Events.error("refused"))
            .task("after")
            .build();
    var rules = new Camunda7Rules(Map.of());
    var model =
        new ProcessModel(
            "order", "", plain.elements(), plain.flows(), List.of(), Map.of(), rules, null);
    assertInstanceOf(
        Answer.ResourcesDeployed.class, partition.deploy(partition.file("order.bpmn", model)));
    long instance = partition.create("order");

    // when
    partition.complete(partition.activate("check"), "{\"local:score\":7}");
    partition.complete(partition.activate("audit"), "{\"seen\":true}");
    partition.restart();
    partition.throwError(partition.activate("pay"), "refused", "{\"retry\":true}");

    // then
    assertEquals(1, partition.elements("after").size());
    assertEquals(variables, partition.variables(instance));
  }

  @Test
  void shouldKeepTheBusinessIdOfAnInstanceThatAForcedRecoveryHasLost() {
    // given
    var cluster = new Partitions(2);
    cluster.deploy(ModelBuilder.process("claim").startOnMessage("start", "filed").task("work"));
    cluster.get(1).process(new ConfigureUniqueness(true));
    cluster.settle();
    int kept = cluster.get(2).commandCount();
    cluster
        .get(2)
        .process(
            new PublishMessage(
                "filed",
                cluster.correlationKeyOf(2),
                0,
                "",
                EngineFixture.json("{}"),
                EngineFixture.TENANT,
                cluster.correlationKeyOf(1)));
    cluster.settle();
    cluster.loseLogAfter(2, kept);

    // when
    for (int id = 1; id <= 2; id++) {
      cluster.get(id).follow(14);
      cluster.get(id).process(new BeginRecovery(EngineFixture.START_MS, 2, 2));
    }
    cluster.settle();

    // then
    assertEquals(List.of(), cluster.get(2).elements("claim"));
    assertEquals(1, cluster.get(1).state().claims().count());
  }
}
