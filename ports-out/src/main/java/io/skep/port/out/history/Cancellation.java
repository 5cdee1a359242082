package io.skep.port.out.history;

import io.skep.port.out.Scheduler;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Signals to running work, such as a search, that its result is no longer needed, because the
/// client has disconnected or the deadline has passed. Thread-safe.
public final class Cancellation {
  /// For work that always runs to completion. Cancelling it does nothing.
  public static final Cancellation NEVER = new Cancellation();

  private final long timeoutMs;
  private final Set<Runnable> actions = new LinkedHashSet<>();
  private volatile boolean isCancelled;

  /// Creates a cancellation without a deadline.
  public Cancellation() {
    this(Long.MAX_VALUE);
  }

  /// Creates a cancellation with a deadline.
  ///
  /// @param timeoutMs after which its owner will call [#cancel] at the latest, 1 or more
  public Cancellation(long timeoutMs) {
    this.timeoutMs = timeoutMs;
  }

  /// The total time that the work was given. It can be sent to another server, so that the work
  /// there stops even if this process dies.
  public long timeoutMs() {
    return timeoutMs;
  }

  public boolean isCancelled() {
    return isCancelled;
  }

  /// Runs the registered actions on the calling thread. Further calls do nothing.
  public void cancel() {
    if (equals(NEVER)) return;
    List<Runnable> due;
    synchronized (this) {
      isCancelled = true;
      due = List.copyOf(actions);
      actions.clear();
    }
    due.forEach(Runnable::run);
  }

  /// Runs an action on cancellation, or immediately if that has already happened.
  ///
  /// @param action must not block
  /// @return unregisters the action, unless it has already started
  public Scheduler.Cancellable onCancel(Runnable action) {
    if (equals(NEVER)) return () -> {};
    synchronized (this) {
      if (!isCancelled) {
        actions.add(action);
        return () -> remove(action);
      }
    }
    action.run();
    return () -> {};
  }

  private synchronized void remove(Runnable action) {
    actions.remove(action);
  }
}
