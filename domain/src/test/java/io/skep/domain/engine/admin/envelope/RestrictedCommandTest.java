package io.skep.domain.engine.admin.envelope;

import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.AdHocDraft;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.InstanceCreated;
import io.skep.domain.engine.Answer.ResourcesDeployed;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.operation.batch.BatchCommand;
import io.skep.domain.engine.operation.batch.BatchCommand.ChangeBatch;
import io.skep.domain.engine.operation.batch.BatchCommand.ContinueBatches;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchEvent.BatchItemEnded;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchStatus;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.operation.batch.VariableUpdate;
import io.skep.domain.engine.operation.dryrun.DryRun;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeleteResource;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ActivateActivities;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.instance.InstanceCommand;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.instance.note.NoteCommand;
import io.skep.domain.engine.process.job.JobChanges;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.Activation;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobRetries;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobTimeout;
import io.skep.domain.engine.process.job.JobCommand.YieldJobs;
import io.skep.domain.engine.process.job.JobDecisionCommand.EndBackoff;
import io.skep.domain.engine.process.job.JobDecisionCommand.UpdateJob;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.engine.process.job.secret.SecretCommand.Withheld;
import io.skep.domain.engine.process.job.secret.SecretCommand.WithholdJobs;
import io.skep.domain.engine.process.timer.TimerChange;
import io.skep.domain.engine.process.timer.TimerCommand.FireTimer;
import io.skep.domain.engine.process.timer.TimerCommand.RescheduleTimer;
import io.skep.domain.engine.process.usertask.UserTaskCommand.AssignUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.PostponeTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.SaveTaskDraft;
import io.skep.domain.engine.process.usertask.UserTaskCommand.UpdateUserTask;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class RestrictedCommandTest {
  private static final List<String> OWN = List.of("a");
  private static final List<String> OTHERS = List.of("b", "<default>");

  private final EngineFixture partition = new EngineFixture();

  private long deploy(ModelBuilder model) {
    var file = partition.file("a.bpmn", model.build());
    Answer answer = partition.process(new DeployResources(List.of(file), "a")).answer();
    return assertInstanceOf(ResourcesDeployed.class, answer).processes().getFirst().key();
  }

  private long create(String processId) {
    var create = new CreateProcessInstance(processId, -1, 0, json("{\"steps\":[]}"), null, "a");
    Answer answer = partition.process(create).answer();
    return assertInstanceOf(InstanceCreated.class, answer).processInstanceKey();
  }

  private Answer process(Command command, List<String> tenantIds) {
    return partition.process(new RestrictedCommand(command, tenantIds)).answer();
  }

  /// One of each that names something of tenant `a` by its key.
  private List<Command> commands() {
    long definition = deploy(ModelBuilder.process("work").start("start").task("work").end("end"));
    long instance = create("work");
    long job = partition.state().jobs().nextActivatable(List.of("\0a\0work")).key();
    var activate = new ActivateJobs("work", "ada", 60_000, 1, List.of(), OWN, 4_000_000);
    partition.process(activate);
    deploy(
        ModelBuilder.process("asking")
            .start("start")
            .userTask("ask", new Assignment(null, null, null, null, null, null, null))
            .end("end"));
    create("asking");
    long task = partition.element("ask").part(PartKind.USER_TASK);
    deploy(
        ModelBuilder.process("helping")
            .start("start")
            .adHoc("help", AdHocDraft.of("steps"))
            .task("tell")
            .endSubProcess()
            .end("end"));
    create("helping");
    long adHoc = partition.element("help").key();
    long failing = create("work");
    long failed = partition.state().jobs().nextActivatable(List.of("\0a\0work")).key();
    partition.process(new FailJob(failed, 0, 0, "", json("{}")));
    long incident = partition.incident().key();
    deploy(
        ModelBuilder.process("waiting")
            .start("start")
            .waitFor("early", Events.after("PT1H"))
            .end("end"));
    create("waiting");
    long fired = partition.element("early").part(PartKind.TIMER);
    deploy(
        ModelBuilder.process("sleeping")
            .start("start")
            .waitFor("late", Events.after("PT1H"))
            .end("end"));
    create("sleeping");
    long moved = partition.element("late").part(PartKind.TIMER);
    var work = BatchWork.of(BatchType.CANCEL_PROCESS_INSTANCE);
    var create = new CreateBatch(1, 0, work, List.of(new BatchItem(failing, failing)));
    long batch = ((Answer.Done) process(create, OWN)).key();
    var file =
        partition.file("b.bpmn", ModelBuilder.process("new").start("start").end("end").build());
    Answer staged = partition.process(new DeployResources(List.of(file), "a").asRelease()).answer();
    long release = assertInstanceOf(ResourcesDeployed.class, staged).deploymentKey();
    return List.of(
        new RolloutCommand.RollOutRelease(release, 500, "", false, null, false),
        new RolloutCommand.PromoteRelease(release),
        new RolloutCommand.RollBackRelease(release),
        new UpdateJobRetries(job, 3),
        new UpdateJobTimeout(job, 60_000),
        new UpdateJob(job, 3, 60_000),
        JobChanges.NONE.withPriority(1).of(job, ""),
        new SetVariables(instance, json("{\"x\":1}"), false),
        new ModifyProcessInstance(instance, List.of(), List.of(), List.of(), List.of()),
        new MigrateProcessInstance(instance, definition, List.of()),
        new DryRun(new MigrateProcessInstance(instance, definition, List.of())),
        new SuspendProcessInstance(instance),
        new ResumeProcessInstance(instance),
        new InstanceCommand.AssignBusinessId(instance, "A"),
        new FailJob(job, 3, 0, "", json("{}")),
        new CompleteJob(job, json("{}"), new JobResult(false, "", json("{}"))),
        new CompleteJob(failed, json("{}")),
        new ThrowError(failed, "e", "", json("{}")),
        new EndBackoff(failed),
        new FireTimer(fired),
        new RescheduleTimer(moved, TimerChange.by(1_000)),
        new NoteCommand.AddInstanceNote(failing, "Checked", ""),
        new NoteCommand.AddIncidentNote(incident, "Checked", ""),
        new NoteCommand.AddTaskNote(task, "Checked", ""),
        new NoteCommand.DeleteInstanceNote(failing, 1),
        new NoteCommand.DeleteTaskNote(task, 1),
        new ResolveIncident(incident),
        new AssignUserTask(task, "ada", true, ""),
        new UpdateUserTask(task, json("{\"priority\":7}"), ""),
        new PostponeTask(task, "ada", Long.MAX_VALUE),
        new SaveTaskDraft(task, json("{\"n\":1}")),
        new CompleteUserTask(task, json("{}"), ""),
        new ActivateActivities(adHoc, List.of(new Activity("tell", json("{}"))), false),
        new ChangeBatch(1, batch, BatchStatus.CANCELED),
        new CancelProcessInstance(failing),
        new DeleteResource(definition));
  }

  @Test
  void shouldTakeWhatBelongsToOthersForNotThere() {
    // given
    List<Command> commands = commands();
    long digest = partition.digest();

    for (Command command : commands) {
      // when
      Answer answer = process(command, OTHERS);

      // then
      Answer ofNothing = new EngineFixture().process(command).answer();
      assertInstanceOf(Rejection.class, ofNothing, command::toString);
      assertEquals(ofNothing, answer);
      assertEquals(digest, partition.digest(), command::toString);
    }
    for (Command command : commands) {
      Answer ofNothing = new EngineFixture().process(command).answer();
      assertNotEquals(ofNothing, process(command, List.of("b", "a")));
    }
  }

  @Test
  void shouldTryEveryCommandThatNamesAKey() throws ReflectiveOperationException {
    // given
    var tried =
        commands().stream()
            .map(command -> command.getClass().getSimpleName())
            .collect(Collectors.toCollection(TreeSet::new));
    // The first changes nothing of others, see below. The others make something new.
    tried.addAll(List.of("YieldJobs", "WithholdJobs", "CreateBatch", "NoteBatchChange"));
    // It reports a failure in its answer instead of a rejection, see below.
    tried.add("TryVariableUpdate");

    // then
    var all = new TreeSet<String>();
    for (var record : Command.FORM.records().values()) {
      for (var field : record.getDeclaredFields()) {
        if (field.getType() != CommandKind.class) continue;
        field.setAccessible(true);
        if (((CommandKind) field.get(null)).isByKey()) all.add(record.getSimpleName());
      }
    }
    assertEquals(all, tried);
  }

  @Test
  void shouldPreviewNoVariableUpdateOfOthers() {
    // given
    long incidentKey =
        commands().stream()
            .filter(ResolveIncident.class::isInstance)
            .mapToLong(command -> ((ResolveIncident) command).incidentKey())
            .findFirst()
            .orElseThrow();
    var command =
        new BatchCommand.TryVariableUpdate(
            incidentKey, new VariableUpdate("n", "1", "", false, List.of(), false), true);

    // then
    assertEquals(new EngineFixture().process(command).answer(), process(command, OTHERS));
    assertEquals("1", ((Answer.VariableUpdateTried) process(command, OWN)).newValue());
  }

  @Test
  void shouldGiveBackNoJobOfOthers() {
    // given
    deploy(ModelBuilder.process("work").start("start").task("work").end("end"));
    create("work");
    var activate = new ActivateJobs("work", "ada", 60_000, 1, List.of(), OWN, 4_000_000);
    var job = ((Answer.JobsActivated) partition.process(activate).answer()).jobs().getFirst();

    // when
    process(
        new WithholdJobs(List.of(new Withheld(job.key(), job.deadlineMs(), "gone", false))),
        OTHERS);
    process(new YieldJobs(List.of(new Activation(job.key(), Activation.ANY))), OTHERS);

    // then
    assertEquals(List.of(), ((Answer.JobsActivated) partition.process(activate).answer()).jobs());
  }

  @Test
  void shouldKeepTheReferenceOfACommand() {
    // given
    deploy(ModelBuilder.process("work").start("start").task("work").end("end"));
    long instance = create("work");

    // when
    var cancel = new ReferencedCommand(new CancelProcessInstance(instance), 7);
    var step = partition.process(RestrictedCommand.of(cancel, OWN));

    // then
    assertInstanceOf(Answer.Done.class, step.answer());
    assertTrue(step.records().stream().allMatch(record -> record.operationReference() == 7));
  }

  @Test
  void shouldKeepBatchesToTheTenantsOfWhoBeganThem() {
    // given
    deploy(ModelBuilder.process("work").start("start").task("work").end("end"));
    long instance = create("work");
    var work = BatchWork.of(BatchType.CANCEL_PROCESS_INSTANCE);
    var create = new CreateBatch(1, 0, work, List.of(new BatchItem(instance, instance)));
    var failures = new ArrayList<String>();

    for (List<String> tenants : List.of(OTHERS, OWN)) {
      // when
      process(create, tenants);
      partition.restart();
      for (Event event : partition.process(new ContinueBatches()).events())
        if (event instanceof BatchItemEnded ended) failures.add(ended.failure());

      // then
      assertEquals(tenants.equals(OTHERS), partition.isRunning(instance));
    }
    assertTrue(failures.getFirst().contains("no such process was found"), failures::toString);
    assertEquals("", failures.getLast());
  }
}
