package io.skep.adapter.history.store;

import java.util.List;

/// A batch of expired rows to remove from the files.
///
/// @param instances process instances that have ended, with all that belongs to them
/// @param decisions those that no process has asked for, by their numbers
/// @param auditEntries by their keys
public record ArchiveBatch(
    List<Instance> instances, List<Long> decisions, List<Long> auditEntries) {

  /// A process instance that has ended.
  ///
  /// @param startMs epoch milliseconds, as is `endMs`; 0 if it is not known
  public record Instance(long key, long startMs, long endMs) {}

  public boolean isEmpty() {
    return instances.isEmpty() && decisions.isEmpty() && auditEntries.isEmpty();
  }
}
