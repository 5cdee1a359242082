package io.skep.e2e.faults;

import static io.skep.e2e.faults.Workload.json;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.camunda.zeebe.gateway.protocol.GatewayGrpc;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ActivateJobsRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ActivatedJob;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CompleteJobRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CreateProcessInstanceRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.PublishMessageRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.SetVariablesRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.StreamActivatedJobsRequest;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.function.Consumer;

/// Sends requests to one gateway over gRPC, without the retries of a client library.
final class GrpcClient implements AutoCloseable {
  private static final Metadata.Key<String> CONTENT_TYPE = key("content-type");
  private static final Metadata.Key<String> IDEMPOTENCY_KEY = key("idempotency-key");

  private final ManagedChannel channel;

  GrpcClient(String host, int port) {
    channel =
        NettyChannelBuilder.forAddress(new InetSocketAddress(host, port))
            .usePlaintext()
            .disableRetry()
            .build();
  }

  private static Metadata.Key<String> key(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  Reply send(Request request) {
    try {
      return switch (request) {
        case Request.Write write -> write(write);
        case Request.Create create -> create(create);
        case Request.Publish publish -> publish(publish);
        case Request.Poll poll -> poll(poll);
        case Request.Complete complete -> complete(complete);
        case Request.Read _, Request.Lookup _, Request.Push _ ->
            throw new IllegalArgumentException("Expected a call of gRPC, but got " + request);
      };
    } catch (StatusRuntimeException e) {
      return replyOf(e);
    }
  }

  private Reply replyOf(StatusRuntimeException failure) {
    String reason = String.valueOf(failure.getMessage());
    // The library has its own UNAVAILABLE for a broken connection, which promises nothing.
    if (failure.getTrailers() == null || !failure.getTrailers().containsKey(CONTENT_TYPE)) {
      channel.resetConnectBackoff();
      return new Reply.Unknown(reason);
    }
    return switch (failure.getStatus().getCode()) {
      case UNAVAILABLE, RESOURCE_EXHAUSTED -> new Reply.Refused(reason);
      case NOT_FOUND -> new Reply.NotFound();
      case DEADLINE_EXCEEDED, CANCELLED -> new Reply.Unknown(reason);
      default -> new Reply.Unexpected(reason);
    };
  }

  private GatewayGrpc.GatewayBlockingStub stub() {
    return GatewayGrpc.newBlockingStub(channel)
        .withDeadlineAfter(Workload.REQUEST_TIMEOUT.toMillis(), MILLISECONDS);
  }

  private Reply write(Request.Write write) {
    var request =
        SetVariablesRequest.newBuilder()
            .setElementInstanceKey(write.instanceKey())
            .setVariables(json(Workload.variablesOf(write)));
    var _ = stub().setVariables(request.build());
    return Reply.DONE;
  }

  private Reply create(Request.Create create) {
    var headers = new Metadata();
    if (create.isIdempotent()) headers.put(IDEMPOTENCY_KEY, create.order());
    var request =
        CreateProcessInstanceRequest.newBuilder()
            .setBpmnProcessId(Workload.ORDER)
            .setVersion(-1)
            .setVariables(json(Workload.variablesOf(create)));
    return new Reply.Created(
        stub()
            .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
            .createProcessInstance(request.build())
            .getProcessInstanceKey());
  }

  private Reply publish(Request.Publish publish) {
    var request =
        PublishMessageRequest.newBuilder()
            .setName(Workload.MESSAGE)
            .setCorrelationKey(publish.order())
            .setTimeToLive(Workload.TIME_TO_LIVE.toMillis())
            .setVariables(json(Workload.variablesOf(publish)));
    var _ = stub().publishMessage(request.build());
    return Reply.DONE;
  }

  private Reply poll(Request.Poll poll) {
    var request =
        ActivateJobsRequest.newBuilder()
            .setType(poll.jobType())
            .setWorker("poll")
            .setTimeout(JobModel.TIMEOUT.toMillis())
            .setMaxJobsToActivate(Workload.JOBS_PER_POLL)
            .setRequestTimeout(Workload.POLL_TIMEOUT.toMillis());
    var jobs = new ArrayList<Reply.Job>();
    try {
      stub()
          .activateJobs(request.build())
          .forEachRemaining(batch -> batch.getJobsList().forEach(job -> jobs.add(jobOf(job))));
    } catch (StatusRuntimeException e) {
      // A worker has the jobs that arrived before the failure.
      if (jobs.isEmpty()) throw e;
    }
    return new Reply.Jobs(jobs);
  }

  private Reply complete(Request.Complete complete) {
    var request =
        CompleteJobRequest.newBuilder()
            .setJobKey(complete.jobKey())
            .setVariables(json(Workload.variablesOf(complete)));
    var _ = stub().completeJob(request.build());
    return Reply.DONE;
  }

  /// Passes on the jobs of a stream, and returns when the stream ends.
  void stream(String jobType, Consumer<Reply.Job> worker) {
    var request =
        StreamActivatedJobsRequest.newBuilder()
            .setType(jobType)
            .setWorker("stream")
            .setTimeout(JobModel.TIMEOUT.toMillis());
    try {
      GatewayGrpc.newBlockingStub(channel)
          .streamActivatedJobs(request.build())
          .forEachRemaining(job -> worker.accept(jobOf(job)));
    } catch (StatusRuntimeException _) {
      // The caller opens another one.
    }
  }

  private static Reply.Job jobOf(ActivatedJob job) {
    String order = Workload.parse(job.getVariables()).get(Workload.ORDER).asText();
    return new Reply.Job(order, job.getKey(), job.getDeadline());
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
