package io.skep.gateway.admin;

import io.skep.port.in.admin.ClusterClock;
import io.skep.port.in.admin.ProcessTestSettings;

/// Creates the package-private use cases of administration for tests in other packages.
public final class AdminUseCases {
  private AdminUseCases() {}

  /// A clock that cannot be moved, and has no partitions to ask.
  public static ClusterClock uncontrolledClock() {
    return new ClusterClockUseCase(null, new ProcessTestSettings(false, false));
  }
}
