package io.skep.port.in.backup;

/// Applies erasures again whose data came back with a restored backup, in the background.
public interface RestoredErasures {
  void start();

  void stop();

  /// Why an erasure has not been applied yet, for operators; empty if none is pending.
  String problem();
}
