package io.skep.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonFactory;
import java.io.IOException;
import java.util.HashSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LastingOrderTest {
  @ParameterizedTest
  @ValueSource(ints = {300, 4096, 100_000})
  void shouldBeJsonOfNearlyTheRequestedSize(int bytes) throws IOException {
    for (long id = 1; id <= 20; id++) {
      String json = LastingOrder.of(id, bytes).json();

      assertTrue(json.length() <= bytes && json.length() > bytes - 230, json);
      try (var parser = new JsonFactory().createParser(json)) {
        parser.nextToken();
        parser.skipChildren();
        assertEquals(json.length(), parser.currentLocation().getCharOffset());
      }
    }
  }

  @Test
  void shouldKeepWhatTheProcessNeeds() {
    var order = LastingOrder.of(207, 0);

    assertEquals("[]", order.items());
    assertEquals(207, Orders.idIn(order.json()));
    assertEquals("team-7", RestBodies.field(order.json(), "team"));
  }

  @Test
  void shouldDependOnlyOnTheId() {
    assertEquals(LastingOrder.of(7, 4096), LastingOrder.of(7, 4096));
  }

  @Test
  void shouldRepeatNoCustomerItemOrResult() {
    var seen = new HashSet<String>();
    for (long id = 1; id <= 200; id++) {
      var order = LastingOrder.of(id, 4096);
      assertTrue(seen.add(order.customer()), order.customer());
      for (String item : order.items().split("},", -1)) assertTrue(seen.add(item), item);
      for (var task : LastingStep.Task.values())
        assertTrue(seen.add(new LastingStep(id, task).result()));
    }
  }
}
