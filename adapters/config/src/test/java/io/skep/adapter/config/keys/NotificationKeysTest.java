package io.skep.adapter.config.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.ConfigurationException;
import io.skep.adapter.config.Given;
import io.skep.port.in.notification.NotificationEvent;
import io.skep.port.in.notification.NotificationSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NotificationKeysTest {
  @TempDir Path directory;

  private NotificationSettings settings(String yaml) {
    return BrokerConfig.of(new Given(directory).yaml(yaml).broker()).notifications();
  }

  @Test
  void shouldBeOffUntilAnEventNamesAProcess() {
    assertFalse(settings("skep.broker.notifications.interval: 5s").isOn());
  }

  @Test
  void shouldTakeTheProcessOfEachEventTheMasksAndTheMessageSize() {
    NotificationSettings settings =
        settings(
            """
            skep.broker.notifications: {taskAssigned: a, taskOverdue: b, instanceLate: c, newIncidentGroup: d}
            skep.personalData.variables: "*Iban"
            zeebe.broker.network.maxMessageSize: 64KB
            """);

    assertEquals(
        Map.of(
            NotificationEvent.TASK_ASSIGNED, "a",
            NotificationEvent.TASK_OVERDUE, "b",
            NotificationEvent.INSTANCE_LATE, "c",
            NotificationEvent.NEW_INCIDENT_GROUP, "d"),
        settings.processIds());
    assertEquals(List.of("*Iban"), settings.masked().patterns());
    assertEquals(32 << 10, settings.maxBytes());
  }

  @Test
  void shouldRefuseNotificationsWithoutTheHistory() {
    String yaml = "skep.broker: {notifications.taskOverdue: notify, history.enabled: false}";

    String message = assertThrows(ConfigurationException.class, () -> settings(yaml)).getMessage();

    assertTrue(message.contains("notifications.taskOverdue needs the history"), message);
  }
}
