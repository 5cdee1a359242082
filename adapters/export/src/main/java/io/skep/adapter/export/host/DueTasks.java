package io.skep.adapter.export.host;

import io.camunda.zeebe.exporter.api.context.ScheduledTask;
import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/// The tasks that an exporter has scheduled, which run on its own thread.
final class DueTasks {
  private final PriorityQueue<Task> tasks =
      new PriorityQueue<>(Comparator.comparingLong((Task task) -> task.dueNanos));
  private final long startNanos = System.nanoTime();

  /// Never false while there are tasks. Avoids taking the lock for every record.
  private volatile boolean mayHaveTasks;

  private final class Task implements ScheduledTask {
    private final long dueNanos;
    private final Runnable work;

    Task(long dueNanos, Runnable work) {
      this.dueNanos = dueNanos;
      this.work = work;
    }

    @Override
    public void cancel() {
      synchronized (DueTasks.this) {
        tasks.remove(this);
      }
    }
  }

  /// Schedules a task. May be called from any thread.
  synchronized ScheduledTask add(Duration delay, Runnable work) {
    var task = new Task(sinceStart() + delay.toNanos(), work);
    tasks.add(task);
    mayHaveTasks = true;
    return task;
  }

  synchronized void clear() {
    tasks.clear();
  }

  private long sinceStart() {
    return System.nanoTime() - startNanos;
  }

  /// Removes and returns the next due task, or returns `null` if none is due.
  @Nullable Runnable next() {
    return mayHaveTasks ? takeDue() : null;
  }

  private synchronized @Nullable Runnable takeDue() {
    if (tasks.isEmpty()) mayHaveTasks = false;
    return tasks.isEmpty() || tasks.element().dueNanos > sinceStart() ? null : tasks.remove().work;
  }

  /// The nanoseconds until the next task is due; [Long#MAX_VALUE] if none is scheduled.
  synchronized long nanosToNext() {
    return tasks.isEmpty() ? Long.MAX_VALUE : Math.max(0, tasks.element().dueNanos - sinceStart());
  }
}
