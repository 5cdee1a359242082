package io.skep.adapter.connector.job;

import io.skep.adapter.connector.core.Cluster;
import io.skep.domain.engine.Tenants;
import io.skep.domain.protocol.PartitionQuery.FindJobTenants;
import io.skep.domain.protocol.QueryResult.JobTenantsFound;
import io.skep.port.in.TopologyQuery;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/// The tenants that have had jobs for connectors. A request for jobs names its tenants, and no list
/// has them all: an administrator can deploy for any id. So the partitions are asked.
final class JobTenants {
  private static final long INTERVAL_MS = 500;

  private final List<String> types;
  private final Cluster cluster;
  private final TopologyQuery topology;
  private final Scheduler scheduler;

  /// The partitions whose answer has yet to come.
  private final Set<Integer> asked = ConcurrentHashMap.newKeySet();

  private volatile List<String> known = List.of(Tenants.DEFAULT);
  private volatile boolean isStopped;

  JobTenants(List<String> types, Cluster cluster, TopologyQuery topology, Scheduler scheduler) {
    this.types = types;
    this.cluster = cluster;
    this.topology = topology;
    this.scheduler = scheduler;
  }

  /// Sorted.
  List<String> known() {
    return known;
  }

  /// Asks from now on, if tenants are kept apart.
  ///
  /// @param listener is run when there are more; must not wait
  void watch(Runnable listener) {
    if (isStopped || !cluster.everything().isMultiTenant()) return;
    for (int id = 1; id <= topology.topology().partitionCount(); id++) ask(id, listener);
    var _ = scheduler.schedule(INTERVAL_MS, () -> watch(listener));
  }

  void stop() {
    isStopped = true;
  }

  private void ask(int partitionId, Runnable listener) {
    if (!asked.add(partitionId)) return;
    var _ =
        cluster
            .sendUnnamed(new FindJobTenants(partitionId, types), 0)
            .thenAccept(
                reply -> {
                  asked.remove(partitionId);
                  if (reply instanceof Reply.Answered(JobTenantsFound found)
                      && add(found.tenantIds())) listener.run();
                });
  }

  private synchronized boolean add(List<String> found) {
    var all = new TreeSet<>(known);
    if (!all.addAll(found)) return false;
    known = List.copyOf(all);
    return true;
  }
}
