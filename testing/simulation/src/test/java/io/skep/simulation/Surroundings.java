package io.skep.simulation;

import io.skep.domain.protocol.PartitionRequest;
import io.skep.port.out.BrokerClient.JobsAvailable;
import io.skep.port.out.Reply;
import java.util.SplittableRandom;

/// What a process needs of its cluster to send requests to brokers.
interface Surroundings {
  Timeline timeline();

  Network network();

  SplittableRandom random();

  Tally tally();

  /// The broker, `null` if it is down.
  Server broker(int nodeId);

  /// The listener that gets the reply to a request, where a bug may be planted.
  default Reply.Listener listenerOf(Machine asker, PartitionRequest request, Reply.Listener told) {
    return told;
  }

  /// A broker, as its connections see it.
  interface Server {
    int nodeId();

    Machine machine();

    void submit(
        int partitionId, PartitionRequest command, JobsAvailable session, Reply.Listener listener);

    void sessionClosed(JobsAvailable session);
  }
}
