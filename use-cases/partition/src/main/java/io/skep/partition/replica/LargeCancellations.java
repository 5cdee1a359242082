package io.skep.partition.replica;

import io.skep.port.out.Clock;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Lets the cancellations of very large instances enter the log one at a time, each when there is
/// room to load its instance. Together they could fill the heap of every replica. Thread-safe.
final class LargeCancellations {
  private static final long LOOK_MS = 20;

  /// Less than the request timeout of a gateway, so that the caller learns that nothing happened.
  static final long MAX_WAIT_MS = 10_000;

  private final int partitionId;
  private final Clock clock;
  private final Scheduler scheduler;
  private final BooleanSupplier needsCheckpoint;
  private final Queue<Waiting> waiting = new ArrayDeque<>();

  /// Whether a cancellation is in the log, or a look is scheduled.
  private boolean isBusy;

  private record Waiting(Consumer<Reply.Listener> submit, Reply.Listener listener, long atNanos) {}

  /// @param needsCheckpoint whether instances have to be evicted first; must not block
  LargeCancellations(
      int partitionId, Clock clock, Scheduler scheduler, BooleanSupplier needsCheckpoint) {
    this.partitionId = partitionId;
    this.clock = clock;
    this.scheduler = scheduler;
    this.needsCheckpoint = needsCheckpoint;
  }

  /// @param submit hands the cancellation to the log, with the listener of its reply
  void add(Consumer<Reply.Listener> submit, Reply.Listener listener) {
    synchronized (this) {
      waiting.add(new Waiting(submit, listener, clock.nanoTime()));
      if (isBusy) return;
      isBusy = true;
    }
    look();
  }

  private void look() {
    for (Waiting late; (late = pollIf(this::hasWaitedTooLong)) != null; )
      late.listener().onReply(refusal());
    synchronized (this) {
      isBusy = !waiting.isEmpty();
      if (!isBusy) return;
    }
    Waiting next = pollIf(_ -> !needsCheckpoint.getAsBoolean());
    if (next == null) {
      scheduler.schedule(LOOK_MS, this::look);
      return;
    }
    next.submit()
        .accept(
            reply -> {
              // Later, because the size of the loaded instance is counted after its entry.
              scheduler.schedule(LOOK_MS, this::look);
              next.listener().onReply(reply);
            });
  }

  private synchronized @Nullable Waiting pollIf(Predicate<Waiting> test) {
    return !waiting.isEmpty() && test.test(waiting.element()) ? waiting.remove() : null;
  }

  private boolean hasWaitedTooLong(Waiting cancellation) {
    return clock.nanoTime() - cancellation.atNanos() > MAX_WAIT_MS * 1_000_000;
  }

  private Reply refusal() {
    return new Reply.Refused(
        Reply.Reason.RESOURCE_EXHAUSTED,
        "Expected enough memory to load a large process instance for its cancellation, but partition %d is busy with others: try again, or cancel them in a batch operation"
            .formatted(partitionId),
        -1);
  }
}
