package io.skep.domain.engine.kernel.permission;

import static io.skep.domain.access.PermissionType.CANCEL_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.CREATE_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.MODIFY_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.SUSPEND_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.UPDATE_PROCESS_INSTANCE;
import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.createCommand;
import static io.skep.domain.engine.EngineFixture.json;
import static io.skep.domain.engine.kernel.permission.Granted.onProcesses;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.access.Grants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.engine.AdHocDraft;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.ChangeTried;
import io.skep.domain.engine.Answer.Done;
import io.skep.domain.engine.Answer.ResourcesDeployed;
import io.skep.domain.engine.Answer.ResourcesNeeded;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.FakeDecisions;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.SettingSample;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.DeleteClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.UpdateClusterVariable;
import io.skep.domain.engine.admin.directory.DirectoryCommand;
import io.skep.domain.engine.admin.envelope.AttributedCommand;
import io.skep.domain.engine.admin.envelope.PermittedCommand;
import io.skep.domain.engine.admin.envelope.ReferencedCommand;
import io.skep.domain.engine.admin.envelope.RestrictedCommand;
import io.skep.domain.engine.admin.history.EndedNoteCommand.AddEndedNote;
import io.skep.domain.engine.admin.history.EndedNoteCommand.DeleteEndedNote;
import io.skep.domain.engine.admin.history.EndedNoteCommand.EndedInstance;
import io.skep.domain.engine.operation.batch.BatchCommand.ChangeBatch;
import io.skep.domain.engine.operation.batch.BatchCommand.ContinueBatches;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchEvent.BatchItemEnded;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchStatus;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.operation.dryrun.DryRun;
import io.skep.domain.engine.operation.modification.Ancestry;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.Move;
import io.skep.domain.engine.operation.restart.OriginalStart;
import io.skep.domain.engine.operation.restart.RestartCommand.RestartProcessInstance;
import io.skep.domain.engine.process.condition.ConditionCommand.EvaluateConditional;
import io.skep.domain.engine.process.decision.DecisionCommand.EvaluateDecision;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeleteResource;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.PromoteVersion;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollBackToVersion;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollOutVersion;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ActivateActivities;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.evaluation.EvaluationCommand.EvaluateExpression;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.instance.InstanceCommand;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.ResultRequest;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.instance.note.NoteCommand;
import io.skep.domain.engine.process.job.JobChanges;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobRetries;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobTimeout;
import io.skep.domain.engine.process.job.JobCommand.YieldJobs;
import io.skep.domain.engine.process.job.JobDecisionCommand.EndBackoff;
import io.skep.domain.engine.process.job.JobDecisionCommand.UpdateJob;
import io.skep.domain.engine.process.job.type.JobTypeCommand.LimitJobType;
import io.skep.domain.engine.process.job.type.JobTypeCommand.PauseJobType;
import io.skep.domain.engine.process.job.type.JobTypeCommand.PauseProcess;
import io.skep.domain.engine.process.job.type.JobTypeCommand.SetRetryPolicy;
import io.skep.domain.engine.process.job.type.PausedProcess;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAtOnce;
import io.skep.domain.engine.process.message.MessageCommand.ImportMessage;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.engine.process.timer.TimerChange;
import io.skep.domain.engine.process.timer.TimerCommand.FireTimer;
import io.skep.domain.engine.process.timer.TimerCommand.PauseStartTimers;
import io.skep.domain.engine.process.timer.TimerCommand.RescheduleTimer;
import io.skep.domain.engine.process.timer.TimerCommand.ResumeStartTimers;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerCommand.DeleteGlobalListener;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerCommand.ReadGlobalListeners;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class CommandPermissionsTest {
  private static final JsonObject NONE = json("{}");

  private final EngineFixture partition = new EngineFixture();

  /// A command with the one permission that it needs.
  private record Case(Command command, Permit permit, String resourceId) {}

  private static Case onProcess(Command command, PermissionType permission, String id) {
    return new Case(command, new Permit(ResourceType.PROCESS_DEFINITION, permission), id);
  }

  private static Case of(Command command, ResourceType type, PermissionType permission, String id) {
    return new Case(command, new Permit(type, permission), id);
  }

  private static ModelBuilder work(String id) {
    return ModelBuilder.process(id).start("start").task("work").end("end");
  }

  private Answer run(Command command, Grants grants) {
    return partition.process(PermittedCommand.of(command, grants)).answer();
  }

  private List<Case> cases() {
    var cases = new ArrayList<>(ofInstances());
    cases.addAll(ofResources());
    cases.addAll(ofTimers());
    for (Command release :
        List.of(
            new RollOutVersion(TENANT, "sample", 0, 0, 500, "", false, null, false),
            new PromoteVersion(TENANT, "sample", 0, 0),
            new RollBackToVersion(TENANT, "sample", 1, 0)))
      cases.add(of(release, ResourceType.RESOURCE, PermissionType.CREATE, "*"));
    for (Command release :
        List.of(
            new RolloutCommand.RollOutRelease(1, 500, "", false, null, false),
            new RolloutCommand.PromoteRelease(1),
            new RolloutCommand.RollBackRelease(1),
            new RolloutCommand.SetStagingPolicy(TENANT, "sample", true)))
      cases.add(of(release, ResourceType.RESOURCE, PermissionType.CREATE, "*"));
    for (SettingSample sample : SettingSample.ALL)
      if (sample.need() instanceof Need(List<Permit> permits, String resourceId))
        cases.add(new Case(sample.change(), permits.getFirst(), resourceId));
    return cases;
  }

  private List<Case> ofTimers() {
    partition.deploy(
        ModelBuilder.process("timed").start("start").waitFor("nap", Events.after("PT1H")));
    partition.create("timed");
    long timer = partition.element("nap").parts(PartKind.TIMER)[0];
    partition.deploy(ModelBuilder.process("daily").startOnTimer("day", Events.every("R/P1D")));
    long starter = partition.state().startTimers().all().getFirst().key();
    return List.of(
        onProcess(new FireTimer(timer), MODIFY_PROCESS_INSTANCE, "timed"),
        onProcess(
            new RescheduleTimer(starter, TimerChange.by(1)), MODIFY_PROCESS_INSTANCE, "daily"),
        onProcess(new PauseStartTimers("daily", TENANT, false), SUSPEND_PROCESS_INSTANCE, "daily"),
        onProcess(new ResumeStartTimers("daily", TENANT, false), SUSPEND_PROCESS_INSTANCE, "daily"),
        onProcess(new SetRetryPolicy(TENANT, "pack", null), SUSPEND_PROCESS_INSTANCE, "*"));
  }

  private List<Case> ofInstances() {
    long definition = partition.deploy(work("order")).key();
    long instance = partition.create("order");
    long job = partition.activate("work").key();
    partition.create("order");
    partition.fail(partition.activate("work"), 0, 0);
    long incident = partition.incident().key();
    partition.deploy(
        ModelBuilder.process("helping")
            .start("start")
            .adHoc("help", AdHocDraft.of("steps"))
            .task("tell")
            .endSubProcess()
            .end("end"));
    partition.create("helping", "{\"steps\":[]}");
    var tell = List.of(new Activity("tell", NONE));
    var modify = new ModifyProcessInstance(instance, List.of(), List.of(), List.of(), List.of());
    var migrate = new MigrateProcessInstance(instance, definition, List.of());
    var cases = new ArrayList<Case>();
    for (Command create :
        List.of(
            createCommand("order", "{}"),
            createCommand("order", "{}").tagged("stable"),
            new CreateProcessInstance("", -1, definition, NONE, null, TENANT),
            new CreateProcessInstance(
                "", -1, definition, NONE, new ResultRequest(List.of()), TENANT)))
      cases.add(onProcess(create, CREATE_PROCESS_INSTANCE, "order"));
    var batch = new BatchWork(BatchType.MIGRATE_PROCESS_INSTANCE, definition, List.of(), List.of());
    for (Command update :
        List.of(
            new UpdateJobRetries(job, 3),
            new UpdateJobTimeout(job, 60_000),
            new UpdateJob(job, 3, 60_000),
            JobChanges.NONE.withPriority(1).of(job, ""),
            new FailJob(job, 3, 0, "", NONE),
            new EndBackoff(job),
            new ThrowError(job, "e", "", NONE),
            new CompleteJob(job, NONE),
            new SetVariables(instance, json("{\"x\":1}"), false),
            new ResolveIncident(incident),
            new NoteCommand.AddInstanceNote(instance, "Checked", ""),
            new NoteCommand.AddIncidentNote(incident, "Checked", ""),
            new NoteCommand.DeleteInstanceNote(instance, 1),
            new AddEndedNote(new EndedInstance(7, 1, "<default>", "order"), "Checked", ""),
            new DeleteEndedNote(new EndedInstance(7, 1, "<default>", "order"), 1),
            migrate,
            new DryRun(migrate),
            new CreateBatch(1, 0, batch, List.of())))
      cases.add(onProcess(update, UPDATE_PROCESS_INSTANCE, "order"));
    cases.addAll(
        List.of(
            onProcess(
                new ActivateActivities(partition.element("help").key(), tell, false),
                UPDATE_PROCESS_INSTANCE,
                "helping"),
            onProcess(modify, MODIFY_PROCESS_INSTANCE, "order"),
            onProcess(new DryRun(modify), MODIFY_PROCESS_INSTANCE, "order"),
            onProcess(
                new InstanceCommand.AssignBusinessId(instance, "A"),
                UPDATE_PROCESS_INSTANCE,
                "order"),
            onProcess(new SuspendProcessInstance(instance), SUSPEND_PROCESS_INSTANCE, "order"),
            // The refusal does not reveal that the instance is suspended either.
            onProcess(modify, MODIFY_PROCESS_INSTANCE, "order"),
            onProcess(new ResumeProcessInstance(instance), SUSPEND_PROCESS_INSTANCE, "order"),
            onProcess(new CancelProcessInstance(instance), CANCEL_PROCESS_INSTANCE, "order"),
            of(
                new DeleteResource(definition),
                ResourceType.RESOURCE,
                PermissionType.DELETE_PROCESS,
                "order")));
    return cases;
  }

  private List<Case> ofResources() {
    Resource file = partition.file("rules.dmn", FakeDecisions.decisions("rules", "discount"));
    DeployedResource rules = ((ResourcesDeployed) partition.deploy(file)).resources().getFirst();
    partition.deploy(ModelBuilder.process("alarm").startOnSignal("start", "fire").end("end"));
    partition.deploy(ModelBuilder.process("reply").startOnMessage("start", "mail").end("end"));
    partition.deploy(
        ModelBuilder.process("audit")
            .startOnCondition("start", Events.condition("x", _ -> true))
            .end("end"));
    partition.deploy(
        ModelBuilder.process("idle")
            .startOnCondition("start", Events.condition("x", _ -> false))
            .end("end"));
    partition.deploy(
        ModelBuilder.process("paying")
            .start("start")
            .waitFor("paid", Events.message("paid", "id"))
            .end("end"));
    partition.create("paying", "{\"id\":\"7\"}");
    JsonObject x = json("{\"x\":5}");
    var evaluate =
        new Permit(ResourceType.DECISION_DEFINITION, PermissionType.CREATE_DECISION_INSTANCE);
    var variables = ResourceType.CLUSTER_VARIABLE;
    var listeners = ResourceType.GLOBAL_LISTENER;
    byte[] one = {'1'};
    return List.of(
        new Case(new EvaluateDecision("discount", 0, x, TENANT), evaluate, "discount"),
        new Case(
            new EvaluateDecision("", rules.decisions().getFirst().key(), x, TENANT),
            evaluate,
            "discount"),
        of(
            new DeleteResource(rules.key()),
            ResourceType.RESOURCE,
            PermissionType.DELETE_DRD,
            "rules"),
        of(
            new DeployResources(List.of(file), TENANT),
            ResourceType.RESOURCE,
            PermissionType.CREATE,
            "*"),
        onProcess(new BroadcastSignal("fire", NONE, TENANT), CREATE_PROCESS_INSTANCE, "alarm"),
        onProcess(new CorrelateAtOnce("mail", "", NONE, TENANT), CREATE_PROCESS_INSTANCE, "reply"),
        onProcess(
            new CorrelateAtOnce("paid", "7", NONE, TENANT), UPDATE_PROCESS_INSTANCE, "paying"),
        onProcess(
            new RestartProcessInstance(
                7,
                TENANT,
                "audit",
                -1,
                0,
                NONE,
                List.of(),
                List.of(),
                "",
                new OriginalStart("", 0, "", NONE),
                false),
            CREATE_PROCESS_INSTANCE,
            "audit"),
        onProcess(new EvaluateConditional(x, 0, TENANT), CREATE_PROCESS_INSTANCE, "audit"),
        of(
            new PublishMessage("mail", "", 0, "", NONE, TENANT),
            ResourceType.MESSAGE,
            PermissionType.CREATE,
            "mail"),
        of(
            new ImportMessage("mail", "", 0, "", NONE, TENANT, "", List.of()),
            ResourceType.MESSAGE,
            PermissionType.CREATE,
            "mail"),
        of(new CreateClusterVariable("rate", one, ""), variables, PermissionType.CREATE, "rate"),
        of(new UpdateClusterVariable("rate", one, ""), variables, PermissionType.UPDATE, "rate"),
        of(new DeleteClusterVariable("rate", ""), variables, PermissionType.DELETE, "rate"),
        of(
            new EvaluateExpression("text", NONE, TENANT, 0),
            ResourceType.EXPRESSION,
            PermissionType.EVALUATE,
            "*"),
        of(
            new ChangeBatch(1, 1, BatchStatus.CANCELED),
            ResourceType.BATCH,
            PermissionType.UPDATE,
            "*"),
        onProcess(new LimitJobType(TENANT, "pack", null), SUSPEND_PROCESS_INSTANCE, "*"),
        onProcess(new PauseJobType(TENANT, "pack", true), SUSPEND_PROCESS_INSTANCE, "*"),
        onProcess(
            new PauseProcess(new PausedProcess(TENANT, "order"), true),
            SUSPEND_PROCESS_INSTANCE,
            "order"),
        of(new ReadGlobalListeners(), listeners, PermissionType.READ_TASK_LISTENER, "*"),
        of(new DeleteGlobalListener("a"), listeners, PermissionType.DELETE_TASK_LISTENER, "*"));
  }

  @Test
  void shouldRequireExactlyOnePermissionPerCommand() {
    for (Case each : cases()) {
      // given
      String name = each.command().toString();

      // when
      var refused =
          partition.process(
              PermittedCommand.of(each.command(), Granted.allBut(each.permit(), "other")));

      // then
      assertEquals(new Need(each.permit(), each.resourceId()).refusal(), refused.answer(), name);
      assertEquals(List.of(), refused.events(), name);

      // when
      Permit permit = each.permit();
      Answer answer =
          run(
              each.command(),
              new Granted()
                  .on(permit.resourceType(), permit.permission(), each.resourceId())
                  .build());

      // then
      if (answer instanceof Rejection rejection)
        assertNotEquals(Reason.FORBIDDEN, rejection.reason(), name);
    }
  }

  @Test
  void shouldNotWrapACommandForAWildcardPermission() {
    Grants everywhere = Granted.allBut(new Permit(ResourceType.AUDIT_LOG, PermissionType.READ));
    for (Case each : cases()) {
      assertSame(each.command(), PermittedCommand.of(each.command(), Grants.ALL));
      assertSame(each.command(), PermittedCommand.of(each.command(), everywhere));
    }
    Command named = createCommand("order", "{}");
    assertSame(named, PermittedCommand.of(named, onProcesses(CREATE_PROCESS_INSTANCE, "order")));
  }

  @Test
  void shouldHaveARuleForEveryCommandOfClients() throws ReflectiveOperationException {
    // given
    var known = new TreeSet<String>();
    cases().forEach(each -> known.add(each.command().getClass().getSimpleName()));
    // TaskPermissionsTest has these; the rule of the next is that of the other listener commands.
    known.addAll(List.of("AssignUserTask", "UpdateUserTask", "CompleteUserTask", "SaveTaskDraft"));
    known.add("UpdateGlobalListener");
    // TaskPostponementsTest has this one.
    known.add("PostponeTask");
    // NotesTest has these.
    known.addAll(List.of("AddTaskNote", "DeleteTaskNote"));
    // It needs two: see ImportsTest.
    known.add("ImportInstance");
    // It reports a missing permission as the failure of an item: see VariableUpdateTest.
    known.add("TryVariableUpdate");
    // Gateways send these in their own name.
    known.addAll(List.of("YieldJobs", "WithholdJobs", "ListSignalTakers", "ReplaceLayout"));
    known.addAll(List.of("NoteAttempts", "NoteBatchChange"));

    // then
    var all = new TreeSet<String>();
    for (var record : Command.FORM.records().values()) {
      // Their use cases check them in the gateway.
      if (DirectoryCommand.class.isAssignableFrom(record)) continue;
      for (var field : record.getDeclaredFields()) {
        if (field.getType() != CommandKind.class) continue;
        field.setAccessible(true);
        if (((CommandKind) field.get(null)).isOfClients()) all.add(record.getSimpleName());
      }
    }
    assertEquals(all, known);
  }

  @Test
  void shouldRefuseACommandWithoutARule() {
    Grants everywhere = Granted.allBut(new Permit(ResourceType.AUDIT_LOG, PermissionType.READ));
    assertRejected(Reason.FORBIDDEN, run(new YieldJobs(List.of()), everywhere));
    assertRejected(Reason.FORBIDDEN, run(new DryRun(new CancelProcessInstance(1)), everywhere));
  }

  @Test
  void shouldNotRevealAnotherTenantsProcess() {
    // given
    partition.deploy(work("order"));
    var cancel =
        PermittedCommand.of(new CancelProcessInstance(partition.create("order")), Grants.NONE);

    // then
    assertRejected(
        Reason.NOT_FOUND, partition.process(RestrictedCommand.of(cancel, List.of("a"))).answer());
  }

  @Test
  void shouldRecordARefusalWithNameAndReference() {
    // given
    partition.deploy(work("order"));
    var cancel = new CancelProcessInstance(partition.create("order"));
    Command permitted = PermittedCommand.of(new ReferencedCommand(cancel, 7), Grants.NONE);

    // when
    var records =
        partition
            .process(AttributedCommand.of(RestrictedCommand.of(permitted, List.of(TENANT)), "ada"))
            .records();

    // then
    assertEquals(1, records.size());
    assertEquals(cancel, records.getFirst().content());
    assertEquals(7, records.getFirst().operationReference());
    assertEquals("ada", records.getFirst().origin().username());
    assertEquals(
        "Expected the permission CANCEL_PROCESS_INSTANCE on PROCESS_DEFINITION 'order', but the caller does not have it: ask an administrator for it",
        records.getFirst().rejection().message());
  }

  @Test
  void shouldAskForTheResourcesThatPartialPermissionsLack() {
    // given
    partition.deploy(work("order"));
    long instance = partition.create("order");
    var cancel =
        (PermittedCommand)
            PermittedCommand.of(
                new CancelProcessInstance(instance),
                onProcesses(CANCEL_PROCESS_INSTANCE, "order", "other"));

    // when
    var step =
        partition.process(
            new PermittedCommand(
                cancel.command(), cancel.permissions().among(Set.of("other"), true)));

    // then
    assertEquals(new ResourcesNeeded(List.of("order")), step.answer());
    assertEquals(List.of(), step.records());
    assertTrue(partition.isRunning(instance));

    // when
    partition.process(
        new PermittedCommand(cancel.command(), cancel.permissions().among(Set.of("order"), true)));

    // then
    assertFalse(partition.isRunning(instance));
  }

  @Test
  void shouldMigrateOnlyWithPermissionOnSourceAndTarget() {
    // given
    partition.deploy(work("order"));
    long target = partition.deploy(work("refund")).key();
    var migrate =
        new MigrateProcessInstance(
            partition.create("order"), target, List.of(new Mapping("work", "work")));

    // then
    assertRejected(Reason.FORBIDDEN, run(migrate, onProcesses(UPDATE_PROCESS_INSTANCE, "order")));
    assertRejected(Reason.FORBIDDEN, run(migrate, onProcesses(UPDATE_PROCESS_INSTANCE, "refund")));
    assertInstanceOf(
        Done.class, run(migrate, onProcesses(UPDATE_PROCESS_INSTANCE, "order", "refund")));
  }

  @Test
  void shouldNeitherCancelNorNameTheParentOfAPermittedChild() {
    // given
    partition.deploy(work("child"));
    partition.deploy(
        ModelBuilder.process("parent")
            .start("start")
            .call("call", "child")
            .task("secret")
            .end("end"));
    long parent = partition.create("parent");
    ElementInstance work = partition.element("work");
    long child = work.processInstanceKey();
    Grants onChild = onProcesses(CANCEL_PROCESS_INSTANCE, "child");

    // then
    assertRejected(Reason.FORBIDDEN, run(new CancelProcessInstance(parent), onChild));
    var told = (Rejection) run(new CancelProcessInstance(child), onChild);
    assertEquals(Reason.INVALID_STATE, told.reason());
    assertFalse(told.message().contains(Long.toString(parent)), told.message());

    // when: the child would end, and the parent would continue
    var toEnd = new Move("work", -1, "end", Ancestry.INFERRED, -1, List.of());
    var dryRun =
        new DryRun(
            new ModifyProcessInstance(child, List.of(), List.of(), List.of(), List.of(toEnd)));
    var whole = (ChangeTried) run(dryRun, Grants.ALL);
    var own = (ChangeTried) run(dryRun, onProcesses(MODIFY_PROCESS_INSTANCE, "child"));

    // then
    assertTrue(whole.effects().stream().anyMatch(effect -> effect.elementId().equals("secret")));
    assertEquals(
        whole.effects().stream().filter(effect -> effect.processInstanceKey() == child).toList(),
        own.effects());
    assertEquals(whole.effects().size(), own.effects().size() + own.omittedEffects());
  }

  @Test
  void shouldNotCheckWhatFollowsFromACommand() {
    // given
    partition.limitFollowUps(2);
    partition.deploy(ModelBuilder.process("child").start("start").task("inner").end("end"));
    partition.deploy(
        ModelBuilder.process("parent")
            .start("start")
            .task("work")
            .call("call", "child")
            .end("end"));
    partition.create("parent");
    partition.settle();

    // when
    run(
        new CompleteJob(partition.activate("work").key(), NONE),
        onProcesses(UPDATE_PROCESS_INSTANCE, "parent"));
    partition.restart();
    partition.settle();

    // then
    assertEquals(1, partition.activate("inner", 5).size());
  }

  @Test
  void shouldLimitARunningBatchToThePermissionsOfItsCreator() {
    // given
    partition.deploy(work("order"));
    long target = partition.deploy(work("refund")).key();
    long stays = partition.create("order");
    long moves = partition.create("order");
    var items = List.of(new BatchItem(moves, moves), new BatchItem(stays, stays));
    run(
        new CreateBatch(1, 0, BatchWork.of(BatchType.CANCEL_PROCESS_INSTANCE), items),
        onProcesses(CANCEL_PROCESS_INSTANCE, "order"));

    // when
    partition.process(
        new MigrateProcessInstance(moves, target, List.of(new Mapping("work", "work"))));
    partition.restart();
    var failures = new ArrayList<String>();
    for (Event event : partition.process(new ContinueBatches()).events())
      if (event instanceof BatchItemEnded ended) failures.add(ended.failure());

    // then
    assertEquals(
        List.of(new Need(CommandPermits.CANCEL_INSTANCE, "refund").refusal().message(), ""),
        failures);
    assertTrue(partition.isRunning(moves));
    assertFalse(partition.isRunning(stays));
  }
}
