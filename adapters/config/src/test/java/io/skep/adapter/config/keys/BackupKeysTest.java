package io.skep.adapter.config.keys;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.config.ConfigurationException;
import io.skep.adapter.config.Given;
import io.skep.port.in.backup.BackupPlan;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupKeysTest {
  @TempDir Path directory;

  private Given given(String endpoint) {
    return new Given(directory)
        .yaml(
            "zeebe.broker.data.backup: {store: S3, s3: {bucketName: b, endpoint: '%s'}}"
                .formatted(endpoint));
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1:9000", "minio:9000", "minio", "s3://bucket", "http://"})
  void shouldNameAnEndpointThatIsNoHttpAddress(String endpoint) {
    var refusal = assertThrows(ConfigurationException.class, given(endpoint)::broker);

    assertTrue(
        refusal.getMessage().contains("s3.endpoint must be an address"), refusal::getMessage);
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://127.0.0.1:9000", "https://minio/s3", "https://[::1]:9000"})
  void shouldTakeAnHttpAddress(String endpoint) {
    assertDoesNotThrow(given(endpoint)::broker);
  }

  @Test
  void shouldRefuseRestoreSettingsThatWouldHaveNoEffect() {
    for (String setting : List.of("toTime: latest", "mode: WAIT")) {
      var given = new Given(directory).yaml("skep.broker.restore." + setting);

      var refusal = assertThrows(ConfigurationException.class, given::broker);

      assertTrue(refusal.getMessage().contains("skep.broker.restore.mode"), refusal::getMessage);
    }
  }

  @Test
  void shouldBoundTheShippedLogWithoutDisplacingTheBackupsToKeep() {
    // given
    String yaml =
        """
        camunda.data.primary-storage.backup: {store: FILESYSTEM, filesystem.base-path: b, continuous: true}
        skep.broker.backup.keep: 7
        """;

    // when
    var plan = BackupKeys.plan(new Given(directory).yaml(yaml).broker());

    // then
    assertEquals(
        new BackupPlan(0, "R/PT24H", 7, null, Duration.ofSeconds(1), Duration.ofHours(6), true),
        plan);
  }

  @Test
  void shouldBackUpEveryHourIfBackupsAreContinuousAndHaveNoSchedule() {
    // given
    String yaml =
        "camunda.data.primary-storage.backup: {store: FILESYSTEM, filesystem.base-path: b, continuous: true%s}";

    // when
    var plan = BackupKeys.plan(new Given(directory).yaml(yaml.formatted("")).broker());
    var chosen =
        BackupKeys.plan(
            new Given(directory)
                .yaml(yaml.formatted(", schedule: none, checkpoint-interval: PT5S"))
                .broker());

    // then
    assertEquals(
        new BackupPlan(0, "R/PT1H", 0, null, Duration.ofSeconds(1), Duration.ofHours(6), false),
        plan);
    assertEquals(
        new BackupPlan(0, "", 0, null, Duration.ofSeconds(5), Duration.ofHours(6), false), chosen);
  }
}
