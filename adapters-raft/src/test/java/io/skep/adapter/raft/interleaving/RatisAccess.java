package io.skep.adapter.raft.interleaving;

import io.skep.adapter.raft.Cluster.Broker;
import io.skep.adapter.raft.ratis.RatisServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorageMetadata;

/// Reads the state that Ratis has of a broker's partition 1.
final class RatisAccess {
  private RatisAccess() {}

  static RaftServer.Division division(Broker broker) {
    try {
      Field field = RatisServer.class.getDeclaredField("server");
      field.setAccessible(true);
      var server = (RaftServer) field.get(broker.api.running().server());
      return server.getDivision(RaftGroupId.valueOf(broker.api.running().marker().groupOf(1)));
    } catch (ReflectiveOperationException | IOException e) {
      throw new AssertionError(e);
    }
  }

  static RaftStorageMetadata storedVote(Broker broker) {
    try {
      return division(broker).getRaftStorage().getMetadataFile().getMetadata();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
