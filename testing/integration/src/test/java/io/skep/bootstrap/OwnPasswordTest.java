package io.skep.bootstrap;

import static io.skep.bootstrap.BrokerWithPasswords.PASSWORD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A stored user without any permission changes their own password.
@Tag("slow")
@Tag("access")
class OwnPasswordTest {
  private static final String ME = "GET /v2/authentication/me";

  private static int change(BrokerWithPasswords broker, String current, String next) {
    String body = "{'currentPassword':'%s','newPassword':'%s'}".formatted(current, next);
    return broker.send("kim", "PUT /v2/authentication/me/password", body).status();
  }

  @Test
  void shouldChangeThePasswordOnlyWithTheCurrentOne(@TempDir Path directory) {
    try (var broker = new BrokerWithPasswords(directory)) {
      // given
      String user = "{'username':'kim','name':'Kim Lee','password':'%s'}".formatted(PASSWORD);
      assertEquals(201, broker.send("root", "POST /v2/users", user).status());
      assertTrue(broker.send("kim", ME, "").json().get("canChangePassword").asBoolean());
      assertEquals(403, change(broker, "a guess", "größer: besser"));
      assertEquals(400, change(broker, PASSWORD, " ".repeat(8)));
      assertEquals(400, change(broker, PASSWORD, "1234567"));

      // when
      assertEquals(204, change(broker, PASSWORD, "größer: besser"));

      // then
      assertEquals(401, broker.send("kim", ME, "").status());
      byte[] credentials = "kim:größer: besser".getBytes(StandardCharsets.UTF_8);
      String header = "Basic " + Base64.getEncoder().encodeToString(credentials);
      JsonNode me = broker.send(null, ME, "", "authorization", header).json();
      assertEquals("Kim Lee", me.get("displayName").asText());
      String filter = "{'filter':{'actorId':'kim','entityType':'USER','operationType':'UPDATE'}}";
      List<JsonNode> entries = broker.send("root", "POST /v2/audit-logs/search", filter).items();
      assertEquals(1, entries.size(), entries::toString);
    }
  }
}
