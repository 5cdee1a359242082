package io.skep.adapter.history.store.pack;

import java.util.Map;

/// A block as it is stored in a [BlockTable].
///
/// @param summary see [Summary]
/// @param textFilter the [ValueFilter] of all texts
/// @param parts the frame of each table by its name, [#LONG_TEXTS] and [#KEY_FILTER]
@SuppressWarnings("ArrayRecordComponent") // Blocks are not compared.
public record EncodedBlock(
    Bounds bounds, byte[] summary, byte[] textFilter, Map<String, byte[]> parts) {
  /// The part with the long texts of all tables, each once.
  static final String LONG_TEXTS = "#texts";

  /// The part with the [ValueFilter] of all row IDs and keys.
  static final String KEY_FILTER = "#keys";

  /// What retention and lookups select blocks by. Times are epoch milliseconds.
  ///
  /// @param firstEnd the earliest end of an instance
  /// @param firstRootEnd the earliest end of an instance that expires by its own end
  /// @param lastEnd the latest end of an instance
  /// @param lowKey a lower bound of the keys, see [Layout#isKeyed]
  public record Bounds(
      long instances, long firstEnd, long firstRootEnd, long lastEnd, long lowKey, long highKey) {}

  /// The size in a file, approximately.
  public long bytes() {
    return summary.length
        + textFilter.length
        + parts.values().stream().mapToLong(part -> part.length).sum();
  }
}
