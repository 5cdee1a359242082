package io.skep.spring.transaction;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.api.model.ActivatedJob;
import io.skep.api.model.ActivatedJobs;
import io.skep.api.model.CreatedProcessInstance;
import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import io.skep.harness.ProcessCluster;
import io.skep.harness.SkepProcess;
import io.skep.spring.TestDatabase;
import io.skep.spring.client.ClientSettings;
import io.skep.spring.client.InstanceIds;
import io.skep.spring.client.SkepClient;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;

/// The inbox with a real broker that is restored from a backup.
@Tag("slow")
class RestoredBrokerIT {
  private static final Await AWAIT = Await.within(Duration.ofMinutes(2)).every(100);

  /// Charges again and again, with the same variables.
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
          xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t">
        <process id="pay" isExecutable="true">
          <startEvent id="start"/>
          <sequenceFlow id="f1" sourceRef="start" targetRef="reserve"/>
          <serviceTask id="reserve">
            <extensionElements><zeebe:taskDefinition type="work"/></extensionElements>
          </serviceTask>
          <sequenceFlow id="f2" sourceRef="reserve" targetRef="charge"/>
          <serviceTask id="charge">
            <extensionElements><zeebe:taskDefinition type="work"/></extensionElements>
          </serviceTask>
          <sequenceFlow id="f3" sourceRef="charge" targetRef="charge"/>
        </process>
      </definitions>
      """;

  private final DataSource database = TestDatabase.create();
  private final JdbcTemplate jdbc = new JdbcTemplate(database);
  private SkepClient client;
  private Outbox outbox;

  private void connect(ProcessCluster broker) {
    disconnect();
    client =
        new SkepClient(ClientSettings.of(URI.create("http://127.0.0.1:" + broker.restPort(0))));
    Duration hour = Duration.ofHours(1);
    var settings = new OutboxSettings(true, true, 2, Duration.ofMillis(100), hour, hour, hour);
    outbox =
        new Outbox(client, new InstanceIds(client), database, settings, Clock.systemUTC(), _ -> {});
    outbox.start();
  }

  @AfterEach
  void disconnect() {
    if (outbox != null) outbox.stop();
  }

  /// Handles the next jobs, and returns the elements of all jobs whose code has committed.
  private List<String> handle(int count) throws Exception {
    var inbox = new Inbox(outbox, new JdbcTransactionManager(database));
    Map<String, ?> poll =
        Map.of("type", "work", "timeout", 600_000, "maxJobsToActivate", 1, "requestTimeout", -1);
    for (int i = 0; i < count; i++) {
      ActivatedJob job =
          AWAIT
              .value(
                  () -> new ActivatedJobs(client.post("/v2/jobs/activation", poll)).jobs(),
                  jobs -> !jobs.isEmpty(),
                  _ -> "no job; rejected: " + outbox.rejected())
              .getFirst();
      inbox.handle(
          JobIdentity.of(job.json()),
          () -> {
            jdbc.update("insert into orders values (?)", job.elementId());
            return Command.completeJob(Long.parseLong(job.jobKey()), Map.of("price", 1.5));
          });
    }
    AWAIT.until("an empty outbox", () -> outbox.pendingCount() == 0);
    return jdbc.queryForList("select name from orders order by name desc", String.class);
  }

  @Test
  void shouldNotCommitLostJobsAgainButRunLaterPassesOfALoop(@TempDir Path directory)
      throws Exception {
    // given a backup from before the first job ran
    Path store = Files.createDirectory(directory.resolve("store"));
    Path restored = directory.resolve("restored");
    String[] settings = {
      "zeebe.broker.data.backup.store=FILESYSTEM",
      "zeebe.broker.data.backup.filesystem.basePath=" + store
    };
    var spec = ClusterSpec.in(directory.resolve("lost")).partitions(1).with(settings);
    String key;
    try (var broker = new ProcessCluster(spec).start()) {
      connect(broker);
      client.deploy(Map.of("pay.bpmn", MODEL.getBytes(UTF_8)));
      key =
          new CreatedProcessInstance(
                  client.post("/v2/process-instances", Map.of("processDefinitionId", "pay")))
              .processInstanceKey();
      SkepProcess process = broker.broker(0);
      assertEquals(202, process.post("/actuator/backups", "{\"backupId\":7}").statusCode());
      AWAIT.until(() -> process.log().contains("Partition 1 was saved to backup 7"), process::log);
      assertEquals(List.of("reserve", "charge", "charge"), handle(3));
    }

    // when
    try (var restore =
        SkepProcess.of(restored, "restore", "--backup", "7", "--to", restored + "/data")
            .with("ZEEBE_BROKER_DATA_BACKUP_STORE", "FILESYSTEM")
            .with("ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH", store)) {
      assertEquals(0, restore.launch().exitCode(), restore::log);
    }

    // then
    try (var broker = new ProcessCluster(ClusterSpec.in(restored).partitions(1)).start()) {
      connect(broker);
      assertEquals(List.of("reserve", "charge", "charge"), handle(3));
      assertEquals(
          3, client.count("jobs", Map.of("processInstanceKey", key, "state", "COMPLETED")));
      assertEquals(List.of("reserve", "charge", "charge", "charge", "charge"), handle(2));
    }
  }
}
