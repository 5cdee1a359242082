package io.skep.gateway.backup;

import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.TrustedClock;
import io.skep.port.out.backup.BackupListing.ClusterNote;
import io.skep.port.out.backup.BackupStore;
import io.skep.port.out.backup.ShippedLogs;
import jakarta.inject.Inject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Watches the backup store for other clusters, and reports those that this one has not replaced.
/// One thread checks the store, and any thread may read the result.
final class OtherClusters {
  private static final long FIRST_PAUSE_MS = 10_000;
  private static final long LONGEST_PAUSE_MS = 3_600_000;

  private final BackupStore store;
  private final ShippedLogs logs;
  private final OwnCluster own;
  private final TrustedClock clock;
  private final OperatorLog log;

  private List<String> clusterIds = List.of();
  private List<Long> backupIds = List.of();
  private List<String> logged = List.of();
  private long surveyedNanos;
  private long pauseMs;

  private volatile String problem = "";
  private volatile int foreignCount;
  private volatile boolean haveBackups;

  @Inject
  OtherClusters(
      BackupStore store, ShippedLogs logs, OwnCluster own, TrustedClock clock, OperatorLog log) {
    this.store = store;
    this.logs = logs;
    this.own = own;
    this.clock = clock;
    this.log = log;
  }

  /// Empty unless the store has backups of a cluster that this one has not replaced.
  String problem() {
    return problem;
  }

  /// How many such clusters there are.
  int foreignCount() {
    return foreignCount;
  }

  /// Whether the store has backups that this cluster's retention does not delete.
  boolean haveBackups() {
    return haveBackups;
  }

  /// Lists the store, and reads all of it only if something has changed or a long time has passed.
  ///
  /// @param writesNote whether this broker records that the cluster has seen the others
  void look(ClusterIdentity self, boolean writesNote) throws IOException {
    ClusterNote note = own.note(self);
    List<String> ids = store.clusterIds();
    // The note shows a restore that a copy of this cluster started while this one was running.
    List<String> others = ids.stream().filter(id -> !id.equals(self.id())).toList();
    if (writesNote && (!ids.contains(self.id()) || !note.seen().containsAll(others))) {
      var seen = new ArrayList<>(note.seen());
      others.stream().filter(id -> !seen.contains(id)).forEach(seen::add);
      own.write(new ClusterNote(self, note.adopted(), seen));
    }
    if (!ids.equals(clusterIds)) pauseMs = 0;
    clusterIds = ids;
    boolean hasOthers = haveBackups || !others.isEmpty();
    List<Long> stored = hasOthers ? store.ids() : backupIds;
    long waitedMs = TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - surveyedNanos);
    if (pauseMs > 0 && waitedMs < pauseMs && stored.equals(backupIds)) return;
    survey(StoreContents.read(store, logs, self), self);
    backupIds = stored;
    // The other cluster needs a moment to notice this one.
    pauseMs =
        hasOthers ? Math.clamp(2 * pauseMs, FIRST_PAUSE_MS, LONGEST_PAUSE_MS) : LONGEST_PAUSE_MS;
    surveyedNanos = clock.nanoTime();
  }

  /// Updates the results from the current contents of the store.
  void survey(StoreContents contents, ClusterIdentity self) throws IOException {
    StoredCluster mine = contents.cluster(self.id());
    var lineages = new Lineages(contents, logs);
    var foreign = new ArrayList<String>();
    var described = new ArrayList<String>();
    var replaced = new ArrayList<String>();
    for (StoredCluster other : contents.withBackups()) {
      if (other.id().equals(self.id())) continue;
      if (mine != null && lineages.replaces(mine, other)) {
        replaced.add(other.id());
      } else {
        foreign.add(other.id());
        described.add(lineages.describe(other));
      }
    }
    haveBackups = !foreign.isEmpty() || !replaced.isEmpty();
    foreignCount = foreign.size();
    problem =
        foreign.isEmpty()
            ? ""
            : "the backup store has backups of another cluster: %s. This cluster (%s) leaves them alone, and a restore has to name one of the clusters. See 'Runbook: the store has another cluster's backups' in docs/operate/backups.md"
                .formatted(String.join(", ", foreign), self.id());
    if (!logged.containsAll(foreign))
      log.warn("T%s. Found: %s".formatted(problem.substring(1), String.join(", ", described)));
    for (String id : replaced)
      if (!logged.contains(id))
        log.info(
            "This cluster has replaced cluster %s, whose backups retention does not delete. When you no longer need them, run: skep backup delete --cluster=%1$s --yes"
                .formatted(id));
    foreign.addAll(replaced);
    logged = foreign;
  }
}
