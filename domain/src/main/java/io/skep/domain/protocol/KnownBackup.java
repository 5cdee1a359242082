package io.skep.domain.protocol;

import java.util.List;

/// The description of a backup that brokers send to gateways. States are sent as the names of
/// constants that both sides know.
///
/// @param failure why it failed, empty if it did not
/// @param parts by partition, in order
/// @param clusterId of the cluster that took it, empty if that is not known
/// @param isForeign whether that is another cluster than the one that answers
public record KnownBackup(
    long id, String state, String failure, List<Part> parts, String clusterId, boolean isForeign) {

  /// One partition's part of the backup.
  ///
  /// @param progress of what is stored, empty if nothing is; then there is nothing behind it
  /// @param position of the last record in it
  /// @param bytes of all its files
  /// @param newBytes of those that were not in the backup before
  /// @param nodeId of the broker that stored it
  /// @param version of that broker's program
  public record Part(
      int partitionId,
      String state,
      String progress,
      String failure,
      String snapshot,
      long position,
      long bytes,
      long newBytes,
      int nodeId,
      String version,
      long createdAtMs,
      long updatedAtMs) {}
}
