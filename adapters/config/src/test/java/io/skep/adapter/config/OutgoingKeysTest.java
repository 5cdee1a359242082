package io.skep.adapter.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.config.keys.HistoryKeys;
import io.skep.adapter.config.keys.OutgoingKeys;
import io.skep.adapter.config.outgoing.OutgoingSettings.Proxies;
import io.skep.port.out.OutgoingProxy.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutgoingKeysTest {
  private static final String FROM_ENVIRONMENT = "skep.outgoing.proxy.fromEnvironment=true";
  private static final Map<String, String> USUAL =
      Map.of(
          "HTTP_PROXY", "upper:1",
          "http_proxy", "lower:2",
          "HTTPS_PROXY", "http://ann:p%40+w@[fd00::1]:3/",
          "NO_PROXY", ".svc");

  @TempDir Path directory;

  private Configuration load(Map<String, String> variables, String... keys) {
    return Configuration.load(
        Role.BROKER, new Inputs(List.of(keys), Map.of(), variables, null, directory, directory));
  }

  private Proxies proxies(Map<String, String> variables, String... keys) {
    return OutgoingKeys.settings(load(variables, keys), variables).proxies();
  }

  private String problem(Map<String, String> variables, String... keys) {
    return assertThrows(ConfigurationException.class, () -> proxies(variables, keys)).getMessage();
  }

  @Test
  void shouldLeaveTheUsualVariablesToS3ByDefault() {
    assertNull(proxies(USUAL));
    assertNull(proxies(Map.of("HTTPS_PROXY", "socks5://x", "NO_PROXY", "<local>")));
    assertEquals(
        List.of(
            "Calls to S3: through the proxy in HTTP_PROXY or http_proxy. To identity providers and trace receivers: direct. Of connectors: direct. For one proxy for all, set skep.outgoing.proxy.url, or skep.outgoing.proxy.fromEnvironment=true"),
        OutgoingKeys.routes(load(USUAL), USUAL));
  }

  @Test
  void shouldSayThatHttpsProxyAloneLeavesS3Direct() {
    Map<String, String> variables = Map.of("HTTPS_PROXY", "http://proxy:3128");

    String line = OutgoingKeys.routes(load(variables), variables).getFirst();

    assertTrue(line.startsWith("Calls to S3: direct."), line);
  }

  @Test
  void shouldReadTheUsualVariablesOnRequest() {
    Proxies proxies = proxies(USUAL, FROM_ENVIRONMENT, "skep.outgoing.proxy.noProxy=db");

    assertEquals(new Server("lower", 2, "", ""), proxies.http());
    assertEquals(new Server("fd00::1", 3, "ann", "p@+w"), proxies.https());
    assertEquals("db,.svc", proxies.noProxy().toString());
  }

  @Test
  void shouldPreferTheKeys() {
    Proxies proxies =
        proxies(
            USUAL,
            "skep.outgoing.proxy.url=http://own",
            "skep.outgoing.proxy.user=bob",
            "skep.outgoing.proxy.password=pw");

    assertEquals(new Server("own", 80, "bob", "pw"), proxies.http());
    assertEquals(proxies.http(), proxies.https());
    assertFalse(proxies.noProxy().has("a.svc", 80));
  }

  @Test
  void shouldShowNoPassword() {
    Configuration configuration =
        load(Map.of(), "skep.outgoing.proxy.url=http://ann:s3cr@t@proxy:1");

    assertTrue(configuration.lines().toString().contains("http://***@proxy:1"));
    assertFalse(
        (configuration.lines() + "" + OutgoingKeys.routes(configuration, Map.of()))
            .contains("s3cr"));
  }

  @ParameterizedTest
  @CsvSource({
    "https://ann:s3cret@proxy, its scheme is not http",
    "socks5://proxy:1080, its scheme is not http",
    "http://ann:s3cret@proxy:70000, its port",
    "http://ann:s3cret@proxy/path, another form",
    "http://ann:s3cret@, another form",
    "http://ann:s3cret%@proxy, %25",
    "http://[1::2::3], IPv6"
  })
  void shouldRefuseAnAddress(String url, String reason) {
    String ofKey = problem(Map.of(), "skep.outgoing.proxy.url=" + url);
    String ofVariable = problem(Map.of("https_proxy", url), FROM_ENVIRONMENT);

    assertTrue(ofKey.contains("skep.outgoing.proxy.url") && ofKey.contains(reason), ofKey);
    assertTrue(ofVariable.contains("https_proxy") && ofVariable.contains(reason), ofVariable);
    assertFalse((ofKey + ofVariable).contains("s3cret"));
  }

  @Test
  void shouldRefuseWhatWouldHaveNoEffect() {
    assertTrue(problem(Map.of(), "skep.outgoing.proxy.user=ann").contains("no effect"));
    assertTrue(
        problem(Map.of(), FROM_ENVIRONMENT, "skep.outgoing.proxy.password=x")
            .contains("proxy.user"));
    assertTrue(problem(Map.of("NO_PROXY", "a,10.*"), FROM_ENVIRONMENT).endsWith("it has '10.*'"));
    assertTrue(
        problem(Map.of(), FROM_ENVIRONMENT, "skep.outgoing.proxy.noProxy=a/b")
            .contains("10.0.0.0/8"));
  }

  @Test
  void shouldRefuseAFileWithoutCertificates() throws IOException {
    String key = "skep.outgoing.caFile=ca.pem";
    assertTrue(problem(Map.of(), key).contains("there is no such file"));
    for (String content :
        List.of("", "text", "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n")) {
      Files.writeString(directory.resolve("ca.pem"), content);
      String problem = problem(Map.of(), key);
      assertTrue(problem.startsWith("skep.outgoing.caFile") && problem.contains("ca.pem"), problem);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "db/skep, db/skep?sslrootcert=%2Fmy+ca.pem",
    "db/skep?sslmode=verify-full, db/skep?sslmode=verify-full&sslrootcert=%2Fmy+ca.pem",
    "db/skep?sslrootcert=own.pem, db/skep?sslrootcert=own.pem"
  })
  void shouldPassTheAuthoritiesToPostgres(String url, String expected) {
    Configuration configuration =
        load(
            Map.of(),
            "skep.outgoing.caFile=/my ca.pem",
            "skep.broker.history.postgres.url=jdbc:postgresql://" + url);

    assertEquals(
        "jdbc:postgresql://" + expected, HistoryKeys.settings(configuration).postgres().url());
  }
}
