package io.skep.domain.engine.admin.rollout;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.createCommand;
import static io.skep.domain.engine.admin.rollout.Releases.ID;
import static io.skep.domain.engine.admin.rollout.Releases.rollBack;
import static io.skep.domain.engine.admin.rollout.Releases.rollOut;
import static io.skep.domain.engine.admin.rollout.Releases.withBusinessId;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollOutVersion;
import io.skep.domain.engine.process.deployment.rollout.RolloutCounts;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharesTest {
  private static final int STARTS = 20_000;

  private PlainEngines engines;
  private int partitionCount;

  private void stageSecond(int partitions) {
    partitionCount = partitions;
    engines = new PlainEngines(partitions);
    engines.deploy(false, ID);
    engines.deploy(true, ID);
  }

  private void change(Command command) {
    assertFalse(engines.run(1, command) instanceof Rejection);
    engines.deliver();
  }

  /// The numbers of the commands that started the candidate.
  ///
  /// @param offset changes which partition gets each command
  private Set<Integer> chosen(int count, int offset, IntFunction<Command> command) {
    var chosen = new HashSet<Integer>();
    for (int i = 0; i < count; i++) {
      Answer answer = engines.run(1 + (i + offset) % partitionCount, command.apply(i));
      if (assertInstanceOf(Answer.InstanceCreated.class, answer).version() > 1) chosen.add(i);
    }
    engines.deliver();
    return chosen;
  }

  private static Command numbered(int number) {
    return withBusinessId("order-" + number);
  }

  @ParameterizedTest
  @CsvSource({
    "1, 500, false", "3, 500, false", "1, 500, true", "3, 500, true",
    "1, 5000, false", "3, 5000, false", "1, 5000, true", "3, 5000, true",
  })
  void shouldMeetTheShareWithinAPercentagePoint(int partitions, int share, boolean hasIds) {
    // given
    stageSecond(partitions);
    change(rollOut(share));
    Command plain = createCommand(ID, "{}");

    // when
    int count = chosen(STARTS, 0, i -> hasIds ? numbered(i) : plain).size();

    // then
    assertEquals(share / 100.0, 100.0 * count / STARTS, 1.0);
    Rollout rollout = Rollouts.of(engines.state(1)).process(ID, TENANT).running();
    long reported = RolloutCounts.of(engines.state(1)).total(rollout.id()).instances();
    assertTrue(reported <= count && reported >= 0.98 * count, reported + " of " + count);
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "10000, 1000"})
  void shouldBeExactAtBothEnds(int share, int expected) {
    stageSecond(1);
    change(rollOut(share));

    assertEquals(expected, chosen(1_000, 0, SharesTest::numbered).size());
    assertEquals(expected, chosen(1_000, 0, _ -> createCommand(ID, "{}")).size());
  }

  @Test
  void shouldGiveABusinessIdTheSameVersionAndMoveNoneBackAsTheShareRises() {
    // given
    stageSecond(3);
    Set<Integer> before = Set.of();

    for (int share : List.of(100, 500, 2_500, 9_000)) {
      // when
      change(rollOut(share));
      Set<Integer> now = chosen(1_000, 0, SharesTest::numbered);

      // then
      assertEquals(now, chosen(1_000, 1, SharesTest::numbered));
      assertTrue(now.containsAll(before) && now.size() > before.size());
      before = now;
    }
  }

  @Test
  void shouldChooseOtherBusinessIdsForTheNextVersion() {
    // given
    stageSecond(1);
    change(rollOut(1_000));
    Set<Integer> before = chosen(1_000, 0, SharesTest::numbered);

    // when
    change(rollBack(0));
    engines.deploy(true, ID);
    change(rollOut(1_000));

    // then
    Set<Integer> both = chosen(1_000, 0, SharesTest::numbered);
    both.retainAll(before);
    assertTrue(both.size() < before.size() / 3, both::toString);
  }

  @Test
  void shouldApplyTheShareToTheInstancesThatMeetTheCondition() {
    // given
    stageSecond(3);
    change(new RollOutVersion(TENANT, ID, 0, 0, 2_000, "variable vip", false, null, false));

    // when
    Set<Integer> chosen =
        chosen(4_000, 0, i -> createCommand(ID, "{\"vip\":%s}".formatted(i % 2 == 0)));

    // then
    assertTrue(chosen.stream().allMatch(i -> i % 2 == 0));
    assertEquals(20, 100.0 * chosen.size() / 2_000, 1.0);
  }
}
