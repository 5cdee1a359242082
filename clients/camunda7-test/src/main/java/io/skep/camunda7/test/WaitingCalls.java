package io.skep.camunda7.test;

import io.skep.api.model.Job;
import io.skep.api.model.ProcessInstance;
import io.skep.api.model.Timer;
import io.skep.camunda7.api.SendInterceptor;
import io.skep.camunda7.services.Cluster;
import io.skep.spring.transaction.Command;
import io.skep.spring.transaction.Receipt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Lets a call, or the commit of its transaction, return only when the work that it has caused is
/// done, so that a test does not race with it. Whether a call throws the failure of that work is
/// left to the starter, as in production.
///
/// Skep does not record which command has caused a job. A call therefore waits for all [OpenWork],
/// except for what was open before it and belongs to another instance.
final class WaitingCalls implements SendInterceptor {
  private static final long MAX_PAUSE_MS = 50;
  private static final int NAMED_ITEMS = 5;

  private final Cluster cluster;
  private final OpenWork work;
  private final EngineClock clock;
  private final HeldTimers timers;
  private final Rollbacks rollbacks;
  private final Duration timeout;

  /// False while no worker runs, so that a wait could not end.
  private volatile boolean isActive;

  private volatile boolean hasEarlyCalls;

  WaitingCalls(
      Cluster cluster,
      OpenWork work,
      EngineClock clock,
      HeldTimers timers,
      Rollbacks rollbacks,
      Duration timeout) {
    this.timers = timers;
    this.rollbacks = rollbacks;
    this.cluster = cluster;
    this.work = work;
    this.clock = clock;
    this.timeout = timeout;
  }

  /// Begins to wait in calls, and catches up on those that beans have made during the startup.
  void activate() {
    isActive = true;
    timers.hold();
    if (hasEarlyCalls) awaitIdle();
  }

  void deactivate() {
    isActive = false;
  }

  @Override
  public Receipt send(Command command, Supplier<Receipt> send) {
    if (Cluster.isWorker()) return send.get();
    clock.synchronize();
    if (!isActive) {
      hasEarlyCalls = true;
      return send.get();
    }
    boolean isStored = cluster.outbox.wouldStore();
    Wait wait = isStored ? waitOfTransaction() : waitForNewWork();
    wait.includeInstanceOf(command);
    if (isStored) return send.get();
    Receipt receipt;
    try {
      receipt = timers.holdDuring(send);
    } catch (RuntimeException e) {
      wait.awaitAfter(e);
      throw e;
    }
    wait.await(false);
    return receipt;
  }

  @Override
  public void beforeRead(
      String call, boolean ignoresFailures, @Nullable Supplier<List<ProcessInstance>> named) {
    if (!Cluster.isWorker()) rollbacks.check(call, ignoresFailures, named);
  }

  /// Runs a call that sends no command of its own, and waits for the work that it has caused.
  void run(Runnable call) {
    clock.synchronize();
    Wait wait = waitForNewWork();
    try {
      call.run();
    } finally {
      timers.hold();
    }
    wait.await(false);
  }

  /// Waits for all open work, and for the timers that are due.
  void awaitIdle() {
    clock.synchronize();
    new Wait().await(true);
  }

  private Wait waitForNewWork() {
    var wait = new Wait();
    wait.otherCommands.addAll(work.commands());
    for (Job job : work.jobs()) wait.otherJobs.put(job.jobKey(), job);
    return wait;
  }

  private Wait waitOfTransaction() {
    for (var each : TransactionSynchronizationManager.getSynchronizations())
      if (each instanceof Wait wait && wait.belongsTo(this)) return wait;
    Wait wait = waitForNewWork();
    TransactionSynchronizationManager.registerSynchronization(wait);
    return wait;
  }

  private final class Wait implements TransactionSynchronization {
    final Set<String> otherCommands = new HashSet<>();
    final Map<String, Job> otherJobs = new HashMap<>();

    boolean belongsTo(WaitingCalls calls) {
      return WaitingCalls.this.equals(calls);
    }

    void includeInstanceOf(Command command) {
      if (otherJobs.isEmpty()) return;
      String id = command.instanceId();
      String key = id == null ? null : cluster.keyOf(id);
      otherJobs
          .values()
          .removeIf(
              job ->
                  id == null
                      ? job.businessId().equals(command.businessId())
                      : job.processInstanceKey().equals(key)
                          || job.rootProcessInstanceKey().equals(key));
    }

    /// After the outbox has been woken, and before the application's own callbacks.
    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE + 1;
    }

    @Override
    public void afterCommit() {
      await(false);
    }

    /// Other paths continue after a step has failed.
    void awaitAfter(RuntimeException failure) {
      try {
        await(false);
      } catch (RuntimeException e) {
        failure.addSuppressed(e);
      }
    }

    /// Work can pass from a job to the outbox between two reads, so one empty result is not enough.
    void await(boolean includesTimers) {
      long deadlineNanos = System.nanoTime() + timeout.toNanos();
      for (long pauseMs = 2; ; pauseMs = Math.min(MAX_PAUSE_MS, pauseMs * 2)) {
        List<String> open = open(includesTimers);
        if (open.isEmpty()) open = open(includesTimers);
        if (open.isEmpty()) return;
        if (System.nanoTime() - deadlineNanos > 0)
          throw cluster.failure(
              "Expected the process instances to reach their wait states within %d ms, but they still have %s. Skep has not undone the call. If the code needs more time, raise %s.timeout",
              timeout.toMillis(),
              String.join(", ", open.subList(0, Math.min(open.size(), NAMED_ITEMS))),
              TestProperties.PREFIX);
        try {
          Thread.sleep(pauseMs);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          throw cluster.failure("Interrupted while waiting for %s", open.get(0));
        }
      }
    }

    /// Reads in the order in which work passes on: timers and commands create jobs.
    private List<String> open(boolean includesTimers) {
      timers.hold();
      var open = new ArrayList<String>();
      if (includesTimers)
        for (Timer timer : work.timers()) open.add("the due timer '" + timer.elementId() + "'");
      for (String id : work.commands())
        if (!otherCommands.contains(id))
          open.add("the unsent command " + id + ", such as a message without a receiver");
      for (Job job : work.jobs())
        if (!otherJobs.containsKey(job.jobKey()))
          open.add(
              "the job '%s' at '%s' in the instance %s"
                  .formatted(job.type(), job.elementId(), job.processInstanceKey()));
      return open;
    }
  }
}
