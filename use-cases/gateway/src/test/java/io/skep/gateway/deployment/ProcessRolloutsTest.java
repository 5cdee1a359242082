package io.skep.gateway.deployment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.PromoteVersion;
import io.skep.domain.problem.ProblemCode;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Reply;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class ProcessRolloutsTest {
  private static final String TENANT = "<default>";
  private static final Command PROMOTION = new PromoteVersion(TENANT, "order", 0, 0);

  private static Reply failureOf(CompletionStage<?> call) {
    return ReadingException.replyOf(
        assertThrows(CompletionException.class, () -> call.toCompletableFuture().join()));
  }

  @Test
  void shouldSendNothingWhileABrokerRunsRelease04() {
    // given
    var rollouts =
        new ProcessRolloutsUseCase(
            new CommandGateway() {
              @Override
              public void send(PartitionRequest request, long a, long b, Reply.Listener listener) {
                throw new AssertionError(request);
              }

              @Override
              public boolean supports(Feature feature) {
                return feature.isIn(16);
              }
            });

    // when
    List<CompletionStage<?>> calls =
        List.of(
            rollouts.list(TenantScope.OFF, null),
            rollouts.status(TenantScope.OFF, TENANT, "order"),
            rollouts.change(PROMOTION));

    // then
    for (var call : calls) {
      var reply = assertInstanceOf(Reply.Answered.class, failureOf(call));
      var rejection = assertInstanceOf(Rejection.class, reply.answer());
      assertEquals(ProblemCode.UPGRADE_PENDING, rejection.code());
    }
  }

  @Test
  void shouldNotInviteARetryIfOnlyTheStatusIsMissing() {
    // given
    var rollouts =
        new ProcessRolloutsUseCase(
            (request, _, _, listener) ->
                listener.onReply(
                    request instanceof Command
                        ? new Reply.Answered(new Answer.Done(-1))
                        : new Reply.Refused(Reply.Reason.NOT_LEADER, "no leader", -1)));

    // when
    var refused = assertInstanceOf(Reply.Refused.class, failureOf(rollouts.change(PROMOTION)));

    // then
    assertEquals(Reply.Reason.TIMEOUT, refused.reason());
    assertTrue(refused.message().startsWith("The change was made"), refused::message);
  }
}
