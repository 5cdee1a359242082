package io.skep.domain.engine.admin.rollout;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.createCommand;
import static io.skep.domain.engine.admin.rollout.Releases.ID;
import static io.skep.domain.engine.admin.rollout.Releases.guarded;
import static io.skep.domain.engine.admin.rollout.Releases.order;
import static io.skep.domain.engine.admin.rollout.Releases.promote;
import static io.skep.domain.engine.admin.rollout.Releases.rollBack;
import static io.skep.domain.engine.admin.rollout.Releases.rollOut;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.EngineFixture.Step;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Transfers;
import io.skep.domain.engine.admin.audit.AuditEvent;
import io.skep.domain.engine.admin.envelope.AttributedCommand;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.operation.dryrun.DryRun;
import io.skep.domain.engine.operation.modification.ModificationCommand.Activation;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.transfer.ImportOptions;
import io.skep.domain.engine.process.audit.Context;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollOutVersion;
import io.skep.domain.engine.process.deployment.rollout.RolloutCounts;
import io.skep.domain.engine.process.deployment.rollout.RolloutFigures;
import io.skep.domain.engine.process.deployment.rollout.RolloutGuard;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobRetries;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RolloutGuardTest {
  private final Releases cluster = new Releases(3);
  private final EngineFixture first = cluster.first();
  private long defaultKey;
  private long candidateKey;

  /// Has an incident unless it gets the variable `ok`.
  private static ModelBuilder checking(String id) {
    return ModelBuilder.process(id)
        .start("start")
        .exclusive("check")
        .when(FakeExpression.variable("ok"))
        .task("work")
        .at("check")
        .when(FakeExpression.variable("never"))
        .end("end");
  }

  private void begin(ModelBuilder candidate, Command rollOut) {
    defaultKey = cluster.deploy(checking(ID));
    candidateKey = cluster.stage(candidate);
    cluster.change(rollOut);
  }

  private long start(int partitionId, boolean isFaulty) {
    return cluster
        .partitions
        .get(partitionId)
        .create(ID, isFaulty ? "{}" : "{\"ok\":true,\"never\":false}");
  }

  private RolloutFigures stoppedAt() {
    return cluster.release().rollout().stop().figures();
  }

  private static ModelBuilder twoTasks() {
    return ModelBuilder.process(ID).start("start").task("work").task("more");
  }

  private void failJob() {
    first.fail(first.activate("work"), 0, 0);
  }

  @Test
  void shouldWaitForTheMinimumAndThenStopOnAllPartitions() {
    // given
    begin(checking(ID), guarded(Rollout.ALL, 2_000, 4));
    for (int id = 1; id <= 3; id++) start(id, true);
    cluster.partitions.settle();
    assertEquals(new RolloutFigures(3, 3), cluster.figures());

    // when
    start(2, false);
    cluster.partitions.settle();

    // then
    assertEquals(new RolloutFigures(4, 3), stoppedAt());
    assertEquals(List.of(1, 1, 1), cluster.startEverywhere());
    for (int id = 1; id <= 3; id++)
      assertEquals(
          RolloutCounts.SETTING.initial(), RolloutCounts.of(cluster.partitions.get(id).state()));
  }

  @Test
  void shouldStopOnlyAboveTheLimit() {
    // given
    begin(checking(ID), guarded(Rollout.ALL, 2_500, 1));
    for (int i = 0; i < 3; i++) start(1, false);

    // when, then
    start(1, true);
    assertNotNull(cluster.release().running());
    start(1, true);
    assertEquals(new RolloutFigures(5, 2), stoppedAt());
  }

  @Test
  void shouldNotWaitForAnUnreachablePartition() {
    // given
    begin(checking(ID), guarded(Rollout.ALL, 0, 1));

    // when
    start(2, true);
    cluster.partitions.deliver(2, 1, Integer.MAX_VALUE);
    cluster.partitions.deliver(1, 2, Integer.MAX_VALUE);

    // then
    assertEquals(List.of(1, 1, 2), cluster.startEverywhere());
  }

  @Test
  void shouldCountAnInstanceOnceAlsoAfterARestart() {
    // given
    begin(twoTasks(), rollOut(Rollout.ALL));
    start(1, false);
    first.restart();

    // when
    for (int i = 0; i < 2; i++) {
      failJob();
      first.restart();
      first.process(new UpdateJobRetries(first.incident().jobKey(), 1));
      first.resolve(first.incident().key());
    }

    // then
    assertEquals(new RolloutFigures(1, 1), cluster.figures());
  }

  @Test
  void shouldCountTheIncidentOfACalledInstanceForItsCaller() {
    // given
    cluster.deploy(checking("inner"));
    cluster.deploy(ModelBuilder.process("middle").start("start").call("call", "inner"));
    begin(ModelBuilder.process(ID).start("start").call("call", "middle"), rollOut(Rollout.ALL));

    // when
    start(1, true);
    start(1, false);

    // then
    assertEquals(new RolloutFigures(2, 1), cluster.figures());
  }

  @Test
  void shouldNotCountAnEventSubProcessAsAnInstance() {
    // given
    begin(
        twoTasks().handler("handler", Events.signal("note"), false).task("read").endHandler(),
        rollOut(Rollout.ALL));
    start(1, false);

    // when
    first.broadcast("note", "{}");

    // then
    assertEquals(1, first.elements("read").size());
    assertEquals(new RolloutFigures(1, 0), cluster.figures());
  }

  @Test
  void shouldIgnoreIncidentsOfTheDefaultVersion() {
    begin(checking(ID), guarded(0, 0, 1));

    start(1, true);

    assertEquals(1, first.incidents().size());
    assertEquals(RolloutFigures.NONE, cluster.figures());
  }

  @Test
  void shouldIgnoreInstancesOfAnEarlierRollout() {
    // given
    begin(twoTasks(), rollOut(Rollout.ALL));
    start(1, false);
    cluster.change(rollBack(0));
    cluster.change(again());

    // when
    failJob();

    // then
    assertEquals(RolloutFigures.NONE, cluster.figures());
  }

  @Test
  void shouldIgnoreAnIncidentAfterAMigrationToTheDefault() {
    // given
    begin(twoTasks(), guarded(Rollout.ALL, 0, 1));
    long key = start(1, false);
    cluster.change(
        new MigrateProcessInstance(key, defaultKey, List.of(new Mapping("work", "work"))));

    // when
    failJob();

    // then
    assertEquals(new RolloutFigures(1, 0), cluster.figures());
  }

  @Test
  void shouldNeitherExportTheMarkNorCountAnImport() {
    // given
    begin(twoTasks(), guarded(Rollout.ALL, 0, 1));
    long key = start(1, false);
    JsonObject exported = Transfers.export(first.state(), key).instance();
    first.cancel(key);

    // when
    long imported =
        Transfers.install(cluster.partitions, exported, ImportOptions.USUAL).processInstanceKey();
    EngineFixture partition = cluster.partitions.ofKey(imported);
    ActivatedJob job = partition.activate("work");
    partition.fail(job, 0, 0);
    cluster.partitions.settle();

    // then
    assertEquals(candidateKey, job.processDefinitionKey());
    assertEquals(new RolloutFigures(1, 0), cluster.figures());
  }

  @Test
  void shouldNotCountADryRun() {
    // given
    begin(checking(ID), guarded(Rollout.ALL, 0, 1));
    long key = start(1, false);
    first.setVariables(key, "{\"ok\":null}");
    var modify =
        new ModifyProcessInstance(key, List.of(new Activation("check", -1, List.of())), List.of());

    // when, then
    assertInstanceOf(Answer.ChangeTried.class, cluster.send(new DryRun(modify)));
    assertEquals(new RolloutFigures(1, 0), cluster.figures());
    cluster.send(modify);
    assertEquals(new RolloutFigures(1, 1), stoppedAt());
  }

  @Test
  void shouldCountExactlyWhileReportsWaitInTheBacklogAndAnInstanceIsSuspended() {
    // given
    begin(checking(ID), guarded(Rollout.ALL, 5_000, 3));
    first.limitFollowUps(0);
    long suspended = start(1, true);
    first.limitFollowUps(Integer.MAX_VALUE);
    first.process(new SuspendProcessInstance(suspended));
    start(1, false);
    start(1, true);

    // when, then
    first.settle();
    assertEquals(new RolloutFigures(3, 1), cluster.figures());
    first.process(new ResumeProcessInstance(suspended));
    assertEquals(new RolloutFigures(3, 2), stoppedAt());
  }

  @Test
  void shouldApplyANewGuardToTheInstancesSoFar() {
    // given
    begin(checking(ID), rollOut(Rollout.ALL));
    start(3, true);
    cluster.partitions.settle();

    // when
    cluster.change(guarded(RollOutVersion.KEEP_SHARE, 5_000, 1));

    // then
    assertEquals(new RolloutFigures(1, 1), stoppedAt());
    assertEquals(List.of(1, 1, 1), cluster.startEverywhere());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldAuditTheStopWithItsFigures(boolean isClient) {
    // given
    int audited = isClient ? Subject.USER.bit() : Subject.ALL;
    begin(
        checking(ID),
        new AttributedCommand(guarded(Rollout.ALL, 1_250, 2), "ada", isClient, audited));
    start(1, false);

    // when
    Step step = first.process(createCommand(ID, "{}"));

    // then
    List<AuditEvent> entries =
        step.events().stream()
            .filter(AuditEvent.class::isInstance)
            .map(AuditEvent.class::cast)
            .toList();
    assertEquals(1, entries.size());
    assertEquals("rollout guard", entries.getFirst().attempt().actor().name());
    assertEquals(new Context.OfSetting(TENANT, ID), entries.getFirst().context());
    assertEquals(
        "rollback by the guard: 1 of 2 instances of version 2 of order that reached 'check' had an incident there, and the limit is 12.5 %",
        entries.getFirst().attempt().act().description());
  }

  @Test
  void shouldAuditTheStopWithoutAuthentication() {
    begin(checking(ID), guarded(Rollout.ALL, 0, 1));

    Step step = first.process(createCommand(ID, "{}"));

    assertEquals(1, step.events().stream().filter(AuditEvent.class::isInstance).count());
  }

  private void follow(int logicVersion) {
    for (int id = 1; id <= 3; id++) cluster.partitions.get(id).follow(logicVersion);
  }

  @Test
  void shouldJudgeTheCandidateAloneInOlderLogs() {
    // given
    follow(Replayed.NO_ROLLOUTS.replacedInLogic());
    begin(checking(ID), guarded(5_000, 1_000, 5));

    // when
    for (int i = 0; i < 12; i++) start(2, true);
    cluster.partitions.settle();

    // then
    assertEquals(5, stoppedAt().instances());
    assertNull(cluster.release().rollout().stop().finding());
  }

  @Test
  void shouldContinueWithTheCountsOfAnOlderLog() {
    // given
    follow(Replayed.NO_ROLLOUTS.replacedInLogic());
    begin(twoTasks(), guarded(Rollout.ALL, 4_000, 5));
    for (int id : List.of(1, 2, 3, 3)) start(id, false);
    EngineFixture second = cluster.partitions.get(2);
    second.fail(second.activate("work"), 0, 0);
    cluster.partitions.settle();
    follow(Replayed.GUARD_WITHOUT_COMPARISON.replacedInLogic());

    // when
    start(3, false);
    failJob();
    cluster.partitions.settle();
    assertEquals(new RolloutFigures(5, 2), cluster.figures());
    EngineFixture third = cluster.partitions.get(3);
    third.fail(third.activate("work", 1).getFirst(), 0, 0);
    cluster.partitions.settle();

    // then
    assertEquals(new RolloutFigures(5, 3), stoppedAt());
  }

  @Test
  void shouldReleaseTheVersionAgainOnlyAfterAConfirmationAndByItsNumber() {
    // given
    begin(checking(ID), guarded(Rollout.ALL, 0, 1));
    start(1, true);
    first.restart();

    // then
    for (Command release : List.of(rollOut(5_000), promote(0), promote(2)))
      assertRejected(Reason.INVALID_STATE, cluster.send(release));

    // when
    cluster.change(rollBack(0));

    // then
    for (Command unnamed : List.of(rollOut(5_000), promote(0)))
      assertRejected(Reason.INVALID_STATE, cluster.send(unnamed));
    cluster.change(again());
    assertEquals(RolloutFigures.NONE, cluster.figures());
  }

  private static Command again() {
    return new RollOutVersion(
        TENANT, ID, 2, 0, Rollout.ALL, "", false, new RolloutGuard(0, 1), false);
  }

  @Test
  void shouldRollOutAFixWithoutAConfirmation() {
    // given
    begin(checking(ID), guarded(Rollout.ALL, 0, 1));
    start(1, true);

    // when
    cluster.stage(order());
    cluster.change(rollOut(Rollout.ALL));

    // then
    assertEquals(List.of(3, 3, 3), cluster.startEverywhere());
  }
}
