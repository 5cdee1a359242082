package io.skep.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.zeebe.client.ZeebeClient;
import io.camunda.zeebe.client.api.command.ClientStatusException;
import io.camunda.zeebe.client.api.response.ActivatedJob;
import io.camunda.zeebe.model.bpmn.Bpmn;
import io.camunda.zeebe.model.bpmn.BpmnModelInstance;
import io.grpc.Status;
import io.skep.harness.Await;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A broker whose disk fills up, on a file system that really does.
@Tag("slow")
@Tag("disk")
class FullDiskIT {
  // Without ClusterSpec: it exhausts or breaks the disk or the heap of a process.

  private static final int MEGABYTE = 1 << 20;

  /// So much goes into the log with each instance.
  private static final String LARGE = "{\"a\":\"%s\"}".formatted("x".repeat(100_000));

  private static final BpmnModelInstance ENDS_AT_ONCE =
      Bpmn.createExecutableProcess("short").startEvent().endEvent().done();

  @TempDir Path directory;

  private final SplittableRandom random = new SplittableRandom(1);

  /// Its log lies elsewhere.
  private SkepProcess broker(SmallDisk disk) {
    return SkepProcess.broker(directory)
        .with("ZEEBE_BROKER_DATA_DIRECTORY", disk.directory.resolve("data"))
        .with("ZEEBE_BROKER_DATA_DISK_MONITORINGINTERVAL", "100ms");
  }

  @Test
  void shouldRefuseCommandsBelowTheWatermarkAndGoOnOnceThereIsRoom() throws Exception {
    // given
    try (var disk = SmallDisk.mount(directory.resolve("disk"), 256);
        var skep =
            broker(disk)
                .with("ZEEBE_BROKER_DATA_DISK_FREESPACE_PROCESSING", "128MB")
                .with("ZEEBE_BROKER_DATA_DISK_FREESPACE_REPLICATION", "16MB")
                .start();
        var client = skep.client();
        var load = new Load(skep).start()) {
      await("instances", () -> load.createdCount() > 20);

      // when: far below the watermark, because the broker frees several megabytes whenever the
      // history truncates its write-ahead log
      disk.fill(32 * MEGABYTE);
      await("to be not well", () -> skep.page("/health").statusCode() == 503);

      // then
      var refusal = assertThrows(ClientStatusException.class, () -> Models.create(client, "load"));
      assertEquals(Status.Code.RESOURCE_EXHAUSTED, refusal.getStatusCode());
      assertTrue(
          skep.page("/health").body().contains("diskSpace: Expected at least 134217728 bytes free"),
          skep.page("/health")::body);
      assertEquals(200, skep.page("/ready").statusCode());
      assertTrue(skep.page("/metrics").body().contains("\ndisk_free_bytes{path="));
      assertTrue(skep.log().contains("commands are rejected until disk space is freed"), skep::log);
      int before = load.createdCount();

      // when
      disk.clear();

      // then
      await("more instances", () -> load.createdCount() > before + 20);
      assertEquals(200, skep.page("/health").statusCode());
      assertTrue(skep.log().contains("commands are accepted again"), skep::log);
      load.check();
    }
  }

  @Test
  void shouldKeepTheHistoryWithinItsShareByDefault() throws Exception {
    // given
    try (var disk = SmallDisk.mount(directory.resolve("disk"), 150);
        var skep = withSmallLog(disk).start();
        var client = skep.client()) {
      Models.deploy(client, ENDS_AT_ONCE);

      // when: more than the disk has above the threshold
      for (int i = 0; i < 300; i++) Models.create(client, "short", huge());

      // then
      await("free space", () -> disk.freeBytes() > 100 * MEGABYTE);
      assertTrue(skep.log().contains("deletes ended instances after"), skep::log);
      assertFalse(skep.log().contains("commands are rejected"), skep::log);
    }
  }

  @Test
  void shouldBecomeReadyAndFreeTheDiskThatEndedInstancesHaveFilled() throws Exception {
    // given: small segments, because a segment takes extra space while it is written or partly
    // expired
    try (var disk = SmallDisk.mount(directory.resolve("disk"), 150)) {
      try (var skep =
              withSmallLog(disk)
                  .with("SKEP_BROKER_HISTORY_KEEPSIZE", "1GB")
                  .with("SKEP_BROKER_HISTORY_SEGMENTSIZE", "2MB")
                  .start();
          var client = skep.client()) {
        Models.deploy(client, ENDS_AT_ONCE);
        // Backpressure or a temporary file can cause a rejection while the history is still small.
        // Not polling: each round fills the disk further.
        for (int round = 0; round == 0 || disk.freeBytes() > 53 * MEGABYTE; round++) {
          assertTrue(round < 20, skep::log);
          assertThrows(
              ClientStatusException.class,
              () -> {
                for (int i = 0; i < 1_000; i++) Models.create(client, "short", huge());
              });
          SkepProcess.pause(2_000);
        }
      }
      // A restart frees a little by itself.
      disk.fill(30 * MEGABYTE);

      // when
      try (var skep = withSmallLog(disk).start();
          var client = skep.client()) {

        // then: each round of deletions briefly takes 23 MB for the write-ahead log, so commands
        // can be rejected again until that much is free above the threshold
        await("free space", () -> disk.freeBytes() > 80 * MEGABYTE);
        await("commands", () -> skep.page("/health").statusCode() == 200);
        assertTrue(skep.log().contains("commands are accepted again"), skep::log);
        assertTrue(skep.log().contains("deletes ended instances after"), skep::log);
        Models.create(client, "short", huge());
      }
    }
  }

