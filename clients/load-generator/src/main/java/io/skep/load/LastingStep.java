package io.skep.load;

import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;

/// A third of an order of the scenario `lasting`: its creation or a message, and the job that
/// follows.
///
/// @param order the ID of the order
public record LastingStep(long order, Task task) {
  /// The number of steps that an order takes.
  public static final int PER_ORDER = 3;

  /// The service task whose job ends a step.
  public enum Task {
    /// Follows the creation. The order then waits at a user task.
    CHECK,
    /// Follows the message that interrupts the user task. The order then waits at a receive task.
    CHARGE,
    /// Follows the message for the receive task. The order then ends.
    CLOSE
  }

  /// The ID of the service task, which is also the name of the variable that its job sets.
  public String elementId() {
    return task.name().toLowerCase(Locale.ROOT);
  }

  /// The name of the message that starts this step, or empty if the step creates the order.
  public Optional<String> message(String processId) {
    return switch (task) {
      case CHECK -> Optional.empty();
      case CHARGE -> Optional.of(processId + "-approved");
      case CLOSE -> Optional.of(processId + "-delivered");
    };
  }

  /// The value that the job sets: 24 hexadecimal digits that depend on the order and the task.
  public String result() {
    var bytes = new byte[12];
    new SplittableRandom(order ^ ((long) elementId().hashCode() << 32)).nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  /// The order's next step, or empty if this step ends the order.
  Optional<LastingStep> next() {
    return switch (task) {
      case CHECK -> Optional.of(new LastingStep(order, Task.CHARGE));
      case CHARGE -> Optional.of(new LastingStep(order, Task.CLOSE));
      case CLOSE -> Optional.empty();
    };
  }
}
