package io.skep.adapter.raft.membership;

import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.Founding;
import io.skep.domain.cluster.layout.LayoutProgress;
import io.skep.domain.cluster.layout.Recovery;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The cluster layouts that members have published. Not safe for use by several threads.
final class KnownLayouts {
  private static final Logger LOG = LoggerFactory.getLogger(KnownLayouts.class);

  /// Of the brokers that are alive, by node id.
  private final Map<Integer, LayoutReport> others = new TreeMap<>();

  /// Of the cluster that this member has data of; `null` if it has none, and goes with any.
  private Founding founding;

  private LayoutReport own = LayoutReport.NONE;

  /// Asked about a layout of another forced recovery than the known one.
  private Predicate<ClusterLayout> mayFollow = _ -> true;

  void followOnly(Predicate<ClusterLayout> rule) {
    mayFollow = rule;
  }

  /// The newest layout of a broker that is alive, `null` if it has none.
  ClusterLayout layoutOf(int nodeId) {
    return others.getOrDefault(nodeId, LayoutReport.NONE).layout();
  }

  /// Whether a forced recovery separates this member from a broker that is alive. What a restore
  /// separates is for [io.skep.domain.cluster.admission.HistoryCheck] to judge.
  boolean hasOtherRecovery(int nodeId) {
    return backupIdOf(nodeId) == own.backupId()
        && Recovery.idOf(layoutOf(nodeId)) != Recovery.idOf(own.layout());
  }

  /// Whether a broker is on the other side of a forced recovery, and not a survivor that has yet to
  /// hear of it. It must get no requests.
  boolean isShutOut(int nodeId) {
    if (!hasOtherRecovery(nodeId)) return false;
    ClusterLayout layout = own.layout();
    return layout == null
        || !layout.brokers().contains(nodeId)
        || !Recovery.supersedes(layout, Recovery.idOf(layoutOf(nodeId)));
  }

  LayoutReport own() {
    return own;
  }

  /// From now on layouts of other clusters count for nothing.
  void belongTo(Founding cluster) {
    founding = cluster;
    if (own.layout() != null && isForeign(own.layout())) own = LayoutReport.NONE;
  }

  private boolean isForeign(ClusterLayout layout) {
    return founding != null && !founding.equals(layout.founding());
  }

  /// Takes a layout if it is newer than the one that is known.
  void offer(ClusterLayout layout) {
    if (layout == null || isForeign(layout)) return;
    if (own.layout() != null && !layout.isNewerThan(own.layout())) return;
    if (Recovery.idOf(layout) == Recovery.idOf(own.layout()) || mayFollow.test(layout))
      own = new LayoutReport(layout, own.progress());
  }

  void report(LayoutProgress progress) {
    own = new LayoutReport(own.layout(), progress);
  }

  /// Of the backup that this member's cluster was restored from, 0 if there is none.
  long backupId() {
    return founding == null ? 0 : founding.backupId();
  }

  /// The same for another broker that is alive.
  long backupIdOf(int nodeId) {
    return others.getOrDefault(nodeId, LayoutReport.NONE).backupId();
  }

  boolean belongsToCluster() {
    return founding != null;
  }

  /// @param isOfOtherHistory whether the broker's layout must not be followed, whatever it says
  void heard(int nodeId, LayoutReport word, boolean isOfOtherHistory) {
    LayoutReport before = others.put(nodeId, word);
    if (isOfOtherHistory) return;
    boolean isFirst = before == null || before.layout() == null;
    if (isFirst && word.layout() != null && isForeign(word.layout()))
      LOG.error(
          "Broker {} does not belong to this cluster, which was bootstrapped as {}: its cluster was bootstrapped as {}. To add a broker, start it with an empty data directory while the others are up",
          nodeId,
          founding,
          word.layout().founding());
    if (isFirst && hasOtherZones(word.layout()))
      LOG.error(
          "All brokers must be configured with the same zones, but broker {} began with {}, and this one with {}. Stop the misconfigured broker now, and start it with an empty data directory",
          nodeId,
          word.layout().zones(),
          own.layout().zones());
    offer(word.layout());
  }

  /// Brokers that found or restore a cluster at the same time each derive its first layout.
  private boolean hasOtherZones(ClusterLayout other) {
    ClusterLayout known = own.layout();
    return other != null
        && known != null
        && other.version() == known.version()
        && !other.zones().equals(known.zones());
  }

  void gone(int nodeId) {
    others.remove(nodeId);
  }

  /// A gateway may outlive a cluster, and serve the next one: it knows what brokers say, and no
  /// more. If they were restored from different backups, it follows most of them.
  void forgetUnsaid() {
    own = LayoutReport.NONE;
    var counts = new TreeMap<Long, Integer>();
    others.values().forEach(word -> counts.merge(word.backupId(), 1, Integer::sum));
    int most = counts.isEmpty() ? 0 : Collections.max(counts.values());
    for (LayoutReport word : others.values())
      if (counts.getOrDefault(word.backupId(), 0) == most) offer(word.layout());
  }

  /// Of the others.
  Map<Integer, LayoutProgress> progress() {
    var progress = new TreeMap<Integer, LayoutProgress>();
    others.forEach((nodeId, word) -> progress.put(nodeId, word.progress()));
    return progress;
  }
}
