package io.skep.adapter.raft;

import io.skep.adapter.raft.membership.ClusterMembership;
import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.adapter.raft.storage.BrokerMarker;
import io.skep.domain.cluster.BrokerProfile;
import io.skep.domain.cluster.PreviousRelease;
import io.skep.domain.cluster.admission.Applicant;
import io.skep.domain.cluster.admission.DataClaim;
import io.skep.domain.cluster.admission.EmptyStart;
import io.skep.domain.cluster.admission.HistoryCheck;
import io.skep.domain.cluster.admission.Lineage;
import io.skep.domain.cluster.admission.Verdict;
import io.skep.domain.cluster.layout.BrokerId;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.Founding;
import io.skep.domain.cluster.layout.PartitionLayout;
import io.skep.domain.cluster.layout.Recovery;
import io.skep.domain.cluster.layout.Zones;
import io.skep.domain.engine.Engine;
import io.skep.port.out.LogException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Holds back a broker with a new data directory until [Applicant] lets it take part, and remembers
/// the directories of the other brokers.
final class Admission {
  private static final Logger LOG = LoggerFactory.getLogger(Admission.class);
  private static final long EXPLAIN_AFTER_MS = 3_000;
  private static final long LOOK_MS = 500;

  private final InternalApiSettings settings;
  private final BrokerMarker marker;
  private final ClusterMembership membership;
  private final PeerHistories peers;

  /// `null` if this broker may start empty.
  private final StartGate gate;

  /// The claims of other brokers that leaders have reacted to.
  private final Map<Integer, DataClaim> noticed = new HashMap<>();

  private volatile Runnable onNewDirectory = () -> {};
  private boolean abandoned;

  /// The configured layout if it has zones, else `null`.
  private ClusterLayout zoned;

  /// The configured layout, `null` until it is known.
  private ClusterLayout configuredLayout;

  Admission(
      InternalApiSettings settings,
      BrokerMarker marker,
      ClusterMembership membership,
      PeerHistories peers,
      StartGate gate) {
    this.gate = gate;
    this.peers = peers;
    this.settings = settings;
    this.marker = marker;
    this.membership = membership;
  }

  /// To be called before this broker says anything of itself to others.
  void begin() {
    membership.followOnly(marker::mayFollow);
    if (marker.isAdmitted()) belong();
    if (marker.isAdmitted()
        && marker.layout() == null
        && marker.held().isEmpty()
        && settings.clusterSize() == 1) logFounding();
    membership.claim(marker.claim());
    membership.onClaim(this::heard);
    membership.onChange(_ -> noteUpgrade());
    // Replicas catch up on threads that must not wait for this object's lock.
    marker.onCaughtUp(() -> Thread.startVirtualThread(this::heard));
    if (marker.isAdmitted() && settings.readmit()) {
      LOG.info(
          "The data directory '{}' is not new: skep.broker.data.readmit has no effect and can be"
              + " removed",
          settings.dataDirectory());
    }
  }

  /// Nobody can roll back once the last broker is upgraded.
  private void noteUpgrade() {
    if (membership.commonLogicVersion(PreviousRelease.LOGIC_VERSION) < Engine.LOGIC_VERSION) return;
    try {
      marker.excludeEarlierReleases();
    } catch (LogException e) {
      LOG.debug("Could not note the upgrade, and will try again at the next change", e);
    }
  }

  private void belong() {
    ClusterLayout kept = marker.layout();
    membership.belongTo(founding());
    if (kept != null) membership.publish(kept);
  }

  private Founding founding() {
    ClusterLayout kept = marker.layout();
    return kept == null
        ? new Founding(settings.clusterSize(), settings.partitionCount(), 0)
        : kept.founding();
  }

  /// Has this broker take part in a cluster with that layout.
  synchronized void keep(ClusterLayout layout) {
    marker.keep(layout);
    belong();
    heard();
  }

  /// Sets the configured layout. If it has zones, this broker stores and publishes it if it founds
  /// the cluster: other members cannot derive it from its profile. To be called before [#await].
  synchronized void foundWith(ClusterLayout configured) {
    configuredLayout = configured;
    if (!configured.zones().isEmpty()) zoned = configured;
  }

  synchronized boolean isAbandoned() {
    return abandoned;
  }

  PeerHistories peers() {
    return peers;
  }

  /// @param action called when another broker may have come back without its logs
  void onNewDirectory(Runnable action) {
    onNewDirectory = action;
  }

  /// Remembers what others say, before they can be relied on to take part.
  private synchronized void heard() {
    try {
      // An applicant belongs to no history yet, and would mix what brokers of several say.
      if (marker.isAdmitted()) compareHistories();
      tell();
    } catch (LogException e) {
      LOG.error("Could not remember the data directories of other brokers", e);
    }
    notifyAll();
  }

