package io.skep.adapter.config.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Given;
import io.skep.adapter.config.Role;
import io.skep.domain.cluster.layout.BrokerId;
import io.skep.domain.cluster.layout.Zone;
import io.skep.domain.cluster.layout.Zones;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZoneKeysTest {
  private static final String YAML =
      """
      camunda.cluster:
        zone: west
        node-id: 1
        size: 7
        replication-factor: 3
        partition-count: 6
        partitioning:
          scheme: ZONE_AWARE
          zone-aware:
            zones:
              - {name: east, number-of-brokers: 3, number-of-replicas: 1, priority: 1000}
              - {name: west, number-of-brokers: 3, number-of-replicas: 1, priority: 500}
              - {name: north, number-of-brokers: 1, number-of-replicas: 1, priority: 0}
      """;

  @TempDir Path directory;

  @Test
  void shouldGiveEveryPartOfABrokerItsUniqueNodeId() {
    Configuration configuration = new Given(directory).yaml(YAML).broker();

    var config = BrokerConfig.of(configuration);

    int nodeId = new BrokerId("west", 1).nodeId();
    assertEquals(nodeId, config.partitions().nodeId());
    assertEquals(nodeId, config.internalApi().nodeId());
    assertEquals(nodeId, config.commandApi().localNodeId());
    assertEquals(nodeId, config.backupPlan().nodeId());
    assertEquals(nodeId, config.records().nodeId());
    assertEquals(2, config.partitions().distribution().of(nodeId).size());
    assertEquals(6, config.partitions().replicasPerBroker());
    assertEquals(List.of(), configuration.warnings());
  }

  @ParameterizedTest
  @CsvSource({"ZONEAWARE, NUMBEROF", "ZONE_AWARE, NUMBER_OF_"})
  void shouldReadZonesFromTheEnvironment(String zoneAware, String numberOf) {
    String zones = "CAMUNDA_CLUSTER_PARTITIONING_" + zoneAware + "_ZONES_";
    var given =
        new Given(directory)
            .variable("CAMUNDA_CLUSTER_ZONE", "eu-1a")
            .variable("CAMUNDA_CLUSTER_PARTITIONING_SCHEME", "ZONE_AWARE")
            .variable(zones + "0_NAME", "eu-1a")
            .variable(zones + "0_" + numberOf + "BROKERS", "1")
            .variable(zones + "0_" + numberOf + "REPLICAS", "1")
            .variable(zones + "0_PRIORITY", "7");

    Zones read = given.broker().of(ZoneKeys.ZONES);

    assertEquals(List.of(Zone.configured("eu-1a", 1, 1, 7)), read.all());
    var type = ZoneKeys.ZONES.type();
    assertEquals(read, type.parser().apply(type.show().apply(read)));
  }

  @Test
  void shouldWarnOfAZoneWithAMajority() {
    String yaml =
        YAML.replace("1, priority: 1000", "3, priority: 1000").replace("factor: 3", "factor: 5");

    List<String> warnings = new Given(directory).yaml(yaml).broker().warnings();

    assertTrue(warnings.getFirst().startsWith("Zone 'east' holds 3 of the 5"), warnings::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          zone: west          | zone: south           | one of the zones [east, west, north]
          zone: west          | name: other           | camunda.cluster.zone for the scheme ZONE_AWARE
          scheme: ZONE_AWARE  | scheme: ROUND_ROBIN   | scheme must be ZONE_AWARE
          node-id: 1          | node-id: 3            | less than 3, the number of brokers in zone 'west'
          size: 7             | size: 8               | 7, the number of brokers in all zones
          factor: 3           | factor: 2             | 3, the number of replicas in all zones
          name: north         | name: east            | is listed twice
          name: north         | name: no/rth          | a zone name
          1, priority: 0      | 2, priority: 0        | a broker for each of its 2 replicas
          priority: 0         | priority: -1          | a list of zones
          priority: 0         | prio: 0               | a list of zones
          brokers: 1          | brokers: 1001         | a list of zones
          brokers: 1          | brokers: 0            | a list of zones
          """)
  void shouldSayWhatDoesNotFit(String right, String wrong, String expected) {
    String problem = new Given(directory).yaml(YAML.replace(right, wrong)).problem(Role.BROKER);

    assertTrue(problem.contains(expected), problem);
  }

  @Test
  void shouldLetAGatewayShareTheFile() {
    Configuration gateway = new Given(directory).yaml(YAML).gateway();

    assertTrue(gateway.lines().stream().noneMatch(line -> line.key().contains("zone")));
  }
}
