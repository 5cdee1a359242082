package io.skep.adapter.export.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.zeebe.exporter.api.context.StrictConfiguration;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExporterConfigurationTest {
  static final class Settings {
    int maxBatchSize;
    long memoryLimit;
    Duration flushDelay;
    Instant notBefore;
    Map<String, String> headers;
    List<Target> targets;
  }

  record Target(String hostName, Duration timeOut) {}

  @StrictConfiguration
  record Strict(int maxSize) {}

  private static <T> T read(Class<T> type, Map<String, Object> arguments) {
    return new ExporterConfiguration(new ExporterSettings("mine", "", null, arguments))
        .instantiate(type);
  }

  @Test
  void shouldTakeNamesInAnySpellingAndLeaveTheKeysOfMaps() {
    // when
    Settings settings =
        read(
            Settings.class,
            Map.of(
                "max-batch-size",
                "2KB",
                "MEMORY_LIMIT",
                "3GB",
                "notbefore",
                "2030-01-01T00:00:00Z",
                "unknown",
                Map.of("a", 1),
                "headers",
                Map.of("X-Api_Key", "k"),
                "targets",
                List.of(Map.of("host-name", "a", "time_out", 20))));

    // then
    assertEquals(2_048, settings.maxBatchSize);
    assertEquals(3L << 30, settings.memoryLimit);
    assertEquals(Instant.parse("2030-01-01T00:00:00Z"), settings.notBefore);
    assertEquals(Map.of("X-Api_Key", "k"), settings.headers);
    assertEquals(List.of(new Target("a", Duration.ofMillis(20))), settings.targets);
  }

  @ParameterizedTest
  @CsvSource({"500ms,PT0.5S", "10s,PT10S", "2 H,PT2H", "1d,PT24H", "250,PT0.25S", "PT3M,PT3M"})
  void shouldReadDurations(String text, Duration expected) {
    assertEquals(expected, read(Settings.class, Map.of("flush-delay", text)).flushDelay);
  }

  @ParameterizedTest
  @CsvSource({
    "flushDelay,soon",
    "flushDelay,999999999999999999d",
    "maxBatchSize,3GB",
    "memoryLimit,99999999TB"
  })
  void shouldNameWhatItCannotRead(String name, String text) {
    var refusal =
        assertThrows(
            IllegalArgumentException.class, () -> read(Settings.class, Map.of(name, text)));

    assertTrue(refusal.getMessage().contains("exporters.mine.args"), refusal::getMessage);
    assertTrue(refusal.getMessage().contains(name), refusal::getMessage);
  }

  @Test
  void shouldRefuseUnknownArgumentsOfAStrictClass() {
    assertEquals(new Strict(1), read(Strict.class, Map.of("max-size", 1)));
    assertThrows(IllegalArgumentException.class, () -> read(Strict.class, Map.of("size", 1)));
  }
}
