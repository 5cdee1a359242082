package io.skep.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestsTest {
  @ParameterizedTest
  @ValueSource(ints = {30, 100, 10_240})
  void shouldMakeVariablesOfTheSizeThatIsAskedFor(int bytes) {
    assertEquals(bytes, Requests.variables(7, bytes).getBytes(UTF_8).length);
    assertEquals(bytes, Requests.variables(700, bytes).getBytes(UTF_8).length);
  }

  @Test
  void shouldKeepWhatTheConditionNeeds() {
    assertEquals("{\"amount\":700}", Requests.variables(700, 0));
  }

  @Test
  void shouldFetchOnlyTwoVariablesOfLastingOrders() {
    // given
    var requests = new Requests(Scenario.LASTING, "p", 0);

    // when
    String rest = new String(RestBodies.of(requests.activation()), UTF_8);

    // then
    assertTrue(rest.endsWith(",\"fetchVariable\":[\"orderId\",\"customer\"]}"), rest);
    assertEquals(List.of("orderId", "customer"), requests.stream().getFetchVariableList());
    assertEquals(List.of(), new Requests(Scenario.TASK, "p", 0).stream().getFetchVariableList());
  }

  @Test
  void shouldTakeBothWaysInTurns() {
    // given
    var requests = new Requests(Scenario.RESULT, "p", 0);

    // then
    assertNotEquals(requests.creation(0), requests.creation(1));
    assertEquals(requests.creation(0), requests.creation(2));
    assertEquals(requests.creation(1), requests.creationWithResult(1).getRequest());
  }
}
