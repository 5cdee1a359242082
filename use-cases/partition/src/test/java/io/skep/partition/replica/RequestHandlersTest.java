package io.skep.partition.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.protocol.DocumentRequest;
import io.skep.domain.protocol.PartitionQuery.ReadBrokerReport;
import io.skep.domain.protocol.PartitionQuery.ReadBrokerTime;
import io.skep.domain.protocol.PartitionQuery.ReadJobTypes;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.PeerCall.AppendEntries;
import io.skep.domain.protocol.RecoveryCall;
import io.skep.port.out.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RequestHandlersTest {
  /// Commands go to the log. `BrokerUseCase` answers the others without a replica's handlers.
  private static final Set<Class<?>> HANDLED_ELSEWHERE =
      Set.of(
          Command.class,
          AppendEntries.class,
          DocumentRequest.class,
          RecoveryCall.class,
          ReadBrokerReport.class,
          ReadBrokerTime.class);

  private final BrokerWorld world = new BrokerWorld(1, 1);
  private final RequestHandlers handlers =
      new ReplicaAssembly(world.origin(1), world.environment(0), null).handlers;
  private final List<Reply> replies = new ArrayList<>();

  @Test
  void shouldHaveAHandlerForEveryRequestType() {
    assertEquals(
        recordsOf(PartitionRequest.class).collect(Collectors.toSet()),
        handlers.types(),
        "Register the handler of a new request in ReplicaAssembly");
  }

  @Test
  void shouldRefuseASecondHandlerForAType() {
    assertThrows(IllegalStateException.class, () -> handlers.on(ReadJobTypes.class, (_, _) -> {}));
  }

  @Test
  void shouldRejectARequestWithoutAHandler() {
    handlers.answer(new ReadBrokerTime(), replies::add);

    String message = "Expected a request that partition 1 serves, but it is a ReadBrokerTime";
    assertEquals(
        List.of(new Reply.Answered(new Rejection(Rejection.Reason.PROCESSING_ERROR, message))),
        replies);
  }

  @Test
  void shouldNotAnswerFromTheStateOfAFollower() {
    handlers.answer(new ReadJobTypes(1), replies::add);

    assertEquals(Reply.Reason.NOT_LEADER, ((Reply.Refused) replies.getFirst()).reason());
  }

  private static Stream<Class<?>> recordsOf(Class<?> type) {
    if (HANDLED_ELSEWHERE.contains(type)) return Stream.empty();
    if (!type.isSealed()) return Stream.of(type);
    return Stream.of(type.getPermittedSubclasses()).flatMap(RequestHandlersTest::recordsOf);
  }
}
