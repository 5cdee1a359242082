package io.skep.cli.output;

import java.util.function.IntSupplier;

/// Whether the running command was called by the name that releases up to 0.4 gave it. Scripts rely
/// on its output and behavior under that name.
public final class EarlierName {
  private static final ScopedValue<Boolean> IS_USED = ScopedValue.newInstance();

  private EarlierName() {}

  /// Runs a command in this thread, and returns its exit code.
  public static int run(boolean isUsed, IntSupplier command) {
    return ScopedValue.where(IS_USED, isUsed).call(command::getAsInt);
  }

  public static boolean isUsed() {
    return IS_USED.orElse(false);
  }
}
