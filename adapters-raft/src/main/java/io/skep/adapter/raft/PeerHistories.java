package io.skep.adapter.raft;

import io.skep.adapter.raft.membership.ClusterMembership;
import io.skep.adapter.raft.ratis.Peers;
import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.domain.cluster.BrokerProfile;
import io.skep.domain.cluster.PartitionRole;
import io.skep.domain.cluster.PartitionState;
import io.skep.domain.cluster.admission.DataClaim;
import io.skep.domain.cluster.admission.HistoryCheck;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.Recovery;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Acts on each [HistoryCheck]: shuts out the brokers of other histories, or stops this one.
///
/// A broker is trusted once gossip has shown that it has the same history, and stays trusted while
/// it is away. If it returns with other data it is a new process, which trusts no broker yet.
final class PeerHistories implements Peers {
  private static final Logger LOG = LoggerFactory.getLogger(PeerHistories.class);

  /// How long a broker that has started listens for those that it does not hear. Without this,
  /// removed brokers that return together could elect a leader before they hear a survivor.
  private static final long LISTEN_NANOS = 5_000_000_000L;

  private final InternalApiSettings settings;
  private final ClusterMembership membership;
  private final boolean usesGossip;
  private final Set<Integer> trusted = ConcurrentHashMap.newKeySet();
  private volatile SortedSet<Integer> foreign = new TreeSet<>();
  private volatile Consumer<String> onStop = _ -> {};
  private volatile boolean isStopped;

  /// As [System#nanoTime]; `null` until gossip starts.
  private volatile Long listeningSince;

  private volatile boolean hasHeardAll;
  private volatile boolean hasSeenReplication;
  private long recoveryId;
  private Set<Integer> ofOtherRecoveries = Set.of();

  /// Creates it with no broker trusted.
  ///
  /// @param usesGossip `false` if brokers find each other without gossip; then all are trusted
  PeerHistories(InternalApiSettings settings, ClusterMembership membership, boolean usesGossip) {
    this.settings = settings;
    this.membership = membership;
    this.usesGossip = usesGossip;
  }

  /// Sets what stops this broker's replicas. It is called once at most, with the reason.
  void onStop(Consumer<String> action) {
    onStop = action;
  }

  /// To be called when gossip starts.
  void listen() {
    listeningSince = System.nanoTime();
  }

  /// Whether gossip has had time to bring all brokers that are reachable.
  boolean hasListened() {
    Long since = listeningSince;
    return !usesGossip
        || hasHeardAll
        || (since != null
            && (System.nanoTime() - since >= LISTEN_NANOS || membership.topology().hasOneBroker()));
  }

  @Override
  public boolean mayStand() {
    return hasSeenReplication || hasListened();
  }

  @Override
  public void noteReplication() {
    if (!hasSeenReplication) hasSeenReplication = true;
  }

  /// Shuts out the brokers on the other side of a forced recovery. To be called before [#accept],
  /// by the same thread.
  ///
  /// @param own the newest layout that this broker follows, `null` if it has none
  /// @param others their layouts by node ID, which may be `null`
  void separate(ClusterLayout own, Map<Integer, ClusterLayout> others) {
    // A removed broker that was only paused is not a new process.
    if (Recovery.idOf(own) != recoveryId) trusted.clear();
    recoveryId = Recovery.idOf(own);
    trusted.removeAll(others.keySet());
    others.forEach(
        (nodeId, layout) -> {
          if (!ofOtherRecoveries.contains(nodeId)) explain(nodeId, own, layout);
        });
    ofOtherRecoveries = Set.copyOf(others.keySet());
  }

  private void explain(int nodeId, ClusterLayout own, ClusterLayout other) {
    if (isStopped || own == null || (other != null && other.isNewerThan(own))) return;
    if (!Recovery.supersedes(own, Recovery.idOf(other)))
      LOG.error(
          "Broker {} is not in this cluster, because each side was recovered by force without the other. Both serve clients and exchange no data. Stop one side. See docs/operate/disaster-recovery.md",
          nodeId);
    else if (!own.brokers().contains(nodeId) && isAdmitted(nodeId))
      LOG.warn(
          "Broker {} is running, but a forced recovery has removed it. It is shut out", nodeId);
  }

  private boolean isAdmitted(int nodeId) {
    DataClaim claim = membership.claims().get(nodeId);
    return claim != null && claim.admitted();
  }

