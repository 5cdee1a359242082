package io.skep.domain.engine.admin.rollout;

import static io.skep.domain.engine.admin.rollout.Releases.ID;
import static io.skep.domain.engine.admin.rollout.Releases.guarded;
import static io.skep.domain.engine.admin.rollout.Releases.rollBack;
import static io.skep.domain.engine.admin.rollout.Releases.rollOut;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Each;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.FakeDecisions;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.rollout.GuardFinding;
import io.skep.domain.engine.process.deployment.rollout.GuardFinding.Rate;
import io.skep.domain.engine.process.deployment.rollout.GuardFinding.Reason;
import io.skep.domain.engine.process.deployment.rollout.GuardTable;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollOutRelease;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollOutVersion;
import io.skep.domain.engine.process.deployment.rollout.RolloutCounts;
import io.skep.domain.engine.process.deployment.rollout.RolloutGuard;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.expression.FakeExpression;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// How the guard compares a candidate with the default version. The instances run on partition 2.
class GuardComparisonTest {
  private static final int HALF = 5_000;
  private static final int LIMIT = 1_000;
  private static final int MINIMUM = 10;
  private static final Assignment ANYONE = new Assignment(null, null, null, null, null, null, null);

  private final Releases cluster = new Releases(2);
  private final EngineFixture partition = cluster.partitions.get(2);

  private static ModelBuilder process() {
    return ModelBuilder.process(ID).start("start");
  }

  private static ModelBuilder working() {
    return process().task("work");
  }

  private void begin(ModelBuilder current, ModelBuilder candidate, int share) {
    cluster.deploy(current);
    cluster.stage(candidate);
    cluster.change(guarded(share, LIMIT, MINIMUM));
  }

  private void start(int count) {
    for (int i = 0; i < count; i++) partition.create(ID, "{}");
    cluster.partitions.settle();
  }

  private void fail(String type, int maxJobs) {
    for (ActivatedJob job : partition.activate(type, maxJobs)) partition.fail(job, 0, 0);
    cluster.partitions.settle();
  }

  /// Lets time pass, and delivers the messages after each review.
  private void pass(Duration span) {
    long untilMs = partition.nowMs() + span.toMillis();
    while (partition.nowMs() < untilMs) {
      cluster.partitions.settle();
      long nextMs = Math.clamp(partition.engine().nextDueAtMs(), partition.nowMs() + 1, untilMs);
      Duration step = Duration.ofMillis(nextMs - partition.nowMs());
      cluster.first().pass(step);
      partition.pass(step);
    }
    cluster.partitions.settle();
  }

  private GuardFinding finding() {
    Rollout.GuardStop stop = cluster.release().rollout().stop();
    assertNotNull(stop, "the guard has stopped the rollout");
    return stop.finding();
  }

  private void assertRunning() {
    pass(ofSeconds(2));
    assertNull(cluster.release().rollout().stop());
  }

  @Test
  void shouldBlameNeitherVersionForAnOutage() {
    begin(working(), working(), HALF);

    start(30);
    fail("work", 30);

    assertRunning();
  }

  @Test
  void shouldStopAfterAsFewInstancesAsASmallMinimumAsksFor() {
    cluster.deploy(working());
    cluster.stage(process().task("work").type("new"));
    cluster.change(guarded(HALF, HALF, 3));

    start(6);
    fail("new", 2);
    pass(ofSeconds(2));

    assertEquals(new Rate(3, 2), finding().candidate());
  }

  @Test
  void shouldBlameNeitherVersionForAnOutageWithASmallMinimum() {
    cluster.deploy(working());
    cluster.stage(working());
    cluster.change(guarded(HALF, HALF, 3));

    start(6);
    fail("work", 6);

    assertRunning();
  }

  @Test
  void shouldNotBlameTheCandidateForAnOutageAfterTheShareWasRaised() {
    // given
    begin(working(), working(), 500);
    start(60);
    partition.work("work");

    // when
    cluster.change(rollOut(7_500));
    start(40);
    fail("work", 40);

    // then
    assertRunning();
  }

  @Test
  void shouldNotBlameARenamedElementForAnOutage() {
    // given
    begin(
        process().task("wait").task("work"),
        process().task("wait").task("renamed").type("work"),
        HALF);
    start(80);

    // when
    for (ActivatedJob job : partition.activate("wait", 24)) partition.complete(job, "{}");
    fail("work", 24);

    // then
    assertRunning();
  }