  /// A new value of 400 KB, which the history can neither share nor compress much.
  private String huge() {
    byte[] bytes = new byte[300_000];
    random.nextBytes(bytes);
    return "{\"a\":\"%s\"}".formatted(Base64.getEncoder().encodeToString(bytes));
  }

  private SkepProcess withSmallLog(SmallDisk disk) {
    return broker(disk)
        .with("ZEEBE_BROKER_DATA_DISK_FREESPACE_PROCESSING", "50MB")
        .with("ZEEBE_BROKER_DATA_DISK_FREESPACE_REPLICATION", "10MB")
        .with("ZEEBE_BROKER_DATA_LOGSEGMENTSIZE", "5MB")
        .with("SKEP_BROKER_DATA_LOGENTRIESKEPT", 10)
        .with("SKEP_BROKER_DATA_LOGBETWEENSNAPSHOTS", "4MB");
  }

  @Test
  void shouldLoseNothingThatWasAcknowledgedWhenAWriteFindsNoRoom() throws Exception {
    // given
    try (var disk = SmallDisk.mount(directory.resolve("disk"), 64);
        var skep = broker(disk).with("ZEEBE_BROKER_DATA_DISK_ENABLEMONITORING", false).start()) {
      var acknowledged = new ArrayList<Long>();
      try (ZeebeClient client = skep.client()) {
        Models.deploy(client, Models.oneTask("large", "large-work"));
        for (int i = 0; i < 20; i++) acknowledged.add(Models.create(client, "large", LARGE));

        // when: what the log has reserved is used up, and no more is to be had
        disk.fill(0);
        assertThrows(
            ClientStatusException.class,
            () -> {
              for (int i = 0; i < 1_000; i++)
                acknowledged.add(Models.create(client, "large", LARGE));
            });

        // then
        await("to be not well", () -> skep.page("/health").statusCode() == 503);
        var refusal =
            assertThrows(ClientStatusException.class, () -> Models.create(client, "large", "{}"));
        assertTrue(Load.isOutage(refusal), refusal::toString);
        assertTrue(skep.log().contains("Partition 1 has stopped"), skep::log);
        assertTrue(skep.isAlive());
      }

      // when
      skep.kill();
      disk.clear();
      skep.start();

      // then
      try (ZeebeClient client = skep.client()) {
        var found = new TreeSet<Long>();
        await(
            "all instances",
            () -> {
              jobs(client).forEach(job -> found.add(job.getProcessInstanceKey()));
              return found.containsAll(acknowledged);
            });
        // One may have been written before the answer could be.
        assertTrue(found.size() <= acknowledged.size() + 1, found::toString);
        assertFalse(acknowledged.isEmpty());
        Models.create(client, "large", LARGE);
      }
    }
  }

  @Test
  void shouldTellInHealthThatTheDiskOfRecordsAloneIsFull() throws Exception {
    // given
    Path lines = directory.resolve("records.jsonl");
    try (var disk = SmallDisk.mount(directory.resolve("data/records"), 16);
        var skep = SkepProcess.broker(directory).with("SKEP_BROKER_RECORDLOG_FILE", lines).start();
        var client = skep.client()) {
      Models.deploy(client, Models.oneTask("large", "large-work"));

      // when
      disk.fill(0);
      long key = Models.create(client, "large", LARGE);

      // then
      await("a detail", () -> skep.page("/health").body().contains("records cannot be written"));
      String metrics = skep.page("/metrics").body();
      assertTrue(metrics.contains("\nskep_records_unwritable{partition=\"1\"} 1.0"), metrics);
      assertTrue(metrics.contains("\nskep_records_replaced_total{partition=\"1\"} 0.0"), metrics);

      // when
      disk.clear();

      // then
      await("no detail", () -> !skep.page("/health").body().contains("records cannot be written"));
      await("the records of the instance", () -> has(lines, "\"processInstanceKey\":" + key));
      await("the record of its variable", () -> has(lines, "x".repeat(100_000)));
    }
  }

  private static boolean has(Path file, String text) {
    try {
      return Files.readString(file).contains(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<ActivatedJob> jobs(ZeebeClient client) {
    return client
        .newActivateJobsCommand()
        .jobType("large-work")
        .maxJobsToActivate(100)
        .timeout(Duration.ofMinutes(5))
        .fetchVariables("none")
        .requestTimeout(Duration.ofSeconds(2))
        .send()
        .join()
        .getJobs();
  }

  private static void await(String what, BooleanSupplier condition) {
    Await.within(Duration.ofSeconds(60)).every(50).until(what, condition::getAsBoolean);
  }
}
