package io.skep.domain.protocol;

import io.skep.domain.cluster.Destination;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.admin.erasure.ErasureRecord;

/// Asks the leader of the first partition to write the record of an erasure to the backup store.
/// Answered with [QueryResult.BackupsRead], without backups.
public record RecordErasure(ErasureRecord erasure) implements PartitionRequest {
  @Override
  public Destination destination() {
    return new Destination.Fixed(Routing.DEPLOYMENT_PARTITION);
  }
}
