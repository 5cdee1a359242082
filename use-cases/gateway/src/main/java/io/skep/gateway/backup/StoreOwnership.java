package io.skep.gateway.backup;

import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.port.in.backup.BackupPlan;
import io.skep.port.in.backup.Backups.BackupException;
import io.skep.port.in.backup.Backups.Reason;
import io.skep.port.out.Membership;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Scheduler;
import io.skep.port.out.TrustedClock;
import io.skep.port.out.backup.ClusterLeases;
import io.skep.port.out.backup.ClusterLeases.Lease;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Ensures that only one running cluster writes to the backup store under a cluster ID.
///
/// A copy of the data directories looks like a cluster that was moved, except that its original
/// still runs. So the leader of partition 1 holds a lease in the store. A broker that has never met
/// the holder challenges it, and writes nothing else meanwhile. If the holder answers, this cluster
/// takes a new ID. If it does not, it has crashed, and the broker takes the lease.
///
/// Calls block, from any thread, and fail with an [IOException] if the store does.
@Singleton
final class StoreOwnership {
  /// How often the leader of partition 1 looks for a challenge.
  static final long WATCH_MS = 2_500;

  /// How long a holder has to answer.
  static final long ANSWER_MS = 8_000;

  /// How long a confirmation is valid. No other cluster can take the lease within this time.
  private static final long VALID_MS = 5_000;

  private static final long RETRY_MS = 250;
  private static final long RELEASE_MS = 2_000;

  private final int nodeId;
  private final ClusterLeases leases;
  private final OwnCluster own;
  private final Membership membership;
  private final TrustedClock clock;
  private final Scheduler scheduler;
  private final OperatorLog log;
  private final Lock lock = new ReentrantLock();

  private volatile @Nullable Confirmation confirmation;
  private volatile boolean isStopped;

  /// Guarded by the lock.
  private @Nullable Challenge challenge;

  /// The result of a successful check.
  ///
  /// @param identity `null` until all brokers run a release that knows identities
  record Confirmation(@Nullable ClusterIdentity identity, long atNanos) {
    /// Empty without an identity.
    String clusterId() {
      return identity == null ? "" : identity.id();
    }
  }

  private record Challenge(String clusterId, Lease lease, long atNanos) {}

  @Inject
  StoreOwnership(
      BackupPlan plan,
      ClusterLeases leases,
      OwnCluster own,
      Membership membership,
      TrustedClock clock,
      Scheduler scheduler,
      OperatorLog log) {
    this.nodeId = plan.nodeId();
    this.leases = leases;
    this.own = own;
    this.membership = membership;
    this.clock = clock;
    this.scheduler = scheduler;
    this.log = log;
  }

  /// Answers challenges from now on. It has its own task, because retention may take minutes.
  void start() {
    scheduler.schedule(
        WATCH_MS,
        () -> {
          if (isStopped) return;
          scheduler.runBlocking(
              "backup-lease",
              () -> {
                watch();
                start();
              });
        });
  }

  void watch() {
    try {
      if (isLeading()) check();
    } catch (IOException | RuntimeException _) {
      // Other users of the store report its failure.
    }
  }

  /// Releases the lease, so that the next start need not wait for an answer.
  void stop() {
    isStopped = true;
    if (confirmation == null) return;
    var done = new CompletableFuture<Boolean>();
    scheduler.runBlocking("backup-lease", () -> done.complete(release()));
    if (!scheduler.join(done.completeOnTimeout(false, RELEASE_MS, TimeUnit.MILLISECONDS)))
      log.info("The backup store's lease was not released, so the next start checks who holds it");
  }

  private boolean release() {
    lock.lock();
    try {
      Confirmation last = confirmation;
      if (last == null || last.identity() == null) return true;
      Lease lease = leases.read(last.clusterId());
      if (lease != null && lease.runId() == membership.runId())
        leases.release(last.clusterId(), lease);
      return true;
    } catch (IOException _) {
      return false;
    } finally {
      lock.unlock();
    }
  }

