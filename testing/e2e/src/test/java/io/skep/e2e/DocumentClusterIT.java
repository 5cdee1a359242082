package io.skep.e2e;

import static io.skep.e2e.DocumentClient.await;
import static io.skep.e2e.DocumentClient.content;
import static io.skep.e2e.DocumentClient.expect;
import static io.skep.e2e.DocumentClient.fileWith;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Documents while brokers are lost, replaced and removed, and after a restore.
@Tag("slow")
@Tag("scaling")
class DocumentClusterIT {
  // Without ClusterSpec: it starts on a backup, or on the data of an earlier run or release.

  private static final byte[] FIRST = content(1_000_000);
  private static final byte[] SECOND = content(2_000);
  private static final byte[] DELETED = content(3_000);

  @TempDir Path directory;

  @Test
  void shouldKeepDocumentsThroughLostBrokersAndDisks() throws IOException {
    try (var cluster = new GrowingCluster(directory)) {
      // given
      List<SkepProcess> brokers = cluster.brokers.subList(0, 3);
      brokers.get(1).with("ZEEBE_BROKER_GATEWAY_ENABLE", true);
      cluster.gateway.launch();
      cluster.start(3, 2, 3, 0, 1, 2);
      var standalone = new DocumentClient(cluster.gateway.awaitReady());
      var embedded = new DocumentClient(brokers.get(1));
      standalone.keep("first", FIRST);
      assertTrue(brokers.stream().filter(each -> fileWith(FIRST, each) != null).count() >= 2);
      embedded.keep("deleted", DELETED);
      String link = embedded.link("first");
      awaitOnAll(FIRST, brokers);
      awaitOnAll(DELETED, brokers);

      // when: the copies of all but one replica are damaged
      Files.write(fileWith(FIRST, brokers.get(0)), new byte[FIRST.length]);
      Files.write(fileWith(FIRST, brokers.get(1)), new byte[0]);

      // then
      assertArrayEquals(FIRST, expect(200, standalone.get(link)).body());
      embedded.keep("wakes-all", content(1));
      await("a mended copy", () -> fileWith(FIRST, brokers.get(1)) != null);

      // when: a broker is lost
      brokers.get(2).kill();
      embedded.keep("second", SECOND);
      expect(204, standalone.delete("deleted"));
      standalone.expectContent(FIRST, "first");
      brokers.get(2).start();

      // then
      awaitOnAll(SECOND, brokers);
      await("the deleted bytes to go", () -> fileWith(DELETED, brokers.get(2)) == null);

      // when: a disk is lost
      brokers.get(0).kill();
      Files.move(brokers.get(0).directory.resolve("data"), directory.resolve("lost"));
      brokers.get(0).with("SKEP_BROKER_DATA_READMIT", true).start();

      // then
      awaitOnAll(FIRST, brokers);
      awaitOnAll(SECOND, brokers);
      assertNull(fileWith(DELETED, brokers.get(0)));
      for (DocumentClient client : List.of(standalone, embedded)) {
        client.expectContent(FIRST, "first");
        client.expectContent(SECOND, "second");
        expect(404, client.read("deleted"));
      }
    }
  }

  private static void awaitOnAll(byte[] content, List<SkepProcess> brokers) {
    for (SkepProcess broker : brokers)
      await("a copy in " + broker.directory, () -> fileWith(content, broker) != null);
  }

  @Test
  void shouldTakeDocumentsAlongWhenTheirOnlyBrokerIsRemovedAndIntoABackup() {
    String link;
    try (var cluster = new GrowingCluster(directory)) {
      // given
      cluster.gateway.launch();
      cluster.start(1, 1, 1, 0);
      var client = new DocumentClient(cluster.gateway.awaitReady());
      client.keep("first", FIRST);
      client.keep("deleted", DELETED);
      expect(204, client.delete("deleted"));
      link = client.link("first");
      cluster.start(2, 1, 1, 1);

      // when
      cluster.scale("--add 1 --remove 0");

      // then
      await("the old copy to go", () -> fileWith(FIRST, cluster.brokers.get(0)) == null);
      client.expectContent(FIRST, "first");
      client.keep("second", SECOND);
      cluster.run("backup create 1");
    }

    // when: into a directory that is configured
    Path home = directory.resolve("restored");
    try (var cluster = new GrowingCluster(directory);
        var restore = SkepProcess.of(home, "restore", "--backup", "1", "--to", home + "/data");
        var restored = SkepProcess.broker(home)) {
      assertEquals(0, cluster.withStore(restore).launch().exitCode(), restore::log);
      restored.with("SKEP_DOCUMENTS_DIRECTORY", directory.resolve("elsewhere")).start();

      // then
      var client = new DocumentClient(restored);
      assertArrayEquals(FIRST, expect(200, client.get(link)).body());
      client.expectContent(SECOND, "second");
      expect(404, client.read("deleted"));
    }
  }
}