  @ParameterizedTest
  @ValueSource(ints = {500, HALF, 9_900, Rollout.ALL})
  void shouldStopAFailingCandidateAtItsMinimum(int share) {
    // given
    begin(process().end("end"), process().script("bad", FakeExpression.failing("no"), "x"), share);

    // when
    for (int i = 0; i < 300 && cluster.release().running() != null; i++) start(1);

    // then
    assertEquals(MINIMUM, finding().candidate().instances());
    assertEquals("bad", finding().elementId());
  }

  @Test
  void shouldJudgeAmongTheInstancesThatGotThatFar() {
    // given
    begin(
        process().task("wait").task("work"), process().task("wait").task("work").type("new"), HALF);
    start(240);

    // when
    for (ActivatedJob job : partition.activate("wait", 24)) partition.complete(job, "{}");
    partition.work("work");
    fail("new", 24);

    // then
    assertEquals(Reason.INCIDENTS, finding().reason());
    assertEquals("work", finding().elementId());
    assertTrue(finding().candidate().instances() <= 14, finding()::describe);
    assertEquals(0, finding().baseline().affected());
  }

  @Test
  void shouldJudgeOutputMappingsAmongTheInstancesThatHaveLeftTheElement() {
    // given
    begin(working(), working().outputs(FakeExpression.failing("no")), Rollout.ALL);
    start(120);

    // when
    for (ActivatedJob job : partition.activate("work", MINIMUM)) partition.complete(job, "{}");
    cluster.partitions.settle();

    // then
    assertEquals(new Rate(MINIMUM, MINIMUM), finding().candidate());
  }

  @Test
  void shouldCountAnInstanceWithManyFailedItemsOnce() {
    // given
    ModelBuilder items = process().each(Each.times(12)).task("work");
    begin(working(), items, Rollout.ALL);
    start(1);

    // when
    fail("work", 12);

    // then
    assertRunning();
  }

  @ParameterizedTest
  @ValueSource(ints = {HALF, Rollout.ALL})
  void shouldStopACandidateWithoutAWorkerAlthoughNothingStarts(int share) {
    // given
    begin(working(), working().task("notify"), share);
    start(30);
    pass(ofSeconds(5));
    partition.work("work");
    partition.restart();

    // when, then
    pass(ofSeconds(55));
    assertRunning();
    pass(ofSeconds(30));
    assertEquals(Reason.NO_WORKER, finding().reason());
    assertEquals("notify", finding().elementId());
    assertEquals(finding().candidate().instances(), finding().candidate().affected());
    assertEquals(Long.MAX_VALUE, partition.engine().nextDueAtMs());
    assertTrue(partition.state().guards().isEmpty());
  }

  @Test
  void shouldStopACandidateThatWaitsForAnotherSignal() {
    // given
    begin(
        process().waitFor("paid", Events.signal("paid")),
        process().waitFor("paid", Events.signal("payed")),
        HALF);
    start(24);

    // when
    pass(ofSeconds(30));
    partition.broadcast("paid", "{}");

    // then
    pass(ofMinutes(4));
    assertRunning();
    pass(ofMinutes(3));
    assertEquals(
        "12 of 12 instances of version 2 of order that reached 'paid' have waited there for more than 5 minutes, against 0 of 12 in the default version, and the limit is 10 %",
        finding().describe());
  }

  @ParameterizedTest
  @ValueSource(ints = {HALF, Rollout.ALL})
  void shouldLetBothVersionsWaitForWeeks(int share) {
    // given
    begin(working(), working(), share);
    start(24);

    // when
    pass(ofDays(21));
    for (ActivatedJob job : partition.activate("work", 14)) partition.complete(job, "{}");
    pass(ofDays(21));

    // then
    assertRunning();
  }

  @Test
  void shouldAllowAddedTimersUserTasksMessagesAndSlowJobs() {
    // given
    begin(
        working(),
        working()
            .parallel("fork")
            .waitFor("timer", Events.after("P3D"))
            .at("fork")
            .userTask("approve", ANYONE)
            .at("fork")
            .waitFor("paid", Events.signal("paid"))
            .at("fork")
            .task("render"),
        HALF);
    start(24);
    partition.work("work");

    // when
    partition.activate("render", 1);
    pass(ofDays(2));

    // then
    assertRunning();
  }

