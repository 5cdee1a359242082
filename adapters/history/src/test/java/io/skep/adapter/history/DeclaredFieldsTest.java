package io.skep.adapter.history;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.FakeDecisions;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.admin.envelope.AttributedCommand;
import io.skep.domain.engine.admin.envelope.RestrictedCommand;
import io.skep.domain.engine.kernel.trace.ConfigureTracing;
import io.skep.domain.engine.kernel.trace.Sampling;
import io.skep.domain.engine.operation.batch.BatchCommand.ContinueBatches;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.process.decision.DecisionCommand.EvaluateDecision;
import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.instance.note.NoteCommand;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobRetries;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.engine.process.message.MessageCommand;
import io.skep.domain.engine.process.usertask.UserTaskCommand.AssignUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.PostponeTask;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.expression.ProcessReader.Document;
import io.skep.domain.expression.StaticText;
import io.skep.domain.view.Entity;
import io.skep.domain.view.TargetTime;
import io.skep.domain.view.UserTaskFields;
import io.skep.domain.view.field.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A field that nothing writes is `null` for ever, and a filter on it finds nothing. To add a
/// field, index it and let something here give it a value.
class DeclaredFieldsTest {
  /// What the history reads in the file itself.
  private static final String NAMES =
      DescribedFiles.with(
          Map.of("order", "Order", "approve", "Approve"),
          Map.of("order", "entry"),
          Map.of("order", Map.of(TargetTime.PROPERTY, "P2D")));

  private static final String VARIABLES =
      "{\"id\":\"a\",\"count\":1,\"groups\":[\"sales\"],\"users\":[\"ada\"]}";

  /// What a search gives for a column that was never written.
  private static final Set<Object> NO_VALUES = Set.of("", "{}", List.of());

  private final Set<String> unwritten = new TreeSet<>();

  @Test
  void shouldWriteEveryDeclaredField(@TempDir Path directory) {
    try (var fixture = new HistoryFixture(directory)) {
      // given
      for (Entity entity : Entity.values())
        for (Field field : entity.fields()) unwritten.add(entity + "." + field);
      // Only files that are no UTF-8 have these; the console's tests download some.
      unwritten.removeIf(field -> field.endsWith(".bytes"));
      // Clients expect it, and no agent is an actor.
      unwritten.remove("AUDIT_LOG.agentElementId");
      // TransfersTest of the whole broker finds these.
      unwritten.removeIf(field -> field.startsWith("PROCESS_INSTANCE.import"));
      // RestartTest of the whole broker depends on these.
      unwritten.remove("PROCESS_INSTANCE.restartEventId");
      unwritten.remove("PROCESS_INSTANCE.startCorrelationKey");
      // CausesTest gives these, and MaskingTest of the whole broker an import.
      unwritten.removeIf(
          field ->
              field.matches(
                  "CAUSE.(storedVariables|clusterVariables|randomDraws|importedInstance)"));
      // IncidentSelectionTest of the whole broker finds it.
      unwritten.remove("BATCH_OPERATION.description");
      // MaskPropertyTest of the whole broker depends on these.
      unwritten.removeAll(List.of("VARIABLE.sourceNames", "INCIDENT.messageVariables"));
      // TaskChangeTimesTest gives these.
      unwritten.removeIf(field -> field.matches("JOB.assignmentTime|.*TASK.overdueDate"));
      // LatestVersionsTest gives it.
      unwritten.remove("FORM.withheldProcessIds");
      // ErasureReceiptTest of the whole broker finds it.
      unwritten.remove("BATCH_OPERATION.isErasure");
      // SubscriptionFieldsTest and BusinessIdsTest give these.
      unwritten.removeIf(
          field ->
              field.matches(
                  ".*\\.(tool.*|inboundConnectorType|eventProperties|businessIdAfterKey|suspendedDate)"));
      EngineFixture engine = fixture.engine;
      engine.process(new ConfigureTracing(Sampling.of(true, 1)));
      deploy(engine);

      // when
      long instanceKey = run(fixture);
      strikeOutWritten(fixture);
      var items = List.of(new BatchItem(instanceKey, instanceKey), new BatchItem(7, 7));
      var batch = new CreateBatch(1, 0, BatchWork.of(BatchType.CANCEL_PROCESS_INSTANCE), items);
      engine.process(AuditLogTest.byAda(new RestrictedCommand(batch, List.of(TENANT))));
      engine.process(new ContinueBatches());
      strikeOutWritten(fixture);

      // then
      assertEquals(List.of(), new ArrayList<>(unwritten));
    }
  }

  private void strikeOutWritten(HistoryFixture fixture) {
    for (Entity entity : Entity.values())
      for (Map<String, Object> item : fixture.all(entity))
        item.forEach(
            (name, value) -> {
              if (!NO_VALUES.contains(value)) unwritten.remove(entity + "." + name);
            });
  }

