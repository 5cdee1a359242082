package io.skep.bootstrap.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.api.ClientException;
import io.skep.bootstrap.kubernetes.BrokerPods.Pod;
import io.skep.bootstrap.kubernetes.BrokerPods.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollingRestartTest {
  private final List<Pod> pods = new ArrayList<>();
  private final List<String> deleted = new ArrayList<>();
  private final RollingRestart restart =
      new RollingRestart(
          new BrokerPods() {
            @Override
            public List<Pod> read() {
              return List.copyOf(pods);
            }

            @Override
            public void delete(Pod pod) {
              deleted.add(pod.name());
              becomes(Integer.parseInt(pod.name()), State.GONE);
            }
          },
          _ -> {});

  /// @param states of the pods, with `*` behind those that are outdated
  private void given(String states) {
    for (String state : states.split(" +", -1)) {
      String name = String.valueOf(pods.size());
      pods.add(new Pod(name, name, State.valueOf(state.replace("*", "")), state.endsWith("*")));
    }
  }

  private void becomes(int index, State state) {
    pods.set(index, new Pod(String.valueOf(index), "new", state, false));
  }

  @Test
  void shouldRestartEachBrokerOnlyWhenTheFormerIsHealthy() throws InterruptedException {
    given("HEALTHY* HEALTHY* HEALTHY*");

    for (int index = 2; index >= 0; index--) {
      assertFalse(restart.step());
      for (State state : State.values()) {
        assertEquals(List.of("2", "1", "0").subList(0, 3 - index), deleted);
        becomes(index, state);
        if (state != State.HEALTHY) assertFalse(restart.step());
      }
    }

    assertTrue(restart.step());
  }

  @ParameterizedTest
  @CsvSource({
    "HEALTHY    HEALTHY    NOT_READY,  '',    true",
    "NOT_READY* HEALTHY*   HEALTHY*,   0,     false",
    "HEALTHY*   UNHEALTHY* HEALTHY*,   1,     false",
    "NOT_READY  HEALTHY*   HEALTHY*,   '',    false",
    "GONE       HEALTHY*   HEALTHY*,   '',    false",
    "NOT_READY* UNHEALTHY* HEALTHY*,   '',    false",
    "UNHEALTHY* UNHEALTHY* UNHEALTHY*, '',    false",
    "NOT_READY* NOT_READY* NOT_READY*, 0 1 2, true"
  })
  void shouldNeverStopASecondBroker(String states, String expected, boolean isComplete)
      throws InterruptedException {
    given(states);

    assertEquals(isComplete, restart.step());

    assertEquals(expected, String.join(" ", deleted));
  }

  @Test
  void shouldNotSpreadValuesUnderWhichTheClusterFails() throws InterruptedException {
    given("HEALTHY* HEALTHY*");
    restart.step();
    becomes(1, State.NOT_READY);
    pods.set(0, new Pod("0", "0", State.NOT_READY, true));

    var failure =
        assertThrows(ClientException.class, () -> restart.run(Duration.ZERO, Duration.ZERO));

    assertTrue(failure.getMessage().contains("0 is NOT_READY, 1 is NOT_READY"), failure::toString);
    assertEquals(List.of("1"), deleted);
  }
}
