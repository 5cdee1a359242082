package io.skep.domain.engine.process.deployment;

import static io.skep.domain.engine.ModelRules.RELEASE_0_4;
import static io.skep.domain.engine.ModelRules.RELEASE_0_5;
import static io.skep.domain.engine.ModelRules.RELEASE_0_6;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.domain.engine.Engine;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.process.deployment.DeploymentCommand.RaiseUpgradeOrigin;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// All partitions agree on the rules of the versions that an earlier release has deployed.
class UpgradeOriginTest {
  private final Partitions cluster = new Partitions(3);

  @Test
  void shouldHaveNoOriginInANewCluster() {
    long key = cluster.deploy(order());

    assertNull(UpgradeOrigin.of(cluster.get(1).state()).rules());
    assertRules(RELEASE_0_6, key);
  }

  @ParameterizedTest
  @CsvSource({"8, RELEASE_0_4", "16, RELEASE_0_4", "17, RELEASE_0_5"})
  void shouldKeepTheRulesThatRanLast(int logicVersion, ModelRules rules) {
    // given
    follow(logicVersion);
    long before = cluster.deploy(order());

    // when
    follow(Engine.LOGIC_VERSION);
    long after = cluster.deploy(order());
    for (EngineFixture partition : partitions()) partition.restart();

    // then
    assertRules(rules, before);
    assertRules(RELEASE_0_6, after);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void shouldTakeTheHighestRulesIfOtherPartitionsWereIdle(int busy) {
    // given
    follow(16);
    long key = cluster.deploy(order());
    cluster.get(busy).follow(17);
    cluster.get(busy).create("order");

    // when
    follow(Engine.LOGIC_VERSION);
    cluster.get(2).create("order");
    cluster.settle();

    // then
    assertRules(RELEASE_0_5, key);
  }

  @Test
  void shouldNotLowerTheOrigin() {
    // given
    follow(17);
    long key = cluster.deploy(order());
    follow(Engine.LOGIC_VERSION);

    // when
    cluster.get(1).process(new RaiseUpgradeOrigin(RELEASE_0_4));
    cluster.settle();

    // then
    assertRules(RELEASE_0_5, key);
  }

  @Test
  void shouldGiveAnAddedPartitionTheRulesOfAllVersions() {
    // given
    follow(16);
    long before = cluster.deploy(order());
    follow(Engine.LOGIC_VERSION);
    long after = cluster.deploy(order());

    // when
    cluster.activate();

    // then
    assertRules(RELEASE_0_4, before);
    assertRules(RELEASE_0_6, after);
  }

  private List<EngineFixture> partitions() {
    return IntStream.rangeClosed(1, cluster.count()).mapToObj(cluster::get).toList();
  }

  private void follow(int logicVersion) {
    for (EngineFixture partition : partitions()) partition.follow(logicVersion);
  }

  private void assertRules(ModelRules expected, long key) {
    assertEquals(
        Collections.nCopies(cluster.count(), expected),
        partitions().stream()
            .map(EngineFixture::state)
            .map(state -> UpgradeOrigin.of(state).rulesOf(state.processes().deployed(key).rules()))
            .toList());
  }

  private static ModelBuilder order() {
    return ModelBuilder.process("order").start("start").task("pack").end("end");
  }
}
