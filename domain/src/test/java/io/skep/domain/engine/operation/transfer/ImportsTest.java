package io.skep.domain.engine.operation.transfer;

import static io.skep.domain.engine.EngineFixture.START_MS;
import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.operation.transfer.Target.paths;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.access.Grants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.ResourceType;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.InstanceImported;
import io.skep.domain.engine.Each;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Transfers;
import io.skep.domain.engine.admin.envelope.PermittedCommand;
import io.skep.domain.engine.kernel.permission.Granted;
import io.skep.domain.engine.operation.transfer.ImportCommand.ImportInstance;
import io.skep.domain.engine.operation.transfer.ImportOptions.Suspension;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.note.Note;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.timer.Timer;
import io.skep.domain.expression.FakeExpression;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Instances as readers of other engines write them, with much left out.
class ImportsTest {
  private static final long HOUR_MS = 3_600_000;
  private static final ImportOptions SUSPENDED = new ImportOptions(Suspension.ALL, false, false);

  private final Target target = new Target(1);
  private final EngineFixture partition = target.partitions.get(1);

  private static ModelBuilder order() {
    return ModelBuilder.process("order").start("start");
  }

  private static ModelBuilder heard() {
    return order()
        .task("work")
        .inputs(FakeExpression.mapping("in", _ -> 1))
        .heardBy(JobKind.START_LISTENER, "before")
        .heardBy(JobKind.END_LISTENER, "after")
        .task("next");
  }

  private static ModelBuilder fork() {
    return order()
        .parallel("fork")
        .task("a")
        .parallel("join")
        .task("next")
        .at("fork")
        .task("b")
        .to("join");
  }

  @Test
  void shouldReadAnOffsetWithoutAColonOnlyFromLogic19() {
    // given
    partition.deploy(heard());
    String members = "'startedAt':'1970-01-01T01:00:00.001+0100','children':[{'elementId':'work'}]";

    // when
    InstanceImported now = target.send("1", members);
    partition.follow(18);
    InstanceImported before = target.send("2", members);

    // then
    assertEquals(ImportStatus.IMPORTED, now.status());
    assertEquals(ImportStatus.REFUSED, before.status());
  }

  @Test
  void shouldRunNeitherMappingsNorListenersOfAnActiveElement() {
    // given
    partition.deploy(heard());

    // when
    InstanceImported result = target.send("1", "'children':[{'elementId':'work'}]");

    // then
    assertEquals(
        List.of("$.children[0].job.type", "$.children[0].job.retries"), paths(result.workedOut()));
    assertEquals(List.of(), partition.activate("before", 1));
    assertEquals("{}", partition.activate("work").variables().toString());
  }

  @Test
  void shouldEnterAnElementThatIsAboutToBeEnteredOnceItIsResumed() {
    // given
    partition.deploy(heard());
    long key =
        target
            .send("1", "'children':[{'elementId':'work','state':'BEFORE'}]", SUSPENDED)
            .processInstanceKey();
    assertEquals("{}", partition.variables(partition.element("work").key()));

    // when
    partition.process(new ResumeProcessInstance(key));

    // then
    assertEquals("{\"in\":1}", partition.activate("before").variables().toString());
  }

  @Test
  void shouldCallEndListenersOfWhatIsDoneAndNotOfWhatWasLeft() {
    // given
    partition.deploy(heard());

    // when
    target.install(
        "1",
        "'children':[{'elementId':'work','state':'DONE'},{'elementId':'work','state':'AFTER'}]");

    // then
    assertEquals(1, partition.activate("after", 9).size());
    assertEquals(1, partition.activate("next", 9).size());
    assertEquals(List.of(), partition.activate("work", 9));
  }

  @Test
  void shouldPutATokenOnTheFlowThatNothingCanStillReach() {
    // given
    partition.deploy(fork());
    target.install("1", "'tokens':[{'gatewayId':'join'}],'children':[{'elementId':'a'}]");
    target.install("2", "'children':[{'elementId':'join'},{'elementId':'b'}]");
    assertEquals(List.of(), partition.elements("next"));

    // when
    partition.work("a", "b");

    // then
    assertEquals(2, partition.elements("next").size());
  }

