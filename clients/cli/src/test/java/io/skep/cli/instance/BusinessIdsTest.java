package io.skep.cli.instance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.FakeApi;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/// Business ids of messages and of running instances.
class BusinessIdsTest {
  @Test
  void shouldAssignAnIdAndPublishForIt() throws IOException {
    try (var api = new FakeApi()) {
      // when
      api.type("business-id", "7", "A-1");
      api.type("publish", "paid", "--key", "k", "--business-id", "A-1");

      // then
      assertEquals(
          "POST /v2/process-instances/7/business-id-assignment", api.requests.getFirst().line());
      for (var request : api.requests)
        assertTrue(request.body().contains("\"businessId\":\"A-1\""), request.body());
    }
  }
}
