package io.skep.adapter.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BackupPagesTest {
  private static final String PATH = "/actuator/backups";
  private static final String SEVEN =
      """
      {"backupId":7,"state":"COMPLETED","details":[{"partitionId":1,"state":"COMPLETED",\
      "createdAt":"1970-01-01T00:16:40Z","lastUpdatedAt":"1970-01-01T00:16:40Z","snapshotId":"12-1",\
      "checkpointPosition":99,"brokerId":0,"brokerVersion":"1.2.3","sizeInBytes":2000,"newBytes":300}]}""";

  private final MonitoringFixture monitoring = new MonitoringFixture();

  @AfterEach
  void stop() {
    monitoring.close();
  }

  @Test
  void shouldTakeShowAndDeleteBackups() throws Exception {
    // when, then
    assertEquals("[]", monitoring.read(PATH).body());
    var taken = monitoring.send("POST", PATH, "{\"backupId\":7}");
    assertEquals(202, taken.statusCode());
    assertTrue(taken.body().contains("backup with id 7 has been scheduled"), taken.body());
    assertEquals(SEVEN, monitoring.read(PATH + "/7").body());
    assertEquals("[" + SEVEN + "]", monitoring.read(PATH).body());
    assertEquals(SEVEN, monitoring.read("/actuator/backupRuntime/7").body());
    assertEquals(204, monitoring.send("DELETE", PATH + "/7").statusCode());
    assertEquals(404, monitoring.send("DELETE", PATH + "/7").statusCode());
    assertEquals(404, monitoring.read(PATH + "/7").statusCode());
  }

  @Test
  void shouldCheckABackup() throws Exception {
    // given
    monitoring.send("POST", PATH, "{\"backupId\":7}");

    // when
    var checked = monitoring.send("POST", PATH + "/7/check");

    // then
    assertEquals(200, checked.statusCode());
    assertTrue(checked.body().contains("\"FAILED\",\"failureReason\":\"torn\""), checked.body());
    assertEquals(404, monitoring.send("POST", PATH + "/8/check").statusCode());
    assertEquals(400, monitoring.send("POST", PATH + "/x/check").statusCode());
    assertEquals(405, monitoring.read(PATH + "/7/check").statusCode());
  }

  @Test
  @Tag("slow")
  void shouldAnswerACheckThatTakesLongerThanARequestMay() throws Exception {
    try (var impatient = new MonitoringFixture(Duration.ofSeconds(60), Duration.ofMillis(500))) {
      // given
      impatient.backups.take(7);
      impatient.backups.checkMs = 800;

      // when, then
      assertEquals(200, impatient.send("POST", PATH + "/7/check").statusCode());
    }
  }

  @Test
  void shouldRefuseWhatCannotBe() throws Exception {
    // given
    monitoring.send("POST", PATH, "{\"backupId\":7}");

    // when, then
    assertEquals(409, monitoring.send("POST", PATH, "{\"backupId\":7}").statusCode());
    assertEquals(400, monitoring.send("POST", PATH, "{\"backupId\":0}").statusCode());
    assertEquals(400, monitoring.send("POST", PATH, "{\"backupId\":\"x\"}").statusCode());
    assertEquals(400, monitoring.send("POST", PATH, "{\"backupid\":9}").statusCode());
    assertEquals(400, monitoring.read(PATH + "/x").statusCode());
    assertEquals(405, monitoring.send("PUT", PATH, "{}").statusCode());

    // when
    monitoring.backups.isOpen = false;

    // then
    assertEquals(400, monitoring.send("POST", PATH, "{\"backupId\":8}").statusCode());
  }

  @Test
  void shouldExposeTheTimeOfTheLastBackup() throws Exception {
    // given
    monitoring.send("POST", PATH, "{\"backupId\":7}");

    // when
    String page = monitoring.read("/metrics").body();

    // then
    assertTrue(page.contains("skep_backup_last_completed_timestamp_seconds 1000.0"), page);
  }

  @Test
  void shouldSayThatABackupThatWasDueIsNotThereAndStayUp() throws Exception {
    // given
    monitoring.scheduled.problem = "the disk is gone";
    monitoring.scheduled.failures = 2;

    // when
    var health = monitoring.read("/health");
    String metrics = monitoring.read("/metrics").body();

    // then
    assertEquals(200, health.statusCode());
    assertTrue(
        health
            .body()
            .contains(
                "\"backups\":{\"status\":\"UP\",\"details\":{\"problem\":\"the disk is gone\"}}"),
        health.body());
    assertTrue(metrics.contains("skep_backup_failures_total 2.0"), metrics);
  }

  @Test
  void shouldChooseAnIdIfTheRequestHasNone() throws Exception {
    assertTrue(monitoring.send("POST", PATH).body().startsWith("{\"backupId\":1,\"message"));
    assertTrue(monitoring.send("POST", PATH, "{}").body().startsWith("{\"backupId\":2,"));
  }

  @Test
  void shouldListRangesAndGaps() throws Exception {
    // when
    String state = monitoring.read("/actuator/backupRuntime/state").body().replace('"', '\'');

    // then
    assertTrue(
        state.endsWith(
            """
            'ranges':[{'partitionId':1,'start':{'partitionId':1,'checkpointId':7,\
            'checkpointType':'MANUAL_BACKUP','checkpointPosition':99,\
            'checkpointTimestamp':'1970-01-01T00:00:01Z'},'end':{'partitionId':1,'checkpointId':8,\
            'checkpointType':'SCHEDULED_BACKUP','checkpointPosition':150,\
            'checkpointTimestamp':'1970-01-01T00:00:02Z'},\
            'from':'1970-01-01T00:00:01Z','to':'1970-01-01T00:00:03Z'}],\
            'gaps':[{'from':'1970-01-01T00:00:00.500Z','to':'1970-01-01T00:00:01Z'}],'clusters':[]}"""),
        state);
    assertEquals(405, monitoring.send("DELETE", "/actuator/backupRuntime/state").statusCode());
  }
}
