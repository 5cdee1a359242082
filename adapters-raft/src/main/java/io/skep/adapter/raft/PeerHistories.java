package io.skep.adapter.raft;

import io.skep.adapter.raft.membership.ClusterMembership;
import io.skep.adapter.raft.ratis.Peers;
import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.domain.cluster.BrokerProfile;
import io.skep.domain.cluster.PartitionRole;
import io.skep.domain.cluster.PartitionState;
import io.skep.domain.cluster.admission.HistoryCheck;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Acts on each [HistoryCheck]: shuts out the brokers of other histories, or stops this one.
///
/// A broker is trusted once gossip has shown that it has the same history, and stays trusted while
/// it is away. If it returns with other data it is a new process, which trusts no broker yet.
final class PeerHistories implements Peers {
  private static final Logger LOG = LoggerFactory.getLogger(PeerHistories.class);

  private final InternalApiSettings settings;
  private final ClusterMembership membership;
  private final boolean usesGossip;
  private final Set<Integer> trusted = ConcurrentHashMap.newKeySet();
  private volatile SortedSet<Integer> foreign = new TreeSet<>();
  private volatile Consumer<String> onStop = _ -> {};
  private volatile boolean isStopped;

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

  /// To be called by one thread at a time.
  void accept(HistoryCheck check) {
    trusted.removeAll(check.foreign());
    trusted.addAll(check.same().keySet());
    boolean hasNews = !foreign.containsAll(check.foreign());
    foreign = check.foreign();
    if (isStopped) return;
    switch (check.outcome()) {
      case CONTINUE -> {
        if (hasNews)
          LOG.error(
              "Expected brokers {} to have the same history as this one, but the cluster was restored or bootstrapped again without one side. No data is exchanged with them. See 'A replica from another history' in docs/operate/cluster.md",
              foreign);
      }
      case OUTNUMBERED ->
          stop(
              "brokers %s, a majority, have another history: either they or this broker were restored or bootstrapped again"
                  .formatted(foreign));
      case FOUNDED_OVER_DATA ->
          stop(
              "brokers %s know this broker with another data directory: it bootstrapped an empty cluster while they were unreachable, or an outdated disk is mounted. Keep their data directories"
                  .formatted(foreign));
    }
  }

  private void stop(String cause) {
    isStopped = true;
    String detail =
        ("Expected the data in '%s' to belong to the cluster's history, but %s. This broker's replicas have stopped and"
                + " keep their files, which may be the only copy of acknowledged data. See 'A replica from another"
                + " history' in docs/operate/cluster.md")
            .formatted(settings.dataDirectory(), cause);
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
    return membership.others().stream()
        .filter(other -> trusted.contains(other.nodeId()))
        .map(BrokerProfile::partitions)
        .flatMap(states -> states.stream())
        .filter(each -> each.partitionId() == partitionId && each.role() != PartitionRole.INACTIVE)
        .mapToLong(PartitionState::term)
        .max()
        .orElse(0);
  }
}
