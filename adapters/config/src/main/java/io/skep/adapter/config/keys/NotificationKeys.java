package io.skep.adapter.config.keys;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.ConfigurationException;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.value.ValueType;
import io.skep.port.in.notification.NotificationEvent;
import io.skep.port.in.notification.NotificationSettings;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;

/// Keys that let events start processes.
public final class NotificationKeys {
  private static final String PREFIX = "skep.broker.notifications.";

  /// Enough for 1,000 usual tasks, and a quarter of what an instance may hold on the smallest heap.
  private static final int MAX_BYTES = 512 << 10;

  private static final Key<String> TASK_ASSIGNED =
      process("taskAssigned", "user tasks are assigned");
  private static final Key<String> TASK_OVERDUE =
      process("taskOverdue", "open user tasks pass their due dates");
  private static final Key<String> INSTANCE_LATE =
      process("instanceLate", "running instances pass the target time of their process");
  private static final Key<String> NEW_INCIDENT_GROUP =
      process("newIncidentGroup", "new incident groups appear");
  private static final Key<Duration> INTERVAL =
      Key.of(
          PREFIX + "interval",
          ValueType.duration(Duration.ofSeconds(1)),
          "1m",
          "Time between two searches for events. Each starts at most one instance for each type of event and tenant");

  public static final List<Key<?>> ALL =
      List.of(TASK_ASSIGNED, TASK_OVERDUE, INSTANCE_LATE, NEW_INCIDENT_GROUP, INTERVAL);

  private NotificationKeys() {}

  private static Key<String> process(String name, String when) {
    return Key.optional(
        PREFIX + name, ValueType.name(), "none", "ID of the process that starts when " + when);
  }

  private static Key<String> keyOf(NotificationEvent event) {
    return switch (event) {
      case TASK_ASSIGNED -> TASK_ASSIGNED;
      case TASK_OVERDUE -> TASK_OVERDUE;
      case INSTANCE_LATE -> INSTANCE_LATE;
      case NEW_INCIDENT_GROUP -> NEW_INCIDENT_GROUP;
    };
  }

  /// A broker's settings.
  ///
  /// @throws ConfigurationException if an event starts a process, but the history is disabled
  public static NotificationSettings settings(Configuration configuration) {
    var processIds = new EnumMap<NotificationEvent, String>(NotificationEvent.class);
    for (NotificationEvent event : NotificationEvent.values()) {
      String processId = configuration.of(keyOf(event));
      if (processId == null) continue;
      if (!configuration.of(HistoryKeys.ENABLED))
        throw new ConfigurationException(
            "%s needs the history, in which Skep finds the events. Remove the key, or set %s to true"
                .formatted(keyOf(event).name(), HistoryKeys.ENABLED.name()));
      processIds.put(event, processId);
    }
    return new NotificationSettings(
        ZoneKeys.nodeId(configuration),
        processIds,
        configuration.of(INTERVAL),
        Math.min(MAX_BYTES, configuration.of(NetworkKeys.MAX_MESSAGE_SIZE) / 2),
        PersonalDataKeys.masked(configuration));
  }
}
