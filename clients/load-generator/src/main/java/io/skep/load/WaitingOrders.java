package io.skep.load;

import io.skep.load.LastingStep.Task;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/// The orders of the scenario `lasting` that wait on one server, and the choice of the next step.
/// An order does not count as waiting while one of its steps is in flight. Thread-safe.
public final class WaitingOrders {
  /// All IDs have the same number of digits.
  private static final long LEAST_ID = 100_000_000_000_000_000L;

  private final SplittableRandom random;

  /// The next step of each waiting order.
  private final List<LastingStep> waiting = new ArrayList<>();

  private long lastId;

  /// @param seed determines the IDs, and thereby the data, of the orders. Two objects with the same
  ///   seed must not be used on the same server, where their messages would reach each other's
  ///   orders
  public WaitingOrders(long seed) {
    random = new SplittableRandom(seed);
    lastId = random.nextLong(LEAST_ID, 9 * LEAST_ID);
  }

  /// The number of orders that wait now.
  public synchronized int size() {
    return waiting.size();
  }

  /// The first step of a new order.
  public synchronized LastingStep newOrder() {
    return new LastingStep(++lastId, Task.CHECK);
  }

  /// Chooses the next step: that of a random waiting order if more than `keep` orders wait, and
  /// otherwise the first step of a new order.
  ///
  /// @param keep 0 or more
  public synchronized LastingStep next(int keep) {
    if (waiting.size() <= keep) return newOrder();
    Collections.swap(waiting, random.nextInt(waiting.size()), waiting.size() - 1);
    return waiting.removeLast();
  }

  /// Records that the job of a step is completed. The order waits again, unless it has ended.
  public synchronized void completed(LastingStep step) {
    step.next().ifPresent(waiting::add);
  }

  /// Replaces [#completed] while the server is being filled. Every second order continues to its
  /// second wait state, as in a long run. Otherwise a measurement would begin with only one kind of
  /// step, and create and end no orders.
  ///
  /// @return the step to run next, or empty if the order now waits
  public Optional<LastingStep> filled(LastingStep step) {
    if (step.task() == Task.CHECK && step.order() % 2 == 0) return step.next();
    completed(step);
    return Optional.empty();
  }

  /// The ID of a random waiting order, or of the newest order if none waits.
  synchronized long anyId() {
    return waiting.isEmpty() ? lastId : waiting.get(random.nextInt(waiting.size())).order();
  }
}
