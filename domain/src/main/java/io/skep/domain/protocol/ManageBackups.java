package io.skep.domain.protocol;

import io.skep.domain.cluster.Destination;
import io.skep.domain.cluster.Routing;
import io.skep.domain.encoding.Numbered;

/// A request about backups to the leader of the first partition, which takes them. Answered with
/// [io.skep.domain.protocol.QueryResult.BackupsRead].
///
/// @param backupId 0 if the wish needs none
/// @param readsClusters always `true`, because a broker of 0.6 leaves the clusters out otherwise
public record ManageBackups(Wish wish, long backupId, boolean readsClusters)
    implements PartitionRequest {
  public ManageBackups(Wish wish, long backupId) {
    this(wish, backupId, true);
  }

  /// The requested backup operation.
  public enum Wish implements Numbered {
    LIST(1),
    FIND(2),
    TAKE(3),
    DELETE(4),
    CHECK(5),
    /// The broker chooses the id, and answers with one backup that has it.
    TAKE_NEXT(6),
    /// Answered with [QueryResult.BackupStateRead], unless it is refused.
    STATE(7);

    private final int number;

    Wish(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }
  }

  @Override
  public Destination destination() {
    return new Destination.Fixed(Routing.DEPLOYMENT_PARTITION);
  }
}