  @Test
  void shouldNotBlameANewJobWhileAllWorkersAreDown() {
    begin(working(), process().task("new").task("work"), HALF);

    start(24);
    pass(ofMinutes(30));

    assertRunning();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNotCountCanceledOrSuspendedInstancesAsStalled(boolean isCanceled) {
    // given
    begin(working(), process().task("new"), Rollout.ALL);

    // when
    for (int i = 0; i < MINIMUM; i++) {
      long key = partition.create(ID, "{}");
      if (isCanceled) partition.cancel(key);
      else partition.process(new SuspendProcessInstance(key));
    }
    pass(ofMinutes(10));

    // then
    assertRunning();
    assertEquals(Long.MAX_VALUE, partition.engine().nextDueAtMs());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldCompareTheInstancesThatUseAReleasedDecision(boolean isOutage) {
    // given: the decision fails without the variable x
    cluster.deploy(cluster.first().file("rules.dmn", FakeDecisions.decisions("rules", "rate")));
    cluster.deploy(process().task("wait").decision("decide", "rate", Binding.LATEST, "rate"));
    Resource next = cluster.first().file("rules.dmn", FakeDecisions.tagged("rules", "2", "rate"));
    var stage =
        new DeployResources(List.of(next), EngineFixture.TENANT, true, List.of(), true, false);
    long key = ((Answer.ResourcesDeployed) cluster.send(stage)).deploymentKey();
    var guard = new RolloutGuard(LIMIT, MINIMUM);
    cluster.change(new RollOutRelease(key, isOutage ? HALF : Rollout.ALL, "", false, guard, false));
    start(60);

    // when
    for (ActivatedJob job : partition.activate("wait", 24)) partition.complete(job, "{}");
    pass(ofSeconds(2));

    // then
    assertEquals(24, partition.incidents().size());
    assertEquals(!isOutage, Rollouts.of(partition.state()).release(key).isStopped());
  }

  /// Returns the rollout's ID, after partition 2 has stopped it without partition 1.
  private long stopWithoutPartition1() {
    begin(process().end("end"), process().script("bad", FakeExpression.failing("no"), "x"), HALF);
    long id = cluster.release().running().id();
    for (int i = 0; i < 24; i++) partition.create(ID, "{}");
    assertFalse(RolloutCounts.of(partition.state()).isStoppedHere(id));
    partition.pass(ofSeconds(1));
    assertTrue(RolloutCounts.of(partition.state()).isStoppedHere(id));
    return id;
  }

  @Test
  void shouldStopOnAPartitionWhilePartition1IsUnreachable() {
    // given
    stopWithoutPartition1();
    int reports = partition.state().mailboxes().get(1).unacknowledgedCount();
    partition.restart();
    cluster.starts();

    // when
    for (int i = 0; i < 10; i++) partition.create(ID, "{}");
    partition.pass(ofMinutes(10));

    // then
    assertEquals(List.of("start 1"), cluster.starts().stream().distinct().toList());
    assertEquals(reports, partition.state().mailboxes().get(1).unacknowledgedCount());
    cluster.partitions.settle();
    assertEquals("bad", finding().elementId());
  }

  @Test
  void shouldConfirmThePartitionsStopAlthoughTheTotalsDoNotExceedTheGuard() {
    // given
    begin(working(), working(), Rollout.ALL);
    for (int i = 0; i < 100; i++) cluster.first().create(ID, "{}");
    for (int i = 0; i < MINIMUM; i++) partition.create(ID, "{}");
    for (ActivatedJob job : partition.activate("work", 5)) partition.fail(job, 0, 0);

    // when
    partition.pass(ofSeconds(1));
    cluster.partitions.settle();

    // then
    assertEquals(2, finding().partitionId());
    assertEquals(new Rate(MINIMUM, 5), finding().candidate());
  }

  @Test
  void shouldLiftThePartitionsStopIfTheGuardWasChangedMeanwhile() {
    // given
    long id = stopWithoutPartition1();

    // when
    cluster.change(guarded(RollOutVersion.KEEP_SHARE, LIMIT, 1_000));

    // then
    assertRunning();
    assertFalse(RolloutCounts.of(partition.state()).isStoppedHere(id));
  }

  @Test
  void shouldLimitItsCountsAndDeleteThemAtTheEnd() {
    // given
    begin(working(), working(), HALF);

    // when
    for (int share = 1; share <= 20; share++) {
      cluster.change(rollOut(share * 100));
      start(1);
    }
    for (int i = 0; i < 24; i++) {
      pass(ofSeconds(6));
      start(1);
    }

    // then
    GuardTable.Stored stored = partition.state().guards().stored().getFirst();
    assertEquals(16, stored.watch().periods().size());
    assertEquals(16, stored.cells().stream().map(cell -> cell.period()).distinct().count());
    assertEquals(
        16, stored.cells().stream().mapToInt(cell -> cell.waiting().size()).max().orElse(0));
    partition.work("work");
    stored = partition.state().guards().stored().getFirst();
    assertTrue(stored.cells().stream().allMatch(cell -> cell.waiting().isEmpty()));
    cluster.change(rollBack(0));
    assertTrue(partition.state().guards().isEmpty());
    assertTrue(cluster.first().state().guards().isEmpty());
  }
}
