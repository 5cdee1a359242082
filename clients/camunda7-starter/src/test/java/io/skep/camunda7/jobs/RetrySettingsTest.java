package io.skep.camunda7.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

class RetrySettingsTest {
  private static final String GENERIC = "operaton.bpm.generic-properties.properties";

  private static RetryCycle read(String name, String value) {
    var environment = new StandardEnvironment();
    Map<String, Object> values = Map.of(name, value);
    environment
        .getPropertySources()
        .addFirst(
            name.startsWith("OPERATON")
                ? new SystemEnvironmentPropertySource("test-systemEnvironment", values)
                : new MapPropertySource("test", values));
    return RetrySettings.of(environment, "operaton.bpm.").usual;
  }

  @Test
  void shouldReadTheCycleInEverySpelling() {
    for (String name :
        List.of(
            GENERIC + ".failedJobRetryTimeCycle",
            GENERIC + ".failed-job-retry-time-cycle",
            GENERIC + ".failed_job_retry_time_cycle",
            GENERIC + "[failedJobRetryTimeCycle]",
            "operaton.bpm.genericProperties.properties.failedJobRetryTimeCycle",
            "OPERATON_BPM_GENERICPROPERTIES_PROPERTIES_FAILEDJOBRETRYTIMECYCLE")) {
      assertEquals(new RetryCycle(5, List.of(600_000L)), read(name, "R5/PT10M"), name);
      assertEquals(new RetryCycle(3, List.of(60_000L, 300_000L)), read(name, "PT1M, PT5M"), name);
    }
  }

  @Test
  void shouldReadTheNumberOfRetriesAndRefuseBadValues() {
    assertEquals(RetryCycle.withoutPause(1), read("operaton.bpm.default-number-of-retries", "1"));
    assertEquals(RetryCycle.withoutPause(3), read("camunda.bpm.default-number-of-retries", "1"));
    assertThrows(
        IllegalArgumentException.class, () -> read("operaton.bpm.default-number-of-retries", "0"));
    var thrown =
        assertThrows(
            IllegalArgumentException.class, () -> read(GENERIC + ".failedJobRetryTimeCycle", "5m"));
    assertTrue(thrown.getMessage().contains("'5m'"));
  }

  @Test
  void shouldUseThePausesOfAListInOrderAndSurviveDamagedText() {
    long seed = Long.getLong("seed", Long.getLong("firstSeed", 1));
    var random = new SplittableRandom(seed);
    for (int round = 0; round < 300; round++) {
      List<Long> pausesMs = random.longs(random.nextInt(1, 6), 0, 1_000_000_000).boxed().toList();
      String text =
          pausesMs.stream()
              .map(ms -> Duration.ofMillis(ms).toString())
              .collect(Collectors.joining(","));

      RetryCycle cycle = RetryCycle.parse(text);
      var damaged = new StringBuilder(text);
      damaged.setCharAt(random.nextInt(text.length()), "R/,-P1. ".charAt(random.nextInt(8)));
      RetryCycle other = RetryCycle.parse(damaged.toString());

      for (int i = 0; i < pausesMs.size(); i++)
        assertEquals(pausesMs.get(i), cycle.pauseMs(cycle.attempts() - 1 - i), "-Dseed=" + seed);
      assertTrue(other == null || other.attempts() >= 1, "-Dseed=" + seed);
    }
  }
}
