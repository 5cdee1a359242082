package io.skep.port.out;

import io.skep.domain.cluster.Broker;
import io.skep.domain.engine.admin.envelope.NumberedCommand;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.PartitionResponse;
import io.skep.port.out.Reply.Reason;
import java.util.ArrayList;
import java.util.List;

/// Keeps what was sent until the test answers it.
public final class FakeBrokers implements BrokerClient {
  /// Everything that was ever sent.
  public final List<Sent> sent = new ArrayList<>();

  /// Whether what is sent leaves this process.
  public boolean connected = true;

  /// What happens meanwhile.
  public Runnable onSend = () -> {};

  private JobsAvailable news;

  @Override
  public Dispatch send(
      Broker broker,
      int partitionId,
      PartitionRequest command,
      long timeoutMs,
      Reply.Listener listener) {
    sent.add(new Sent(broker.nodeId(), partitionId, command, timeoutMs, listener));
    onSend.run();
    boolean left = connected;
    return () -> !left;
  }

  @Override
  public void onJobsAvailable(JobsAvailable listener) {
    news = listener;
  }

  public JobsAvailable news() {
    return news;
  }

  public Sent last() {
    return sent.getLast();
  }

  /// Which partitions were asked, in order.
  public List<Integer> partitions() {
    return sent.stream().map(Sent::partitionId).toList();
  }

  public record Sent(
      int nodeId,
      int partitionId,
      PartitionRequest request,
      long timeoutMs,
      Reply.Listener listener) {

    /// The request without the number that the gateway may have given it.
    public PartitionRequest command() {
      return request instanceof NumberedCommand numbered ? numbered.command() : request;
    }

    public void answer(PartitionResponse answer) {
      listener.onReply(new Reply.Answered(answer));
    }

    public void refuse(Reason reason) {
      refuse(reason, -1);
    }

    public void refuse(Reason reason, int leader) {
      listener.onReply(new Reply.Refused(reason, "refused by " + nodeId, leader));
    }
  }
}
