package io.skep.domain.search;

import java.util.List;

/// The stores that a query reads: the partition's local history, the archive of the cluster, or
/// both.
public sealed interface Reach {
  Reach WHOLE = new Whole();
  Reach LOCAL = new Local();

  /// The partition's local history and its archived rows.
  record Whole() implements Reach {}

  /// The partition may leave its archived rows to the gateway, see [LocalResult]. Former versions
  /// read this as [Whole].
  record Local() implements Reach {}

  /// The archived rows of several partitions. Former versions reject this.
  ///
  /// @param shares one or more, of different partitions
  /// @param isCounted whether a search needs its total
  record Archive(List<ArchiveShare> shares, boolean isCounted) implements Reach {
    /// The partition to ask. All gateways choose the same, so that only one broker needs
    /// connections for scans. It is the last one, because the first has other work.
    public int partitionId() {
      return shares.stream().mapToInt(ArchiveShare::partitionId).max().orElseThrow();
    }
  }
}
