package io.skep.gateway.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.json.JsonObject;
import org.junit.jupiter.api.Test;

class ImportTimesTest {
  @Test
  void shouldRewriteTimesButNotTheUsersData() {
    String instance =
        """
        {"id": "ü \\" {", "variables": {"a": [1, {"x": 2}], "dueAt": "DATA"}, "startedAt": "TIME",
         "elements": [{"notes": "x", "timers": [{"dueAt": "TIME", "notes": {"readAt": "DATA"}}],
                       "userTask": {"dueDate": "TIME", "draft": {"dueDate": "DATA"}}}],
         "businessId": "DATA", "readAt": 5}"""
            .replace("DATA", "2026-12-27T09:31:25.381+0000");

    assertEquals(
        parse(instance.replace("TIME", "2026-12-27T09:31:25.381-01:30")),
        ImportTimes.withColons(parse(instance.replace("TIME", "2026-12-27T09:31:25.381-0130"))));
  }

  private static JsonObject parse(String json) {
    return JsonObject.parse(json.getBytes(UTF_8));
  }
}
