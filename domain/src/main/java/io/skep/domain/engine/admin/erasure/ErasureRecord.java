package io.skep.domain.engine.admin.erasure;

import java.util.List;

/// What an erasure removed, so that it can be applied again after a restore. It has keys and times,
/// and no personal data.
///
/// @param instances process instances, each with its start date
/// @param decisions decision instances by their row numbers, each with its evaluation date
/// @param messages each with its deadline
/// @param documentNames the names of their contents, see
///   [io.skep.domain.engine.admin.document.Content]
public record ErasureRecord(
    List<Item> instances, List<Item> decisions, List<Item> messages, List<String> documentNames) {
  /// An erased item. The time distinguishes it from an item with the same key in another cluster
  /// that uses the same backup store.
  ///
  /// @param timeMs epoch milliseconds; 0 if the history does not have the time
  public record Item(long key, long timeMs) {}

  /// Whether nothing was removed.
  public boolean hasNoItems() {
    return instances.isEmpty()
        && decisions.isEmpty()
        && messages.isEmpty()
        && documentNames.isEmpty();
  }
}
