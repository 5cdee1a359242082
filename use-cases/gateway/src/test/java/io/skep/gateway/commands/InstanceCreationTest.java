package io.skep.gateway.commands;

import static io.skep.gateway.commands.CommandGatewayFixture.CREATE;
import static io.skep.gateway.commands.CommandGatewayFixture.DONE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.port.in.CommandGateway;
import io.skep.port.out.FakeBrokers;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.Reply;
import io.skep.port.out.Reply.Answered;
import io.skep.port.out.Reply.Reason;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// On which partition a gateway creates instances.
class InstanceCreationTest {
  private final CommandGatewayFixture fixture = new CommandGatewayFixture();
  private final FakeBrokers brokers = fixture.brokers;
  private final List<Reply> replies = fixture.replies;

  @Test
  void shouldCreateInstancesOnAllPartitionsInTurn() {
    // given
    var gateway = fixture.gateway(FakeMembership.withLeaders(1, 3));

    // when
    for (int i = 0; i < 6; i++) gateway.send(CREATE, 0, replies::add);

    // then
    assertEquals(List.of(1, 2, 3, 1, 2, 3), brokers.partitions());
  }

  @Test
  void shouldCreateInstancesInEvenRunsWhileTheyComeFast() {
    // given
    var gateway = fixture.gateway(FakeMembership.withLeaders(3, 3));
    create(gateway, RoundRobin.MANY, 0);

    // when
    List<Integer> partitions = create(gateway, 3 * RoundRobin.RUN, 0);

    // then
    assertEquals(
        Stream.of(3, 1, 2).flatMap(id -> Collections.nCopies(RoundRobin.RUN, id).stream()).toList(),
        partitions);
  }

  @Test
  void shouldCreateInstancesOneByOneAgainAfterARush() {
    // given
    var gateway = fixture.gateway(FakeMembership.withLeaders(1, 3));
    create(gateway, RoundRobin.MANY + 2, 0);

    // when
    fixture.time.pass(4000);

    // then
    assertEquals(List.of(1, 2, 3, 1), create(gateway, 4, 0));
  }

  @Test
  void shouldCreateInstancesOneByOneAt250ASecond() {
    // given
    var gateway = fixture.gateway(FakeMembership.withLeaders(1, 3));

    // when
    create(gateway, RoundRobin.MANY + 2, 4);

    // then
    assertEquals(List.of(1, 2, 3, 1), create(gateway, 4, 4));
  }

  /// @return the partitions that they went to
  private List<Integer> create(CommandGateway gateway, int count, long pauseMs) {
    int before = brokers.partitions().size();
    for (int i = 0; i < count; i++) {
      gateway.send(CREATE, 0, replies::add);
      brokers.last().answer(DONE);
      fixture.time.pass(pauseMs);
    }
    return brokers.partitions().subList(before, before + count);
  }

  @Test
  void shouldCreateNothingWhereNobodyLeads() {
    // given
    var membership = FakeMembership.withLeaders(1, 3);
    membership.lead(2, -1);
    var gateway = fixture.gateway(membership);

    // when
    for (int i = 0; i < 3; i++) gateway.send(CREATE, 0, replies::add);

    // then
    assertEquals(List.of(1, 3, 3), brokers.partitions());
  }

  @ParameterizedTest
  @EnumSource(names = {"NOT_LEADER", "UNREACHABLE", "RESOURCE_EXHAUSTED"})
  void shouldCreateOnTheNextPartitionIfItWasCertainlyNotRun(Reason reason) {
    // given
    var gateway = fixture.gateway(FakeMembership.withLeaders(1, 3));

    // when
    gateway.send(CREATE, 0, replies::add);
    brokers.last().refuse(reason);
    brokers.last().answer(DONE);

    // then
    assertEquals(List.of(1, 2), brokers.partitions());
    assertEquals(List.of(new Answered(DONE)), replies);
  }

  @Test
  void shouldSayTooMuchToDoWhenNoPartitionTakesTheInstance() {
    // given
    var gateway = fixture.gateway(FakeMembership.withLeaders(1, 3));

    // when
    gateway.send(CREATE, 0, replies::add);
    brokers.last().refuse(Reason.RESOURCE_EXHAUSTED);
    brokers.last().refuse(Reason.UNREACHABLE);
    brokers.last().refuse(Reason.NOT_LEADER);

    // then
    assertEquals(List.of(1, 2, 3), brokers.partitions());
    assertEquals(List.of(Reason.RESOURCE_EXHAUSTED), fixture.reasons());
  }

  @Test
  void shouldGoRoundAgainWhileTheLeadersChange() {
    // given
    var membership = FakeMembership.withLeaders(2, 2);
    var gateway = fixture.gateway(membership);

    // when
    gateway.send(CREATE, 0, replies::add);
    brokers.last().refuse(Reason.NOT_LEADER);
    brokers.last().refuse(Reason.UNREACHABLE);

    // then
    assertEquals(2, brokers.sent.size());

    // when
    membership.lead(1, 1);

    // then
    assertEquals(List.of(1, 2, 1), brokers.partitions());
    assertEquals(1, brokers.last().nodeId());
  }

  @Test
  void shouldFindTheNewLeaderOfTheOnlyPartitionAtOnce() {
    // given
    var gateway = fixture.gateway(FakeMembership.withLeaders(2, 1));

    // when
    gateway.send(CREATE, 0, replies::add);
    brokers.last().refuse(Reason.NOT_LEADER, 1);

    // then
    assertEquals(List.of(1, 1), brokers.partitions());
    assertEquals(1, brokers.last().nodeId());
  }
}
