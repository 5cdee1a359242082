package io.skep.gateway.backup;

import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.Answer.ClusterIdentified;
import io.skep.domain.engine.admin.backup.BackupCommand;
import io.skep.domain.engine.admin.backup.BackupCommand.IdentifyCluster;
import io.skep.domain.engine.admin.backup.BackupCommand.SeparateCopy;
import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.domain.problem.ProblemCode;
import io.skep.gateway.commands.PartitionBroadcast;
import io.skep.port.in.admin.ClusterClock.UnreachableException;
import io.skep.port.in.backup.Backups.BackupException;
import io.skep.port.in.backup.Backups.Reason;
import io.skep.port.out.Membership;
import io.skep.port.out.backup.BackupListing.ClusterNote;
import io.skep.port.out.backup.BackupStore;
import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.ShippedLogs;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Knows which backups in the store are this cluster's. Calls block, from any thread. They fail
/// with an [IOException] if the store does, and with a [BackupException] if partition 1 does not
/// answer.
@Singleton
final class OwnCluster {
  private final PartitionBroadcast partitions;
  private final Membership membership;
  private final BackupStore store;
  private final ShippedLogs logs;

  private volatile @Nullable ClusterIdentity identity;

  /// The note as it was last read or written.
  private volatile @Nullable ClusterNote note;

  /// The IDs of clusters that partition 1 has confirmed to be others.
  private final Set<String> others = ConcurrentHashMap.newKeySet();

  @Inject
  OwnCluster(
      PartitionBroadcast partitions, Membership membership, BackupStore store, ShippedLogs logs) {
    this.partitions = partitions;
    this.membership = membership;
    this.store = store;
    this.logs = logs;
  }

  /// Asks partition 1. An unreplicated partition 1 gets a new identity if it loses its disk.
  ///
  /// @return `null` until all brokers run a release that knows identities
  @Nullable ClusterIdentity ask() {
    return ask(new IdentifyCluster());
  }

  /// Replaces an ID that another cluster has too.
  ///
  /// @return `null` until all brokers run a release that can do that
  @Nullable ClusterIdentity separateFrom(String sharedId) {
    return ask(new SeparateCopy(sharedId));
  }

  private @Nullable ClusterIdentity ask(BackupCommand command) {
    try {
      identity =
          partitions
              .ask(Routing.DEPLOYMENT_PARTITION, command, ClusterIdentified.class)
              .join()
              .identity();
      return identity;
    } catch (CompletionException e) {
      if (!(e.getCause() instanceof UnreachableException cause)) throw e;
      if (cause.code() == ProblemCode.UPGRADE_PENDING) return null;
      throw new BackupException(Reason.UNREACHABLE, String.valueOf(cause.getMessage()));
    }
  }

  /// Whether this is the last identity that partition 1 has reported.
  boolean is(@Nullable ClusterIdentity other) {
    return Objects.equals(identity, other);
  }

  /// Like [#ask], but without a request once the identity is known.
  @Nullable ClusterIdentity identify() {
    if (identity != null) return identity;
    if (membership.topology().leaderOf(Routing.DEPLOYMENT_PARTITION) != null) return ask();
    throw new BackupException(
        Reason.UNREACHABLE, "Expected a leader of partition 1, but it has none");
  }

  /// Like [#identify], but `null` instead of a failure.
  @Nullable ClusterIdentity known() {
    try {
      return identify();
    } catch (BackupException _) {
      return null;
    }
  }

  /// Whether this cluster took a backup. Without an identity, only the restore origins are
  /// compared.
  boolean hasTaken(Backup backup) throws IOException {
    ClusterIdentity self = known();
    ClusterIdentity owner = backup.cluster();
    if (self == null) {
      ClusterLayout layout = membership.topology().layout();
      return backup.restoredFrom() == (layout == null ? 0 : layout.founding().backupId());
    }
    if (owner == null) return note(self).adopted().contains(backup.id());
    if (owner.equals(self)) return true;
    if (others.contains(owner.id())) return false;
    if (owner.equals(ask())) return true;
    others.add(owner.id());
    return false;
  }

  /// The cluster's backups, lowest ID first; none while it has no identity.
  List<Backup> backups() throws IOException {
    ClusterIdentity self = known();
    return self == null ? List.of() : backupsOf(self);
  }

  private List<Backup> backupsOf(ClusterIdentity self) throws IOException {
    StoredCluster own = StoreContents.read(store, logs, self).cluster(self.id());
    return own == null ? List.of() : own.backups();
  }

  /// The cluster's note in the store, which is written if it is missing. It permanently records
  /// which backups without an identity belong to this cluster.
  ClusterNote note(ClusterIdentity self) throws IOException {
    ClusterNote kept = note;
    if (kept != null && kept.cluster().equals(self)) return kept;
    for (ClusterNote stored : store.notes()) {
      if (!stored.cluster().equals(self)) continue;
      note = stored;
      return stored;
    }
    List<Long> adopted =
        backupsOf(self).stream().filter(each -> each.cluster() == null).map(Backup::id).toList();
    // Several brokers may write it at once, and none may undo what another has seen.
    List<String> seen = store.clusterIds().stream().filter(id -> !id.equals(self.id())).toList();
    return write(new ClusterNote(self, adopted, seen));
  }

  ClusterNote write(ClusterNote changed) throws IOException {
    store.write(changed);
    note = changed;
    return changed;
  }
}
