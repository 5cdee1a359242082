package io.skep.adapter.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.config.keys.ConnectorKeys;
import io.skep.adapter.connector.http.HttpSettings;
import io.skep.adapter.connector.setting.IdentitySettings;
import io.skep.adapter.connector.setting.IdentitySettings.Grant;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConnectorKeysTest {
  @TempDir Path directory;

  @Test
  void shouldBeOffByDefault() {
    assertNull(ConnectorKeys.settings(new Given(directory).broker(), 1 << 20));
  }

  @Test
  void shouldTakeTheProxyByTheVariablesOfCamundasRuntime() {
    // when
    Configuration configuration =
        new Given(directory)
            .variable("SKEP_CONNECTORS_ENABLED", "true")
            .variable("CONNECTOR_HTTPS_PROXY_HOST", "proxy")
            .variable("CONNECTOR_HTTPS_PROXY_PORT", "8000")
            .variable("CONNECTOR_HTTPS_PROXY_USER", "ann")
            .variable("CONNECTOR_HTTPS_PROXY_PASSWORD", "sesame")
            .variable("CONNECTOR_HTTP_NON_PROXY_HOSTS", "*.corp|shop")
            .variable("CONNECTOR_OUTBOUND_DISABLED", "io.camunda:slack:1")
            .gateway();

    // then
    HttpSettings http = ConnectorKeys.settings(configuration, 1 << 20).http();
    assertEquals(new HttpSettings.Proxy("http", "proxy", 8000, "ann", "sesame"), http.httpsProxy());
    assertNull(http.httpProxy());
    assertEquals(List.of("*.corp", "shop"), http.nonProxyHosts());
    assertEquals(List.of(), configuration.warnings());
    assertFalse(configuration.lines().toString().contains("sesame"));
  }

  @Test
  void shouldAllowThePodsIdentityOnlyAsConfigured() {
    Configuration configuration =
        new Given(directory)
            .yaml(
                """
                skep.connectors:
                  enabled: true
                  aiAgent.azureIdentity:
                    tenants: <default>,sales
                    endpoints: https://a.example.com/
                """)
            .gateway();

    IdentitySettings identities = ConnectorKeys.settings(configuration, 1 << 20).identities();

    assertEquals(new Grant(IdentitySettings.AWS_KEYS, List.of(), List.of()), identities.aws());
    assertEquals(List.of("<default>", "sales"), identities.azure().tenants());
    assertEquals(List.of("https://a.example.com"), identities.azure().endpoints());
  }

  @Test
  void shouldStopTheStartForAnIdentityEndpointThatIsNoUrl() {
    for (String endpoint : List.of("a.example.com", "https://*.example.com", "*")) {
      String problem =
          new Given(directory)
              .argument(IdentitySettings.AWS_KEYS + ".endpoints=" + endpoint)
              .problem(Role.BROKER);

      assertTrue(problem.contains("URLs without a query or a wildcard"), problem);
    }
  }

  @Test
  void shouldStopTheStartForAHostThatIsNone() {
    String problem =
        new Given(directory)
            .argument("skep.connectors.http.allowedHosts=shop,https://shop/api")
            .problem(Role.BROKER);

    assertTrue(problem.contains("such as shop.example.com"), problem);
  }
}
