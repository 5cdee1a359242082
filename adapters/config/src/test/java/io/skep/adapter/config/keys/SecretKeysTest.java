package io.skep.adapter.config.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.ConfigurationException;
import io.skep.adapter.config.Inputs;
import io.skep.adapter.config.Role;
import io.skep.port.in.secret.SecretSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretKeysTest {
  @TempDir Path temporary;

  private SecretSettings settings(Map<String, String> variables) {
    var inputs = new Inputs(List.of(), Map.of(), variables, null, temporary, temporary);
    return SecretKeys.settings(Configuration.load(Role.GATEWAY, inputs));
  }

  @Test
  void shouldBeOffUntilConfigured() {
    assertFalse(settings(Map.of("SECRET_A", "a")).hasStore());
    assertEquals(
        "SECRET_",
        settings(Map.of("CAMUNDA_CONNECTOR_SECRETPROVIDER_ENVIRONMENT_ENABLED", "true")).prefix());
    assertEquals(
        "MY_",
        settings(Map.of("CAMUNDA_CONNECTOR_SECRET_PROVIDER_ENVIRONMENT_PREFIX", "MY_")).prefix());
    assertEquals(
        temporary,
        settings(Map.of("CAMUNDA_SECRETS_STORES_FILE_DEFAULT_PATH", temporary.toString()))
            .directory());
  }

  @Test
  void shouldStopStartAtStoreThatIsNotThere() {
    for (String name : List.of("AWS_DEFAULT_REGION", "GCP_DEFAULT_PROJECTID", "FILE_OTHER_PATH")) {
      // when
      var refusal =
          assertThrows(
              ConfigurationException.class,
              () -> settings(Map.of("CAMUNDA_SECRETS_STORES_" + name, "x")));

      // then
      assertTrue(refusal.getMessage().contains("Mount the secrets as files"), refusal.getMessage());
    }
  }
}
