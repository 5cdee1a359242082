package io.skep.adapter.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.port.out.SimulatedTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RareWarningTest {
  @Test
  void shouldLogAtOnceAndThenOnceAMinute() {
    // given
    var time = new SimulatedTime();
    var logged = new ArrayList<Character>();
    var warning = new RareWarning(line -> logged.add(line.charAt(0)), time);

    // when
    for (String message : List.of("a", "b", "c", "d")) {
      warning.warn(message);
      time.pass(40_000);
    }

    // then
    assertEquals(List.of('a', 'c'), logged);
  }
}
