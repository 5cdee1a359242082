package io.skep.adapter.raft.interleaving;

import io.skep.adapter.raft.RecordingReplica;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Holds the first thread that reaches a boundary of [Hooks], until it is closed.
public final class Breakpoint implements Consumer<String>, AutoCloseable {
  private final Predicate<String> isAt;
  private final AtomicReference<Thread> held = new AtomicReference<>();
  private final CompletableFuture<Void> released = new CompletableFuture<>();

  /// Creates a breakpoint.
  ///
  /// @param isAt evaluated on the thread that has reached a boundary
  public Breakpoint(Predicate<String> isAt) {
    this.isAt = isAt;
  }

  @Override
  public void accept(String boundary) {
    if (held.get() == null
        && isAt.test(boundary)
        && held.compareAndSet(null, Thread.currentThread())) released.join();
  }

  /// Whether a thread has reached it.
  public boolean isReached() {
    return held.get() != null;
  }

  /// Waits for a thread, and returns it.
  public Thread awaitThread() {
    RecordingReplica.await("a thread at the breakpoint", this::isReached);
    return held.get();
  }

  /// Waits until a request is answered, or its handler cannot continue without the held thread.
  public void awaitAnswerOrWait(Future<?> reply) {
    RecordingReplica.await("an answer, or a wait", () -> reply.isDone() || isAwaited());
  }

  private boolean isAwaited() {
    return Arrays.stream(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false))
        .filter(thread -> thread.getThreadId() != held.get().threadId())
        .filter(thread -> isIn(thread, "GrpcServerProtocolService"))
        .anyMatch(
            thread ->
                thread.getLockOwnerId() == held.get().threadId()
                    || isIn(thread, "CompletableFuture.waitingGet"));
  }

  private static boolean isIn(ThreadInfo thread, String code) {
    return Arrays.stream(thread.getStackTrace()).anyMatch(frame -> frame.toString().contains(code));
  }

  /// Lets the thread continue.
  @Override
  public void close() {
    released.complete(null);
  }
}
