package io.skep.adapter.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.config.source.EnvironmentSource;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Keys that are not there, belong to others, or have no effect.
class UnknownKeysTest {
  private Given given;

  @BeforeEach
  void setUp(@TempDir Path directory) {
    given = new Given(directory);
  }

  @ParameterizedTest
  @EnumSource(Role.class)
  void shouldStopIfClientsMayRelyOnIgnoredNulls(Role role) {
    // when
    String problem = given.yaml("skep.gateway.batch.ignoreNulls: true").problem(role);

    // then
    assertTrue(problem.contains("Make your clients omit null"), problem);
  }

  @ParameterizedTest
  @CsvSource({
    "zeebe.broker.netwrk.host, zeebe.broker.network.host",
    "zeebe.broker.cluster.clustersiez, zeebe.broker.cluster.clusterSize",
    "zebee.broker.cluster.clusterSize, zeebe.broker.cluster.clusterSize",
    "zeebe.brokr.data.directory, zeebe.broker.data.directory",
    "zeebe.gateway.longPoling.timeout, zeebe.gateway.longPolling.timeout",
    "zeebe.gateway.cluster.memberid2, zeebe.gateway.cluster.memberId",
  })
  void shouldStopAtAnUnknownKeyInAFileAndNameTheNearest(String key, String nearest) {
    // when
    String problem = given.yaml("\n" + key + ": 1\n").problem(Role.BROKER);

    // then
    assertEquals(
        "Unknown key %s (config/skep.yaml:2). The closest match is %s".formatted(key, nearest),
        problem);
  }

  @ParameterizedTest
  @CsvSource({
    "broker.cluster.partitionsCount, zeebe",
    "broker.cluster.partitionCount, zeebe",
    "gateway.network.port, zeebe",
    "cluster.partitionsCount, zeebe.broker",
    "recordLog.file, skep.broker",
  })
  void shouldSayWhatIsMissingAboveAKeyThatStandsAlone(String key, String parent) {
    // when
    String problem = given.yaml(key + ": 3\n").problem(Role.BROKER);

    // then
    assertEquals(
        "'%s' must be nested under '%s', but it is at the top level (config/skep.yaml:1). Its full name is %s.%s"
            .formatted(key, parent, parent, key),
        problem);
  }

  @Test
  void shouldSayOnlyOnceThatTheRootIsMissing() {
    // when
    String problem =
        given
            .yaml("zeebe:\nbroker:\n  network.host: a\n  cluster: {nodeId: 0, clusterSize: 3}\n")
            .problem(Role.BROKER);

    // then
    assertTrue(problem.contains("'broker.network.host' must be nested under 'zeebe'"), problem);
    assertTrue(problem.contains("(config/skep.yaml:3)"), problem);
  }

  @ParameterizedTest
  @CsvSource({
    "ZEEBE_BROKER_NETWORK_COMMAND_API_PORT, ZEEBE_BROKER_NETWORK_COMMANDAPI_PORT",
    "ZEEBE_BROKR_NETWORK_HOST, ZEEBE_BROKER_NETWORK_HOST",
    "ZEEBE_GATEWAY_NETWORK_PROT, ZEEBE_GATEWAY_NETWORK_PORT",
    "SKEP_PERSONAL_DATA_VARIABLES, SKEP_PERSONALDATA_VARIABLES",
    "SKEP_PERSONAL_DATA_UNMASKED_EXPORTERS, SKEP_PERSONALDATA_UNMASKEDEXPORTERS",
    "SKEP_ACESS_USERS, SKEP_ACCESS_USERS",
    "SKEPP_CLUSTER_SECRET, SKEP_CLUSTER_SECRET",
    "CAMUDNA_SECURITY_AUTHORIZATIONS_ENABLED, CAMUNDA_SECURITY_AUTHORIZATIONS_ENABLED",
    "ZEBEE_GATEWAY_SECURITY_ENABLED, ZEEBE_GATEWAY_SECURITY_ENABLED",
  })
  void shouldStopAtAnUnknownVariableAndNameTheNearest(String variable, String nearest) {
    // when
    String problem = given.variable(variable, "1").problem(Role.BROKER);

    // then
    assertEquals(
        "Unknown key %s (environment variable %s). The closest match is %s"
            .formatted(variable, variable, nearest),
        problem);
  }

  @ParameterizedTest
  @EnumSource(Role.class)
  void shouldReadTheVariableOfEveryKey(Role role) {
    List<String> ignored =
        Catalogue.of(role).keys().stream()
            .map(key -> Key.environmentName(key.name()))
            .filter(variable -> !EnvironmentSource.isKey(Paths.ofVariable(variable)))
            .toList();

    assertEquals(List.of(), ignored);
  }