  private void compareRecoveries() {
    ClusterLayout own = membership.layout();
    Map<Integer, ClusterLayout> others = membership.ofOtherRecoveries();
    peers.separate(own, others);
    for (ClusterLayout other : others.values()) {
      boolean isRemoved =
          other != null
              && other.founding().equals(founding())
              && Recovery.supersedes(other, Recovery.idOf(own))
              && !marker.mayFollow(other);
      if (isRemoved && peers.stopAsRemoved(other)) marker.removedBy(Recovery.idOf(other));
    }
  }

  private void compareHistories() {
    compareRecoveries();
    ClusterLayout layout = marker.layout();
    List<Integer> members =
        layout == null
            ? IntStream.range(0, settings.clusterSize()).boxed().toList()
            : layout.brokers();
    long backupId = layout == null ? 0 : layout.founding().backupId();
    var check =
        HistoryCheck.of(
            new Lineage(settings.nodeId(), marker.claim(), backupId),
            membership.lineages(),
            members);
    try {
      marker.claim().seenAfter(settings.nodeId(), check.same()).forEach(this::see);
    } finally {
      // A full disk must not keep this broker from voting.
      peers.accept(check, members);
    }
    check.same().forEach(this::notice);
  }

  private void notice(int nodeId, DataClaim claim) {
    DataClaim before = noticed.put(nodeId, claim);
    boolean isSame = before != null && before.id().equals(claim.id());
    if (!claim.admitted() && !(isSame && !before.admitted())) onNewDirectory.run();
  }

  private void see(int nodeId, UUID id) {
    UUID before = marker.see(nodeId, id);
    if (id.equals(before)) return;
    onNewDirectory.run();
    if (before == null) return;
    LOG.warn(
        "Broker {} joined with a different data directory than before: it was readmitted, or its previous directory is back",
        nodeId);
  }

  private void tell() {
    DataClaim claim = marker.claim();

    if (!claim.equals(membership.claim())) membership.claim(claim);
  }

  /// Returns when this broker may take part, or knows that it has no part yet.
  ///
  /// @param configured the ids of the partitions that it holds by its configuration
  /// @return the layout of the cluster, `null` if it is the configured one
  /// @throws LogException if it must not, or [#abandon] comes first
  synchronized ClusterLayout await(List<Integer> configured) {
    // The only broker of a cluster is admitted from the start.
    if (zoned != null && marker.isAdmitted() && marker.layout() == null) keep(zoned);
    ClusterLayout layout = marker.isAdmitted() ? marker.layout() : awaitAdmission(configured);
    // Exporters start with the partitions, so even a broker without a gateway waits here.
    while (!membership.checkGuards()) {
      if (abandoned) throw aborted();
      pause();
    }
    return layout;
  }

  private static LogException aborted() {
    return new LogException("Startup was aborted while waiting for other brokers", null);
  }

  private ClusterLayout awaitAdmission(List<Integer> configured) {
    ClusterLayout running = awaitVerdict(configured);
    if (settings.readmit()) {
      LOG.warn(
          "Broker {} joined with a new data directory, and votes once it has caught up. skep.broker.data.readmit can be removed",
          settings.nodeId());
    }
    return running;
  }

  private ClusterLayout awaitVerdict(List<Integer> configured) {
    var applicant =
        new Applicant(
            settings.nodeId(),
            marker.claim().id(),
            settings.clusterSize(),
            settings.replicationFactor(),
            settings.readmit(),
            !settings.contactPoints().isEmpty());
    long startNanos = System.nanoTime();
    boolean explained = false;
    while (true) {
      if (abandoned) throw aborted();
      Map<Integer, DataClaim> claims = membership.claims();
      List<Lineage> lineages = membership.lineages();
      List<BrokerProfile> others = membership.others();
      ClusterLayout published = membership.topology().layout();
      long waitedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
      boolean explains = !explained && waitedMs >= EXPLAIN_AFTER_MS;
      Verdict verdict = applicant.decide(lineages, others, published, waitedMs);
      if (!passesGate(verdict, applicant, lineages)) {
        pause();
        continue;
      }
      switch (verdict) {
        case Verdict.TakePart() -> {
          if (lineages.stream().noneMatch(other -> other.claim().admitted())) logFounding();
          if (applicant.isFirst(lineages)) marker.markAsFirst();
          marker.expectCatchUp(
              configured.stream()
                  .filter(id -> applicant.mustCatchUp(id, lineages, others))
                  .toList());
          if (zoned == null) marker.admit();
          else marker.keep(zoned);
          belong();
          heard();
          return zoned;
        }
        case Verdict.Join(ClusterLayout running) -> {
          // Another founder was faster.
          if (running.equals(zoned) && applicant.isFirst(lineages)) marker.markAsFirst();
          marker.expectCatchUp(
              running.heldBy(settings.nodeId()).stream()
                  .map(PartitionLayout::partitionId)
                  .filter(id -> applicant.mustCatchUp(id, lineages, others))
                  .toList());
          keep(running);
          return running;
        }
        case Verdict.StandBy(ClusterLayout running) -> {
          explainStandBy(running);
          return running;
        }
        case Verdict.Refuse(var witnesses) -> throw refusal(witnesses);
        case Verdict.Divided() -> throw division(claims.keySet());
        case Verdict.AwaitWitnesses(int needed) -> {
          if (explains) explain(needed, claims.keySet());
          explained |= explains;
        }
        case Verdict.AwaitCluster() -> {
          if (explains) explainSilence(claims.keySet());
          explained |= explains;
        }
        case Verdict.AwaitFounding() -> {
          if (explains)
            LOG.info(
                "The data directory '{}' is new, and this broker has heard only from {}. It waits up to {} s for the"
                    + " other brokers, which may have the cluster's data",
                settings.dataDirectory(),
                claims.keySet(),
                Applicant.ABSENCE_MS / 1000);
          explained |= explains;
        }
      }
      pause();
    }
  }

