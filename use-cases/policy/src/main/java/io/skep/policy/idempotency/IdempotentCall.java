package io.skep.policy.idempotency;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.admin.idempotency.IdempotencyCommand.ReserveKey;
import io.skep.domain.engine.admin.idempotency.IdempotencyCommand.StoreResponse;
import io.skep.domain.engine.admin.idempotency.KeyedRequest;
import io.skep.domain.engine.admin.idempotency.StoredResponses;
import io.skep.port.in.CommandGateway;
import io.skep.port.out.Reply;
import java.security.SecureRandom;

/// Runs a call of several steps at most once for its idempotency key: reserves the key, runs the
/// call, and stores its response. If the gateway dies in between, the key stays reserved until it
/// expires, because the call's progress is unknown.
public final class IdempotentCall {
  private static final SecureRandom ATTEMPTS = new SecureRandom();
  private static final long CONFIGURED_TIMEOUT = 0;

  private final CommandGateway commands;
  private final KeyedRequest request;
  private final long attempt = ATTEMPTS.nextLong() | 1;

  /// Creates one attempt to run a request.
  public IdempotentCall(CommandGateway commands, KeyedRequest request) {
    this.commands = commands;
    this.request = request;
  }

  /// Reserves the key, and then calls either `run` or `instead`, on any thread.
  ///
  /// @param patienceMs how long the client waits at most
  /// @param run runs the call, which ends with [#finish] or [#release]
  /// @param instead receives the stored [Answer.CallResponse], or why the call does not run
  public void begin(long patienceMs, Runnable run, Reply.Listener instead) {
    commands.send(
        new ReserveKey(request, attempt),
        CONFIGURED_TIMEOUT,
        patienceMs,
        reply -> {
          if (reply instanceof Reply.Answered(Answer.KeyReserved _)) {
            run.run();
            return;
          }
          // The reservation may have been made although its answer was lost.
          if (reply instanceof Reply.Refused refused && !refused.reason().isCertainlyNotRun())
            release(() -> {});
          instead.onReply(reply);
        });
  }

  /// Stores the response, which retries of the request then receive.
  ///
  /// @param then runs afterwards on any thread, even if the response could not be stored
  public void finish(Answer.CallResponse response, Runnable then) {
    store(StoredResponses.encode(response), then);
  }

  /// Releases the key, so that a retry can run the call. For an attempt that has changed nothing.
  ///
  /// @param then as in [#finish]
  public void release(Runnable then) {
    store(new byte[0], then);
  }

  private void store(byte[] response, Runnable then) {
    commands.send(
        new StoreResponse(request, attempt, response), CONFIGURED_TIMEOUT, _ -> then.run());
  }
}
