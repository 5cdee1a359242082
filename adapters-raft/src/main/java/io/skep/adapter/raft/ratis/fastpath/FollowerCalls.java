package io.skep.adapter.raft.ratis.fastpath;

import io.skep.adapter.raft.membership.ClusterMembership;
import io.skep.domain.cluster.Broker;
import io.skep.domain.protocol.PeerCall.AppendEntries;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Reply;

/// Reaches followers over the Command API.
@FunctionalInterface
public interface FollowerCalls {
  /// Reaches no follower, so that everything uses Ratis' own transport.
  FollowerCalls NONE =
      (_, _, _, listener) ->
          listener.onReply(
              new Reply.Refused(
                  Reply.Reason.UNREACHABLE,
                  "Expected a broker that takes entries as commands",
                  -1));

  /// After so long a follower gets its entries by Ratis' own transport again.
  long TIMEOUT_MS = 1_000;

  /// Neither blocks nor waits. What is sent to a broker arrives in its order, or not at all.
  void send(int nodeId, int partitionId, AppendEntries entries, Reply.Listener listener);

  /// By the connections that brokers have to each other.
  static FollowerCalls over(BrokerClient brokers, ClusterMembership membership) {
    return (nodeId, partitionId, entries, listener) -> {
      Broker broker = membership.topology().broker(nodeId);
      if (broker == null) NONE.send(nodeId, partitionId, entries, listener);
      else brokers.send(broker, partitionId, entries, TIMEOUT_MS, listener);
    };
  }
}
