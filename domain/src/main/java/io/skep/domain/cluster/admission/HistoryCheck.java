package io.skep.domain.cluster.admission;

import java.util.Collection;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The result of comparing a broker's history with those of the brokers that it hears.
///
/// @param same the claims of the brokers that it may replicate with and believe, by node id
/// @param foreign the node ids of the brokers that have another history
public record HistoryCheck(
    SortedMap<Integer, DataClaim> same, SortedSet<Integer> foreign, Outcome outcome) {

  /// What the broker has to do.
  public enum Outcome {
    CONTINUE,
    /// Stop: most brokers of the cluster have another history.
    OUTNUMBERED,
    /// Stop, or the cluster would serve less than a running broker has. See
    /// [Lineage#wasFoundedOver].
    FOUNDED_OVER_DATA
  }

  /// Compares the histories.
  ///
  /// @param self a broker that has been admitted
  /// @param others the brokers that are alive
  /// @param members the node ids of all brokers of the cluster that `self` belongs to
  public static HistoryCheck of(
      Lineage self, Collection<Lineage> others, Collection<Integer> members) {
    var same = new TreeMap<Integer, DataClaim>();
    var foreign = new TreeSet<Integer>();
    int opponents = 0;
    boolean isFoundedOver = false;
    for (Lineage other : others) {
      if (!self.differsFrom(other)) {
        same.put(other.nodeId(), other.claim());
        continue;
      }
      foreign.add(other.nodeId());
      isFoundedOver |= self.wasFoundedOver(other);
      if (members.contains(other.nodeId()) && !other.wasFoundedOver(self)) opponents++;
    }
    if (isFoundedOver) return new HistoryCheck(same, foreign, Outcome.FOUNDED_OVER_DATA);
    return new HistoryCheck(
        same, foreign, 2 * opponents > members.size() ? Outcome.OUTNUMBERED : Outcome.CONTINUE);
  }
}
