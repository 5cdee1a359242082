package io.skep.adapter.grpc;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.cluster.Topology;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.JobActivation;
import io.skep.port.in.JobStreaming;
import io.skep.port.in.TenantScope;
import io.skep.port.in.TopologyQuery;
import io.skep.port.in.query.ResourceHistory;
import io.skep.port.out.GatewayMetrics;
import io.skep.port.out.Reply;
import io.skep.port.out.Reply.Reason;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;

/// The use cases as the test wants them.
final class FakeGateway
    implements CommandGateway,
        JobActivation,
        JobStreaming,
        TopologyQuery,
        ResourceHistory,
        GatewayMetrics {
  final BlockingQueue<Sent> sent = new LinkedBlockingQueue<>();
  private final BlockingQueue<Sent> unanswered = new LinkedBlockingQueue<>();
  final BlockingQueue<Activation> activations = new LinkedBlockingQueue<>();
  final BlockingQueue<Opened> streams = new LinkedBlockingQueue<>();

  /// Calls as they started and ended.
  final BlockingQueue<String> reported = new LinkedBlockingQueue<>();

  /// Gives the reply, or `null` to leave the command unanswered.
  volatile Function<Command, Reply> replies = _ -> new Reply.Answered(new Answer.Done(1));

  volatile Topology topology = Topology.unknown();

  @Override
  public void send(
      PartitionRequest command, long timeoutMs, long patienceMs, Reply.Listener listener) {
    var all = new Sent((Command) command, timeoutMs, patienceMs, listener);
    sent.add(all);
    Reply reply = replies.apply((Command) command);
    if (reply != null) listener.onReply(reply);
    else unanswered.add(all);
  }

  @Override
  public CompletionStage<Optional<Deletion>> delete(
      long resourceKey, long operationReference, TenantScope scope, Caller caller) {
    return CompletableFuture.completedFuture(
        Optional.of(new Deletion(resourceKey + 1, BatchType.DELETE_PROCESS_INSTANCE)));
  }

  @Override
  public void giveUp() {
    for (Sent each; (each = unanswered.poll()) != null; ) {
      each.listener().onReply(new Reply.Refused(Reason.INTERRUPTED, "given up", -1));
    }
  }

  @Override
  public Request activate(
      ActivateJobs command,
      long requestTimeoutMs,
      long patienceMs,
      JobActivation.Receiver receiver) {
    var activation =
        new Activation(command, requestTimeoutMs, patienceMs, receiver, new CountDownLatch(1));
    activations.add(activation);
    return activation.cancelled()::countDown;
  }

  @Override
  public Stream open(Terms terms, JobStreaming.Receiver receiver) {
    var opened = new Opened(terms, receiver, new CountDownLatch(1), new LinkedBlockingQueue<>());
    streams.add(opened);
    return new Stream() {
      @Override
      public void ready() {
        opened.ready().add(true);
      }

      @Override
      public void close() {
        opened.closed().countDown();
      }
    };
  }

  @Override
  public Topology topology() {
    return topology;
  }

  @Override
  public void started(String method) {
    reported.add(method);
  }

  @Override
  public void ended(String method, String status, long nanos) {
    reported.add(method + " " + status + (nanos > 0 ? "" : " in no time"));
  }

  @Override
  public void jobStreams(int clients, int streams) {}

  @Override
  public void rateCounted(String tenantId, boolean isActivation, boolean isAccepted) {}

  @Override
  public void waiting(String jobType, int requests) {}

  /// The command that was sent first of those that were not looked at.
  Command nextCommand() {
    try {
      var next = sent.poll(60, SECONDS);
      assertNotNull(next, "no command came");
      return next.command();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  void answerWith(Answer answer) {
    replies = _ -> new Reply.Answered(answer);
  }

  record Sent(Command command, long timeoutMs, long patienceMs, Reply.Listener listener) {}

  record Opened(
      Terms terms,
      JobStreaming.Receiver receiver,
      CountDownLatch closed,
      BlockingQueue<Boolean> ready) {}

  record Activation(
      ActivateJobs command,
      long requestTimeoutMs,
      long patienceMs,
      JobActivation.Receiver receiver,
      CountDownLatch cancelled) {}
}
