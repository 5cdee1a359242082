package io.skep.adapter.config.keys;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.value.ValueType;
import io.skep.adapter.http.Exposure;
import java.util.List;

/// Which endpoints the Monitoring API serves, by Spring Boot's keys.
public final class ExposureKeys {
  private static final String PREFIX = "management.endpoints.web.exposure.";

  static final Key<List<String>> INCLUDE =
      Key.of(
          PREFIX + "include",
          ValueType.texts(),
          "*",
          "Endpoints under `/actuator` to expose, such as `prometheus,backups`. Other"
              + " endpoints return 404. The probes and `/metrics` are always exposed");
  static final Key<List<String>> EXCLUDE =
      Key.optional(
          PREFIX + "exclude",
          ValueType.texts(),
          "none",
          "Endpoints under `/actuator` to hide, even if they are included");

  public static final List<Key<?>> ALL = List.of(INCLUDE, EXCLUDE);

  private ExposureKeys() {}

  public static Exposure exposure(Configuration configuration) {
    return new Exposure(configuration.of(INCLUDE), configuration.of(EXCLUDE, List.of()));
  }
}
