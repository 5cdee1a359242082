package io.skep.port.in.backup;

/// Repeats, in the background, the erasures whose data came back with a restored backup.
public interface RestoredErasures {
  void start();

  void stop();

  /// Why an erasure has not been applied yet, for operators; empty if none is pending.
  String problem();
}
