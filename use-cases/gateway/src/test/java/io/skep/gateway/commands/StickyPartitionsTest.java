package io.skep.gateway.commands;

import static io.skep.gateway.commands.CommandGatewayFixture.CREATE;
import static io.skep.gateway.commands.CommandGatewayFixture.DONE;
import static io.skep.gateway.commands.RoundRobin.MAX_SURPLUS;
import static io.skep.gateway.commands.RoundRobin.RUN;
import static io.skep.gateway.commands.StickyPartitions.MAX_UNANSWERED_RUNS;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.port.in.CommandGateway;
import io.skep.port.out.FakeBrokers;
import io.skep.port.out.FakeBrokers.Sent;
import io.skep.port.out.FakeMembership;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

/// On which partitions a gateway creates instances under sustained load.
class StickyPartitionsTest {
  /// The most by which two partitions may differ, in instances.
  private static final int MAX_SPREAD = (2 * MAX_SURPLUS + 2) * RUN;

  private final CommandGatewayFixture fixture = new CommandGatewayFixture();
  private final FakeBrokers brokers = fixture.brokers;

  @Test
  void shouldKeepInstancesTogetherAndSpreadThemEvenly() {
    // given
    var gateway = fixture.gateway(FakeMembership.withLeaders(1, 8));
    var all = new ArrayList<>(create(gateway, 512 * RUN, _ -> true));

    // when
    List<Integer> later = create(gateway, 512 * RUN, _ -> true);

    // then
    assertTrue(streaks(later).size() <= 512 / MAX_SURPLUS, streaks(later).toString());
    all.addAll(later);
    assertSpread(all, 8, MAX_SPREAD);
  }

  @Test
  void shouldSpreadTheFirstBurstOverAllPartitions() {
    // given
    var gateway = fixture.gateway(FakeMembership.withLeaders(1, 64));

    // when
    List<Integer> partitions = create(gateway, 5_000, _ -> true);

    // then
    assertSpread(partitions, 64, 2 * RUN);
  }

  @Test
  void shouldGiveEachBrokerItsRunsInTurn() {
    // given
    var gateway = fixture.gateway(FakeMembership.withLeaders(3, 6));
    create(gateway, 384 * RUN, _ -> true);

    // when
    List<Integer> partitions = create(gateway, 96 * RUN, _ -> true);

    // then
    List<Integer> nodeIds = partitions.stream().map(id -> (id - 1) % 3).toList();
    assertEquals(Collections.nCopies(96, RUN), streaks(nodeIds));
    List<Integer> ofFirst = partitions.stream().filter(id -> (id - 1) % 3 == 0).toList();
    assertTrue(Collections.max(streaks(ofFirst)) >= MAX_SURPLUS * RUN);
  }

  @Test
  void shouldLeaveAPartitionThatDoesNotKeepUpAndStillGiveItItsShare() {
    // given
    var gateway = fixture.gateway(FakeMembership.withLeaders(1, 4));

    // when
    List<Integer> partitions = create(gateway, 512 * RUN, id -> id != 2);

    // then
    int tooMany = MAX_UNANSWERED_RUNS * RUN + 1;
    assertEquals(-1, Collections.indexOfSubList(partitions, Collections.nCopies(tooMany, 2)));
    assertSpread(partitions, 4, 2 * MAX_SPREAD);
  }

  @Test
  void shouldLeaveAPartitionThatHasLostItsLeader() {
    // given
    var membership = FakeMembership.withLeaders(1, 4);
    var gateway = fixture.gateway(membership);
    int current = create(gateway, 256 * RUN + 1, _ -> true).getLast();

    // when
    membership.lead(current, -1);
    List<Integer> partitions = create(gateway, 128 * RUN, _ -> true);

    // then
    assertFalse(partitions.contains(current));
    assertEquals(3, partitions.stream().distinct().count());
  }

  /// @param answers whether a partition replies
  /// @return the partitions that the instances went to
  private List<Integer> create(CommandGateway gateway, int count, IntPredicate answers) {
    brokers.sent.clear();
    for (int i = 0; i < count; i++) {
      gateway.send(CREATE, 0, _ -> {});
      Sent sent = brokers.last();
      if (answers.test(sent.partitionId())) sent.answer(DONE);
    }
    assertEquals(count, brokers.sent.size());
    return brokers.partitions();
  }

  /// The lengths of the stretches of equal values.
  private static List<Integer> streaks(List<Integer> values) {
    var lengths = new ArrayList<Integer>();
    int start = 0;
    for (int i = 1; i <= values.size(); i++) {
      if (i < values.size() && values.get(i).equals(values.get(start))) continue;
      lengths.add(i - start);
      start = i;
    }
    return lengths;
  }

  private static void assertSpread(List<Integer> partitions, int count, int maxSpread) {
    Map<Integer, Long> shares = partitions.stream().collect(groupingBy(id -> id, counting()));
    assertEquals(count, shares.size());
    long spread = Collections.max(shares.values()) - Collections.min(shares.values());
    assertTrue(spread <= maxSpread, shares.toString());
  }
}
