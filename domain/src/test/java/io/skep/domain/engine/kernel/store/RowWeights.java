package io.skep.domain.engine.kernel.store;

/// Lets tests weigh a row as it is now, whatever its table has noted.
public final class RowWeights {
  private RowWeights() {}

  /// 0 for `null`.
  public static long of(Row row) {
    return row == null ? 0 : row.weigh();
  }
}
