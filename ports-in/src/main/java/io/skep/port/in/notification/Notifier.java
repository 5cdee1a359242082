package io.skep.port.in.notification;

/// Starts the processes of the [NotificationSettings] for new events, while this broker leads
/// partition 1.
public interface Notifier {

  /// Whether any type of event starts a process.
  boolean isOn();

  /// Begins to search for events at intervals. Does not block.
  void start();

  /// Begins no further search. Does not wait for one that is running.
  void stop();

  /// Why the last search has left events undelivered; empty if it has not, or if another broker
  /// leads partition 1.
  String problem();
}
