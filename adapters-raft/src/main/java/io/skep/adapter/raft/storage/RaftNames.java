package io.skep.adapter.raft.storage;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.UUID;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/// The names of brokers, groups and directories that Ratis and the single-replica log share.
public final class RaftNames {
  private RaftNames() {}

  public static RaftPeerId peer(int nodeId) {
    return RaftPeerId.valueOf(Integer.toString(nodeId));
  }

  /// The node id in the name that [#peer] gives, -1 if it is no such name.
  public static int nodeId(ByteString peer) {
    try {
      return Integer.parseInt(peer.toStringUtf8());
    } catch (NumberFormatException _) {
      return -1;
    }
  }

  /// The id of a new partition's group, which is the name of its directory as well: the same on all
  /// members, and another in each cluster. For one that is there see [BrokerMarker#groupOf].
  public static UUID groupId(String clusterName, int partitionId) {
    String name = "skep/" + clusterName + "/" + partitionId;
    return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
  }

  /// Where copies of a partition lie while a backup stores them.
  ///
  /// @param partition the partition's directory
  public static Path copiesOf(Path partition) {
    return partition.resolve("backup");
  }
}