  private boolean passesGate(Verdict verdict, Applicant applicant, List<Lineage> lineages) {
    if (gate == null) return true;
    return switch (verdict) {
      case Verdict.TakePart() -> gate.opens(EmptyStart.of(applicant, configuredLayout, lineages));
      case Verdict.Join(ClusterLayout running) ->
          gate.opens(EmptyStart.of(applicant, running, lineages));
      default -> true;
    };
  }

  private void logFounding() {
    LOG.info(
        "The data directory '{}' is empty: this broker creates a new cluster without data",
        settings.dataDirectory());
  }

  private void explainStandBy(ClusterLayout running) {
    Zones zones = Zones.of(running);
    int self = settings.nodeId();
    boolean isOfZone = BrokerId.isZoned(self) || !zones.isEmpty();
    LOG.info(
        "The cluster has the brokers {}. This broker gets partitions once you add it: {}",
        running.brokers().stream().map(zones::brokerId).toList(),
        isOfZone && zones.nameOf(self) == null
            ? "see 'Add or remove a zone' and 'Adopt zones' in docs/operate/zones.md"
            : "skep cluster scale --add " + zones.brokerId(self));
  }

  private LogException division(Set<Integer> heard) {
    return new LogException(
        ("Expected brokers %s to have the same history, but the cluster was restored or bootstrapped again without some of them, and the new directory '%s' could join either side. Stop the brokers whose history you want to discard, and restart this one. See 'A replica from another history' in docs/operate/disaster-recovery.md")
            .formatted(heard, settings.dataDirectory()),
        null);
  }

  private void pause() {
    try {
      wait(LOOK_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LogException("Startup was interrupted while waiting for other brokers", e);
    }
  }

  private void explain(int needed, Set<Integer> heard) {
    LOG.info(
        "The data directory '{}' is new. This broker joins as soon as {} of the other {} brokers have confirmed that {}; it has heard from {}",
        settings.dataDirectory(),
        needed,
        settings.clusterSize() - 1,
        settings.readmit() ? "they are up" : "they have not seen it with another data directory",
        new TreeSet<>(heard));
  }

  private void explainSilence(Set<Integer> heard) {
    LOG.info(
        "The data directory '{}' is new, and this broker does not know yet whether its cluster is running. It continues once it hears from broker 0, from an active member, or from {} other brokers; it has heard from {}. If the cluster is running, check that the contact points {} are reachable",
        settings.dataDirectory(),
        settings.clusterSize() / 2,
        new TreeSet<>(heard),
        settings.contactPoints());
  }

  private LogException refusal(Set<Integer> witnesses) {
    return new LogException(
        ("Expected the data of broker %d of cluster '%s' in '%s', but that directory is new, and brokers %s have seen this broker with another one. If its disk still exists, mount it there. If the disk is permanently lost, check that all other brokers are up, and start this one once with --skep.broker.data.readmit=true (or SKEP_BROKER_DATA_READMIT=true). It then fetches its data from the leaders, and has no vote until it has caught up. If most replicas of a partition are lost, that partition stays unavailable: keep the remaining disks, and see 'A lost majority' in docs/operate/disaster-recovery.md")
            .formatted(
                settings.nodeId(), settings.clusterName(), settings.dataDirectory(), witnesses),
        null);
  }

  /// Has whoever waits fail.
  synchronized void abandon() {
    abandoned = true;
    notifyAll();
  }
}
