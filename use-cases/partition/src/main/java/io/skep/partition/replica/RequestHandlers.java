package io.skep.partition.replica;

import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.State;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.PartitionResponse;
import io.skep.partition.log.Sequencer;
import io.skep.port.out.Reply;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/// The handlers of a replica's requests other than commands, by request type.
final class RequestHandlers {
  private final int partitionId;
  private final Sequencer sequencer;
  private final StateReads reads;
  private final Map<Class<?>, BiConsumer<PartitionRequest, Reply.Listener>> byType =
      new HashMap<>();

  RequestHandlers(int partitionId, Sequencer sequencer, StateReads reads) {
    this.partitionId = partitionId;
    this.sequencer = sequencer;
    this.reads = reads;
  }

  /// Registers the only handler of a type. Call it before the first request.
  <R extends PartitionRequest> RequestHandlers on(
      Class<R> type, BiConsumer<R, Reply.Listener> handler) {
    if (byType.putIfAbsent(type, (request, to) -> handler.accept(type.cast(request), to)) != null)
      throw new IllegalStateException("Expected one handler for " + type + ", but there are two");
    return this;
  }

  /// Registers a handler that runs on the leader. A follower refuses the request.
  <R extends PartitionRequest> RequestHandlers onLeader(
      Class<R> type, BiConsumer<R, Reply.Listener> handler) {
    return on(
        type,
        (request, listener) -> {
          if (sequencer.isLeading()) handler.accept(request, listener);
          else listener.onReply(sequencer.notLeader());
        });
  }

  /// Registers an answer that the leader reads from its state, between two entries.
  <R extends PartitionRequest> RequestHandlers fromState(
      Class<R> type, BiFunction<R, State, PartitionResponse> read) {
    return onLeader(type, (request, to) -> reads.answer(state -> read.apply(request, state), to));
  }

  /// Registers an answer that is read with [#readConfirmed].
  <R extends PartitionRequest> RequestHandlers fromConfirmedState(
      Class<R> type, BiFunction<R, State, PartitionResponse> read) {
    return on(type, (request, to) -> readConfirmed(state -> read.apply(request, state), to));
  }

  /// Answers from the leader's state after a quorum has confirmed its leadership, so that it has
  /// everything that was acknowledged before the request. A follower refuses.
  void readConfirmed(Function<State, PartitionResponse> read, Reply.Listener to) {
    var _ =
        sequencer
            .confirmLead()
            .whenComplete(
                (isLeading, failure) -> {
                  if (failure != null) to.onReply(StateReads.failed(failure));
                  else if (isLeading) reads.answer(read, to);
                  else to.onReply(sequencer.notLeader());
                });
  }

  Set<Class<?>> types() {
    return byType.keySet();
  }

  /// Passes a request to its handler, or rejects it if there is none.
  void answer(PartitionRequest request, Reply.Listener listener) {
    var handler = byType.get(request.getClass());
    if (handler != null) {
      handler.accept(request, listener);
      return;
    }
    String message =
        "Expected a request that partition %d serves, but it is a %s"
            .formatted(partitionId, request.getClass().getSimpleName());
    listener.onReply(new Reply.Answered(new Rejection(Rejection.Reason.PROCESSING_ERROR, message)));
  }
}
