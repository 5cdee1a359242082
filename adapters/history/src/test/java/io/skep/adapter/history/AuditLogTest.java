package io.skep.adapter.history;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.json;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.adapter.history.HistorySettings.AuditLimits;
import io.skep.adapter.history.postgres.PostgresServer;
import io.skep.adapter.history.store.rows.EarlierRelease;
import io.skep.domain.access.OwnerType;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.ResourceType;
import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Member;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.FakeDecisions;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.admin.audit.Actor;
import io.skep.domain.engine.admin.audit.Attempt;
import io.skep.domain.engine.admin.audit.AuditCommand.NoteAttempts;
import io.skep.domain.engine.admin.audit.AuditCommand.NoteBatchChange;
import io.skep.domain.engine.admin.audit.Failure;
import io.skep.domain.engine.admin.directory.DirectoryCommand;
import io.skep.domain.engine.admin.envelope.AttributedCommand;
import io.skep.domain.engine.admin.envelope.CommandContext;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.operation.batch.BatchCommand.ContinueBatches;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchStatus;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.operation.dryrun.DryRun;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.process.decision.DecisionCommand.EvaluateDecision;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeleteResource;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.PromoteVersion;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobRetries;
import io.skep.domain.engine.process.usertask.UserTaskCommand.AssignUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.UpdateUserTask;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.view.AuditLogFields;
import io.skep.domain.view.Entity;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class AuditLogTest {
  private static final Duration DAY = Duration.ofDays(1);

  @TempDir private Path directory;
  private HistoryFixture fixture;
  private EngineFixture engine;

  @BeforeEach
  void open() {
    fixture = new HistoryFixture(settings(1_000));
    engine = fixture.engine;
    engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private HistorySettings settings(int keepEntries) {
    return new HistorySettings(
        true,
        directory,
        DAY,
        1_000,
        SizeLimit.NONE,
        null,
        new AuditLimits(DAY.multipliedBy(10), keepEntries));
  }

  static Command byAda(Command command) {
    return new AttributedCommand(command, "ada", false, Subject.ALL & ~CommandContext.BY_HAND);
  }

  private Answer ada(Command command) {
    return engine.process(byAda(command)).answer();
  }

  private long start() {
    return ((Answer.InstanceCreated)
            ada(EngineFixture.createCommand("order", "{\"pin\":\"s3cret\"}")))
        .processInstanceKey();
  }

  private long batch(BatchType type, long instanceKey) {
    var create =
        new CreateBatch(1, 0, BatchWork.of(type), List.of(new BatchItem(instanceKey, instanceKey)));
    return ((Answer.Done) ada(create)).key();
  }

  private List<Map<String, Object>> entries() {
    return fixture.all(Entity.AUDIT_LOG);
  }

  /// Each entry's type and operation, and those of some more fields that it has.
  private List<String> told(String... more) {
    return entries().stream()
        .map(
            entry ->
                Stream.concat(Stream.of("entityType", "operationType"), Stream.of(more))
                    .map(entry::get)
                    .filter(Objects::nonNull)
                    .map(String::valueOf)
                    .collect(joining(" ")))
        .toList();
  }

  @Test
  void shouldLogActorAndOperationOnAnInstanceButNoVariableValues() {
    // given
    long key = start();
    var job = engine.activate("pay");
    engine.fail(job, 0, 0);
    long incidentKey = engine.incident().key();

    // when
    ada(new SetVariables(key, json("{\"pin\":\"0ther\",\"note\":\"s3cret\"}"), false));
    ada(new ResolveIncident(incidentKey));
    ada(new UpdateJobRetries(job.key(), 1));
    ada(new ResolveIncident(incidentKey));
    ada(new SuspendProcessInstance(key));
    ada(new ResumeProcessInstance(key));
    ada(new ModifyProcessInstance(key, List.of(), List.of()));
    ada(new CancelProcessInstance(key));

    // then
    assertEquals(
        List.of(
            "PROCESS_INSTANCE CREATE SUCCESS",
            "VARIABLE UPDATE SUCCESS pin",
            "VARIABLE CREATE SUCCESS note",
            "INCIDENT RESOLVE FAIL INVALID_STATE",
            "JOB UPDATE SUCCESS",
            "INCIDENT RESOLVE SUCCESS",
            "PROCESS_INSTANCE SUSPEND SUCCESS",
            "PROCESS_INSTANCE RESUME SUCCESS",
            "PROCESS_INSTANCE MODIFY SUCCESS",
            "PROCESS_INSTANCE CANCEL SUCCESS"),
        told("result", "entityDescription", "failureReason"));
    for (Map<String, Object> entry : entries()) {
      assertEquals(
          List.of("ada", "USER", "order", TENANT, key, key, engine.nowMs(), "DEPLOYED_RESOURCES"),
          Stream.of(
                  "actorId",
                  "actorType",
                  "processDefinitionId",
                  "tenantId",
                  "processInstanceKey",
                  "rootProcessInstanceKey",
                  "timestamp",
                  "category")
              .map(entry::get)
              .toList());
      assertFalse(entry.toString().matches(".*(s3cret|0ther).*"), entry.toString());
    }
  }

  @Test
  void shouldKeepOnlyWhatTheCommandSays() {
    // given
    long key = engine.create("order");
    var set = new SetVariables(key, json("{\"a\":1}"), false);

    // when
    engine.process(new AttributedCommand(set, "ada"));
    engine.process(
        new AttributedCommand(
            new SuspendProcessInstance(key), "bot", true, Subject.VARIABLE.bit()));
    engine.process(
        new AttributedCommand(
            new ResumeProcessInstance(key), "bot", true, Subject.PROCESS_INSTANCE.bit()));
    ada(new DryRun(new ModifyProcessInstance(key, List.of(), List.of())));
    ada(new CancelProcessInstance(4711));
    ada(new CompleteJob(engine.activate("pay").key(), json("{}")));

    // then
    assertEquals(List.of("PROCESS_INSTANCE RESUME CLIENT bot"), told("actorType", "actorId"));
  }

  @Test
  void shouldRecordJobsThatAreEndedByHandFromLogicVersion12() {
    // when
    engine.follow(11);
    engine.create("order");
    completeByHand();
    engine.follow(12);
    engine.create("order");
    completeByHand();

    // then
    assertEquals(
        List.of("JOB COMPLETE order completed by hand"),
        told("processDefinitionId", "entityDescription"));
  }

  private void completeByHand() {
    var complete = new CompleteJob(engine.activate("pay").key(), json("{}"));
    engine.process(AttributedCommand.ofProved(complete, "ada", false, "", true));
  }

  @Test
  void shouldNameTheRootOfACalledInstanceAndTheTargetOfAMigration() {
    // given
    engine.deploy(ModelBuilder.process("root").start("start").call("call", "order").end("end"));
    long root = engine.create("root");
    long called = engine.element("pay").processInstanceKey();
    long target = engine.deploy(ModelBuilder.process("other").start("start").task("pay")).key();

    // when
    ada(new MigrateProcessInstance(called, target, List.of(new Mapping("pay", "pay"))));

    // then
    assertEquals(
        List.of("PROCESS_INSTANCE MIGRATE SUCCESS order %d %d %d".formatted(called, root, target)),
        told(
            "result",
            "processDefinitionId",
            "processInstanceKey",
            "rootProcessInstanceKey",
            "relatedEntityKey"));
  }

  @Test
  void shouldSumUpTheVariablesBeyondAHundred() {
    // when
    String many =
        IntStream.range(0, 130).mapToObj("\"v%d\":1"::formatted).collect(joining(",", "{", "}"));
    ada(new SetVariables(engine.create("order"), json(many), false));

    // then
    assertEquals(101, entries().size());
    assertEquals("VARIABLE UPDATE 30 more variables", told("entityDescription").getLast());
  }

  @Test
  void shouldLogOperationsOnBothKindsOfTasks() {
    // given
    engine.deploy(
        ModelBuilder.process("ask")
            .start("start")
            .userTask("approve", TasksTest.ANYBODY)
            .ask("sign", TasksTest.ANYBODY));
    engine.create("ask");
    long task = (long) fixture.all(Entity.TASK).getFirst().get("userTaskKey");

    // when
    ada(new AssignUserTask(task, "bob", true, ""));
    ada(new AssignUserTask(task, "ada", false, ""));
    ada(new AssignUserTask(task, "", true, ""));
    ada(new UpdateUserTask(task, json("{\"priority\":70}"), ""));
    ada(new CompleteUserTask(task, json("{\"ok\":true}"), ""));
    long job = (long) fixture.all(Entity.TASK).getLast().get("userTaskKey");
    ada(new CompleteJob(job, json("{}")));

    // then
    assertEquals(
        List.of(
            "USER_TASK ASSIGN SUCCESS %d bob".formatted(task),
            "USER_TASK ASSIGN FAIL %d ada".formatted(task),
            "USER_TASK UNASSIGN SUCCESS " + task,
            "USER_TASK UPDATE SUCCESS %d priority".formatted(task),
            "USER_TASK COMPLETE SUCCESS " + task,
            "USER_TASK COMPLETE SUCCESS " + job),
        told("result", "userTaskKey", "relatedEntityKey", "entityDescription"));
  }

  @Test
  void shouldLogDeploymentsEvaluationsAndDeletions() {
    // given
    var deploy =
        new DeployResources(
            List.of(
                engine.file("a.bpmn", ModelBuilder.process("a").start("start").build()),
                engine.file("rules.dmn", FakeDecisions.decisions("rules", "pick"))),
            TENANT);

    // when
    ada(deploy);
    ada(deploy);
    ada(new EvaluateDecision("pick", 0, json("{}"), TENANT));
    ada(new DeleteResource((long) entries().getLast().get("decisionRequirementsKey")));

    // then
    assertEquals(
        List.of(
            "RESOURCE CREATE a.bpmn",
            "RESOURCE CREATE rules.dmn",
            "DECISION CREATE pick",
            "DECISION EVALUATE pick",
            "RESOURCE DELETE rules.dmn",
            "DECISION DELETE pick"),
        told("entityDescription"));
  }

  @Test
  void shouldLogThatADeploymentIsStagedAndItsPromotion() {
    // given
    var file = engine.file("a.bpmn", ModelBuilder.process("a").start("start").build());

    // when
    ada(new DeployResources(List.of(file), TENANT, true));
    ada(new PromoteVersion(TENANT, "a", 0, 0));

    // then
    assertEquals(
        List.of("RESOURCE CREATE a.bpmn (staged) a", "RESOURCE UPDATE promotion: version 1 a"),
        told("entityDescription", "processDefinitionId"));
  }

  @Test
  void shouldLogIdentityChangesWithoutPasswordHashes() {
    // given
    var user = new Identity.User(0, "bob", "Bob", "", "s3cret-hash");
    var member = new Member(IdentityType.GROUP, "sales", OwnerType.USER, "bob");
    var given =
        new Authorization(
            0,
            OwnerType.GROUP,
            "sales",
            ResourceType.MESSAGE,
            "paid",
            null,
            List.of(PermissionType.CREATE));

    // when
    ada(new DirectoryCommand.CreateIdentity(user));
    ada(new DirectoryCommand.UpdateIdentity(user));
    ada(new DirectoryCommand.CreateIdentity(new Identity.Group(0, "sales", "Sales", "")));
    ada(new DirectoryCommand.AddMember(member, false));
    ada(new DirectoryCommand.RemoveMember(member));
    long key = ((Answer.Done) ada(new DirectoryCommand.CreateAuthorization(given, false))).key();
    ada(new DirectoryCommand.DeleteAuthorization(key));
    ada(new DirectoryCommand.DeleteIdentity(IdentityType.USER, "bob"));

    // then
    assertEquals(
        List.of(
            "USER CREATE ADMIN bob Bob",
            "USER UPDATE ADMIN bob Bob (new password)",
            "GROUP CREATE ADMIN sales Sales",
            "GROUP ASSIGN ADMIN sales USER bob",
            "GROUP UNASSIGN ADMIN sales USER bob",
            "AUTHORIZATION CREATE ADMIN %d GROUP sales MESSAGE paid: CREATE".formatted(key),
            "AUTHORIZATION DELETE ADMIN %d GROUP sales MESSAGE paid: CREATE".formatted(key),
            "USER DELETE ADMIN bob"),
        told(
            "category",
            "tenantId",
            "entityKey",
            "relatedEntityType",
            "relatedEntityKey",
            "entityDescription"));
    assertFalse(entries().toString().contains("s3cret"));
  }

  @Test
  void shouldNameTheBatchAndWhoBeganItAndOutliveADeletedInstance() {
    // given
    long key = start();

    // when
    long cancel = batch(BatchType.CANCEL_PROCESS_INSTANCE, key);
    ada(new NoteBatchChange(1, cancel, BatchStatus.SUSPENDED, true));
    engine.restart();
    engine.process(new ContinueBatches());
    ada(new NoteBatchChange(1, cancel, BatchStatus.CANCELED, false));
    long delete = batch(BatchType.DELETE_PROCESS_INSTANCE, key);
    engine.process(new ContinueBatches());

    // then
    assertEquals(List.of(), fixture.all(Entity.PROCESS_INSTANCE));
    assertEquals(
        List.of(
            "PROCESS_INSTANCE CREATE ada SUCCESS " + key,
            "BATCH CREATE ada SUCCESS %d CANCEL_PROCESS_INSTANCE".formatted(cancel),
            "BATCH SUSPEND ada SUCCESS %d CANCEL_PROCESS_INSTANCE".formatted(cancel),
            "PROCESS_INSTANCE CANCEL ada SUCCESS %d %d CANCEL_PROCESS_INSTANCE"
                .formatted(key, cancel),
            "BATCH CANCEL ada FAIL " + cancel,
            "BATCH CREATE ada SUCCESS %d DELETE_PROCESS_INSTANCE".formatted(delete),
            "PROCESS_INSTANCE DELETE ada SUCCESS %d %d DELETE_PROCESS_INSTANCE"
                .formatted(key, delete)),
        told("actorId", "result", "processInstanceKey", "batchOperationKey", "batchOperationType"));
  }

  private void refuse(long instanceKey, int times) {
    var act = Act.on(Subject.PROCESS_INSTANCE, Verb.CANCEL, instanceKey);
    var attempt =
        new Attempt(new Actor("eve", false, List.of("blue")), act, Failure.FORBIDDEN, times);
    engine.process(new NoteAttempts(1, List.of(attempt)));
  }

  @Test
  void shouldAddToARefusedAttemptWhatItWasAbout() {
    // when
    refuse(engine.create("order"), 3);
    refuse(4711, 1);

    // then
    assertEquals(
        List.of(
            "PROCESS_INSTANCE CANCEL eve FAIL FORBIDDEN 3 order <default>",
            "PROCESS_INSTANCE CANCEL eve FAIL FORBIDDEN 1"),
        told("actorId", "result", "failureReason", "attempts", "processDefinitionId", "tenantId"));
    assertEquals(List.of("blue"), entries().getLast().get("actorTenantIds"));
  }

  @Test
  void shouldDropEntriesByTheirOwnAge() {
    // given
    ada(new CancelProcessInstance(start()));
    engine.pass(DAY.multipliedBy(6));
    long running = start();

    // when
    fixture.expire();
    List<String> withoutInstance = told();
    engine.pass(DAY.multipliedBy(6));
    fixture.expire();

    // then
    assertEquals(1, fixture.all(Entity.PROCESS_INSTANCE).size());
    assertEquals(3, withoutInstance.size());
    assertEquals(List.of("PROCESS_INSTANCE CREATE " + running), told("processInstanceKey"));
  }

  @Test
  void shouldNotLetStartsOrFailuresPushOutChanges() {
    // given
    fixture.restart(settings(2));
    ada(new CancelProcessInstance(engine.create("order")));
    fixture.expire();

    // when
    long[] keys = IntStream.range(0, 5).mapToLong(_ -> start()).toArray();
    for (long key : keys) refuse(key, 1);
    fixture.expire();

    // then
    assertEquals("PROCESS_INSTANCE CANCEL SUCCESS", told("result").getFirst());
    assertEquals(
        List.of(keys[3], keys[4], keys[3], keys[4]),
        entries().stream().skip(1).map(entry -> entry.get("processInstanceKey")).toList());
  }

  @Test
  void shouldAddItsTableToAFileWithoutOne() throws Exception {
    // given
    long key = engine.create("order");
    assertNull(fixture.all(Entity.PROCESS_INSTANCE).getFirst().get("endDate"));
    fixture.close();
    EarlierRelease.downgrade(fixture.history().database(1));
    try (Connection connection =
            DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("partition-1.db"));
        Statement statement = connection.createStatement()) {
      statement.execute("DROP TABLE audit_log");
    }

    // when
    fixture.restart();
    ada(new CancelProcessInstance(key));

    // then
    assertEquals(List.of("PROCESS_INSTANCE CANCEL"), told());
    assertEquals("TERMINATED", fixture.all(Entity.PROCESS_INSTANCE).getFirst().get("state"));
  }

  @Test
  @EnabledIfSystemProperty(named = PostgresServer.PORT, matches = "\\d+")
  void shouldMoveEntriesToPostgresWhereTheyOutliveTheirInstance() throws Exception {
    try (var server = new PostgresServer()) {
      // given
      fixture.restart(new HistorySettings(true, directory, DAY, 1_000, server.settings(null)));
      long key = start();
      engine.pass(DAY.multipliedBy(2));
      ada(new CancelProcessInstance(key));
      List<Map<String, Object>> before = entries();

      // when
      fixture.expire();

      // then
      assertEquals(1, server.number("SELECT count(*) FROM audit_log"));
      assertEquals(
          before, fixture.all(Entity.AUDIT_LOG, AuditLogFields.PROCESS_INSTANCE_KEY.equalTo(key)));

      // when
      batch(BatchType.DELETE_PROCESS_INSTANCE, key);
      engine.process(new ContinueBatches());
      before = entries();
      engine.pass(DAY.multipliedBy(2));
      fixture.expire();

      // then
      assertEquals(4, server.number("SELECT count(*) FROM audit_log"));
      assertEquals(before, entries());
      fixture.close();
    }
  }
}
