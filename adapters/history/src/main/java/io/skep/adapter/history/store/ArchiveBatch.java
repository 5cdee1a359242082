package io.skep.adapter.history.store;

import java.util.List;

/// A batch of expired rows to archive in PostgreSQL and remove from the files.
///
/// @param instances ended process instances, including all their items
/// @param decisions the row IDs of standalone decisions, which belong to no process instance
/// @param auditEntries the keys of audit entries
public record ArchiveBatch(
    List<Instance> instances, List<Long> decisions, List<Long> auditEntries) {

  /// No row.
  public static final ArchiveBatch NONE = new ArchiveBatch(List.of(), List.of(), List.of());

  /// A process instance that has ended.
  ///
  /// @param startMs epoch milliseconds, as is `endMs`; 0 if it is not known
  public record Instance(long key, long startMs, long endMs) {}

  public boolean isEmpty() {
    return instances.isEmpty() && decisions.isEmpty() && auditEntries.isEmpty();
  }
}
