package io.skep.gateway.query;

import static io.skep.domain.engine.ModelRules.RELEASE_0_4;
import static io.skep.domain.engine.ModelRules.RELEASE_0_5;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.domain.engine.ModelRules;
import io.skep.domain.protocol.PartitionQuery.ReadUpgradeOrigin;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.QueryResult.UpgradeOriginRead;
import io.skep.gateway.commands.TopologyWatch;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.GatewaySettings;
import io.skep.port.in.query.ClusterOrigin;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.Reply;
import io.skep.port.out.SimulatedTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class ClusterOriginTest {
  private final SimulatedTime time = new SimulatedTime();
  private final FakeMembership membership = FakeMembership.withLeaders(3, 3);
  private final Queue<Reply> replies = new ArrayDeque<>();
  private final List<PartitionRequest> sent = new ArrayList<>();
  private final CommandGateway commands =
      (request, _, _, listener) -> {
        sent.add(request);
        listener.onReply(replies.remove());
      };
  private final ClusterOrigin origin =
      new ClusterOriginUseCase(
          commands,
          new PartitionQueries(
              commands,
              membership,
              new TopologyWatch(membership, time),
              time,
              GatewaySettings.defaults()),
          time);

  @Test
  void shouldKeepAnAnswerAndSeeALaterRaise() {
    replies.addAll(List.of(answer(RELEASE_0_4), answer(RELEASE_0_5)));

    assertEquals(List.of(RELEASE_0_4, RELEASE_0_4), List.of(read(), read()));
    time.pass(ClusterOriginUseCase.KEPT_MS);

    assertEquals(RELEASE_0_5, read());
    assertEquals(List.of(new ReadUpgradeOrigin(1), new ReadUpgradeOrigin(1)), sent);
  }

  @Test
  void shouldAskAnotherPartitionWhileTheFirstHasNoLeader() {
    membership.lead(1, -1);
    time.pass(DefinitionSource.ELECTION_MS);
    replies.add(answer(RELEASE_0_4));

    assertEquals(RELEASE_0_4, read());
    assertEquals(List.of(new ReadUpgradeOrigin(2)), sent);
  }

  @Test
  void shouldAskAgainIfTheRequestWasInterrupted() {
    replies.addAll(List.of(refusal(Reply.Reason.INTERRUPTED), answer(RELEASE_0_4)));

    assertEquals(RELEASE_0_4, read());
  }

  @Test
  void shouldFailOnlyIfNoEarlierAnswerIsKnown() {
    Reply timeout = refusal(Reply.Reason.TIMEOUT);
    replies.addAll(List.of(timeout, answer(RELEASE_0_4), timeout));

    var failure = assertThrows(CompletionException.class, this::read);
    assertInstanceOf(ReadingException.class, failure.getCause());
    assertEquals(RELEASE_0_4, read());
    time.pass(ClusterOriginUseCase.KEPT_MS);

    assertEquals(RELEASE_0_4, read());
    assertEquals(3, sent.size());
  }

  private ModelRules read() {
    return origin.read().toCompletableFuture().join().rulesOf(null);
  }

  private static Reply answer(ModelRules rules) {
    return new Reply.Answered(new UpgradeOriginRead(rules));
  }

  private static Reply refusal(Reply.Reason reason) {
    return new Reply.Refused(reason, "refused", -1);
  }
}
