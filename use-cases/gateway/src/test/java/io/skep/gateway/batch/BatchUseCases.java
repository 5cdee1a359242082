package io.skep.gateway.batch;

import io.skep.port.in.query.BatchSelection;
import io.skep.port.in.query.InstanceTrees;
import io.skep.port.in.query.Queries;

/// Creates the package-private use cases of batches for tests in other packages.
public final class BatchUseCases {
  private BatchUseCases() {}

  public static BatchSelection selection(Queries queries, InstanceTrees trees) {
    return new BatchSelectionUseCase(queries, trees);
  }
}
