package io.skep.port.in.query;

/// Reports where a limit makes this broker delete ended instances before their retention period is
/// over.
@FunctionalInterface
public interface RetentionShortfalls {
  /// How much too early this broker last deleted instances of a partition as its leader, in
  /// milliseconds; 0 if it has not done so within the last hour.
  long shortfallMs(int partitionId);
}