  /// Stops this broker's replicas, because a forced recovery has removed it.
  ///
  /// @return whether they were running
  boolean stopAsRemoved(ClusterLayout recovered) {
    if (isStopped) return false;
    stopWith(
        "Expected to be a member of the cluster, but a forced recovery at %s has removed this broker. The cluster continues with the brokers %s. This broker's replicas have stopped and keep their files in '%s', which may have commands that the cluster has lost. To add the broker again, stop it, move its data directory away and run 'skep cluster scale --add'. See docs/operate/disaster-recovery.md"
            .formatted(
                Instant.ofEpochMilli(Recovery.idOf(recovered)),
                recovered.brokers(),
                settings.dataDirectory()));
    return true;
  }

  /// To be called by one thread at a time.
  ///
  /// @param members the node IDs of the cluster's brokers
  void accept(HistoryCheck check, List<Integer> members) {
    trusted.removeAll(check.foreign());
    trusted.addAll(check.same().keySet());
    boolean hasNews = !foreign.containsAll(check.foreign());
    foreign = check.foreign();
    if (isStopped) return;
    switch (check.outcome()) {
      case CONTINUE -> {
        if (hasNews)
          LOG.error(
              "Brokers {} have another history than this one, because the cluster was restored or bootstrapped again without one side{}. No data is exchanged with them. See 'A replica from another history' in docs/operate/disaster-recovery.md",
              foreign,
              restoreAdvice());
      }
      case OUTNUMBERED ->
          stop(
              "brokers %s, a majority, have another history: either they or this broker were restored or bootstrapped again%s"
                  .formatted(foreign, restoreAdvice()));
      case FOUNDED_OVER_DATA ->
          stop(
              "brokers %s know this broker with another data directory: it bootstrapped an empty cluster while they were unreachable, or an outdated disk is mounted. Keep their data directories"
                  .formatted(foreign));
    }
    if (members.stream()
        .allMatch(id -> id == settings.nodeId() || trusted.contains(id) || foreign.contains(id)))
      hasHeardAll = true;
  }

  /// A sentence to append to another one; empty unless restore points differ.
  private String restoreAdvice() {
    DataClaim own = membership.claim();
    Map<Integer, DataClaim> claims = membership.claims();
    List<Integer> others =
        foreign.stream()
            .filter(id -> own != null && claims.containsKey(id))
            .filter(id -> own.hasOtherRestorePointThan(claims.get(id)))
            .toList();
    return others.isEmpty()
        ? ""
        : ". Brokers %s were restored to another point in time than this one. Restore all brokers with the same --to-time or --backup"
            .formatted(others);
  }

  private void stop(String cause) {
    stopWith(
        ("Expected the data in '%s' to belong to the cluster's history, but %s. This broker's replicas have stopped and"
                + " keep their files, which may be the only copy of acknowledged data. See 'A replica from another"
                + " history' in docs/operate/disaster-recovery.md")
            .formatted(settings.dataDirectory(), cause));
  }

  private void stopWith(String detail) {
    isStopped = true;
    LOG.error(detail);
    onStop.accept(detail);
  }

  @Override
  public boolean isTrusted(int nodeId) {
    return !isStopped && (!usesGossip || trusted.contains(nodeId));
  }

  @Override
  public SortedSet<Integer> foreign() {
    return foreign;
  }

  @Override
  public SortedSet<Integer> withoutData() {
    var nodeIds = new TreeSet<Integer>();
    membership
        .claims()
        .forEach(
            (nodeId, claim) -> {
              if (!claim.admitted() && !foreign.contains(nodeId)) nodeIds.add(nodeId);
            });
    return nodeIds;
  }

  @Override
  public long newestTerm(int partitionId) {
    return replicasOf(partitionId).mapToLong(PartitionState::term).max().orElse(0);
  }

  @Override
  public boolean hasLeader(int partitionId) {
    long term = newestTerm(partitionId);
    return replicasOf(partitionId)
        .anyMatch(each -> each.role() == PartitionRole.LEADER && each.term() == term);
  }

  private Stream<PartitionState> replicasOf(int partitionId) {
    return membership.others().stream()
        .filter(other -> trusted.contains(other.nodeId()))
        .map(BrokerProfile::partitions)
        .flatMap(states -> states.stream())
        .filter(each -> each.partitionId() == partitionId && each.role() != PartitionRole.INACTIVE);
  }
}
