package io.skep.bootstrap;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.harness.ClusterSpec;
import io.skep.harness.ProcessCluster;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the operator learns from a broker's process after it was killed.
@Tag("slow")
@Tag("startup")
class UncleanExitIT {
  private static final String EXITS = "1 unclean exit in the last 30 minutes";

  @TempDir Path directory;

  @Test
  void shouldReportAKillInLogHealthMetricsAndSupportBundle() throws IOException {
    ClusterSpec spec = ClusterSpec.in(directory).partitions(1);
    try (var cluster =
        new ProcessCluster(spec.with("skep.cluster.secret=a-planted-cluster-secret"))) {
      // given
      SkepProcess broker = cluster.start().broker(0);
      assertFalse(broker.log().contains("did not stop cleanly"), broker::log);

      // when
      broker.kill();
      cluster.start(0);
      Path file = directory.resolve("bundle.zip");
      var addresses =
          Map.of(
              "SKEP_ADDRESS", "http://127.0.0.1:" + cluster.restPort(0),
              "SKEP_MONITORING_ADDRESS", "http://127.0.0.1:" + cluster.monitoringPort(0));
      BackedUpCluster.skep(addresses, List.of("cluster", "export-bundle", "--to=" + file)).ok();

      // then
      assertEquals(200, broker.page("/health").statusCode());
      assertContains(file, "README.txt", "Everything was collected");
      assertContains(file, "broker-0/log.txt", "did not stop cleanly: " + EXITS);
      assertContains(file, "broker-0/health.json", EXITS);
      assertContains(file, "broker-0/metrics.txt", "\nskep_recent_unclean_exits 1");
      assertFalse(read(file, "broker-0/configuration.json").contains("planted"));
    }
  }

  private static void assertContains(Path bundle, String name, String expected) throws IOException {
    String text = read(bundle, name);
    assertTrue(text.contains(expected), text);
  }

  private static String read(Path bundle, String name) throws IOException {
    try (var zip = new ZipFile(bundle.toFile())) {
      return new String(zip.getInputStream(zip.getEntry(name)).readAllBytes(), UTF_8);
    }
  }
}