  @Test
  void shouldWarnOfKeysOfSpringSecurity() {
    // given
    String variable = "SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_ISSUERURI";

    // when
    String warnings = given.variable(variable, "https://issuer").broker().warnings().toString();

    // then
    assertTrue(warnings.contains(variable + " has no effect"), warnings);
  }

  @Test
  void shouldStopAtAnArgumentThatIsNoKey() {
    // when
    String problem = given.argument("port=3").problem(Role.BROKER);

    // then
    assertTrue(problem.startsWith("Unknown key port ("), problem);
  }

  @ParameterizedTest
  @CsvSource({
    "ZEEBE_GATEWAY_SERVICE_HOST, 10.0.0.1",
    "ZEEBE_GATEWAY_SERVICE_PORT_HTTP, 8080",
    "ZEEBE_GATEWAY_PORT, tcp://10.0.0.1:26500",
    "ZEEBE_GATEWAY_PORT_26500_TCP, tcp://10.0.0.1:26500",
    "ZEEBE_GATEWAY_PORT_26500_TCP_ADDR, 10.0.0.1",
    "MY_ZEEBE_BROKER_PORT_26502_TCP_PROTO, tcp",
    "ZEEBE_GATEWAY_ADDRESS, localhost:26500",
    "ZEEBE_ADDRESS, localhost:26500",
    "ZEEBE_CLIENT_ID, me",
    "ZEEBE_LOG_LEVEL, debug",
    "ZEEBE_STANDALONE_GATEWAY, true",
    "CAMUNDA_CLIENT_AUTH_CLIENTSECRET, x",
    "CAMUNDA_REST_ADDRESS, http://localhost:8080",
    "CAMUNDA_SECURITY_PORT, tcp://10.0.0.1:80",
    "SERVER_PORT, tcp://10.0.0.1:80",
    "SERVER_SOFTWARE, gunicorn",
    "SKEP_CLUSTER_SERVICE_HOST, 10.0.0.1",
    "SKEP_SERVICE_HOST, 10.0.0.1",
    "SKEP_SERVICE_PORT_GRPC, 26500",
    "SKEP_PORT, tcp://10.0.0.1:26500",
    "SKEP_PORT_26500_TCP_ADDR, 10.0.0.1",
    "SKEP_TOKEN, x",
    "SKEP_SOURCE_PASSWORD, x",
    "PATH, /bin",
  })
  void shouldLeaveAloneWhatKubernetesAndClientsPutIntoTheEnvironment(String name, String value) {
    // when
    Configuration configuration = given.variable(name, value).broker();

    // then
    assertEquals(List.of(), configuration.warnings());
  }

  @Test
  void shouldLeaveAloneWhatAFileHoldsForOthers() {
    // when
    Configuration configuration =
        given
            .yaml(
                """
                spring: {profiles: {active: broker}}
                logging.level.root: INFO
                camunda.rest.enabled: true
                """)
            .broker();

    // then
    assertEquals(List.of(), configuration.warnings());
  }

  @ParameterizedTest
  @CsvSource({
    "zeebe.broker.data.runtimeDirectory, fast",
    "zeebe.broker.experimental.rocksdb.memoryLimit, 1GB",
    "zeebe.broker.experimental.rocksdb.columnFamilyOptions.compaction_style, x",
    "zeebe.broker.cluster.heartbeatInterval, 100ms",
    "zeebe.broker.gateway.cluster.port, 1",
    "zeebe.gateway.cluster.memberId, gateway-1",
    "camunda.data.secondary-storage.type, none",
  })
  void shouldWarnAboutAKeyThatOnlyZeebeHas(String key, String value) {
    // when
    Configuration configuration = given.argument(key + "=" + value).broker();

    // then
    assertEquals(1, configuration.warnings().size());
    assertTrue(configuration.warnings().getFirst().startsWith(key + " has no effect: "));
  }

  @ParameterizedTest
  @CsvSource({
    "zeebe.gateway.security.authentication.mode, identity",
    "zeebe.gateway.interceptors[0].className, a.B",
    "zeebe.broker.experimental.engine.authorizations.enableAuthorization, true",
  })
  void shouldNotStartWithoutAProtectionThatWasAskedFor(String key, String value) {
    // when
    String problem = given.argument(key + "=" + value).problem(Role.BROKER);

    // then
    assertTrue(
        problem.startsWith(
            "%s must not be set to '%s', because it is not supported: ".formatted(key, value)),
        problem);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "zeebe.gateway.security.authentication.mode=none",
        "zeebe.gateway.multiTenancy.enabled=no",
        "zeebe.gateway.multiTenancy.enabled=\"false\"",
      })
  void shouldSayNothingWhenAnUnsupportedKeyAsksForNothing(String argument) {
    // when
    Configuration configuration = given.argument(argument).broker();

    // then
    assertEquals(List.of(), configuration.warnings());
  }
}
