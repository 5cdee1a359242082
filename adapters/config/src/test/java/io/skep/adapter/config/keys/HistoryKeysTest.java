package io.skep.adapter.config.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.ConfigurationException;
import io.skep.adapter.config.Given;
import io.skep.adapter.history.HistorySettings;
import io.skep.adapter.history.SizeLimit;
import io.skep.adapter.history.postgres.PostgresSettings;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryKeysTest {
  private static final String URL = "jdbc:postgresql://db:5432/skep?ssl=true&password=secret&x=y";

  @TempDir Path directory;

  @Test
  void shouldLimitTheHistoryByTheDiskUnlessAnotherLimitApplies() {
    long none = Long.MAX_VALUE;
    assertLimits("keepFor: 9d", none, SizeLimit.ofDisk(2L << 30));
    assertLimits("keepInstances: 5", 5, SizeLimit.NONE);
    assertLimits("keepSize: 1GB", none, SizeLimit.of(1L << 30));
    assertLimits("keepSize: 1GB, keepInstances: 5", 5, SizeLimit.of(1L << 30));
    assertLimits("postgres: {url: '%s'}".formatted(URL), 1_000_000, SizeLimit.ofDisk(2L << 30));
  }

  @Test
  void shouldFollowTheControlledClockOnlyIfAskedTo() {
    var controlled = new Given(directory).yaml("zeebe.clock.controlled: true");
    assertFalse(BrokerConfig.of(controlled.broker()).history().followsControlledClock());

    var asked = new Given(directory).yaml("skep.broker.history.followControlledClock: true");
    assertTrue(BrokerConfig.of(asked.broker()).history().followsControlledClock());
  }

  private void assertLimits(String keys, long instances, SizeLimit size) {
    var given = new Given(directory).yaml("skep.broker.history: {%s}".formatted(keys));
    HistorySettings settings = BrokerConfig.of(given.broker()).history();
    assertEquals(instances, settings.keepInstances(), keys);
    assertEquals(size, settings.keepSize(), keys);
  }

  @Test
  void shouldHaveInstancesDeletedUnlessADatabaseIsNamed() {
    assertNull(BrokerConfig.of(new Given(directory).broker()).history().postgres());
  }

  @Test
  void shouldNameTheDatabaseAndHideItsPassword() {
    // given
    var given =
        new Given(directory)
            .yaml(
                "skep.broker.history.postgres: {url: '%s', user: me, keepFor: 9d}".formatted(URL));

    // when
    Configuration configuration = given.broker();

    // then
    assertEquals(
        new PostgresSettings(URL, "me", "", Duration.ofDays(9))
            .keepingMovedFor(Duration.ofMinutes(5)),
        BrokerConfig.of(configuration).history().postgres());
    String shown =
        configuration.lines().stream()
            .filter(line -> line.key().endsWith("postgres.url"))
            .findFirst()
            .orElseThrow()
            .value();
    assertEquals("jdbc:postgresql://db:5432/skep?ssl=true&password=***&x=y", shown);
  }

  @Test
  void shouldRefuseOtherDatabases() {
    // given
    var given = new Given(directory).yaml("skep.broker.history.postgres.url: jdbc:mysql://db/skep");

    // when
    var refusal = assertThrows(ConfigurationException.class, given::broker);

    // then
    assertTrue(refusal.getMessage().contains("jdbc:postgresql://host"), refusal.getMessage());
  }
}
