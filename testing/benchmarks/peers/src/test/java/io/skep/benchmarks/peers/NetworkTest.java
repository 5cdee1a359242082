package io.skep.benchmarks.peers;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class NetworkTest {
  private static final String HEAD = "Inter-|   Receive";
  private static final String LOOPBACK = "    lo:  0  0";

  @Test
  void shouldTakeANamespaceThatHasOnlyLoopback() {
    assertDoesNotThrow(() -> Network.requireOnlyLoopback("restate", List.of(HEAD, LOOPBACK)));
  }

  @Test
  void shouldRefuseAnotherInterface() {
    // when
    var refusal =
        assertThrows(
            IllegalStateException.class,
            () -> Network.requireOnlyLoopback("restate", List.of(HEAD, LOOPBACK, "  eth0:17 0")));

    // then
    assertTrue(refusal.getMessage().contains("[lo, eth0]"), refusal.getMessage());
  }

  @Test
  void shouldRefuseASystemThatDoesNotTell() {
    assertThrows(
        IllegalStateException.class, () -> Network.requireOnlyLoopback("restate", List.of()));
  }
}
