package io.skep.domain.engine.admin.rollout;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.json;
import static io.skep.domain.engine.admin.rollout.Shop.rollOut;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.rollout.ReleaseState;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.PromoteRelease;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollBackRelease;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollOutRelease;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollOutVersion;
import io.skep.domain.engine.process.deployment.rollout.RolloutGuard;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// A root instance chooses a release once, and its calls, decisions and forms follow.
class ReleaseChoiceTest {
  private static final String OLD = "order 1, pay 1, rules 1, ask 1";
  private static final String NEW = "order 2, pay 2, rules 2, ask 2";

  private final Shop shop = new Shop(1);
  private final Releases cluster = shop.cluster;
  private final EngineFixture partition = cluster.first();
  private final List<Resource> first = shop.files();

  ReleaseChoiceTest() {
    shop.deploy(first);
  }

  private Map<String, Long> startMany(String processId, int count) {
    var keys = new ArrayList<Long>();
    for (int i = 0; i < count; i++) keys.add(shop.start(1, processId, ""));
    shop.work(1);
    return keys.stream().collect(Collectors.groupingBy(shop::usedBy, Collectors.counting()));
  }

  @Test
  void shouldReleaseAllMembersTogether() {
    long key = shop.stage(shop.files());
    assertEquals(OLD, shop.run("order"));

    cluster.change(rollOut(key, 5_000));
    assertEquals(Set.of(OLD, NEW), startMany("order", 12).keySet());
    assertEquals(
        Set.of("report 1, rules 1, pay 1", "report 1, rules 2, pay 2"),
        startMany("report", 12).keySet());

    cluster.change(new PromoteRelease(key));
    assertEquals(NEW, shop.run("order"));
    assertEquals("report 1, rules 2, pay 2", shop.run("report"));

    cluster.change(new RollBackRelease(key));
    assertEquals(OLD, shop.run("order"));
    assertEquals("report 1, rules 1, pay 1", shop.run("report"));
  }

  @Test
  void shouldRollBackAPlainDeploymentAsAWhole() {
    long key = shop.deploy(shop.files()).deploymentKey();
    long running = shop.start(1, "order", "");

    cluster.change(new RollBackRelease(key));

    assertEquals(OLD, shop.run("order"));
    assertEquals(NEW, shop.usedBy(running));
    assertEquals(
        1, partition.state().resources().latestDecision("rate", TENANT).decision().version());
  }

  @Test
  void shouldRollOutADecisionAlone() {
    long key = shop.stage(List.of(shop.rules()));

    cluster.change(rollOut(key, 2_500));

    Map<String, Long> used = startMany("order", 20);
    assertEquals(Set.of(OLD, "order 1, pay 1, rules 2, ask 1"), used.keySet());
    assertEquals(15, used.get(OLD), 1);
    assertEquals(20 - used.get(OLD), shop.status(key).figures().instances());
    assertEquals(
        1, partition.state().resources().latestDecision("rate", TENANT).decision().version());
  }

  @Test
  void shouldKeepAChoiceWhenTheShareChangesOrTheLeaderRestarts() {
    long key = shop.stage(shop.files());
    cluster.change(rollOut(key, 0));
    long declined = shop.start(1, "report", "");
    long old = shop.start(1, "order", "");
    cluster.change(rollOut(key, Rollout.ALL));
    long chosen = shop.start(1, "report", "");

    partition.restart();
    shop.work(1);

    assertEquals("report 1, rules 1, pay 1", shop.usedBy(declined));
    assertEquals(OLD, shop.usedBy(old));
    assertEquals("report 1, rules 2, pay 2", shop.usedBy(chosen));
  }

  @Test
  void shouldKeepAChoiceAfterARollback() {
    long key = shop.stage(shop.files());
    cluster.change(rollOut(key, Rollout.ALL));
    long report = shop.start(1, "report", "");
    long order = shop.start(1, "order", "");

    cluster.change(new RollBackRelease(key));
    shop.work(1);

    assertEquals("report 1, rules 2, pay 2", shop.usedBy(report));
    assertEquals(NEW, shop.usedBy(order));
  }

  @Test
  void shouldNotJoinALaterRolloutFromARolledBackRelease() {
    long key = shop.stage(shop.files());
    cluster.change(rollOut(key, Rollout.ALL));
    long report = shop.start(1, "report", "");
    long order = shop.start(1, "order", "");
    cluster.change(new RollBackRelease(key));

    cluster.change(rollOut(shop.stage(List.of(shop.pay(), shop.form())), Rollout.ALL));
    shop.work(1);

    assertEquals("report 1, rules 2, pay 2", shop.usedBy(report));
    assertEquals(NEW, shop.usedBy(order));
  }

