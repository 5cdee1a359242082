package io.skep.threads;

import io.skep.port.in.NodeStatus.Check;
import io.skep.port.out.Scheduler;
import io.skep.port.out.ServingThreads;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/// Checks that the threads which serve connections make progress, for the health probes. The
/// clients of a blocked thread would otherwise wait forever while the process appears healthy.
@Singleton
public final class ThreadWatch {
  public static final long INTERVAL_MS = 1_000;

  /// A thread counts as blocked after this many checks without a response, which is far longer than
  /// a busy machine, a garbage collection or a large deployment takes. It counts checks instead of
  /// time, so that a pause of the whole process does not count.
  public static final int MOST_LOOKS = 30;

  /// After this many checks without a response, clients are better served by another gateway.
  private static final int MOST_LOOKS_FOR_CLIENTS = 5;

  private final List<Watched> threads;
  private final RegularLook looks;
  private volatile int standing;
  private volatile int lagging;

  /// @param threads none in a process that serves no connections
  @Inject
  public ThreadWatch(Optional<ServingThreads> threads, Scheduler scheduler) {
    this.threads = threads.stream().flatMap(each -> each.all().stream()).map(Watched::new).toList();
    this.looks = new RegularLook(scheduler, INTERVAL_MS, this::look);
  }

  /// Checks the threads now, and then every [#INTERVAL_MS].
  public void start() {
    if (!threads.isEmpty()) looks.start();
  }

  private void look() {
    List<Integer> behind = threads.stream().map(Watched::look).toList();
    standing = (int) behind.stream().filter(each -> each >= MOST_LOOKS).count();
    lagging = (int) behind.stream().filter(each -> each >= MOST_LOOKS_FOR_CLIENTS).count();
  }

  public Check check() {
    return check(standing, MOST_LOOKS);
  }

  /// Fails much earlier than [#check], because no restart follows from it.
  public Check checkForClients() {
    return check(lagging, MOST_LOOKS_FOR_CLIENTS);
  }

  private Check check(int count, int mostLooks) {
    return new Check(
        "eventLoops",
        count == 0,
        count == 0
            ? ""
            : "%d of %d threads that serve connections have been blocked for %d s or more"
                .formatted(count, threads.size(), mostLooks * INTERVAL_MS / 1_000));
  }

  private static final class Watched {
    private final Executor thread;
    private volatile boolean asked;
    private int looksSince;

    Watched(Executor thread) {
      this.thread = thread;
    }

    /// Submits a probe task, unless one is pending.
    ///
    /// @return for how many checks the probe task has been pending
    int look() {
      if (asked) return ++looksSince;
      looksSince = 0;
      asked = true;
      try {
        thread.execute(() -> asked = false);
      } catch (RejectedExecutionException e) {
        // The thread was shut down on purpose.
        asked = false;
      }
      return 0;
    }
  }
}
