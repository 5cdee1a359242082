package io.skep.domain.engine.admin.rollout;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.admin.rollout.Shop.rollOut;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.State;
import io.skep.domain.engine.admin.audit.AuditEvent;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeleteResource;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.rollout.ReleaseNotice;
import io.skep.domain.engine.process.deployment.rollout.ReleaseNotice.Kind;
import io.skep.domain.engine.process.deployment.rollout.ReleaseState;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.PromoteRelease;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollBackRelease;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.SetStagingPolicy;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/// An application that deploys its files at startup overrules no release.
class ReleaseProtectionTest {
  private static final String OLD = "order 1, pay 1, rules 1, ask 1";
  private static final String NEW = "order 2, pay 2, rules 2, ask 2";

  private final Shop shop = new Shop(1);
  private final Releases cluster = shop.cluster;
  private final List<Resource> first = shop.files();
  private final List<Resource> second = shop.files();

  ReleaseProtectionTest() {
    shop.deploy(first);
  }

  private static List<Resource> with(List<Resource> files, int index, Resource other) {
    var all = new ArrayList<>(files);
    all.set(index, other);
    return all;
  }

  /// Deploys files, and checks that no version is created and the setting stays.
  private Answer.ResourcesDeployed restart(List<Resource> files) {
    State state = cluster.first().state();
    List<Object> before = List.of(Rollouts.of(state), state.processes().size());
    Answer.ResourcesDeployed answer = shop.deploy(files);
    assertEquals(before, List.of(Rollouts.of(state), state.processes().size()));
    return answer;
  }

  private static void assertNotice(Kind kind, String text, Answer.ResourcesDeployed answer) {
    assertEquals(List.of(kind), answer.notices().stream().map(ReleaseNotice::kind).toList());
    String message = answer.notices().getFirst().message();
    assertTrue(message.contains(text), message);
  }

  @Test
  void shouldIgnoreTheFilesOfAReleaseAtEveryStage() {
    long key = shop.stage(second);
    assertNotice(
        Kind.IGNORED,
        "is staged. To make its files the default, run 'skep release promote " + key,
        restart(second));

    cluster.change(rollOut(key, 500));
    assertEquals(2, restart(second).processes().getFirst().version());
    assertEquals(List.of(), restart(first).notices());

    cluster.change(new PromoteRelease(key));
    assertEquals(List.of(), restart(second).notices());
    assertNotice(Kind.IGNORED, "'skep release rollback " + key, restart(first));
    assertEquals(1, restart(first).processes().getFirst().version());
    assertEquals(NEW, shop.run("order"));

    cluster.change(new RollBackRelease(key));
    assertNotice(Kind.IGNORED, "was rolled back", restart(second));
    assertEquals(OLD, shop.run("order"));
  }

  @Test
  void shouldProtectAPromotionAgainAfterTheNextOneIsRolledBack() {
    long key = shop.stage(second);
    cluster.change(new PromoteRelease(key));
    long next = shop.stage(shop.files());
    cluster.change(new PromoteRelease(next));

    cluster.change(new RollBackRelease(next));

    assertNotice(Kind.IGNORED, "release %d has replaced".formatted(key), restart(first));
  }

  @Test
  void shouldIgnoreReplacedFilesThatComeWithAnEvenOlderOne() {
    cluster.change(new PromoteRelease(shop.stage(second)));
    cluster.change(new PromoteRelease(shop.stage(List.of(shop.rules()))));

    assertNotice(Kind.IGNORED, "'skep release stage'", restart(first));
    assertEquals(List.of(), shop.deploy(with(first, 2, shop.rules())).notices());
  }

  @Test
  void shouldRecognizeOneStagedFileAmongTheDefaultsUnderAnyName() {
    cluster.change(rollOut(shop.stage(List.of(second.get(2))), 500));
    Function<List<Resource>, List<Resource>> renamed =
        files ->
            files.stream().map(each -> new Resource("app/" + each.name(), each.content())).toList();

    assertNotice(
        Kind.IGNORED, "is being rolled out", restart(renamed.apply(with(first, 2, second.get(2)))));
    assertEquals(List.of(), restart(renamed.apply(first)).notices());
  }

