package io.skep.load;

import io.grpc.Status;
import java.util.Optional;

/// Creates the orders that wait during a run of the scenario `lasting`, as fast as the gateway
/// accepts them. Runs only on the gateway's event loop.
final class Filling implements Commands.Listener {
  private final StepWork steps;
  private final WaitingOrders orders;
  private final int target;
  private final Runnable onEnd;
  private int inFlight;
  private String failure;

  /// @param target how many orders must wait, including those that already do
  /// @param onEnd runs when enough orders wait, or when a command has failed
  Filling(StepWork steps, WaitingOrders orders, int target, Runnable onEnd) {
    this.steps = steps;
    this.orders = orders;
    this.target = target;
    this.onEnd = onEnd;
  }

  void startOrders() {
    if (orders.size() >= target) onEnd.run();
    while (failure == null
        && inFlight < Options.DEFAULT_IN_FLIGHT
        && orders.size() + inFlight < target) {
      inFlight++;
      run(orders.newOrder());
    }
  }

  /// Describes the first command that failed.
  Optional<String> failure() {
    return Optional.ofNullable(failure);
  }

  private void run(LastingStep step) {
    steps.start(step, this, () -> orders.filled(step).ifPresentOrElse(this::run, this::waits));
  }

  private void waits() {
    inFlight--;
    startOrders();
  }

  @Override
  public void refused() {
    // The command is retried, and the report counts only rejections after the filling.
  }

  @Override
  public void lost(long order, String call, Status status) {
    if (failure == null)
      failure = "%s failed with %s: %s".formatted(call, status.getCode(), status.getDescription());
    onEnd.run();
  }
}
