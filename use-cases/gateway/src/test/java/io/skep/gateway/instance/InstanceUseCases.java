package io.skep.gateway.instance;

import io.skep.port.in.query.InstanceTrees;
import io.skep.port.in.query.Queries;

/// Creates the package-private use cases of instances for tests in other packages.
public final class InstanceUseCases {
  private InstanceUseCases() {}

  public static InstanceTrees trees(Queries queries) {
    return new InstanceTreesUseCase(queries);
  }
}
