package io.skep.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/// Awaitility with the settings that all tests share.
///
/// A condition is evaluated at once and in the calling thread. An exception that it throws ends the
/// wait, and so does an interrupt. Exceptions of other threads do not.
public record Await(Duration timeout, Duration interval) {

  /// Polls every 20 ms for this long, which must be positive.
  public static Await within(Duration timeout) {
    return new Await(timeout, Duration.ofMillis(20));
  }

  /// Polls at another interval, in milliseconds.
  public Await every(long intervalMs) {
    return new Await(timeout, Duration.ofMillis(intervalMs));
  }

  /// Waits for a condition, and fails with "Expected `what` within ..." after the timeout.
  public void until(String what, Callable<Boolean> condition) {
    until(condition, () -> "Expected %s within %d ms".formatted(what, timeout.toMillis()));
  }

  /// Waits for a condition, and fails with this message after the timeout.
  public void until(Callable<Boolean> condition, Supplier<String> failure) {
    if (!isMet(condition)) throw new AssertionError(failure.get());
  }

  /// Repeats assertions until they hold, and throws their last failure after the timeout.
  public void untilAsserted(Runnable assertions) {
    AssertionError last = valueOrLast(() -> failureOf(assertions), Objects::isNull);
    if (last != null) throw last;
  }

  private static AssertionError failureOf(Runnable assertions) {
    try {
      assertions.run();
      return null;
    } catch (AssertionError e) {
      return e;
    }
  }

  /// Returns the first wanted value, or fails with a message about the last one after the timeout.
  public <T> T value(Callable<T> read, Predicate<T> wanted, Function<T, String> failure) {
    var last = new AtomicReference<T>();
    until(() -> readInto(last, read, wanted), () -> failure.apply(last.get()));
    return last.get();
  }

  /// Returns the first wanted value, or the last value after the timeout.
  public <T> T valueOrLast(Callable<T> read, Predicate<T> wanted) {
    var last = new AtomicReference<T>();
    isMet(() -> readInto(last, read, wanted));
    return last.get();
  }

  private static <T> boolean readInto(
      AtomicReference<T> last, Callable<T> read, Predicate<T> wanted) throws Exception {
    last.set(read.call());
    return wanted.test(last.get());
  }

  /// Repeats a call while it throws a transient exception, and returns its result. Any other
  /// exception is thrown at once, and the last transient one after the timeout.
  public <T> T retry(Supplier<T> call, Predicate<RuntimeException> isTransient) {
    var result = new AtomicReference<T>();
    var failure = new AtomicReference<RuntimeException>();
    boolean hasSucceeded =
        isMet(
            () -> {
              try {
                result.set(call.get());
                return true;
              } catch (RuntimeException e) {
                if (!isTransient.test(e)) throw e;
                failure.set(e);
                return false;
              }
            });
    if (!hasSucceeded) throw failure.get();
    return result.get();
  }

  /// Waits for a condition, and returns whether it was met. The caller asserts the outcome.
  public boolean isMet(Callable<Boolean> condition) {
    var met = new AtomicBoolean();
    try {
      Awaitility.await()
          .pollInSameThread()
          .dontCatchUncaughtExceptions()
          .pollDelay(Duration.ZERO)
          .pollInterval(interval)
          .atMost(timeout)
          .until(
              () -> {
                met.set(evaluate(condition));
                return met.get();
              });
      return true;
    } catch (ConditionTimeoutException _) {
      // On a stalled machine the time can run out during an evaluation or between two.
      return met.get() || evaluate(condition);
    }
  }

  private static boolean evaluate(Callable<Boolean> condition) {
    try {
      if (condition.call()) return true;
      if (Thread.interrupted()) throw new InterruptedException();
      return false;
    } catch (RuntimeException e) {
      throw e;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
