package io.skep.domain.cluster.admission;

import io.skep.domain.cluster.BrokerProfile;
import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.PartitionState;
import io.skep.domain.cluster.layout.BrokerId;
import io.skep.domain.cluster.layout.ClusterLayout;
import java.util.Collection;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/// Decides whether a broker with a new data directory founds a cluster, joins one, or waits.
///
/// A broker that has lost its data must not vote as if it had never voted before. Each data
/// directory has an ID, and every broker remembers the directory of each other broker. An applicant
/// opens no partition until it has heard from enough brokers to form a majority with them. If one
/// of them has seen it with another directory, it is refused. In a new cluster, no broker has seen
/// a directory yet. Only a broker with data counts as a witness. Empty brokers found a cluster once
/// all are present, or as a majority after [#ABSENCE_MS].
///
/// The same responses show whether a cluster is already running. Silence proves nothing: whatever
/// the replication factor, only broker 0 or a majority founds a cluster without having heard from a
/// broker that would know of one.
///
/// @param clusterSize as configured
/// @param replicationFactor as configured
/// @param readmit whether the operator allows the broker to rejoin with an empty directory. It then
///   waits for all other brokers
public record Applicant(
    int nodeId,
    UUID directory,
    int clusterSize,
    int replicationFactor,
    boolean readmit,
    boolean hasContactPoints) {

  /// How long brokers wait for broker 0 or an admitted broker before they found a cluster. Brokers
  /// that are to be added may discover each other first, and form a majority of their configured
  /// size.
  public static final long FOUNDING_MS = 5_000;

  /// How long a majority of empty brokers waits for the others, which may have the cluster's data.
  public static final long ABSENCE_MS = 10_000;

  /// The verdict as of now, which also considers the histories of the other brokers.
  ///
  /// @param lineages of the other brokers that are present
  public Verdict decide(
      Collection<Lineage> lineages,
      Collection<BrokerProfile> others,
      ClusterLayout published,
      long waitedMs) {
    if (Lineage.isDivided(lineages)) return new Verdict.Divided();
    return decide(claimsOf(lineages), others, published, waitedMs);
  }

  /// Whether the directory is this broker's first one in the cluster, see [DataClaim#asFirst]. Not
  /// without replication, where an empty directory may simply replace a lost one.
  public boolean isFirst(Collection<Lineage> lineages) {
    return replicationFactor > 1 && witnesses(claimsOf(lineages)).isEmpty();
  }

  /// Whether the replica of a partition has to catch up before it votes, once this broker takes
  /// part. Only the replicas of a partition that has never had a leader vote with an empty log.
  public boolean mustCatchUp(
      int partitionId, Collection<Lineage> lineages, Collection<BrokerProfile> others) {
    if (!witnesses(claimsOf(lineages)).isEmpty()) return true;
    if (lineages.stream().anyMatch(other -> other.backupId() != 0)) return true;
    for (BrokerProfile other : others)
      for (PartitionState state : other.partitions())
        if (other.nodeId() != nodeId && state.partitionId() == partitionId && state.term() > 0)
          return true;
    return false;
  }

  private static Map<Integer, DataClaim> claimsOf(Collection<Lineage> lineages) {
    var claims = new TreeMap<Integer, DataClaim>();
    for (Lineage each : lineages) claims.put(each.nodeId(), each.claim());
    return claims;
  }

  /// The verdict as of now among brokers of one history.
  ///
  /// @param claims of the other brokers that are present, by node id
  /// @param others their profiles
  /// @param published the newest layout that a member has published, `null` if none has
  /// @param waitedMs since it began to listen
  public Verdict decide(
      Map<Integer, DataClaim> claims,
      Collection<BrokerProfile> others,
      ClusterLayout published,
      long waitedMs) {
    ClusterLayout running = published != null ? published : layoutWithoutThis(claims, others);
    int size = running == null ? clusterSize : running.brokers().size();
    boolean isShared = (running == null ? replicationFactor : running.replicationFactor()) > 1;
    boolean holdsAny = running == null || !running.heldBy(nodeId).isEmpty();
    if (isShared && holdsAny && !readmit) {
      SortedSet<Integer> witnesses = witnesses(claims);
      if (!witnesses.isEmpty()) return new Verdict.Refuse(witnesses);
    }
    int needed = !isShared ? 0 : readmit ? size - 1 : size / 2;
    if (claims.size() < needed) return new Verdict.AwaitWitnesses(needed);
    long vouching = claims.values().stream().filter(DataClaim::admitted).count();
    boolean isUnproven = holdsAny && vouching < needed && claims.size() < size - 1;
    if (isUnproven && waitedMs < ABSENCE_MS) return new Verdict.AwaitFounding();
    if (running != null) {
      return running.brokers().contains(nodeId)
          ? new Verdict.Join(running)
          : new Verdict.StandBy(running);
    }
    if (wouldKnowOfCluster(claims)) return new Verdict.TakePart();
    if (nodeId != 0 && claims.size() < size / 2) return new Verdict.AwaitCluster();
    return waitedMs >= FOUNDING_MS ? new Verdict.TakePart() : new Verdict.AwaitFounding();
  }

  /// Whether a broker is present that would know of a running cluster.
  private boolean wouldKnowOfCluster(Map<Integer, DataClaim> claims) {
    return claims.containsKey(0)
        || !hasContactPoints
        || (nodeId == 0 && !claims.isEmpty())
        || claims.values().stream().anyMatch(DataClaim::admitted);
  }

  /// The layout of a cluster that is too small to have this broker, `null` if none is known.
  private ClusterLayout layoutWithoutThis(
      Map<Integer, DataClaim> claims, Collection<BrokerProfile> others) {
    for (BrokerProfile other : others) {
      int size = other.clusterSize();
      // A cluster with zones publishes its layout as soon as it exists.
      if (BrokerId.isZoned(other.nodeId())) continue;
      if (claims.containsKey(other.nodeId()) && size <= nodeId)
        return ClusterLayout.first(
            size,
            PartitionDistribution.roundRobin(
                size, other.partitionCount(), other.replicationFactor()));
    }
    return null;
  }

  private SortedSet<Integer> witnesses(Map<Integer, DataClaim> claims) {
    var witnesses = new TreeSet<Integer>();
    claims.forEach(
        (other, claim) -> {
          UUID seen = claim.seen().get(nodeId);
          if (seen != null && !seen.equals(directory)) witnesses.add(other);
        });
    return witnesses;
  }
}
