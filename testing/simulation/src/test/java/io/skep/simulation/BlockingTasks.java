package io.skep.simulation;

import io.skep.port.out.Scheduler;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/// Runs a process's blocking tasks in simulated time. Each task has a thread, but the simulation
/// waits while a task runs and the other way round, so a seed still determines everything.
final class BlockingTasks implements Scheduler {
  private final Machine machine;
  private final Set<Task> tasks = new LinkedHashSet<>();
  private Task current;
  private boolean isKilled;

  BlockingTasks(Machine machine) {
    this.machine = machine;
  }

  @Override
  public Cancellable schedule(long delayMs, Runnable task) {
    return machine.schedule(delayMs, task);
  }

  @Override
  public void runBlocking(String name, Runnable work) {
    var task = new Task();
    tasks.add(task);
    Thread.ofVirtual().name(name).start(() -> task.run(work));
    machine.schedule(0, task::resume);
  }

  @Override
  public void sleep(long ms) {
    Task task = current;
    machine.schedule(ms, task::resume);
    task.pause();
  }

  @Override
  public <T> T join(CompletableFuture<T> result) {
    if (!result.isDone()) {
      Task task = current;
      var _ = result.whenComplete((_, _) -> machine.schedule(0, task::resume));
      task.pause();
    }
    return result.join();
  }

  /// Ends the threads of a process that has died.
  void kill() {
    isKilled = true;
    List.copyOf(tasks).forEach(Task::resume);
  }

  /// Unwinds a task. An error, so that the task does not catch it.
  private static final class Killed extends Error {
    private static final long serialVersionUID = 1;
  }

  private final class Task {
    private final Semaphore ownTurn = new Semaphore(0);
    private final Semaphore simulationsTurn = new Semaphore(0);
    private Throwable failure;

    void run(Runnable work) {
      try {
        awaitTurn();
        work.run();
      } catch (Throwable e) {
        if (!isKilled) failure = e;
      } finally {
        tasks.remove(this);
        simulationsTurn.release();
      }
    }

    private void awaitTurn() {
      ownTurn.acquireUninterruptibly();
      if (isKilled) throw new Killed();
    }

    void pause() {
      simulationsTurn.release();
      awaitTurn();
    }

    void resume() {
      current = this;
      ownTurn.release();
      simulationsTurn.acquireUninterruptibly();
      current = null;
      if (failure != null) throw new AssertionError(failure.getMessage(), failure);
    }
  }
}