  @Test
  void shouldStageAProtectedFileThatComesWithANewOne() {
    long key = shop.stage(second);
    cluster.change(new RollBackRelease(key));

    Answer.ResourcesDeployed answer = shop.deploy(with(second, 3, shop.form()));

    assertNotice(Kind.STAGED_INSTEAD, "'order.bpmn' belongs to release " + key, answer);
    assertEquals(ReleaseState.STAGED, shop.status(answer.deploymentKey()).state());
    assertEquals(OLD, shop.run("order"));
  }

  @Test
  void shouldKeepTheStopOfAProcessRolloutUntilItIsConfirmed() {
    cluster.stage(second.toArray(Resource[]::new));
    cluster.change(Releases.guarded(Rollout.ALL, 0, 1));
    cluster.first().create("order");

    assertNotice(Kind.IGNORED, "the guard has stopped", restart(second));
    assertNotNull(cluster.release().rollout().stop());
  }

  @Test
  void shouldStagePlainDeploymentsWhileAProcessHasAPolicy() {
    cluster.change(new SetStagingPolicy(TENANT, "pay", true));
    assertEquals(List.of(), restart(first).notices());

    Answer.ResourcesDeployed answer = shop.deploy(second);
    assertNotice(Kind.STAGED_INSTEAD, "process 'pay' has a staging policy", answer);
    assertNotice(Kind.IGNORED, "release " + answer.deploymentKey(), restart(second));
    assertEquals(OLD, shop.run("order"));

    cluster.change(new SetStagingPolicy(TENANT, "pay", false));
    shop.deploy(shop.files());
    assertEquals("order 3, pay 3, rules 3, ask 3", shop.run("order"));
  }

  @Test
  void shouldAuditWhatItHasIgnoredAlsoForAnApplication() {
    shop.stage(second);

    var events = cluster.first().process(new DeployResources(second, TENANT)).events();

    List<AuditEvent> entries =
        events.stream().filter(AuditEvent.class::isInstance).map(AuditEvent.class::cast).toList();
    assertEquals(1, entries.size());
    assertTrue(entries.getFirst().toString().contains("has changed nothing"));
  }

  @Test
  void shouldWarnWhenNewContentEndsARollout() {
    long key = shop.stage(second);
    cluster.change(rollOut(key, Rollout.ALL));

    assertNotice(Kind.ROLLOUT_ENDED, "release " + key, shop.deploy(List.of(shop.form())));

    assertEquals(ReleaseState.SUPERSEDED, shop.status(key).state());
    assertEquals("order 1, pay 1, rules 1, ask 3", shop.run("order"));
    assertNotice(Kind.IGNORED, "'skep release stage'", restart(second));
  }

  @Test
  void shouldStillRollBackAndReleaseByDeployingWithoutReleases() {
    shop.deploy(second);
    shop.deploy(first);
    assertEquals("order 3, pay 3, rules 3, ask 3", shop.run("order"));

    cluster.stage(second.toArray(Resource[]::new));
    cluster.change(Releases.rollOut(500));
    assertNotice(Kind.ROLLOUT_ENDED, "version 4 of process 'order'", shop.deploy(second));
    assertEquals("order 5, pay 5, rules 5, ask 5", shop.run("order"));
  }

  @Test
  void shouldKeepARolloutWhenTheFilesEqualTheDefaultsOfSeveralDeployments() {
    // given: only the changed process is promoted, and the other one's staged version is deleted
    List<Resource> promoted = with(first, 0, second.getFirst());
    var staged = cluster.stage(promoted.toArray(Resource[]::new));
    cluster.change(Releases.promote(0));
    cluster.stage(shop.order());
    cluster.change(Releases.rollOut(500));
    assertEquals(List.of(), restart(promoted).notices());

    // when
    cluster.change(new DeleteResource(staged.processes().get(1).key()));

    // then
    assertEquals(List.of(), restart(promoted).notices());
  }

  @Test
  void shouldKeepHidingTheFilesOfADeletedVersionThatWasRolledBack() {
    long faulty = shop.deploy(second).processes().getFirst().key();
    cluster.change(Releases.rollBack(1));

    cluster.change(new DeleteResource(faulty));

    assertTrue(shop.run("order").endsWith("rules 1, ask 1"), shop.run("order"));
  }
}
