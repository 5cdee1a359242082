package io.skep.gateway.deployment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.PromoteVersion;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Reply;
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
