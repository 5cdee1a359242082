package io.skep.adapter.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.config.keys.RateLimitKeys;
import io.skep.port.in.rate.RateLimitSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RateLimitKeysTest {
  @TempDir Path directory;

  @Test
  void shouldHaveNoLimitByDefault() {
    assertEquals(RateLimitSettings.OFF, RateLimitKeys.settings(new Given(directory).gateway()));
  }

  @Test
  void shouldReadAFile() {
    // given
    String yaml =
        """
        skep:
          gateway:
            tenantRateLimit:
              requestsPerSecond: 200
              overrides: [blue=1000, ops=0]
              burst: 5s
        """;

    // when
    var given = new Given(directory).yaml("x.yaml", yaml).configFile("x.yaml");

    // then
    assertEquals(
        new RateLimitSettings(200, Map.of("blue", 1000, "ops", 0), Duration.ofSeconds(5)),
        RateLimitKeys.settings(given.broker()));
  }

  @Test
  void shouldNotIgnoreOverridesThatAreWrittenAsAMap() {
    String yaml = "skep.gateway.tenantRateLimit.overrides: {blue: 5}";

    String problem =
        new Given(directory).yaml("x.yaml", yaml).configFile("x.yaml").problem(Role.GATEWAY);

    assertTrue(problem.contains("overrides"), problem);
  }

  @Test
  void shouldKeepTheSpellingOfTenantsInAVariable() {
    var given =
        new Given(directory)
            .variable("SKEP_GATEWAY_TENANTRATELIMIT_OVERRIDES", "Team-A.eu = 5, <default>=7");

    assertEquals(
        Map.of("Team-A.eu", 5, "<default>", 7),
        RateLimitKeys.settings(given.gateway()).overrides());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"blue", "blue=", "=5", "blue=-1", "blue=1000001", "a b=5", "<all>=5", "a=1,a=2"})
  void shouldRejectAnInvalidOverride(String value) {
    String problem =
        new Given(directory).property(RateLimitSettings.OVERRIDES_KEY, value).problem(Role.GATEWAY);

    assertTrue(problem.contains("entries such as blue=500"), problem);
  }

  @ParameterizedTest
  @ValueSource(strings = {"500ms", "2d"})
  void shouldRejectABurstOutOfRange(String value) {
    String problem =
        new Given(directory)
            .property("skep.gateway.tenantRateLimit.burst", value)
            .problem(Role.GATEWAY);

    assertTrue(problem.contains("from 1s to 1d"), problem);
  }
}
