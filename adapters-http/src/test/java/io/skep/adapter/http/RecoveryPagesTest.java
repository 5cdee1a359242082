package io.skep.adapter.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.layout.BrokerId;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.Founding;
import io.skep.domain.cluster.layout.PartitionLayout;
import io.skep.domain.cluster.layout.RecoveryOrder;
import io.skep.domain.cluster.layout.RecoveryPlan;
import io.skep.domain.cluster.layout.SurvivingLog;
import io.skep.domain.cluster.layout.Survivor;
import io.skep.domain.cluster.layout.Zone;
import io.skep.domain.cluster.layout.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryPagesTest {
  private static final Zones ZONES =
      new Zones(List.of(Zone.configured("east", 1, 1, 2), Zone.configured("west", 1, 1, 1)));
  private static final int EAST = new BrokerId("east", 0).nodeId();

  @AutoClose private final MonitoringFixture server = new MonitoringFixture();
  private final List<Boolean> dryRuns = new ArrayList<>();

  RecoveryPagesTest() {
    var members =
        ZONES.nodeIds().stream().map(id -> new PartitionDistribution.Replica(id, 1)).toList();
    ClusterLayout layout =
        ClusterLayout.first(
                new Founding(2, 1, 0), List.of(new PartitionLayout(1, members, 0, "")), 0)
            .inZones(ZONES);
    server.recovery =
        (request, isDryRun) -> {
          assertEquals(List.of(EAST), RecoveryOrder.survivorsOf(request, layout.brokers(), ZONES));
          dryRuns.add(isDryRun);
          var survivors =
              List.of(
                  new Survivor(
                      EAST,
                      layout,
                      null,
                      List.of(),
                      List.of(new SurvivingLog(1, 0, 2, 40, 2, 60_000, false))));
          return CompletableFuture.completedStage(
              RecoveryPlan.of(RecoveryOrder.after(survivors, 1), survivors));
        };
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    PATCH  | ''              | {"brokers":{"remove":["west_0"]}}
    POST   | /brokers        | ["east_0"]
    DELETE | /brokers/west_0 | ''
    DELETE | /zones/west     | ''
    """)
  void shouldRemoveBrokersByForce(String method, String path, String body) throws Exception {
    // when
    server.send(method, "/actuator/cluster" + path + "?force=true&dryRun=true", body);
    var response = server.send(method, "/actuator/cluster" + path + "?force=true", body);

    // then
    assertEquals(202, response.statusCode(), response::body);
    assertEquals(List.of(true, false), dryRuns);
    for (String part :
        List.of(
            "{'operation':'PARTITION_FORCE_RECONFIGURE','brokerId':'east_0','partitionId':1},{'operation':'BROKER_REMOVE','brokerId':'west_0'}",
            "{'partitionId':1,'brokerId':'east_0','lastIndex':40,'lastCommandAt':'1970-01-01T00:01:00Z','complete':true}"))
      assertTrue(response.body().contains(part.replace('\'', '"')), response::body);
  }
}
