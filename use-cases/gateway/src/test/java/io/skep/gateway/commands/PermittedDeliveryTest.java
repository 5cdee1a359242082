package io.skep.gateway.commands;

import static io.skep.gateway.commands.CommandGatewayFixture.CANCEL;
import static io.skep.gateway.commands.CommandGatewayFixture.DONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.access.Grants;
import io.skep.domain.access.Permit;
import io.skep.domain.engine.Answer.ResourcesNeeded;
import io.skep.domain.engine.Answer.SignalTakers;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.envelope.AttributedCommand;
import io.skep.domain.engine.admin.envelope.PermittedCommand;
import io.skep.domain.engine.admin.envelope.RestrictedCommand;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.kernel.permission.Need;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.kernel.permission.Permissions;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.engine.process.signal.SignalCommand.ListSignalTakers;
import io.skep.domain.json.JsonObject;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.TenantScope;
import io.skep.port.out.FakeBrokers;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.Reply.Answered;
import java.util.List;
import org.junit.jupiter.api.Test;

class PermittedDeliveryTest {
  private static final Command SIGNAL = new BroadcastSignal("go", JsonObject.empty(), "<default>");

  private final CommandGatewayFixture fixture = new CommandGatewayFixture();
  private final FakeBrokers brokers = fixture.brokers;
  private final CommandGateway gateway = fixture.gateway(FakeMembership.withLeaders(3, 3));

  /// On the processes `p0`, `p1` and so on.
  private void send(Command command, Permit permit, int processes) {
    var grants = new Grants.Builder();
    for (int i = 0; i < processes; i++) grants.on(permit, "p" + i);
    TenantScope scope =
        new TenantScope(true, List.of("<default>")).granting(grants.build("ada", List.of()));
    gateway.send(AttributedCommand.of(scope.restrict(command), "ada"), 0, fixture.replies::add);
  }

  private Permissions sent() {
    return PermittedCommand.in((Command) brokers.last().command()).permissions();
  }

  private List<String> sentIds() {
    return sent().allowances().stream().flatMap(each -> each.resourceIds().stream()).toList();
  }

  private static SignalTakers waiting(long afterKey, String... ids) {
    return new SignalTakers(List.of(ids), List.of(), afterKey);
  }

  @Test
  void shouldSendFewIdsAtOnce() {
    send(CANCEL, CommandPermits.CANCEL_INSTANCE, Permissions.MOST_IDS);
    assertEquals(Permissions.MOST_IDS, sentIds().size());
    assertFalse(sent().isPartial());
  }

  @Test
  void shouldSendOfThousandsOfIdsOnlyThoseThatCommandsAreAbout() {
    // when
    send(CANCEL, CommandPermits.CANCEL_INSTANCE, 5_000);
    assertEquals(List.of(), sentIds());
    brokers.last().answer(new ResourcesNeeded(List.of("p7")));

    // then
    assertEquals(List.of("p7"), sentIds());
    var named = assertInstanceOf(AttributedCommand.class, brokers.last().command());
    assertInstanceOf(RestrictedCommand.class, named.command());
    brokers.last().answer(DONE);
    assertEquals(List.of(new Answered(DONE)), fixture.replies);

    // when
    send(CANCEL, CommandPermits.CANCEL_INSTANCE, 5_000);

    // then
    assertEquals(List.of("p7"), sentIds());
  }

  @Test
  void shouldLeaveTheRefusalToTheEngine() {
    // when
    send(CANCEL, CommandPermits.CANCEL_INSTANCE, 5_000);
    brokers.last().answer(new ResourcesNeeded(List.of("theirs")));

    // then
    assertEquals(List.of(), sentIds());
    assertFalse(sent().isPartial());
  }

  @Test
  void shouldSendAllIdsIfTheTargetChangesMeanwhile() {
    // when
    send(CANCEL, CommandPermits.CANCEL_INSTANCE, 50);
    brokers.last().answer(new ResourcesNeeded(List.of("p1")));
    brokers.last().answer(new ResourcesNeeded(List.of("p2")));

    // then
    assertEquals(50, sentIds().size());
    assertFalse(sent().isPartial());
  }

  @Test
  void shouldBroadcastASignalOnceAllPartitionsHaveListedTheirListeners() {
    // when
    send(SIGNAL, CommandPermits.UPDATE_INSTANCE, 5_000);
    brokers.last().answer(waiting(9, "p1"));
    assertEquals(new ListSignalTakers(1, "go", "<default>", 9), brokers.last().command());
    brokers.last().answer(waiting(0));
    brokers.last().answer(waiting(0));
    brokers.last().answer(waiting(0, "p2"));

    // then
    assertEquals(List.of(1, 1, 2, 3), brokers.partitions().subList(0, 4));
    assertEquals(OnlyProcesses.of(List.of("p1", "p2")), sent().updated());
  }

  @Test
  void shouldRefuseTheWholeBroadcastIfOneSubscriberIsNotPermitted() {
    // when
    send(SIGNAL, CommandPermits.UPDATE_INSTANCE, 2);
    brokers.last().answer(waiting(0, "p1"));
    brokers.last().answer(waiting(0));
    brokers.last().answer(waiting(0, "p0", "theirs"));

    // then
    assertEquals(3, brokers.sent.size());
    assertEquals(
        List.of(new Answered(new Need(CommandPermits.UPDATE_INSTANCE, "theirs").refusal())),
        fixture.replies);
  }
}
