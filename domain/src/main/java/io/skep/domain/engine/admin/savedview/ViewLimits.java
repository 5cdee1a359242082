package io.skep.domain.engine.admin.savedview;

import io.skep.domain.engine.HeapLimits;

/// The limits of saved views. Every replica of partition 1 keeps all views in memory.
///
/// The engine's decisions depend on these values, so changing one needs a new logic version.
public final class ViewLimits {
  /// The maximum length of a view's name or a chart's title, in characters.
  public static final int MAX_NAME_LENGTH = 100;

  /// The maximum number of charts on a dashboard.
  public static final int MAX_CHARTS = 12;

  /// The maximum number of groups that a view is shared with.
  public static final int MAX_GROUPS = 20;

  /// The maximum size of one view's content.
  public static final int MAX_BYTES = 16 << 10;

  /// The maximum number of one owner's views.
  public static final int MAX_OWN_VIEWS = 100;

  /// The maximum total size of one owner's views.
  public static final int MAX_OWN_BYTES = 64 << 10;

  /// The maximum total size of all views, however large the heap is.
  public static final int MAX_TOTAL_BYTES = 16 << 20;

  /// The total size that even the smallest heap allows.
  public static final int MIN_TOTAL_BYTES = 2 << 20;

  private ViewLimits() {}

  static int totalBytes(HeapLimits limits) {
    return Math.max(MIN_TOTAL_BYTES, limits.scaled(MAX_TOTAL_BYTES));
  }
}
