package io.skep.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OrdersTest {
  @ParameterizedTest
  @ValueSource(ints = {1_000, Orders.USUAL_BYTES, 100_000})
  void shouldMakeOrdersOfTheSizeThatIsAskedFor(int bytes) {
    // given
    var orders = new Orders(bytes);

    // then
    for (int number = 0; number < 2; number++) {
      String variables = orders.variables(number);
      assertEquals(bytes, variables.length());
      assertEquals(orders.id(number), Orders.idIn(variables));
      assertEquals("", RestBodies.field(variables, "note").replace("x", ""));
    }
  }

  @Test
  void shouldKeepWhatTheProcessNeeds() {
    assertEquals("700", RestBodies.field(new Orders(0).variables(1), "amount"));
  }

  @Test
  void shouldGiveEachOrderItsOwnId() {
    var orders = new Orders(0);
    assertNotEquals(Orders.idIn(orders.variables(0)), Orders.idIn(orders.variables(2)));
  }

  @Test
  void shouldFindTheIdAmongVariablesInAnyOrder() {
    assertEquals(7, Orders.idIn("{\"a\":{\"orderId\":\"1\"},\"b\":[{}],\"orderId\":\"7\"}"));
    assertEquals(0, Orders.idIn("{}"));
    assertEquals(0, Orders.idIn(""));
  }
}
