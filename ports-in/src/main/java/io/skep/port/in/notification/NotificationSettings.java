package io.skep.port.in.notification;

import io.skep.domain.access.MaskedVariables;
import java.time.Duration;
import java.util.Map;

/// Which events start which processes.
///
/// @param nodeId of this broker
/// @param processIds the process that each type of event starts; empty if notifications are off
/// @param interval the pause between two searches for events, more than zero
/// @param maxBytes how large the events that one notification lists may be together
/// @param masked the variables whose values no notification may show
public record NotificationSettings(
    int nodeId,
    Map<NotificationEvent, String> processIds,
    Duration interval,
    int maxBytes,
    MaskedVariables masked) {

  public NotificationSettings {
    processIds = Map.copyOf(processIds);
  }

  /// Whether any type of event starts a process.
  public boolean isOn() {
    return !processIds.isEmpty();
  }
}
