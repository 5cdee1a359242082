package io.skep.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class AwaitTest {
  private static final Await LONG = Await.within(Duration.ofMinutes(1)).every(1);
  private static final Await SHORT = Await.within(Duration.ofMillis(20)).every(1);

  private final AtomicInteger calls = new AtomicInteger();

  @Test
  void shouldReturnTheFirstWantedValue() {
    assertEquals(3, LONG.value(calls::incrementAndGet, count -> count >= 3, String::valueOf));
    assertEquals(3, calls.get());
  }

  @Test
  void shouldEvaluateInTheCallingThread() {
    assertSame(Thread.currentThread(), LONG.valueOrLast(Thread::currentThread, _ -> true));
  }

  @Test
  void shouldFailAfterTheTimeout() {
    var failure = assertThrows(AssertionError.class, () -> SHORT.until("a leader", () -> false));

    assertEquals("Expected a leader within 20 ms", failure.getMessage());
    assertFalse(SHORT.isMet(() -> false));
    assertEquals("last", SHORT.valueOrLast(() -> "last", _ -> false));
  }

  @Test
  void shouldAcceptAnEvaluationThatOutlastsTheTimeoutWithoutRepeatingIt() {
    assertTrue(
        SHORT.isMet(
            () -> {
              Thread.sleep(50);
              return calls.incrementAndGet() == 1;
            }));
    assertEquals(1, calls.get());
  }

  @Test
  void shouldEndAtAFailedAssertion() {
    assertThrows(
        AssertionError.class,
        () ->
            LONG.isMet(
                () -> {
                  assertEquals(0, calls.incrementAndGet());
                  return true;
                }));
    assertEquals(1, calls.get());
  }

  @Test
  void shouldRepeatAssertionsUntilTheyHold() {
    LONG.untilAsserted(() -> assertEquals(3, calls.incrementAndGet()));

    var failure =
        assertThrows(
            AssertionError.class, () -> SHORT.untilAsserted(() -> assertEquals(4, calls.get())));
    assertEquals("expected: <4> but was: <3>", failure.getMessage());
  }

  @Test
  void shouldEndAtAnInterrupt() {
    var failure =
        assertThrows(
            IllegalStateException.class,
            () ->
                LONG.isMet(
                    () -> {
                      Thread.currentThread().interrupt();
                      return false;
                    }));

    assertInstanceOf(InterruptedException.class, failure.getCause());
  }

  @Test
  void shouldRetryOnlyTransientExceptions() {
    var busy = new IllegalStateException("busy");
    Supplier<String> third =
        () -> {
          if (calls.incrementAndGet() % 3 != 0) throw busy;
          return "done";
        };
    Supplier<String> never =
        () -> {
          throw busy;
        };

    assertEquals("done", LONG.retry(third, _ -> true));
    assertSame(busy, assertThrows(RuntimeException.class, () -> LONG.retry(third, _ -> false)));
    assertSame(busy, assertThrows(RuntimeException.class, () -> SHORT.retry(never, _ -> true)));
  }
}
