package io.skep.e2e;

import io.skep.harness.Cluster;
import io.skep.harness.ClusterContract;
import io.skep.harness.ClusterSpec;
import io.skep.harness.ProcessCluster;
import org.junit.jupiter.api.Tag;

@Tag("slow")
@Tag("replication")
class ProcessClusterIT extends ClusterContract {
  @Override
  protected Cluster create(ClusterSpec spec) {
    return new ProcessCluster(spec);
  }
}
