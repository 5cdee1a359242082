package io.skep.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.harness.Await;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// A cluster of a release before the previous one cannot roll, and is upgraded by a stop and a
/// start. `-Dskep.former` takes the directory of its build.
@Tag("slow")
@Tag("older-release")
@EnabledIfSystemProperty(named = "skep.former", matches = ".+")
class StopAndStartIT {
  @TempDir Path directory;

  @Test
  void shouldRefuseToRollAndKeepAllDataAfterAStopAndStart() throws Exception {
    // given
    Path former = Path.of(System.getProperty("skep.former"));
    var cluster = new ProxiedCluster(directory).withGateway(0).with(broker -> broker.of(former));
    SkepProcess gateway = cluster.gateways.getFirst().of(former);
    try (var _ = cluster.startLastBrokerLate();
        var client = cluster.client();
        var load = new Load(cluster.client()).withLetters()) {
      var ended = EndedInstances.create(client);
      awaitMore(load.start(), cluster);
      SkepProcess last = cluster.brokers.getLast();
      assertEquals(0, last.terminate(), last::log);
      Map<Path, String> files = filesOf(last);

      // when: it is rolled
      int exitCode = last.of(SkepProcess.home()).launch().exitCode();

      // then
      assertNotEquals(0, exitCode);
      assertTrue(last.log().contains("Either stop all brokers and gateways"), last::log);
      assertEquals(files, filesOf(last));
      awaitMore(load, cluster);

      // when: all stop and start
      assertEquals(0, gateway.terminate(), gateway::log);
      for (SkepProcess broker : cluster.brokers.subList(0, cluster.brokers.size() - 1))
        assertEquals(0, broker.terminate(), broker::log);
      gateway.of(SkepProcess.home());
      cluster.with(broker -> broker.of(SkepProcess.home())).start();

      // then
      awaitMore(load, cluster);
      ended.expect(new RestApi(gateway.ports.rest()));
      Models.deploy(client, Models.oneTask("late", "late"));
      load.check();

      // when: the old release is started on the upgraded data
      assertEquals(0, last.terminate(), last::log);
      files = filesOf(last);
      exitCode = last.of(former).launch().exitCode();

      // then
      assertNotEquals(0, exitCode);
      assertTrue(last.log().contains("a newer version wrote it"), last::log);
      assertEquals(files, filesOf(last));
    }
  }

  private static void awaitMore(Load load, ProxiedCluster cluster) {
    int before = load.createdCount();
    Await.within(Duration.ofSeconds(60))
        .every(50)
        .until(() -> load.createdCount() >= before + 50, cluster::logs);
  }

  private static Map<Path, String> filesOf(SkepProcess broker) throws IOException {
    var files = new TreeMap<Path, String>();
    try (var all = Files.walk(broker.directory.resolve("data"))) {
      for (Path file : all.toList())
        files.put(file, Files.size(file) + " " + Files.getLastModifiedTime(file));
    }
    return files;
  }
}
