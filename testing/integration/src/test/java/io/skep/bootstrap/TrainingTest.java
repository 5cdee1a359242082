package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
@Tag("startup")
class TrainingTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  @Test
  @Timeout(30)
  void shouldEndALoadGeneratorThatDoesNotEndByItself() {
    // given
    var endless = List.of("sleep", "60");

    // when
    var failure =
        assertThrows(
            IllegalStateException.class,
            () -> Training.generate(endless, Duration.ofSeconds(1), false));

    // then
    assertTrue(
        failure.getMessage().endsWith("(sleep 60) was still running after 1 s"),
        failure::getMessage);
    assertEquals(0, sleepers());
  }

  private static long sleepers() {
    return ProcessHandle.current()
        .children()
        .filter(child -> child.info().commandLine().orElse("").endsWith("sleep 60"))
        .count();
  }

  @Test
  void shouldTellHowALoadGeneratorFailed() {
    // when
    var failure =
        assertThrows(
            IllegalStateException.class,
            () -> Training.generate(List.of("sh", "-c", "exit 3"), LONG, true));

    // then
    assertTrue(
        failure.getMessage().endsWith("(sh -c exit 3) exited with code 3"), failure::getMessage);
  }

  @Test
  void shouldTakeALoadGeneratorThatEndsWell() throws Exception {
    Training.generate(List.of("true"), LONG, false);
  }

  /// A build on a busy machine must not fail for it.
  @Test
  void shouldGoOnIfSomeOfTheLoadFailed() throws Exception {
    Training.generate(List.of("sh", "-c", "exit 1"), LONG, true);
  }

  @Test
  void shouldNotGoOnIfTheLoadMustBeCarried() {
    assertThrows(
        IllegalStateException.class,
        () -> Training.generate(List.of("sh", "-c", "exit 1"), LONG, false));
  }
}
