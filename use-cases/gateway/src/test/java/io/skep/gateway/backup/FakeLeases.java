package io.skep.gateway.backup;

import io.skep.port.out.backup.ClusterLeases;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/// Leases in memory.
final class FakeLeases implements ClusterLeases {
  private final Map<String, Lease> leases = new HashMap<>();
  boolean isFull;

  @Override
  public Lease read(String clusterId) {
    return leases.get(clusterId);
  }

  @Override
  public void take(String clusterId, Lease before, long runId) throws IOException {
    if (isFull) throw new IOException("no space left");
    if (generationOf(read(clusterId)) == generationOf(before))
      leases.put(clusterId, new Lease(generationOf(before) + 1, runId, false));
  }

  private static long generationOf(Lease lease) {
    return lease == null ? 0 : lease.generation();
  }

  @Override
  public void challenge(String clusterId, Lease lease) {
    leases.replace(clusterId, lease, new Lease(lease.generation(), lease.runId(), true));
  }

  @Override
  public void release(String clusterId, Lease lease) {
    leases.remove(clusterId, lease);
  }
}
