package io.skep.harness;

import static org.junit.jupiter.api.Assertions.fail;

import java.util.function.Supplier;

/// Assertions that hold only if the machine is fast enough and otherwise idle. They fail a test
/// only if the environment variable `JUDGE_SPEED` is set, as in `.ci/run release`.
public final class Speed {
  private static final boolean IS_JUDGED =
      !System.getenv().getOrDefault("JUDGE_SPEED", "").isEmpty();

  private Speed() {}

  /// Fails with the message if the condition is false and speed is judged. If speed is not judged,
  /// it prints the message instead.
  public static void assertFastEnough(boolean condition, Supplier<String> message) {
    if (condition) return;
    if (IS_JUDGED) fail(message);
    System.out.println("Too slow, which fails only with JUDGE_SPEED: " + message.get());
  }
}
