package io.skep.policy.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class RequestSummaryTest {
  private static String summary(String query, String body) {
    return RequestSummary.of("POST", "/x", query, body.replace('\'', '"').getBytes(UTF_8));
  }

  @Test
  void shouldKeepNumbersAndBooleans() {
    assertEquals(
        "POST /x?force=true {\"brokers\":{\"add\":[3,4]}}",
        summary("force=true", "{ 'brokers': {'add': [3, 4]} }"));
  }

  @Test
  void shouldLeaveOutText() {
    assertEquals("POST /x?soft=true", summary("token=hidden&soft=true", "{'password':'hidden'}"));
    assertEquals("POST /x", summary("", "password=hidden"));
    assertEquals("POST /x", summary("", "['1234']"));
  }
}
