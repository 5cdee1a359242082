package io.skep.domain.engine.kernel.permission;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.access.Grants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.JobsActivated;
import io.skep.domain.engine.Answer.ResourcesNeeded;
import io.skep.domain.engine.Answer.SignalTakers;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.admin.envelope.PermittedCommand;
import io.skep.domain.engine.operation.dryrun.DryRun;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.StreamJobs;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.engine.process.signal.SignalCommand.ListSignalTakers;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LimitedJobsAndSignalsTest {
  private final EngineFixture partition = new EngineFixture();

  private static ModelBuilder work(String id) {
    return ModelBuilder.process(id).start("start").task("work").end("end");
  }

  private static ModelBuilder listening(String id) {
    return ModelBuilder.process(id).start("start").waitFor("wait", Events.signal("go")).end("end");
  }

  private Answer activate(OnlyProcesses only) {
    var all = new ActivateJobs("work", "ada", 60_000, 10, List.of(), List.of(TENANT), 1 << 20);
    return partition.process(all.limitedTo(only)).answer();
  }

  private List<Long> instancesOfJobs(String... processIds) {
    var answer = (JobsActivated) activate(OnlyProcesses.of(List.of(processIds)));
    assertFalse(answer.truncated());
    return answer.jobs().stream().map(ActivatedJob::processInstanceKey).toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldFindPermittedJobsImmediatelyBehindManyOthers(boolean restarts) {
    // given
    for (String id : List.of("theirs", "order", "refund")) partition.deploy(work(id));
    for (int i = 0; i < 120; i++) partition.create("theirs");
    List<Long> own =
        List.of(partition.create("refund"), partition.create("order"), partition.create("refund"));
    if (restarts) partition.restart();

    // then
    assertEquals(
        new ResourcesNeeded(List.of("order", "refund", "theirs")),
        activate(OnlyProcesses.LEFT_OUT));
    assertEquals(List.of(), instancesOfJobs());
    assertEquals(own, instancesOfJobs("order", "refund"));
    assertEquals(List.of(), instancesOfJobs("order", "refund"));
    assertEquals(5, partition.activate("work", 5).size());
  }

  @Test
  void shouldFindAJobByTheProcessThatItWasMigratedTo() {
    // given
    partition.deploy(work("order"));
    long target = partition.deploy(work("refund")).key();
    long moved = partition.create("order");
    long tried = partition.create("order");
    var mappings = List.of(new Mapping("work", "work"));

    // when
    partition.process(new MigrateProcessInstance(moved, target, mappings));
    partition.process(new DryRun(new MigrateProcessInstance(tried, target, mappings)));

    // then
    assertEquals(List.of(tried), instancesOfJobs("order"));
    assertEquals(List.of(moved), instancesOfJobs("refund"));
  }

  @Test
  void shouldPushNoJobOfAnotherProcess() {
    // given
    partition.deploy(work("order"));
    partition.create("order");
    long job = partition.element("work").part(PartKind.JOB);
    var stream =
        new StreamJobs(
            1,
            "work",
            "ada",
            60_000,
            List.of(),
            List.of(TENANT),
            1 << 20,
            List.of(job),
            null,
            false);

    // when
    Answer answer =
        partition.process(stream.limitedTo(OnlyProcesses.of(List.of("refund")))).answer();

    // then
    assertEquals(new JobsActivated(List.of(), false), answer);
  }

  @Test
  void shouldListAllProcessesThatWouldReceiveASignal() {
    // given
    partition.deploy(listening("many"));
    partition.deploy(listening("last"));
    partition.deploy(ModelBuilder.process("alarm").startOnSignal("start", "go").end("end"));
    for (int i = 0; i < 200; i++) partition.create("many");
    partition.create("last");

    // when
    var first = (SignalTakers) partition.process(new ListSignalTakers(1, "go", TENANT, 0)).answer();
    Answer second =
        partition.process(new ListSignalTakers(1, "go", TENANT, first.afterKey())).answer();

    // then
    assertEquals(List.of("many"), first.waiting());
    assertEquals(new SignalTakers(List.of("last"), List.of("alarm"), 0), second);
  }

  @Test
  void shouldSkipUnpermittedSubscribersOnEveryPartitionAndInStoredSteps() {
    // given: more than one step reaches
    var cluster = new Partitions(3);
    cluster.deploy(listening("own"));
    cluster.deploy(listening("theirs"));
    for (int i = 0; i < 100; i++) cluster.get(1).create("own");
    var own = new ArrayList<Long>();
    var theirs = new ArrayList<Long>();
    for (int p = 1; p <= 3; p++) {
      theirs.add(cluster.get(p).create("theirs"));
      own.add(cluster.get(p).create("own"));
    }
    cluster.get(1).limitFollowUps(50);

    // when
    Grants grants = Granted.onProcesses(PermissionType.UPDATE_PROCESS_INSTANCE, "own");
    cluster
        .get(1)
        .process(PermittedCommand.of(new BroadcastSignal("go", json("{}"), TENANT), grants));
    assertTrue(cluster.get(1).isRunning(own.getFirst()));
    cluster.get(1).restart();
    cluster.settle();

    // then
    for (long key : own) assertFalse(cluster.ofKey(key).isRunning(key));
    for (long key : theirs) assertTrue(cluster.ofKey(key).isRunning(key));
  }
}
