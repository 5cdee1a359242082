package io.skep.domain.engine.process.instance.note;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.access.Grants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.TaskProperty;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.Done;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.EngineSurvey;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.envelope.AttributedCommand;
import io.skep.domain.engine.admin.envelope.PermittedCommand;
import io.skep.domain.engine.kernel.permission.Granted;
import io.skep.domain.engine.operation.batch.BatchCommand.ContinueBatches;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.instance.note.Note.Kind;
import io.skep.domain.engine.process.instance.note.NoteCommand.AddIncidentNote;
import io.skep.domain.engine.process.instance.note.NoteCommand.AddInstanceNote;
import io.skep.domain.engine.process.instance.note.NoteCommand.AddTaskNote;
import io.skep.domain.engine.process.instance.note.NoteCommand.DeleteInstanceNote;
import io.skep.domain.engine.process.instance.note.NoteCommand.DeleteTaskNote;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobRetries;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.expression.FakeExpression;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NotesTest {
  private static final Assignment SALES =
      new Assignment(
          null, FakeExpression.texts("sales", List.of("sales")), null, null, null, null, null);

  private final EngineFixture partition = new EngineFixture();
  private long instance;

  private static ModelBuilder model(boolean hasJob) {
    ModelBuilder start = ModelBuilder.process("order").start("start");
    return (hasJob ? start.ask("ask", SALES) : start.userTask("ask", SALES))
        .task("work")
        .end("end");
  }

  private long task(boolean hasJob) {
    partition.deploy(model(hasJob));
    instance = partition.create("order");
    return partition.element("ask").part(hasJob ? PartKind.JOB : PartKind.USER_TASK);
  }

  private Answer run(Command command) {
    return partition.process(command).answer();
  }

  private long add(Command command) {
    return assertInstanceOf(Done.class, run(command)).key();
  }

  private static Command by(String user, Command command) {
    return AttributedCommand.of(command, user);
  }

  private List<Note> notes() {
    return partition.state().elements().get(instance).notes();
  }

  private static List<Note> added(List<Event> events) {
    return events.stream()
        .filter(NoteEvent.NoteAdded.class::isInstance)
        .map(event -> ((NoteEvent) event).note())
        .toList();
  }

  @Test
  void shouldKeepNotesAfterTheirTaskAndIncidentAndARestart() {
    // given
    long task = task(false);
    long asking = partition.element("ask").key();
    long nowMs = partition.nowMs();
    long first = add(by("ada", new AddTaskNote(task, "Called twice", "eve")));
    run(new CompleteUserTask(task, json("{}"), ""));
    var job = partition.activate("work");
    partition.fail(job, 0, 0);
    long incident = partition.incident().key();
    long second = add(new AddIncidentNote(incident, "The bank is down", "bob"));
    long third = add(new AddInstanceNote(instance, "Urgent", ""));

    // when
    run(new UpdateJobRetries(job.key(), 1));
    add(new ResolveIncident(incident));
    partition.restart();

    // then
    assertEquals(
        List.of(
            new Note(first, Kind.TASK, "Called twice", "ada", nowMs, task, asking, "ask"),
            new Note(
                second,
                Kind.INCIDENT,
                "The bank is down",
                "bob",
                nowMs,
                incident,
                partition.element("work").key(),
                "work"),
            new Note(third, Kind.INSTANCE, "Urgent", "", nowMs, 0, 0, "")),
        notes());
    assertRejected(Reason.NOT_FOUND, run(new AddTaskNote(task, "Late", "")));
    assertRejected(Reason.NOT_FOUND, run(new AddIncidentNote(incident, "Late", "")));
    assertRejected(Reason.NOT_FOUND, run(new AddTaskNote(job.key(), "No task", "")));
    assertRejected(
        Reason.NOT_FOUND,
        run(new AddInstanceNote(partition.element("work").key(), "No instance", "")));
  }

  @Test
  void shouldRejectChangesAfterTheEnd() {
    // given
    task(false);
    long note = add(new AddInstanceNote(instance, "Urgent", ""));

    // when
    partition.cancel(instance);

    // then
    assertRejected(Reason.NOT_FOUND, run(new AddInstanceNote(instance, "Late", "")));
    assertRejected(Reason.NOT_FOUND, run(new DeleteInstanceNote(instance, note)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldDeleteThroughATaskOnlyTheSendersNotesOfThatTask(boolean hasJob) {
    // given
    long task = task(hasJob);
    long own = add(by("ada", new AddTaskNote(task, "Mine", "")));
    long other = add(by("bob", new AddTaskNote(task, "His", "")));
    long ofInstance = add(by("ada", new AddInstanceNote(instance, "For operators", "")));

    // when, then
    assertRejected(Reason.INVALID_STATE, run(by("ada", new DeleteTaskNote(task, other))));
    assertRejected(Reason.NOT_FOUND, run(by("ada", new DeleteTaskNote(task, ofInstance))));
    assertEquals(new Done(own), run(by("ada", new DeleteTaskNote(task, own))));
    assertRejected(Reason.NOT_FOUND, run(by("ada", new DeleteTaskNote(task, own))));
    assertEquals(new Done(other), run(by("eve", new DeleteInstanceNote(instance, other))));
    assertEquals(List.of(ofInstance), notes().stream().map(Note::key).toList());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNeedThePermissionToCompleteTheTask(boolean hasJob) {
    // given
    long task = task(hasJob);
    Grants candidate =
        new Granted().onTasks(PermissionType.COMPLETE, TaskProperty.CANDIDATE_GROUPS).build();
    Grants assignee = new Granted().onTasks(PermissionType.COMPLETE, TaskProperty.ASSIGNEE).build();

    // when
    long note = add(PermittedCommand.of(new AddTaskNote(task, "Mine", ""), candidate));

    // then
    assertRejected(
        Reason.FORBIDDEN, run(PermittedCommand.of(new AddTaskNote(task, "No", ""), assignee)));
    assertRejected(
        Reason.FORBIDDEN, run(PermittedCommand.of(new DeleteTaskNote(task, note), assignee)));
    assertRejected(
        Reason.FORBIDDEN,
        run(PermittedCommand.of(new AddInstanceNote(instance, "No", ""), candidate)));
    assertEquals(
        new Done(note), run(PermittedCommand.of(new DeleteTaskNote(task, note), candidate)));
  }

  @Test
  void shouldTakeNotesWhileSuspendedAndKeepThemInAMigration() {
    // given
    long job = task(true);
    run(new SuspendProcessInstance(instance));
    long note = add(new AddTaskNote(job, "On hold", ""));
    long target = partition.deploy(model(false)).key();

    // when
    add(new MigrateProcessInstance(instance, target, List.of(new Mapping("ask", "ask"))));

    // then
    assertEquals(1, notes().size());
    long task = partition.element("ask").part(PartKind.USER_TASK);
    assertEquals(new Done(note), run(new DeleteTaskNote(task, note)));
  }

  @Test
  void shouldLimitTheNotesOfAnInstanceButTakeAReason() {
    // given
    long task = task(false);
    long last = 0;
    for (int i = 0; i < Notes.MAX_NOTES; i++)
      last = add(new AddInstanceNote(instance, "Note " + i, ""));

    // when, then
    assertRejected(Reason.INVALID_STATE, run(new AddTaskNote(task, "One more", "")));
    run(new DeleteInstanceNote(instance, last));
    add(new AddTaskNote(task, "One more", ""));
    List<Note> reasons =
        added(partition.process(new CancelProcessInstance(instance, "Duplicate")).events());
    assertEquals(List.of("Duplicate"), reasons.stream().map(Note::text).toList());
    assertFalse(partition.isRunning(instance));
  }

  @Test
  void shouldGiveTheReasonOfABatchToEachCanceledInstance() {
    // given
    task(false);
    long other = partition.create("order");
    var items =
        List.of(
            new BatchItem(instance, instance), new BatchItem(7, 7), new BatchItem(other, other));
    run(by("ada", new CreateBatch(1, 0, BatchWork.canceling("Test data").referenced(5), items)));
    partition.restart();

    // when
    List<Note> reasons = added(partition.process(new ContinueBatches()).events());

    // then
    assertEquals(
        List.of("CANCELLATION ada Test data", "CANCELLATION ada Test data"),
        reasons.stream()
            .map(note -> note.kind() + " " + note.author() + " " + note.text())
            .toList());
  }

  @Test
  void shouldReportNotesInASurvey() {
    // given
    add(new AddTaskNote(task(false), "Called twice", "ada"));
    partition.restart();
    var survey = new EngineSurvey(partition.engine());
    List<Note> before = notes();
    add(new AddInstanceNote(instance, "Has its own event", ""));

    // when
    var events = new ArrayList<Event>();
    while (survey.next(events::add)) {}

    // then
    assertEquals(before, added(events));
  }
}
