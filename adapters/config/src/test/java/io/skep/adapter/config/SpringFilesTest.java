package io.skep.adapter.config;

import static io.skep.adapter.config.Given.NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.config.keys.BrokerKeys;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Files, variables and profiles as those have them who come with the settings of a Zeebe
/// container.
class SpringFilesTest {
  @TempDir Path directory;
  private Given given;

  @BeforeEach
  void setUp() {
    given = new Given(directory);
  }

  private int nodes() {
    return given.broker().of(BrokerKeys.CLUSTER_SIZE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"skep.yaml", "skep.yml", "application.yaml", "application.yml"})
  void shouldReadTheFileOfTheConfigFolder(String name) {
    // given
    given.yaml("config/" + name, NODES + ": 3");

    // then
    assertEquals(3, nodes());
  }

  @ParameterizedTest
  @CsvSource({
    "SPRING_CONFIG_LOCATION, file:./there/",
    "SPRING_CONFIG_LOCATION, there",
    "SPRING_CONFIG_LOCATION, optional:there/;optional:nowhere/",
    "SPRING_CONFIG_ADDITIONAL_LOCATION, there/",
    "SPRING_CONFIG_ADDITIONALLOCATION, 'classpath:/,there/application.yml'",
  })
  void shouldReadFilesOfEitherEnding(String variable, String location) {
    // given
    given.yaml("there/application.yml", NODES + ": 3").variable(variable, location);

    // then
    assertEquals(3, nodes());
  }

  @Test
  void shouldReadThemAlsoIfACommandLineOrPropertySaysWhere() {
    // given
    given.yaml("there/zeebe.yaml", NODES + ": 3").property("spring.config.name", "zeebe");

    // when
    given.argument("spring.config.additional-location=there/");

    // then
    assertEquals(3, nodes());
  }

  @Test
  void shouldWarnAboutAFolderWithoutAFileToRead() throws Exception {
    // given
    Files.createDirectories(directory.resolve("there"));

    // when
    List<String> warnings = given.variable("SPRING_CONFIG_LOCATION", "there").broker().warnings();

    // then
    assertEquals(1, warnings.size());
    assertTrue(
        warnings.getFirst().startsWith("Found no application.yaml or application.yml in"),
        warnings::toString);
  }

  @Test
  void shouldRefuseAFolderThatIsNotThere() {
    // when
    String problem = given.variable("SPRING_CONFIG_LOCATION", "there/").problem(Role.BROKER);

    // then
    assertTrue(problem.startsWith("There is no directory with configuration files at "), problem);
  }

  @Test
  void shouldLetLaterDocumentsOfAFileGoOverEarlierOnes() {
    // given
    given.yaml(NODES + ": 2\nzeebe.broker.cluster.nodeId: 1\n---\n" + NODES + ": 3\n");

    // when
    Configuration configuration = given.broker();

    // then
    assertEquals(3, configuration.of(BrokerKeys.CLUSTER_SIZE));
    assertEquals("config/skep.yaml:4", configuration.source(BrokerKeys.CLUSTER_SIZE));
    assertEquals(1, configuration.of(BrokerKeys.NODE_ID));
  }

  @ParameterizedTest
  @CsvSource({
    "'', 2",
    "prod, 3",
    "'test, prod', 3",
    "test, 4",
    "old, 5",
    "both, 2",
    "'both, eu', 6",
  })
  void shouldReadOnlyDocumentsOfActiveProfiles(String profiles, int expected) {
    // given
    given
        .variable("SPRING_PROFILES_ACTIVE", profiles)
        .yaml(
            """
            zeebe.broker.cluster.clusterSize: 2
            ---
            spring.config.activate.on-profile: test & !prod
            zeebe.broker.cluster.clusterSize: 4
            ---
            spring.config.activate.on-profile: [prod, production]
            zeebe.broker.cluster.clusterSize: 3
            ---
            spring.profiles: old
            zeebe.broker.cluster.clusterSize: 5
            ---
            spring: {config: {activate: {onProfile: both & eu}}}
            zeebe.broker.cluster.clusterSize: 6
            """);

    // then
    assertEquals(expected, nodes());
  }

  @Test
  void shouldRefuseAConditionThatItCannotRead() {
    // when
    String problem =
        given
            .yaml("spring.config.activate.on-profile: a & (b | c)\n" + NODES + ": 2")
            .problem(Role.BROKER);

    // then
    assertTrue(problem.endsWith("is 'a & (b | c)' (config/skep.yaml:1)"), problem);
  }

  @Test
  void shouldReadTheFilesOfProfilesThatTheFirstFileNames() {
    // given
    given
        .yaml("config/application.yaml", "spring.profiles.active: broker\n" + NODES + ": 2")
        .yaml("config/application-broker.yml", NODES + ": 3")
        .yaml("config/application-gateway.yml", NODES + ": 4");

    // then
    assertEquals(3, nodes());
  }

  @Test
  void shouldSayThatFilesAreNotImported() {
    // when
    List<String> warnings = given.yaml("spring.config.import: more.yaml").broker().warnings();

    // then
    assertTrue(
        warnings.getFirst().startsWith("spring.config.import has no effect"), warnings::toString);
  }

  @Test
  void shouldTakeTheNamesThatZeebesKeysHaveSinceEightEight() {
    // given
    given
        .variable("CAMUNDA_CLUSTER_PARTITIONCOUNT", "5")
        .yaml("camunda: {cluster: {size: 3, node-id: 1}}");

    // when
    Configuration configuration = given.broker();

    // then
    assertEquals(5, configuration.of(BrokerKeys.PARTITIONS_COUNT));
    assertEquals(3, configuration.of(BrokerKeys.CLUSTER_SIZE));
    assertEquals(1, configuration.of(BrokerKeys.NODE_ID));
    assertEquals(List.of(), configuration.warnings());
  }
}