  private static void deploy(EngineFixture engine) {
    deployAsAda(
        engine,
        engine.file("entry.form", new Document(ResourceKind.FORM, "entry", "")),
        engine.file("robot.rpa", new Document(ResourceKind.FILE, "robot", "v1")),
        engine.file("rules.dmn", FakeDecisions.decisions("rules", "pick")));
    var shipment =
        ModelBuilder.process("shipment").start("start").task("ship").headers("{\"a\":\"b\"}");
    engine.deploy(
        engine.fileWith(
            "shipment.bpmn", DescribedFiles.with(Map.of("ship", "Ship")), shipment.build()));
    engine.deploy(
        engine.fileWith(
            "refund.bpmn",
            DescribedFiles.with(Map.of("refund", "Refund", "asked", "Asked", "daily", "Daily")),
            ModelBuilder.process("refund")
                .startOnMessage("asked", "refund")
                .alone()
                .startOnTimer("daily", Events.every("R/P1D"))
                .build()));
    var order =
        ModelBuilder.process("order")
            .versionTag("v1")
            .start("start")
            .parallel("fork")
            .userTask("approve", assignment("entry", Binding.LATEST))
            .headers("{\"a\":\"b\"}")
            .heardBy(JobKind.COMPLETING_LISTENER, "check")
            .at("fork")
            .userTask("sign", assignment("https://forms.example/sign", null))
            .at("fork")
            .call("call", "shipment")
            .at("fork")
            .decision("decide", "pick", Binding.LATEST, "picked")
            .at("fork")
            .waitFor("pause", Events.after("PT1H"))
            .at("fork")
            .waitFor("paid", Events.message("payment", "id"));
    deployAsAda(engine, engine.fileWith("order.bpmn", NAMES, order.build()));
  }

  private static void deployAsAda(EngineFixture engine, Resource... files) {
    engine.process(AuditLogTest.byAda(new DeployResources(List.of(files), TENANT)));
  }

  private static Assignment assignment(String form, Binding binding) {
    var date = StaticText.string("2030-01-02T03:04:05+02:00");
    Expression summary =
        binding == null ? FakeExpression.failing("no") : FakeExpression.variable("id");
    return new Assignment(
        StaticText.string("ada"),
        FakeExpression.variable("groups"),
        FakeExpression.variable("users"),
        date,
        date,
        null,
        new Assignment.Form(StaticText.string(form), binding),
        summary);
  }

  /// Returns the key of the instance, which still runs.
  private static long run(HistoryFixture fixture) {
    EngineFixture engine = fixture.engine;
    engine.process(
        new CreateClusterVariable("region", "1".getBytes(UTF_8), TENANT, true, json("{'a':1}")));
    var details = new InstanceDetails(List.of("vip"), "A1", List.of());
    engine.process(EngineFixture.createCommand("order", VARIABLES).with(List.of(), details));
    engine.process(
        new MessageCommand.PublishMessage("news", "a", 1_000, "m1", json("{}"), TENANT, "A1"));
    engine.publish("news", "b", "{}", Duration.ZERO);
    engine.publish("payment", "a", "{\"count\":2}");
    engine.throwError(engine.activate("ship"), "LOST", "{}");
    for (Map<String, Object> incident : fixture.all(Entity.INCIDENT))
      engine.process(
          new NoteCommand.AddIncidentNote((long) incident.get("incidentKey"), "Lost", "ada"));
    for (Map<String, Object> task : fixture.all(Entity.USER_TASK))
      engine.process(new NoteCommand.AddTaskNote((long) task.get("userTaskKey"), "Asked", "ada"));
    engine.create("shipment");
    engine.process(new FailJob(engine.activate("ship").key(), 1, 86_400_000, "no van", json("{}")));
    for (Map<String, Object> task : fixture.all(Entity.USER_TASK))
      engine.process(new AssignUserTask((long) task.get("userTaskKey"), "eve", true, ""));
    for (Map<String, Object> task : fixture.all(Entity.USER_TASK))
      engine.process(new PostponeTask((long) task.get("userTaskKey"), "eve", Long.MAX_VALUE));
    for (Map<String, Object> task : fixture.all(Entity.USER_TASK))
      engine.process(
          new AttributedCommand(
              new CompleteUserTask(
                  (long) task.get(UserTaskFields.USER_TASK_KEY.name()), json("{\"ok\":true}"), ""),
              "ada"));
    for (Map<String, Object> task : fixture.all(Entity.USER_TASK))
      engine.process(
          AuditLogTest.byAda(new AssignUserTask((long) task.get("userTaskKey"), "bob", true, "")));
    engine.process(AuditLogTest.byAda(new EvaluateDecision("pick", 0, json("{}"), TENANT)));
    var check = engine.activate("check");
    engine.process(
        AttributedCommand.ofProved(new UpdateJobRetries(check.key(), 2), "ada", false, "someTool"));
    engine.process(
        new CompleteJob(check.key(), json("{}"), new JobResult(true, "too dear", json("{}"))));
    return check.processInstanceKey();
  }
}
