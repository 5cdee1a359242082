package io.skep.gateway.commands;

import io.skep.domain.cluster.Destination;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.envelope.Envelopes;
import io.skep.domain.engine.admin.idempotency.IdempotencyCommand;
import io.skep.domain.engine.admin.idempotency.IdempotencyCommand.ReserveKey;
import io.skep.domain.engine.admin.idempotency.IdempotencyCommand.StoreResponse;
import io.skep.domain.engine.admin.idempotency.KeyedRequest;
import io.skep.domain.time.Backoff;
import io.skep.port.out.Clock;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;

/// Delivers requests with an idempotency key. A command that any partition can take goes to the
/// key's home partition. For any other command the key is first reserved there, so that a different
/// request with the same key is refused whichever partition it is for.
final class IdempotentDelivery {

  /// Each poll is a log entry, so a waiting duplicate request backs off to this interval.
  private static final Backoff BACKOFF = new Backoff(20, 500);

  private static final Reply STILL_RUNNING =
      new Reply.Refused(
          Reply.Reason.TIMEOUT,
          "Expected the response to the first request with this idempotency key, but there is none yet: that request is still running, or its gateway stopped before it finished. It was not run again",
          -1);

  private final Sender sender;
  private final Membership membership;
  private final TopologyWatch watch;
  private final Clock clock;
  private final long retentionMs;

  /// Delivers one command.
  interface Sender {
    void send(Command command, PartitionChoice choice, long timeoutMs, Reply.Listener listener);
  }

  IdempotentDelivery(
      Sender sender, Membership membership, TopologyWatch watch, Clock clock, long retentionMs) {
    this.sender = sender;
    this.membership = membership;
    this.watch = watch;
    this.clock = clock;
    this.retentionMs = retentionMs;
  }

  /// Delivers a client's command with its key.
  void deliver(Command command, KeyedRequest sent, long timeoutMs, Reply.Listener listener) {
    KeyedRequest request = sent.keptFor(retentionMs);
    var call = new Call(timeoutMs);
    Command keyed = Envelopes.keyed(command, request);
    PartitionChoice home = new PartitionChoice.OfHash(request.routingKey());
    PartitionChoice target =
        switch (command.destination()) {
          case Destination.Any _ -> home;
          case Destination.Fixed(int partitionId) -> new PartitionChoice.Only(partitionId);
          case Destination.OfHash(String text) -> new PartitionChoice.OfHash(text);
          // The initial home remembers where it has redirected the command, so a repeat finds the
          // response even if the slot has moved since.
          case Destination.OfCorrelationKey(String key) -> new PartitionChoice.OfHash(key);
        };
    if (isAtHome(command.destination(), request)) {
      call.send(keyed, target, BACKOFF.firstMs(), listener);
      return;
    }
    call.send(
        new ReserveKey(request, 0),
        home,
        BACKOFF.firstMs(),
        reply -> {
          if (reply instanceof Reply.Answered(Answer.KeyReserved _))
            call.send(keyed, target, BACKOFF.firstMs(), listener);
          else listener.onReply(reply);
        });
  }

  /// Delivers the first or last step of an [io.skep.policy.idempotency.IdempotentCall].
  void deliver(IdempotencyCommand step, long timeoutMs, Reply.Listener listener) {
    Command command = step;
    if (step instanceof ReserveKey(KeyedRequest request, long attempt))
      command = new ReserveKey(request.keptFor(retentionMs), attempt);
    else if (step instanceof StoreResponse(KeyedRequest request, long attempt, byte[] response))
      command = new StoreResponse(request.keptFor(retentionMs), attempt, response);
    var home = (Destination.OfHash) command.destination();
    new Call(timeoutMs)
        .send(command, new PartitionChoice.OfHash(home.text()), BACKOFF.firstMs(), listener);
  }

  /// `false` also while the topology is unknown: a needless reservation does no harm.
  private boolean isAtHome(Destination destination, KeyedRequest request) {
    int count = membership.topology().initialPartitionCount();
    return switch (destination) {
      case Destination.Any _ -> true;
      case Destination.Fixed(int partitionId) -> count > 0 && partitionId == request.home(count);
      case Destination.OfHash(String text) ->
          count > 0 && new Routing(count).ofCorrelationKey(text) == request.home(count);
      case Destination.OfCorrelationKey(String key) ->
          isAtHome(new Destination.OfHash(key), request);
    };
  }

  /// The commands of one request, which share its timeout.
  private final class Call {
    private final long startNanos = clock.nanoTime();
    private final long timeoutMs;

    Call(long timeoutMs) {
      this.timeoutMs = timeoutMs;
    }

    /// Sends a command, and polls while the first request with the key has no response.
    void send(Command command, PartitionChoice choice, long pauseMs, Reply.Listener listener) {
      sender.send(
          command,
          choice,
          Math.max(1, leftMs()),
          reply -> {
            if (!(reply instanceof Reply.Answered(Answer.KeyInUse _))) listener.onReply(reply);
            else if (leftMs() <= 2 * pauseMs) listener.onReply(STILL_RUNNING);
            else
              watch.await(
                  membership.topology(),
                  pauseMs,
                  () -> send(command, choice, BACKOFF.after(pauseMs), listener));
          });
    }

    private long leftMs() {
      return timeoutMs - (clock.nanoTime() - startNanos) / 1_000_000;
    }
  }
}