  @Test
  void shouldContinueAtAJoinThatHasAllItsTokens() {
    partition.deploy(fork());
    target.install("1", "'tokens':[{'gatewayId':'join','count':2}]");
    assertEquals(1, partition.elements("next").size());
  }

  @Test
  void shouldContinueWithTheNextItemOfASequence() {
    // given
    partition.deploy(order().each(Each.of("items").inSequence()).task("work").end("end"));
    long key =
        target.install(
            "1",
            "'variables':{'items':[7,8,9]},'children':[{'elementId':'work','children':[{'elementId':'work','loopCounter':2}]}]");

    // then
    for (int item = 8; item <= 9; item++) {
      var job = partition.activate("work", 9, "item");
      assertEquals(
          List.of("{\"item\":%d}".formatted(item)),
          job.stream().map(each -> each.variables().toString()).toList());
      partition.complete(job.getFirst(), "{}");
    }
    assertFalse(partition.isRunning(key));
  }

  @Test
  void shouldCountTimersFromTheStartOfTheirElement() {
    // given
    partition.deploy(
        order().task("work").accompaniedBy("remind", Events.every("R5/PT1H")).end("reminded"));

    // when
    target.install(
        "1",
        "'children':[{'elementId':'work','startedAt':%d}]".formatted(START_MS - 5 * HOUR_MS / 2));

    // then
    Timer.Start timer =
        partition.state().timers().get(partition.element("work").part(PartKind.TIMER)).start();
    assertEquals(START_MS + HOUR_MS / 2, timer.dueAtMs());
    assertEquals(3, timer.repetitions());
  }

  @Test
  void shouldLeaveAKeptMessageForTheResumption() {
    // given
    partition.deploy(order().waitFor("paid", Events.message("paid", "id")).end("end"));
    partition.publish("paid", "a", "{}");

    // when
    long key =
        target
            .send("1", "'variables':{'id':'a'},'children':[{'elementId':'paid'}]", SUSPENDED)
            .processInstanceKey();

    // then
    assertTrue(partition.isRunning(key));
    partition.process(new ResumeProcessInstance(key));
    assertFalse(partition.isRunning(key));
  }

  @Test
  void shouldUndoWhatWasCompletedAtTheSource() {
    partition.deploy(
        order().task("book").undoneBy("event", "cancel").task("work").undo("undo").end("end"));
    target.install("1", "'compensable':[{'activityId':'book'}],'children':[{'elementId':'work'}]");
    partition.work("work");
    assertEquals(1, partition.activate("cancel", 9).size());
  }

  @Test
  void shouldNotStartAnythingInTheFuture() {
    partition.deploy(heard());
    long key =
        target.install(
            "1", "'startedAt':%d,'children':[{'elementId':'work'}]".formatted(START_MS + HOUR_MS));
    assertEquals(START_MS, partition.state().elements().get(key).startedAtMs());
  }

  @Test
  void shouldNameEveryFaultAndInstallNothing() {
    // given
    partition.deploy(fork());
    long before = partition.digest();

    // when
    InstanceImported result =
        target.send(
            "1",
            """
            'tags':['no tag'],'colour':'red','tokens':[{'flowId':'start-fork'}],
            'children':[{'elementId':'gone'},{'elementId':'a','job':{'retries':'three','type':' '}},
                        {'elementId':'b','timers':[{'eventId':'a'}]}]""");

    // then
    assertEquals(ImportStatus.REFUSED, result.status());
    assertEquals(
        List.of(
            "$.tags",
            "$.children[0].elementId",
            "$.children[1].job.type",
            "$.children[1].job.retries",
            "$.children[2].timers[0].eventId",
            "$.tokens[0].flowId",
            "$.colour"),
        paths(result.faults()));
    assertEquals(before, partition.digest());
  }

  @Test
  void shouldRefuseAnInstanceThatWouldBeStuck() {
    partition.deploy(fork());
    assertEquals(List.of("$"), paths(target.send("1", "'children':[]").faults()));
    assertEquals(
        List.of("$.children[0]"),
        paths(target.send("1", "'exact':true,'children':[{'elementId':'a'}]").faults()));
  }

