package io.skep.domain.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.skep.domain.engine.process.variable.VariableEvent.VariableCreated;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutcomeDigestTest {
  private final OutcomeDigest digest = new OutcomeDigest();

  private long of(Event... events) {
    digest.add(List.of(events), 5);
    return digest.take();
  }

  private static VariableCreated variable(String document, int member) {
    return new VariableCreated(1, 2, 3, JsonObject.parse(document.getBytes(UTF_8)), member);
  }

  /// Logs hold digests. If this fails, [OutcomeDigest#VERSION] has to be raised, and the number
  /// here is the new one.
  @Test
  void shouldMatchTheDigestsInExistingLogs() {
    assertEquals(4, OutcomeDigest.VERSION);
    assertEquals(-5256944122024743079L, of(variable("{\"a\":[1,2]}", 0)));
  }

  @Test
  void shouldDistinguishValuesNamesAndPositions() {
    // given
    var event = variable("{\"a\":1.5}", 0);
    long one = of(event);

    // when, then
    assertNotEquals(one, of(variable("{\"a\":1.6}", 0)));
    assertNotEquals(one, of(variable("{\"b\":1.5}", 0)));
    assertNotEquals(one, of(event, event));
    digest.add(List.of(event), 6);
    assertNotEquals(one, digest.take());
  }

  @Test
  void shouldDistinguishLongValues() {
    // given
    String text = "x".repeat(1_000);

    // when, then
    assertNotEquals(
        of(variable("{\"a\":\"" + text + "y\"}", 0)), of(variable("{\"a\":\"" + text + "z\"}", 0)));
  }

  /// Which others stand beside a value depends on what was in memory.
  @Test
  void shouldIgnoreNeighbouringMembersOfAValue() {
    assertEquals(of(variable("{\"a\":1.5}", 0)), of(variable("{\"z\":0,\"a\":1.5}", 1)));
  }

  @Test
  void shouldResetAfterTheDigestIsTaken() {
    // given
    long once = of(variable("{\"a\":1}", 0));

    // when, then
    assertEquals(once, of(variable("{\"a\":1}", 0)));
  }
}
