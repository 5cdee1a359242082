package io.skep.bootstrap.webhook;

import static io.skep.bootstrap.webhook.Models.noneStart;
import static io.skep.bootstrap.webhook.Models.process;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two tenants of a broker that asks who somebody is.
@Tag("slow")
class WebhookTenantsTest {
  private static final String PASSWORD = "secret-1";

  @TempDir Path directory;

  @Test
  void shouldKeepAnAddressWithItsTenantAndTellNoOtherWhoHasIt()
      throws IOException, GeneralSecurityException {
    Path users = Files.write(directory.resolve("users"), List.of(user("blue"), user("green")));
    try (var broker =
        new WebhookBroker(
            directory,
            "skep.connectors.enabled=true",
            "skep.broker.data.inMemory=true",
            "zeebe.gateway.multiTenancy.enabled=true",
            "skep.access.users=" + users)) {
      // given
      String model = process("shop", noneStart("start", "orders"));
      broker.signIn("blue", PASSWORD);
      broker.deploy(model, "blue");

      // when
      broker.signIn("green", PASSWORD);
      String warning = broker.deploy(model, "green").warnings().getFirst();

      // then
      assertEquals("blue", broker.json("POST /inbound/orders", "").path("tenantId").asText());
      assertTrue(warning.contains("another tenant"), warning);
      String listed = broker.json("GET /v2/webhooks", "").toString();
      assertTrue(listed.contains("CONTEXT_TAKEN"), listed);
      assertFalse(listed.contains("blue"), listed);
      assertEquals(404, broker.send("GET /inbound/../v2/webhooks", "").statusCode());
    }
  }

  /// A line of the users' file for the tenant of that name, with a hash that takes no time.
  private static String user(String name) throws GeneralSecurityException {
    byte[] salt = new byte[16];
    byte[] hash =
        SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
            .generateSecret(new PBEKeySpec(PASSWORD.toCharArray(), salt, 1, 256))
            .getEncoded();
    var base64 = Base64.getEncoder();
    return "%s:operate:%s:pbkdf2-sha256$1$%s$%s"
        .formatted(name, name, base64.encodeToString(salt), base64.encodeToString(hash));
  }
}
