package io.skep.benchmarks.peers;

import io.skep.load.LastingOrder;
import io.skep.load.LastingStep;
import io.skep.load.WaitingOrders;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// The scenario `lasting` of `bin/skep bench`, for an engine whose calls block. The orders and the
/// choice of the next step are the load generator's own.
final class LastingLoad {
  /// Gives both sides of a comparison the same orders.
  static final long SEED = 1;

  private static final int IN_FLIGHT = 64;
  private static final int TASKS_AT_ONCE = 32;
  private static final long PAUSE_NANOS = 100_000;

  private final OrderEngine engine;
  private final int threads;
  private final WaitingOrders orders = new WaitingOrders(SEED);
  private final Semaphore room = new Semaphore(IN_FLIGHT);

  /// The steps in flight, by the ID of their order.
  private final Map<Long, LastingStep> started = new ConcurrentHashMap<>();

  private final Queue<OrderEngine.Task> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean locking = new AtomicBoolean();
  private int waiting;
  private volatile boolean hasFailed;

  LastingLoad(OrderEngine engine, int threads) {
    this.engine = engine;
    this.threads = threads;
  }

  /// How many orders wait now. Any thread may ask.
  int size() {
    return orders.size();
  }

  /// Creates orders until this many wait. Later runs keep that number.
  ///
  /// @throws ExecutionException if a call to the engine fails
  void fill(int waiting) throws ExecutionException, InterruptedException {
    this.waiting = waiting;
    var missing = new AtomicInteger(waiting - orders.size());
    drive(
        () -> missing.get() > 0,
        () -> missing.getAndDecrement() > 0 ? Optional.of(orders.newOrder()) : Optional.empty(),
        orders::filled);
  }

  /// Loads the engine for a while.
  ///
  /// @return orders per second, counting each step as a third of an order: the better of the rates
  ///   until the time is over, and until the steps in flight have ended too
  /// @throws ExecutionException if a call to the engine fails
  double run(int seconds) throws ExecutionException, InterruptedException {
    long begin = System.nanoTime();
    long end = begin + seconds * 1_000_000_000L;
    var inTime = new LongAdder();
    var all = new LongAdder();
    drive(
        () -> System.nanoTime() - end < 0,
        () -> Optional.of(orders.next(waiting)),
        step -> {
          orders.completed(step);
          all.increment();
          if (System.nanoTime() - end < 0) inTime.increment();
          return Optional.empty();
        });
    double steps =
        Math.max((double) inTime.sum() / seconds, all.sum() * 1e9 / (System.nanoTime() - begin));
    return steps / LastingStep.PER_ORDER;
  }

  /// Starts steps while `continues` holds, and then finishes those in flight.
  ///
  /// @param completed receives each completed step, and returns one that follows at once, if any
  private void drive(
      BooleanSupplier continues,
      Supplier<Optional<LastingStep>> next,
      Function<LastingStep, Optional<LastingStep>> completed)
      throws ExecutionException, InterruptedException {
    Runnable work =
        () -> {
          try {
            while (!hasFailed
                && (continues.getAsBoolean() || room.availablePermits() < IN_FLIGHT)) {
              boolean starts = continues.getAsBoolean() && room.tryAcquire();
              if (starts) next.get().ifPresentOrElse(this::start, room::release);
              OrderEngine.Task task = nextTask();
              if (task != null)
                completed.apply(complete(task)).ifPresentOrElse(this::start, room::release);
              else if (!starts) LockSupport.parkNanos(PAUSE_NANOS);
            }
          } catch (RuntimeException e) {
            // The other threads would wait for this step forever.
            hasFailed = true;
            throw e;
          }
        };
    try (var pool = Executors.newFixedThreadPool(threads)) {
      var workers = IntStream.range(0, threads).mapToObj(_ -> pool.submit(work)).toList();
      for (Future<?> worker : workers) worker.get();
    }
  }

  private void start(LastingStep step) {
    started.put(step.order(), step);
    step.message(OrderEngine.PROCESS)
        .ifPresentOrElse(
            message -> engine.correlate(message, step.order()),
            () -> engine.start(LastingOrder.of(step.order(), LastingOrder.USUAL_BYTES)));
  }

  private LastingStep complete(OrderEngine.Task task) {
    LastingStep step = started.remove(task.order());
    engine.complete(task.id(), Map.of(step.elementId(), step.result()));
    return step;
  }

  /// Only one thread locks tasks at a time: two would want the same ones.
  private OrderEngine.Task nextTask() {
    OrderEngine.Task task = tasks.poll();
    if (task != null || !locking.compareAndSet(false, true)) return task;
    try {
      tasks.addAll(engine.lockOrderTasks(TASKS_AT_ONCE));
    } finally {
      locking.set(false);
    }
    return tasks.poll();
  }
}
