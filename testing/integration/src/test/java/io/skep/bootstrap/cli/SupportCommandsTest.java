package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.rows;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.bootstrap.FaultyZone;
import io.skep.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// The commands for a cluster in trouble. Each secret and variable contains [#PLANTED].
@Tag("slow")
@Tag("cli")
class SupportCommandsTest {
  private static final String PLANTED = "planted";

  @TempDir Path directory;

  @RegisterExtension
  final CliFixture skep =
      new CliFixture(
          () ->
              Map.of(
                  "skep.broker.data.inMemory", "false",
                  "zeebe.broker.cluster.partitionsCount", "1",
                  "zeebe.broker.data.directory", directory.resolve("data").toString(),
                  "skep.cluster.secret", "a-planted-cluster-secret",
                  "skep.tracing.link", "https://traces.example/{traceId}?key=planted"));

  @Test
  void shouldWriteABundleWhileThePartitionIsStalled() throws Exception {
    // given
    skep.deploy(FaultyZone.MODEL);
    var stalled = new CompletableFuture<Boolean>();
    var released = new CompletableFuture<Boolean>();
    Path file = directory.resolve("bundle.zip");
    String printed;
    try (FaultyZone zone = FaultyZone.register()) {
      String start =
          "{'tenantId':'<default>','processDefinitionId':'reminder','variables':"
              + zone.variables(PLANTED)
              + "}";
      skep.post("/v2/process-instances", start);
      zone.onUse(
          () -> {
            stalled.complete(true);
            released.join();
          });
      // An evaluation always runs on the partition's thread. A single broker can run a start on
      // the network thread, and a stall there would also stop the REST API.
      String evaluation =
          "{'tenantId':'<default>','expression':'=date and time(due)','variables':"
              + zone.variables(PLANTED)
              + "}";
      Thread client =
          Thread.startVirtualThread(() -> skep.post("/v2/expression/evaluation", evaluation));
      Await.within(Duration.ofMinutes(1)).until("a stall", stalled::isDone);

      // when
      try {
        printed = skep.ok("cluster export-bundle --to " + file);
      } finally {
        released.complete(true);
      }
      client.join();
    }

    // then
    Map<String, String> files = unzip(file);
    assertEquals(
        "[README.txt, broker-0/configuration.json, broker-0/health.json, broker-0/metrics.txt,"
            + " broker-0/partitions.json, broker-0/threads.txt, broker-0/version.json, cluster.json, process-usage.json, topology.json]",
        files.keySet().toString(),
        printed);
    assertContains("FaultyZone.provideRules", files.get("broker-0/threads.txt"));
    assertContains("skep.tracing.link", files.get("broker-0/configuration.json"));
    assertContains("stateBytes", files.get("broker-0/partitions.json"));
    // An embedded broker has no log of its own.
    assertContains("/actuator/logfile: status 404", printed);
    assertContains("/actuator/logfile: status 404", files.get("README.txt"));
    files.forEach((name, text) -> assertFalse(text.contains(PLANTED), name));
    assertContains("already exists", skep.fails("cluster export-bundle --to " + file));
  }

  @Test
  void shouldListALogWithoutVariablesAndReportDamage() throws IOException {
    // given
    skep.deploy(Models.ORDER);
    String job = skep.jobOf(skep.start("order --set card=planted --business-id planted"));
    skep.ok("job complete " + job + " --set card=planted");
    skep.ok("message publish paid --key planted --set card=planted");
    String data = " --data " + directory.resolve("data");

    // when
    String listed = skep.ok("cluster list-log --limit 1000" + data);

    // then
    assertEquals("INDEX TIME NUMBER COMMAND ID SUBJECT", rows(listed).get(1));
    assertContains("bpmnProcessId=order", listed);
    assertContains("jobKey=" + job, listed);
    assertContains("name=paid", listed);
    assertFalse(listed.contains(PLANTED), listed);
    assertEquals(
        List.of("2"),
        skep.list("cluster list-log --from 2 --limit 1" + data, "index").stream()
            .distinct()
            .toList());
    assertContains("has the partitions [1]", skep.fails("cluster list-log --partition 2" + data));
    assertContains("Cannot read the logs", skep.fails("cluster list-log --data " + directory));

    // when
    try (Stream<Path> files = Files.walk(directory.resolve("data/raft"))) {
      Path log =
          files.filter(each -> each.toString().contains("log_inprogress")).findAny().orElseThrow();
      Files.writeString(log, "torn", StandardOpenOption.APPEND);
    }

    // then
    String warning = skep.run("cluster list-log" + data).err();
    assertTrue(warning.contains("is torn or damaged from entry"), warning);
  }

  private static Map<String, String> unzip(Path file) throws IOException {
    var files = new TreeMap<String, String>();
    try (var zip = new ZipInputStream(Files.newInputStream(file))) {
      for (ZipEntry entry; (entry = zip.getNextEntry()) != null; )
        files.put(entry.getName(), new String(zip.readAllBytes(), UTF_8));
    }
    return files;
  }
}