  @Test
  void shouldRefuseWhatIsNestedOrLargeBeyondItsLimits() {
    // given
    partition.deploy(fork());
    String deep = "'children':[{".repeat(300) + "'elementId':'a'" + "}]".repeat(300);
    String many = "'tokens':[{'flowId':'a-join','count':%d}]".formatted(Installation.MAX_KEYS);

    // then
    assertTrue(target.send("1", deep).faults().getFirst().message().contains("levels of nesting"));
    assertTrue(target.send("1", many).faults().getFirst().message().contains("Expected at most"));
    partition.assertNothingLeft();
  }

  @Test
  void shouldRefuseAnExportThatNoMessageHolds() {
    partition.deploy(fork());
    long key = partition.create("order", "{\"text\":\"%s\"}".formatted("x".repeat(1_000)));
    assertRejected(
        Reason.INVALID_ARGUMENT, InstanceExport.of(partition.state(), key, "old", 1_000).refusal());
    assertRejected(
        Reason.NOT_FOUND,
        Transfers.export(partition.state(), partition.element("a").key()).refusal());
  }

  @Test
  void shouldTakeThePermissionsToDeployAndToStartEachProcess() {
    // given
    partition.deploy(order().call("call", "pay"));
    partition.deploy(ModelBuilder.process("pay").start("start").task("work"));
    var command =
        new ImportInstance(
            Target.instance(
                "1",
                "'children':[{'elementId':'call','called':{'process':{'id':'pay'},'children':[{'elementId':'work'}]}}]"),
            ImportOptions.USUAL);

    // then
    assertRejected(Reason.FORBIDDEN, run(command, starting("order", "pay").build()));
    assertRejected(Reason.FORBIDDEN, run(command, deploying(starting("order"))));

    partition.assertNothingLeft();
    assertInstanceOf(InstanceImported.class, run(command, deploying(starting("order", "pay"))));
    assertEquals(1, partition.elements("work").size());
  }

  private static Granted starting(String... ids) {
    return new Granted()
        .on(ResourceType.PROCESS_DEFINITION, PermissionType.CREATE_PROCESS_INSTANCE, ids);
  }

  private static Grants deploying(Granted granted) {
    return granted.on(ResourceType.RESOURCE, PermissionType.CREATE, "*").build();
  }

  private Answer run(ImportInstance command, Grants grants) {
    return partition.process(PermittedCommand.of(command, grants)).answer();
  }

  @Test
  void shouldGiveANoteTheNewKeysOfItsTask() {
    // given
    partition.deploy(order().task("work"));

    // when
    long key =
        target.install(
            "1",
            "'children':[{'id':'e','elementId':'work','job':{'id':'j'}}],'userNotes':[{'text':'Hi'},"
                + "{'type':'USER_TASK','text':'Called','author':'ada','createdAt':5,"
                + "'elementId':'work','elementInstanceId':'e','targetId':'j'}]");

    // then
    var work = partition.element("work");
    List<Note> notes = partition.state().elements().get(key).notes();
    assertEquals(Note.Kind.INSTANCE, notes.getFirst().kind());
    long job = work.parts(PartKind.JOB)[0];
    assertEquals(
        new Note(
            notes.getLast().key(), Note.Kind.TASK, "Called", "ada", 5, job, work.key(), "work"),
        notes.getLast());
  }

  @Test
  void shouldRejectNotesBeyondTheLimits() {
    partition.deploy(order().task("work"));
    String instance = "'children':[{'elementId':'work'}],'userNotes':[%s]";

    for (String text : List.of(" ", "x".repeat(2_001)))
      assertEquals(
          List.of("$.userNotes[0].text"),
          Target.paths(target.send("1", instance.formatted("{'text':'" + text + "'}")).faults()));
    String many = "{'text':'a'},".repeat(101) + "{'text':'a'}";
    assertEquals(
        List.of("$.userNotes"), Target.paths(target.send("1", instance.formatted(many)).faults()));
  }
}