  @Test
  void shouldGiveABusinessIdTheSameAnswerInEveryProcess() {
    cluster.change(rollOut(shop.stage(shop.files()), 5_000));

    var answers = new HashSet<Boolean>();
    for (int i = 0; i < 12; i++) {
      boolean isNew = shop.usedBy(shop.start(1, "order", "id" + i)).contains("rules 2");
      assertEquals(isNew, shop.usedBy(shop.start(1, "report", "id" + i)).contains("rules 2"));
      answers.add(isNew);
    }

    assertEquals(2, answers.size());
  }

  @Test
  void shouldReadTheConditionFromTheVariablesOfTheRootInstance() {
    long key = shop.stage(List.of(shop.rules()));
    cluster.change(new RollOutRelease(key, Rollout.ALL, "variable vip", false, null, false));

    long vip = partition.create("order", "{\"x\":1,\"vip\":true}");
    long other = partition.create("order", "{\"x\":1}");

    assertEquals("order 1, pay 1, rules 2", shop.usedBy(vip));
    assertEquals("order 1, pay 1, rules 1", shop.usedBy(other));
  }

  @Test
  void shouldTreatAStartByVersionAsAChoice() {
    shop.stage(shop.files());

    var start = new CreateProcessInstance("order", 2, -1, json("{\"x\":1}"), null, TENANT);
    long key = ((Answer.InstanceCreated) cluster.send(start)).processInstanceKey();
    shop.work(1);

    assertEquals(NEW, shop.usedBy(key));
  }

  @Test
  void shouldPreferALaterHotfix() {
    cluster.change(rollOut(shop.stage(shop.files()), Rollout.ALL));
    long key = shop.start(1, "order", "");

    shop.deploy(List.of(shop.rules()));
    shop.work(1);

    assertEquals("order 2, pay 2, rules 2, rules 3, ask 2", shop.usedBy(key));
  }

  @Test
  void shouldFollowTheTargetOfAMigration() {
    long key = shop.stage(shop.files());
    cluster.change(rollOut(key, Rollout.ALL));
    long instance = shop.start(1, "order", "");
    cluster.change(new RollBackRelease(key));

    long target = partition.state().processes().latest("order", TENANT).key();
    cluster.change(
        new MigrateProcessInstance(instance, target, List.of(new Mapping("hold", "hold"))));
    shop.work(1);

    assertEquals("order 2, pay 2, rules 2, rules 1, ask 1", shop.usedBy(instance));
  }

  @Test
  void shouldStopAllMembersAndLetAnIncidentLeaveTheRelease() {
    // given: the decision fails without `x`
    long key = shop.stage(shop.files());
    cluster.change(new RollOutRelease(key, Rollout.ALL, "", true, new RolloutGuard(0, 1), false));

    // when
    long instance = partition.create("report");

    // then
    assertEquals(ReleaseState.STOPPED_BY_GUARD, shop.status(key).state());
    assertEquals(OLD, shop.run("order"));

    // when
    partition.setVariables(instance, "{\"x\":1}");
    partition.resolve(partition.incident().key());
    shop.work(1);

    // then
    assertEquals("report 1, rules 2, rules 1, pay 1", shop.usedBy(instance));
  }

  @Test
  void shouldKeepTheBusinessIdsAndCountsOfTheRolloutOfAProcess() {
    // given: as release 0.5 stores it
    partition.follow(17);
    long key = cluster.stage(shop.files().toArray(Resource[]::new)).deploymentKey();
    cluster.change(new RollOutVersion(TENANT, "order", 0, 0, 5_000, "", true, null, true));
    List<Boolean> sides = sides();
    long count = sides.stream().filter(each -> each).count();
    assertTrue(count > 0 && count < sides.size());

    // when
    partition.follow(Engine.LOGIC_VERSION);

    // then
    assertEquals(sides, sides());
    assertEquals(ReleaseState.ROLLING_OUT, shop.status(key).state());

    // when
    cluster.change(rollOut(key, RollOutVersion.KEEP_SHARE));

    // then
    assertEquals(sides, sides());
    assertEquals(3 * count, shop.status(key).members().getFirst().figures().instances());
  }

  private List<Boolean> sides() {
    return IntStream.range(0, 10)
        .mapToObj(i -> shop.usedBy(shop.start(1, "order", "id" + i)).startsWith("order 2"))
        .toList();
  }
}
