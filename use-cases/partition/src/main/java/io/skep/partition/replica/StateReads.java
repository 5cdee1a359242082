package io.skep.partition.replica;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.Engine;
import io.skep.domain.engine.State;
import io.skep.domain.protocol.PartitionResponse;
import io.skep.partition.state.EngineTurns;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Answers requests from the state, between two log entries. While an entry takes long, they wait
/// on a separate thread, because the caller's network thread also serves other partitions.
final class StateReads {
  /// How long the caller's thread waits for the engine.
  private static final long WAIT_MS = 20;

  private static final int MAX_WAITING = 10_000;

  private final int partitionId;
  private final EngineTurns turns;
  private final Scheduler scheduler;

  /// A read stays at the head until it is answered, so a thread runs as long as this is not empty.
  private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();

  StateReads(int partitionId, EngineTurns turns, Scheduler scheduler) {
    this.partitionId = partitionId;
    this.turns = turns;
    this.scheduler = scheduler;
  }

  /// Calls the listener once, without the engine's lock. From any thread.
  void answer(Function<State, PartitionResponse> read, Reply.Listener listener) {
    var reply = new AtomicReference<Reply>();
    if (isIdle() && turns.tryInTurn(WAIT_MS, () -> reply.set(run(read, turns.engine()))))
      listener.onReply(requireNonNull(reply.get()));
    else if (!enqueue(() -> listener.onReply(turns.read(engine -> run(read, engine)))))
      listener.onReply(
          new Reply.Refused(
              Reply.Reason.RESOURCE_EXHAUSTED,
              "Expected at most %d reads to wait for partition %d, but the limit is reached: try again later"
                  .formatted(MAX_WAITING, partitionId),
              -1));
  }

  private static Reply run(Function<State, PartitionResponse> read, Engine engine) {
    try {
      return new Reply.Answered(read.apply(engine.state()));
    } catch (RuntimeException e) {
      return failed(e);
    }
  }

  static Reply failed(Throwable failure) {
    return new Reply.Refused(
        Reply.Reason.INTERNAL, "Expected to read the state, but: " + failure, -1);
  }

  private synchronized boolean isIdle() {
    return waiting.isEmpty();
  }

  private synchronized boolean enqueue(Runnable read) {
    if (waiting.size() >= MAX_WAITING) return false;
    waiting.add(read);
    if (waiting.size() == 1) scheduler.runBlocking("state-reads-" + partitionId, () -> drain(read));
    return true;
  }

  private void drain(Runnable first) {
    for (Runnable read = first; read != null; read = next()) read.run();
  }

  private synchronized @Nullable Runnable next() {
    waiting.remove();
    return waiting.peek();
  }
}
