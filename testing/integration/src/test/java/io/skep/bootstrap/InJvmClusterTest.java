package io.skep.bootstrap;

import io.skep.harness.Cluster;
import io.skep.harness.ClusterContract;
import io.skep.harness.ClusterSpec;
import org.junit.jupiter.api.Tag;

@Tag("slow")
@Tag("replication")
class InJvmClusterTest extends ClusterContract {
  @Override
  protected Cluster create(ClusterSpec spec) {
    return new InJvmCluster(spec);
  }
}
