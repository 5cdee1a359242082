package io.skep.domain.engine.admin.rollout;

import static io.skep.domain.engine.EngineFixture.START_MS;
import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.admin.rollout.Releases.ID;
import static io.skep.domain.engine.admin.rollout.Releases.guarded;
import static io.skep.domain.engine.admin.rollout.Releases.order;
import static io.skep.domain.engine.admin.rollout.Releases.promote;
import static io.skep.domain.engine.admin.rollout.Releases.rollBack;
import static io.skep.domain.engine.admin.rollout.Releases.rollOut;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture.Step;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.audit.AuditEvent;
import io.skep.domain.engine.admin.envelope.AttributedCommand;
import io.skep.domain.engine.admin.envelope.RestrictedCommand;
import io.skep.domain.engine.admin.scale.ScaleCommand.SetPartitionCount;
import io.skep.domain.engine.admin.setting.SettingCommand.DistributeSetting;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.outbox.Mailbox;
import io.skep.domain.engine.process.audit.Context;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Withholding;
import io.skep.domain.engine.process.deployment.rollout.ReleaseStatus;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.PromoteVersion;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollBackToVersion;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollOutVersion;
import io.skep.domain.engine.process.deployment.rollout.RolloutFigures;
import io.skep.domain.engine.process.deployment.rollout.RolloutGuard;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RolloutChangesTest {
  private static final int KEEP = RollOutVersion.KEEP_SHARE;
  private static final RolloutGuard GUARD = new RolloutGuard(1_000, 20);

  private final Releases cluster = new Releases(2);

  private static RollOutVersion conditional(int share, String condition) {
    return new RollOutVersion(TENANT, ID, 0, 0, share, condition, false, null, true);
  }

  private static RollOutVersion ofVersion(int version, int share) {
    return new RollOutVersion(TENANT, ID, version, 0, share, "", true, null, true);
  }

  private void stageSecond() {
    cluster.deploy(order());
    cluster.stage(order());
  }

  private void assertRefused(Reason reason, String text, Command command) {
    long digest = cluster.first().digest();
    Step step = cluster.first().process(command);
    assertRejected(reason, step.answer());
    assertTrue(((Rejection) step.answer()).message().contains(text), step.answer()::toString);
    assertEquals(List.of(), step.events());
    assertEquals(digest, cluster.first().digest());
  }

  @Test
  void shouldAnswerOnceAllPartitionsHaveTheChange() {
    // given
    stageSecond();
    int replies = cluster.first().replies().size();

    // when
    Answer early = cluster.first().process(promote(0)).answer();
    cluster.partitions.settle();

    // then
    assertNull(early);
    assertEquals(replies + 1, cluster.first().replies().size());
    assertEquals(List.of(2, 2), cluster.startEverywhere());
    assertTrue(Rollouts.of(cluster.first().state()).isEmpty());
  }

  @Test
  void shouldRollBackToAnyEarlierVersionAndPromoteALaterOneAgain() {
    // given
    for (int i = 0; i < 3; i++) cluster.deploy(order());

    // when, then
    cluster.change(rollBack(1));
    assertEquals(List.of(1, 1), cluster.startEverywhere());
    cluster.change(ofVersion(3, Rollout.ALL));
    assertEquals(List.of(3, 3), cluster.startEverywhere());
    cluster.change(promote(2));
    assertEquals(List.of(2, 2), cluster.startEverywhere());
    cluster.deploy(order());
    assertEquals(List.of(4, 4), cluster.startEverywhere());
  }

  @Test
  void shouldOnlyEndTheRolloutIfARollbackNamesNoVersion() {
    // given
    cluster.deploy(order());
    stageSecond();
    cluster.change(rollOut(Rollout.ALL));

    // when
    cluster.change(rollBack(0));

    // then
    assertRefused(Reason.INVALID_STATE, "has no rollout", rollBack(0));
    assertEquals(List.of(2, 2), cluster.startEverywhere());
  }

  @Test
  void shouldRememberTheRollbackOfACandidateUntilACommandNamesIt() {
    // given
    stageSecond();
    cluster.change(rollOut(500));

    // when
    cluster.change(rollBack(0));

    // then
    assertEquals(List.of(false), stagedVersions());
    assertRefused(Reason.INVALID_STATE, "name a version", promote(0));
    assertRefused(Reason.INVALID_STATE, "name a version", rollOut(500));
    cluster.change(ofVersion(2, 500));
    assertEquals(List.of(true), stagedVersions());
  }

  private List<Boolean> stagedVersions() {
    return ReleaseStatus.of(ID, TENANT, cluster.first().state()).getFirst().withheld().stream()
        .map(ReleaseStatus.Withheld::isStaged)
        .toList();
  }

  @Test
  void shouldAcceptARepeatedPromotion() {
    stageSecond();

    cluster.change(promote(2));
    cluster.change(promote(2));

    assertEquals(List.of(2, 2), cluster.startEverywhere());
  }

  @Test
  void shouldKeepWhatAChangeLeavesOut() {
    // given
    stageSecond();
    cluster.change(
        new RollOutVersion(TENANT, ID, 0, 0, 500, " variable vip ", false, GUARD, false));
    Rollout before = cluster.release().running();
    cluster.first().pass(Duration.ofHours(1));

    // when
    cluster.change(rollOut(2_500));

    // then
    Rollout after = cluster.release().running();
    assertEquals(
        List.of(before.id(), 2, 2_500, "=variable vip", GUARD, START_MS),
        List.of(
            after.id(),
            after.version(),
            after.share(),
            after.condition(),
            after.guard(),
            after.startedAtMs()));
  }

  @Test
  void shouldStartAgainForAnotherCandidate() {
    // given
    stageSecond();
    cluster.change(guarded(Rollout.ALL, 1_000, 20));
    cluster.startEverywhere();
    cluster.stage(order());

    // when
    cluster.change(ofVersion(3, 500));

    // then
    assertNull(cluster.release().running().guard());
    assertEquals(RolloutFigures.NONE, cluster.figures());
  }

  @Test
  void shouldNeedAShareWhenTheConditionIsRemoved() {
    // given
    stageSecond();
    cluster.change(conditional(KEEP, "variable vip"));

    // then
    assertEquals(Rollout.ALL, cluster.release().running().share());
    assertRefused(Reason.INVALID_ARGUMENT, "needs a share", conditional(KEEP, ""));
  }

  @Test
  void shouldRejectInvalidTerms() {
    stageSecond();

    assertRefused(Reason.INVALID_ARGUMENT, "needs a share", rollOut(KEEP));
    assertRefused(Reason.INVALID_ARGUMENT, "from 0 to 100", rollOut(-2));
    assertRefused(Reason.INVALID_ARGUMENT, "from 0 to 100", rollOut(Rollout.ALL + 1));
    assertRefused(Reason.INVALID_ARGUMENT, "below 100", guarded(500, -1, 1));
    assertRefused(Reason.INVALID_ARGUMENT, "below 100", guarded(500, Rollout.ALL, 1));
    assertRefused(Reason.INVALID_ARGUMENT, "1 or more", guarded(500, 0, 0));
    assertRefused(
        Reason.INVALID_ARGUMENT,
        "longer than",
        conditional(500, "x".repeat(RolloutChanges.MAX_CONDITION)));
  }

  @Test
  void shouldRejectAVersionThatDoesNotFit() {
    assertRefused(Reason.NOT_FOUND, "is not deployed", promote(0));
    cluster.deploy(order());
    cluster.deploy(order());
    assertRefused(Reason.INVALID_STATE, "no new staged version", promote(0));
    assertRefused(Reason.INVALID_STATE, "no new staged version", rollOut(500));
    assertRefused(Reason.NOT_FOUND, "has no version 3", promote(3));
    assertRefused(Reason.NOT_FOUND, "has no version -1", rollBack(-1));
    assertRefused(Reason.INVALID_STATE, "not newer than the default", promote(1));
    assertRefused(Reason.INVALID_STATE, "not newer than the default", ofVersion(2, 500));
    cluster.stage(order());
    assertRefused(Reason.INVALID_STATE, "Promote it instead", rollBack(3));
    cluster.change(rollOut(500));
    assertRefused(Reason.INVALID_STATE, "not newer than the default", promote(2));
  }

  @Test
  void shouldNotReleaseARolledBackVersionUnlessItIsNamed() {
    cluster.deploy(order());
    cluster.deploy(order());
    cluster.change(rollBack(1));

    assertRefused(Reason.INVALID_STATE, "no new staged version", promote(0));
  }

  @Test
  void shouldRejectARolloutWithoutADefault() {
    cluster.stage(order());

    assertRefused(Reason.INVALID_STATE, "no default version", rollOut(500));
  }

  @Test
  void shouldRejectAChangeThatExpectsAnotherDefault() {
    cluster.deploy(order());
    stageSecond();

    assertRefused(
        Reason.INVALID_STATE, "no longer the default", new PromoteVersion(TENANT, ID, 3, 1));
    cluster.change(new PromoteVersion(TENANT, ID, 3, 2));
  }

  @Test
  void shouldKeepTenantsApart() {
    // given
    stageSecond();
    cluster.send(new DeployResources(List.of(cluster.file(order())), "a", true));

    // when
    cluster.change(new PromoteVersion("a", ID, 0, 0));

    // then
    assertEquals(1, cluster.first().state().processes().latest(ID, "a").version());
    assertEquals(List.of(1, 1), cluster.startEverywhere());
    assertRefused(
        Reason.NOT_FOUND, "is not deployed", new RestrictedCommand(promote(0), List.of("a")));
  }

  @Test
  void shouldAuditTheTermsWithoutTheCondition() {
    // given
    stageSecond();
    var command = new RollOutVersion(TENANT, ID, 0, 0, 250, "variable vip", false, GUARD, false);

    // when
    Step step = cluster.first().process(new AttributedCommand(command, "ada", false, Subject.ALL));

    // then
    var entry = assertInstanceOf(AuditEvent.class, step.events().getLast());
    assertEquals(
        "rollout: version 2 to 2.5 % of the instances that meet a condition, guard at 10 % after 20 instances",
        entry.attempt().act().description());
    assertEquals(new Context.OfSetting(TENANT, ID), entry.context());
  }

  @Test
  void shouldLimitTheRunningRollouts() {
    // given
    PlainEngines engines = stagedProcesses(RolloutChanges.MAX_RUNNING + 1);
    for (int i = 0; i < RolloutChanges.MAX_RUNNING; i++)
      assertInstanceOf(Answer.Done.class, engines.run(1, ofProcess(i, "")));

    // when, then
    assertRejected(Reason.INVALID_STATE, engines.run(1, ofProcess(RolloutChanges.MAX_RUNNING, "")));
    assertInstanceOf(Answer.Done.class, engines.run(1, ofProcess(0, "changed")));
  }

  @Test
  void shouldLimitTheSizeButStillEndARollout() {
    // given
    PlainEngines engines = stagedProcesses(RolloutChanges.MAX_RUNNING);
    String condition = "x".repeat(RolloutChanges.MAX_CONDITION - 1);
    Answer answer;
    int count = 0;

    // when
    do answer = engines.run(1, ofProcess(count++, condition));
    while (answer instanceof Answer.Done);

    // then
    assertEquals(Withholding.TOO_MANY, answer);
    assertEquals(Withholding.TOO_MANY, engines.deploy(true, "p".repeat(5_000)));
    assertInstanceOf(Answer.Done.class, engines.run(1, new RollBackToVersion(TENANT, "p0", 0, 0)));
  }

  private static PlainEngines stagedProcesses(int count) {
    var engines = new PlainEngines(1);
    String[] ids = IntStream.range(0, count).mapToObj(i -> "p" + i).toArray(String[]::new);
    engines.deploy(false, ids);
    engines.deploy(true, ids);
    return engines;
  }

  private static RollOutVersion ofProcess(int number, String condition) {
    return new RollOutVersion(TENANT, "p" + number, 0, 0, 500, condition, false, null, false);
  }

  @ParameterizedTest
  @CsvSource({"16, false", "17, true"})
  void shouldSendTheSettingToAnAddedPartitionOnlyInNewLogs(int logicVersion, boolean isSent) {
    // given
    cluster.first().follow(logicVersion);

    // when
    cluster.first().process(new SetPartitionCount(3));

    // then
    Mailbox sent = cluster.first().state().mailboxes().get(3);
    assertEquals(
        isSent,
        IntStream.range(0, sent.unacknowledgedCount())
            .mapToObj(sent::unacknowledged)
            .anyMatch(
                each ->
                    each instanceof DistributeSetting setting
                        && setting.id().equals(Rollouts.SETTING.id())));
  }
}
