package io.skep.adapter.config.keys;

import static io.skep.adapter.config.value.ValueType.bool;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.port.in.admin.ProcessTestSettings;
import java.util.List;

/// Keys that let process tests move the clock and purge.
public final class ProcessTestKeys {
  static final Key<Boolean> CLOCK_CONTROLLED =
      Key.of(
          "zeebe.clock.controlled",
          bool(),
          "false",
          "Whether the Monitoring API allows changing the engine's clock with"
              + " `/actuator/clock` and purging the cluster with `/actuator/cluster/purge`. For"
              + " tests only");

  /// Not a key of Zeebe's.
  static final Key<Boolean> PURGE_ENABLED =
      Key.of(
          "skep.broker.purge.enabled",
          bool(),
          "false",
          "Whether `/actuator/cluster/purge` can purge the cluster even if the clock is not"
              + " controlled. For tests only");

  public static final List<Key<?>> ALL = List.of(CLOCK_CONTROLLED, PURGE_ENABLED);

  private ProcessTestKeys() {}

  public static ProcessTestSettings settings(Configuration configuration) {
    boolean isClockControlled = configuration.of(CLOCK_CONTROLLED);
    return new ProcessTestSettings(
        isClockControlled, isClockControlled || configuration.of(PURGE_ENABLED));
  }
}
