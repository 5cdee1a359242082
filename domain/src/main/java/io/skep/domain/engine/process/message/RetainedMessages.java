package io.skep.domain.engine.process.message;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.message.MessageEvent.MessageExpired;
import io.skep.domain.engine.process.message.MessageEvent.MessageRetained;
import io.skep.domain.engine.process.queue.Lags;
import io.skep.domain.problem.ProblemCode;
import org.jspecify.annotations.NullMarked;

/// Keeps messages beyond their time to live while a delayed instance may still come to wait for
/// them. Only a subscription that would have been open in time gets such a message.
@NullMarked
final class RetainedMessages {
  /// A retained message is reviewed after half of its age, within these bounds.
  private static final long MIN_REVIEW_MS = 1_000;

  private static final long MAX_REVIEW_MS = 600_000;

  private RetainedMessages() {}

  /// Deletes a message whose time to live has passed, or retains it.
  static void expire(long key, MessageContent content, Turn turn) {
    if (!Lags.of(turn.state()).awaitMessage(content.tenantId(), content.name())) {
      turn.append(new MessageExpired(key, content));
      return;
    }
    long ageMs = turn.nowMs() - content.deadlineMs();
    turn.append(
        new MessageRetained(key, turn.after(Math.clamp(ageMs / 2, MIN_REVIEW_MS, MAX_REVIEW_MS))));
  }

  /// Refuses a correlation that has found no receiver, if a delayed instance could be one. The
  /// gateway repeats it, unless the delay may last.
  ///
  /// @return whether the command has been answered
  static boolean refusesCorrelation(MessageContent content, Turn turn) {
    Lags lags = Lags.of(turn.state());
    if (lags.awaitMessageForLong(content.tenantId(), content.name()))
      turn.reject(
          new Rejection(
              Rejection.Reason.INVALID_STATE,
              "Expected to correlate message '%s' with correlation key '%s', but its receiver may be an instance that a pause or a hold has stopped: try again afterward, or publish the message"
                  .formatted(content.name(), content.correlationKey()),
              ProblemCode.PROCESS_PAUSED));
    else if (lags.awaitMessage(content.tenantId(), content.name()))
      turn.answer(new Answer.Redirected(turn.state().partitionId()));
    else return false;
    return true;
  }
}
