package io.skep.domain.engine.admin.rollout;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.admin.rollout.Shop.rollOut;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.FakeDecisions;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeleteResource;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.rollout.ReleaseNotice;
import io.skep.domain.engine.process.deployment.rollout.ReleaseState;
import io.skep.domain.engine.process.deployment.rollout.ReleaseStatus;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.PromoteRelease;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollBackRelease;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollOutRelease;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.SetStagingPolicy;
import io.skep.domain.engine.process.deployment.rollout.RolloutGuard;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What the commands for releases and for single processes refuse, and what they warn of.
class ReleaseCommandsTest {
  private final Shop shop = new Shop(1);
  private final Releases cluster = shop.cluster;
  private final List<Resource> first = shop.files();
  private final List<Resource> second = shop.files();
  private final long firstKey = shop.deploy(first).deploymentKey();

  private void assertRefused(String text, Command command) {
    Rollouts before = Rollouts.of(cluster.first().state());
    String message = assertInstanceOf(Rejection.class, cluster.send(command)).message();
    assertTrue(message.contains(text), message);
    assertEquals(before, Rollouts.of(cluster.first().state()));
  }

  private String warningsOfOrder() {
    return ReleaseStatus.of("order", TENANT, cluster.first().state())
        .getFirst()
        .warnings()
        .toString();
  }

  private void stop(long key) {
    cluster.change(new RollOutRelease(key, Rollout.ALL, "", true, new RolloutGuard(0, 1), false));
    cluster.first().create("order");
  }

  @Test
  void shouldStageTheSameFilesOnce() {
    assertEquals(List.of(), shop.send(Shop.plain(first).asRelease()).notices());
    long key = shop.stage(second);
    long later = shop.stage(shop.files());

    assertEquals(key, shop.stage(second));
    cluster.change(new PromoteRelease(key));
    cluster.change(new PromoteRelease(key));

    assertEquals("order 2, pay 2, rules 2, ask 2", shop.run("order"));
    assertEquals(ReleaseState.STAGED, shop.status(later).state());
  }

  @Test
  void shouldShowWhatHasChanged() {
    long key = shop.stage(List.of(first.get(0), second.get(2)));

    assertEquals(
        List.of("process 'order' 2 of 1 false", "decision requirements 'rules' 2 of 1 true"),
        shop.status(key).members().stream()
            .map(
                each ->
                    "%s %d of %d %s"
                        .formatted(
                            each.version().label(),
                            each.version().version(),
                            each.version().otherVersion(),
                            each.isChanged()))
            .toList());
  }

  @Test
  void shouldRefuseTwoRolloutsOfOneFileOrDecision() {
    long key = shop.stage(second);
    long form = shop.stage(List.of(shop.form()));
    long moved =
        shop.stage(
            List.of(cluster.first().file("other.dmn", FakeDecisions.decisions("other", "rate"))));
    cluster.change(rollOut(key, 500));

    assertRefused("also has form 'ask'", rollOut(form, 500));
    assertRefused("also has form 'ask'", new PromoteRelease(form));
    assertRefused("also has decision 'rate'", rollOut(moved, 500));
    cluster.stage(cluster.file(ModelBuilder.process("report").start("start")), shop.form());
    assertRefused(
        "also has form 'ask'",
        new RolloutCommand.RollOutVersion(TENANT, "report", 0, 0, 500, "", true, null, true));
  }

  @Test
  void shouldRefuseAReleaseThatIsSupersededIncompleteOrUnknown() {
    long key = shop.stage(second);
    shop.deploy(List.of(shop.pay()));
    assertRefused("the newer version 3 is the default", new PromoteRelease(key));
    assertRefused("the newer version 3 is the default", rollOut(key, 500));

    long again = shop.stage(second);
    assertNotEquals(key, again);
    cluster.change(rollOut(again, 500));
    cluster.change(new DeleteResource(shop.status(again).members().getLast().version().key()));
    assertEquals(ReleaseState.STAGED, shop.status(again).state());
    assertRefused("were deleted", new PromoteRelease(again));

    assertRefused("There is no release 7", new RollBackRelease(7));
    assertRefused("is not deployed", new SetStagingPolicy(TENANT, "odrer", true));
  }

  @Test
  void shouldNeedAConfirmationToReleaseAStoppedFileAgain() {
    long key = shop.stage(second);
    stop(key);
    long next = shop.stage(List.of(second.get(0), shop.form()));
    cluster.stage(second.get(0), shop.form());

    assertRefused("The guard has stopped", rollOut(key, 500));
    assertRefused("The guard has stopped", new PromoteRelease(key));
    assertRefused("the same change of process 'order'", rollOut(next, 500));

    cluster.change(new RollBackRelease(key));
    cluster.change(rollOut(next, 500));
  }

