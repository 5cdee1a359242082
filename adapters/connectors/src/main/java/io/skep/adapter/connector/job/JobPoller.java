package io.skep.adapter.connector.job;

import io.skep.adapter.connector.core.Cluster;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.port.in.JobActivation;
import io.skep.port.out.Reply;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Asks for the jobs of one connector whenever it has room for some, and runs each on a virtual
/// thread.
final class JobPoller {
  private static final long WAIT_MS = 30_000;

  /// Between requests that found nothing at once, as where long polling is off.
  private static final long IDLE_PAUSE_MS = 100;

  private static final long FAILURE_PAUSE_MS = 250;

  private static final int ROOM_FOR_THE_REST = 8 << 10;

  /// With so many bytes of jobs in hand, no more are asked for.
  private static final long MOST_HELD_BYTES = Runtime.getRuntime().maxMemory() / 16;

  private final Outbound connector;
  private final JobActivation activation;
  private final Supplier<List<String>> tenants;
  private final JobRun.Shared shared;
  private final Thread thread;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  // Under the lock.
  private final Set<Thread> running = new HashSet<>();
  private long heldBytes;
  private boolean isStopping;

  /// @param tenants whose jobs to ask for; [#wake] when they have changed
  JobPoller(
      Outbound connector,
      JobActivation activation,
      Supplier<List<String>> tenants,
      JobRun.Shared shared) {
    this.connector = connector;
    this.activation = activation;
    this.tenants = tenants;
    this.shared = shared;
    thread = Thread.ofVirtual().name("connector-poller").unstarted(this::poll);
  }

  void start() {
    thread.start();
  }

  void wake() {
    change(() -> {});
  }

  /// Takes no more jobs.
  void stopAsking() {
    change(() -> isStopping = true);
  }

  /// Waits for the jobs that run.
  ///
  /// @param endNanos by [System#nanoTime]
  void awaitJobs(long endNanos) {
    await(running::isEmpty, endNanos - System.nanoTime());
  }

  void interruptJobs() {
    change(() -> running.forEach(Thread::interrupt));
  }

  private void poll() {
    int maxCalls = shared.core().settings().maxCalls();
    while (true) {
      await(
          () -> isStopping || (running.size() < maxCalls && heldBytes < MOST_HELD_BYTES),
          Long.MAX_VALUE);
      int free;
      lock.lock();
      try {
        if (isStopping) return;
        free = maxCalls - running.size();
      } finally {
        lock.unlock();
      }
      long pauseMs = ask(free);
      await(() -> isStopping, TimeUnit.MILLISECONDS.toNanos(pauseMs));
    }
  }

  /// @return how many milliseconds to pause before the next request
  private long ask(int most) {
    List<String> asked = tenants.get();
    var command =
        new ActivateJobs(
            connector.type(),
            Cluster.NAME,
            JobRun.HOLD_MS,
            most,
            Stream.concat(
                    connector.inputs().stream(),
                    Stream.of(CallMark.VARIABLE, ActivatedJob.FETCH_RULES))
                .toList(),
            asked,
            shared.core().settings().maxMessageBytes() - ROOM_FOR_THE_REST);
    var answer = new Answer();
    JobActivation.Request request = activation.activate(command, WAIT_MS, answer);
    await(() -> answer.isOver || isStopping || !tenants.get().equals(asked), Long.MAX_VALUE);
    lock.lock();
    try {
      if (answer.isOver) return answer.pauseMs;
      answer.isOver = true;
    } finally {
      lock.unlock();
    }
    request.cancel();
    return 0;
  }

  private final class Answer implements JobActivation.Receiver {
    // Under the lock.
    private boolean isOver;
    private long pauseMs = IDLE_PAUSE_MS;

    @Override
    public boolean onJobs(List<ActivatedJob> jobs) {
      lock.lock();
      try {
        if (isOver || isStopping) return false;
        pauseMs = 0;
        jobs.forEach(JobPoller.this::begin);
        return true;
      } finally {
        lock.unlock();
      }
    }

    @Override
    public void onDone() {
      change(() -> isOver = true);
    }

    @Override
    public void onFailure(Reply reply) {
      change(
          () -> {
            isOver = true;
            pauseMs = FAILURE_PAUSE_MS;
          });
    }
  }

  /// Under the lock.
  private void begin(ActivatedJob job) {
    Thread worker = Thread.ofVirtual().name("connector-job").unstarted(() -> work(job));
    running.add(worker);
    heldBytes += job.variables().text().length;
    worker.start();
  }

  private void work(ActivatedJob job) {
    try {
      new JobRun(job, connector, shared).run();
    } finally {
      change(
          () -> {
            running.remove(Thread.currentThread());
            heldBytes -= job.variables().text().length;
          });
    }
  }

  private void change(Runnable change) {
    lock.lock();
    try {
      change.run();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  private void await(BooleanSupplier condition, long nanos) {
    lock.lock();
    try {
      for (long left = nanos; left > 0 && !condition.getAsBoolean(); )
        left = changed.awaitNanos(left);
    } catch (InterruptedException _) {
      // Only who stops the process is ever interrupted, and then wants no more waiting.
      Thread.currentThread().interrupt();
    } finally {
      lock.unlock();
    }
  }
}