  /// Returns `null` while it is unknown whether this broker may write to the store.
  @Nullable Confirmation current() throws IOException {
    Confirmation last = confirmation;
    boolean isValid =
        last != null && millisSince(last.atNanos()) < VALID_MS && own.is(last.identity());
    return isValid ? last : check();
  }

  /// Waits until this broker may write to the store.
  ///
  /// @return the identity under which it writes, see [Confirmation]
  /// @throws BackupException if that remains unknown
  @Nullable ClusterIdentity await() throws IOException {
    long startNanos = clock.nanoTime();
    while (true) {
      Confirmation now = current();
      if (now != null) return now.identity();
      if (isStopped || millisSince(startNanos) > 2 * ANSWER_MS)
        throw new BackupException(
            Reason.UNREACHABLE,
            "Expected partition 1 to confirm that no copy of this cluster uses the backup store, but it has not. Check that it has a leader and that all brokers run this release, and try again");
      try {
        scheduler.sleep(RETRY_MS);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("the wait for the store's lease was interrupted");
      }
    }
  }

  private @Nullable Confirmation check() throws IOException {
    lock.lock();
    try {
      // The partitions ship their last entries after the release.
      if (isStopped) return confirmation;
      long nanos = clock.nanoTime();
      ClusterIdentity self = own.identify();
      if (self != null && !holds(self.id())) {
        confirmation = null;
        return null;
      }
      challenge = null;
      confirmation = new Confirmation(self, nanos);
      return confirmation;
    } catch (BackupException _) {
      // Partition 1 does not answer.
      confirmation = null;
      return null;
    } finally {
      lock.unlock();
    }
  }

  /// Takes the next step towards the lease, and returns whether this cluster has it.
  private boolean holds(String clusterId) throws IOException {
    Lease lease = leases.read(clusterId);
    if (lease != null && !membership.hasMet(lease.runId())) return contest(clusterId, lease);
    if (lease != null && !needsRenewal(lease)) return true;
    try {
      leases.take(clusterId, lease, membership.runId());
    } catch (IOException _) {
      // The store may be full, and only retention makes room.
      return true;
    }
    return isOwn(leases.read(clusterId));
  }

  /// Only the leader answers, so an answer proves that there is a second leader of partition 1.
  private boolean needsRenewal(Lease lease) {
    return isLeading() && (lease.isChallenged() || lease.runId() != membership.runId());
  }

  private boolean contest(String clusterId, Lease lease) throws IOException {
    Challenge open = challenge;
    boolean isSameHolder =
        open != null && open.clusterId().equals(clusterId) && open.lease().runId() == lease.runId();
    if (open == null || !isSameHolder) {
      leases.challenge(clusterId, lease);
      challenge = new Challenge(clusterId, lease, clock.nanoTime());
    } else if (lease.generation() != open.lease().generation() && lease.runId() != 0) {
      challenge = null;
      separate(clusterId);
    } else if (millisSince(open.atNanos()) >= ANSWER_MS) {
      leases.take(clusterId, lease, membership.runId());
      return isOwn(leases.read(clusterId));
    }
    return false;
  }

  private void separate(String sharedId) {
    if (!isLeading()) {
      // The leader may have done it.
      own.ask();
      return;
    }
    ClusterIdentity self = own.separateFrom(sharedId);
    if (self != null)
      log.warn(
          "Another running cluster uses the backup store with this cluster's ID %s, so one runs from a copy of the other's data directories. This cluster now has the ID %s, and leaves the earlier backups to the other. See 'Runbook: a copy of the cluster uses the store' in docs/operate/backups.md"
              .formatted(sharedId, self.id()));
  }

  private boolean isOwn(@Nullable Lease lease) {
    return lease != null && membership.hasMet(lease.runId());
  }

  private boolean isLeading() {
    Broker leader = membership.topology().leaderOf(Routing.DEPLOYMENT_PARTITION);
    return leader != null && leader.nodeId() == nodeId;
  }

  private long millisSince(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - nanos);
  }
}
