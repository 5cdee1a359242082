package io.skep.bootstrap.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.GatewayConfig;
import io.skep.adapter.config.Inputs;
import io.skep.adapter.config.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenPortWarningsTest {
  private static final String USERS = "skep.access.users=users";
  private static final String SECRET = "skep.cluster.secret=long enough to be a secret";

  @TempDir Path directory;

  private Configuration load(Role role, String... settings) {
    return Configuration.load(
        role, new Inputs(List.of(settings), Map.of(), Map.of(), null, directory, directory));
  }

  private String ofBroker(String... settings) {
    return String.join(
        "\n", OpenPortWarnings.warnings(BrokerConfig.of(load(Role.BROKER, settings))));
  }

  private String ofGateway(String... settings) {
    return String.join(
        "\n", OpenPortWarnings.warnings(GatewayConfig.of(load(Role.GATEWAY, settings))));
  }

  private static void assertNames(String text, String... parts) {
    for (String part : parts) assertTrue(text.contains(part), text);
  }

  @Test
  void shouldTakeTheSecretFromTheEnvironmentAndFromAFileOfSettings() throws IOException {
    String secret = "long enough to be a secret";
    Path file = Files.writeString(directory.resolve("skep.yaml"), "skep.cluster.secret: " + secret);
    var variables = Map.of("SKEP_CLUSTER_SECRET", secret);
    for (Inputs inputs :
        List.of(
            new Inputs(List.of(), Map.of(), variables, null, directory, directory),
            new Inputs(
                List.of(),
                Map.of("skep.cluster.secret", secret),
                Map.of(),
                null,
                directory,
                directory),
            new Inputs(List.of(), Map.of(), Map.of(), file, directory, directory))) {
      var broker = BrokerConfig.of(Configuration.load(Role.BROKER, inputs));
      var gateway = GatewayConfig.of(Configuration.load(Role.GATEWAY, inputs));
      assertTrue(broker.internalApi().secrets().isRequired());
      assertTrue(gateway.member().secrets().isRequired());
    }
  }

  @Test
  void shouldNameThePortsOfMembersUntilASecretIsRequired() {
    assertNames(ofBroker(USERS), ":26501", ":26502", "skep.cluster.secret");
    assertNames(
        ofBroker(USERS, SECRET, "skep.cluster.authentication=optional"), ":26501", "optional");
    assertEquals("", ofBroker(USERS, SECRET));
    assertEquals("", ofBroker(USERS, "zeebe.broker.network.host=127.0.0.1"));
  }

  @Test
  void shouldWarnOnAGatewayWhoseBrokersMayNotKnowOfUsers() {
    String brokers = "zeebe.gateway.cluster.initialContactPoints=broker-0:26502";
    assertNames(ofGateway(USERS, brokers), "26502", "skep.cluster.secret");
    assertEquals("", ofGateway(USERS, brokers, SECRET));
    assertEquals("", ofGateway(USERS));
  }

  @Test
  void shouldNameTheMonitoringPortOfABrokerWithoutUsers() {
    assertNames(
        ofBroker(SECRET, "zeebe.broker.gateway.enable=false"), ":9600", "skep.access.users");
  }

  @Test
  void shouldNotStartWithASecretThatIsShortOrMissing() throws IOException {
    Files.writeString(directory.resolve("empty"), "\n");
    for (String setting :
        List.of(
            "secret=hunter2", "authentication=required", "secretFile=empty", "secretFile=absent")) {
      String message =
          assertThrows(IllegalArgumentException.class, () -> ofBroker("skep.cluster." + setting))
              .getMessage();
      assertNames(message, "skep.cluster.secret");
      assertFalse(message.contains("hunter2"), message);
    }
  }
}