  @Test
  void shouldNeedAConfirmationForAStoppedFileOfASingleProcessToo() {
    cluster.stage(second.get(0), first.get(3));
    cluster.change(Releases.guarded(Rollout.ALL, 0, 1));
    cluster.first().create("order");

    cluster.stage(second.get(0), second.get(3));

    assertRefused("the same change of process 'order'", Releases.rollOut(500));
  }

  @Test
  void shouldKeepAStopWhileAnotherReleaseIsRolledOut() {
    long key = shop.stage(second);
    stop(key);
    ReleaseNotice same = shop.deploy(List.of(second.get(0), shop.form())).notices().getFirst();
    assertTrue(same.message().contains("'skep release rollback " + key), same.message());
    long other = shop.stage(shop.files());

    cluster.change(rollOut(other, 0));
    cluster.change(new RollBackRelease(other));

    assertEquals(ReleaseState.STOPPED_BY_GUARD, shop.status(key).state());
    assertRefused("The guard has stopped", new PromoteRelease(same.deploymentKey()));
  }

  @Test
  void shouldWarnOfALaterVersionThatARollbackLeaves() {
    long key = shop.deploy(second).deploymentKey();
    shop.deploy(List.of(shop.form()));

    cluster.change(new RollBackRelease(key));

    assertEquals(
        List.of("These have a later version, which stays the default: form 'ask'."),
        shop.status(key).warnings());
  }

  @Test
  void shouldEndAStopWithTheNextReleaseAndKeepItsProtection() {
    long key = shop.stage(second);
    stop(key);

    cluster.change(new PromoteRelease(shop.stage(shop.files())));

    assertEquals(ReleaseState.ROLLED_BACK, shop.status(key).state());
    assertEquals(ReleaseNotice.Kind.IGNORED, shop.deploy(second).notices().getFirst().kind());
  }

  @Test
  void shouldKeepWhatHasNoOtherVersionAndSaySo() {
    assertRefused("no earlier versions", new RollBackRelease(firstKey));
    Resource added = cluster.file(ModelBuilder.process("added").start("start"));
    long key = shop.deploy(List.of(second.get(0), added)).deploymentKey();

    cluster.change(new RollBackRelease(key));

    assertEquals(
        List.of("These have no other version, so they stay in use: process 'added'."),
        shop.status(key).warnings());
    assertEquals("added 1", shop.run("added"));
    assertEquals("order 1, pay 1, rules 1, ask 1", shop.run("order"));
  }

  @Test
  void shouldNotTakeAReleaseApartWithTheCommandsOfOneProcess() {
    long key = shop.stage(second);
    assertRefused("'skep release promote " + key, Releases.promote(0));

    cluster.change(rollOut(key, 500));
    assertRefused("'skep release roll-out " + key, Releases.rollOut(5_000));
    assertRefused("'skep release rollback " + key, Releases.rollBack(0));
  }

  @Test
  void shouldRefuseAnAmbiguousCommandOfOneProcess() {
    cluster.stage(second.get(0));
    cluster.change(Releases.rollOut(500));

    cluster.stage(first.get(0));
    assertRefused("version 2 may be outdated", Releases.promote(0));
    var status = ReleaseStatus.of(Releases.ID, TENANT, cluster.first().state()).getFirst();
    assertTrue(status.warnings().toString().contains("Version 2 may be outdated"));

    cluster.stage(second.get(0));
    cluster.change(Releases.rollOut(1_000));

    cluster.stage(shop.order());
    assertRefused("version 2 in a rollout, and version 3 staged", Releases.promote(0));
    assertRefused("version 2 in a rollout, and version 3 staged", Releases.rollOut(5_000));
    cluster.change(Releases.rollOut(0));
    cluster.change(Releases.promote(2));
  }

  @Test
  void shouldWarnOfTheChangesThatACommandOfOneProcessLeavesOut() {
    long key = cluster.stage(second.toArray(Resource[]::new)).deploymentKey();

    cluster.change(Releases.rollOut(500));
    assertTrue(warningsOfOrder().contains("leaves out: process 'pay'."), warningsOfOrder());

    cluster.change(Releases.promote(0));
    assertTrue(warningsOfOrder().contains("still withheld: process 'pay'."), warningsOfOrder());
    assertEquals(ReleaseState.PARTLY_RELEASED, shop.status(key).state());
    assertRefused("would mix releases", rollOut(key, 500));

    cluster.change(new PromoteRelease(key));
    assertEquals("[]", warningsOfOrder());

    cluster.change(Releases.rollBack(1));
    assertTrue(warningsOfOrder().contains("still in use: process 'pay', "), warningsOfOrder());
  }
}
