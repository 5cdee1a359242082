package io.skep.gateway.commands;

import static io.skep.gateway.commands.CommandGatewayFixture.CREATE;
import static io.skep.gateway.commands.CommandGatewayFixture.DONE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.envelope.IdempotentCommand;
import io.skep.domain.engine.admin.idempotency.KeyedRequest;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.port.in.CommandGateway;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.Reply;
import java.util.List;
import org.junit.jupiter.api.Test;

class IdempotentDeliveryTest {
  private static final KeyedRequest KEY = new KeyedRequest(1, 2, 3, 0, false);
  private static final int HOME = KEY.home(3);
  private static final int OTHER = HOME % 3 + 1;

  private final CommandGatewayFixture fixture = new CommandGatewayFixture();
  private final FakeMembership membership = FakeMembership.withLeaders(3, 3);
  private final CommandGateway gateway = fixture.gateway(membership);

  private void send(Command command) {
    gateway.send(new IdempotentCommand(command, KEY), 0, fixture.replies::add);
  }

  @Test
  void shouldSendOneRequestIfTheCommandCanRunAtTheHome() {
    send(CREATE);
    send(CREATE);
    send(new CancelProcessInstance(Routing.key(HOME, 7)));
    fixture.brokers.last().answer(DONE);

    assertEquals(List.of(HOME, HOME, HOME), fixture.brokers.partitions());
    assertEquals(List.of(new Reply.Answered(DONE)), fixture.replies);
  }

  @Test
  void shouldReserveTheKeyAtItsHomeBeforeItGoesToAnotherPartition() {
    send(new CancelProcessInstance(Routing.key(OTHER, 7)));
    fixture.brokers.last().answer(new Answer.KeyReserved());
    fixture.brokers.last().answer(DONE);

    assertEquals(List.of(HOME, OTHER), fixture.brokers.partitions());
    assertEquals(List.of(new Reply.Answered(DONE)), fixture.replies);
  }

  @Test
  void shouldAnswerWithTheResponseThatTheHomeHasOfARemovedPartition() {
    send(new CancelProcessInstance(Routing.key(4, 7)));
    fixture.brokers.last().answer(DONE);

    assertEquals(List.of(new Reply.Answered(DONE)), fixture.replies);
  }
}
