package io.skep.load;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.protobuf.ByteString;
import io.camunda.zeebe.gateway.protocol.GatewayGrpc;
import io.camunda.zeebe.gateway.protocol.GatewayGrpc.GatewayStub;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ActivateJobsRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ActivateJobsResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ActivatedJob;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CompleteJobRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CompleteJobResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CreateProcessInstanceRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CreateProcessInstanceResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CreateProcessInstanceWithResultRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CreateProcessInstanceWithResultResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.DeployResourceRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.PublishMessageRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.PublishMessageResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.Resource;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.StreamActivatedJobsRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.TopologyRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.TopologyResponse;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.skep.load.Options.Target;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLException;

/// A gateway that is called by gRPC.
final class GrpcGateway extends Gateway {
  private static final Metadata.Key<String> IDEMPOTENCY_KEY =
      Metadata.Key.of("idempotency-key", Metadata.ASCII_STRING_MARSHALLER);

  private final Target target;
  private final List<ManagedChannel> channels = new ArrayList<>();
  private final List<GatewayStub> stubs = new ArrayList<>();
  private int turn;

  GrpcGateway(Target target, EventLoop loop) {
    super(loop);
    this.target = target;
    for (int i = 0; i < target.connections(); i++) {
      ManagedChannel channel = channel();
      channels.add(channel);
      stubs.add(GatewayGrpc.newStub(channel));
    }
  }

  private ManagedChannel channel() {
    var builder =
        NettyChannelBuilder.forAddress(target.host(), target.port())
            .eventLoopGroup(loop())
            .channelType(NioSocketChannel.class)
            .maxInboundMessageSize(MAX_MESSAGE_BYTES)
            .directExecutor();
    if (target.user() != null) {
      var headers = new Metadata();
      headers.put(
          Metadata.Key.of("Authorization", Metadata.ASCII_STRING_MARSHALLER),
          authorization(target));
      builder.intercept(MetadataUtils.newAttachHeadersInterceptor(headers));
    }
    if (!target.tls()) return builder.usePlaintext().build();
    try {
      var context = GrpcSslContexts.forClient();
      if (target.certificates() != null) context.trustManager(target.certificates().toFile());
      return builder.sslContext(context.build()).build();
    } catch (SSLException | IllegalArgumentException e) {
      throw noCertificates(target, e);
    }
  }

  @Override
  int connections() {
    return stubs.size();
  }

  @Override
  TopologyResponse topology() {
    try {
      TopologyResponse topology = null;
      for (ManagedChannel channel : channels) {
        topology =
            GatewayGrpc.newBlockingStub(channel)
                .withDeadlineAfter(CONNECT_TIMEOUT_S, SECONDS)
                .topology(TopologyRequest.getDefaultInstance());
      }
      return topology;
    } catch (StatusRuntimeException e) {
      throw new GatewayException(
          "Expected a Zeebe gateway at %s, but %s".formatted(target.address(), reason(e)));
    }
  }

  @Override
  void deploy(String name, byte[] model) {
    var resource =
        Resource.newBuilder().setName(name).setContent(ByteString.copyFrom(model)).build();
    try {
      GatewayGrpc.newBlockingStub(channels.getFirst())
          .withDeadlineAfter(REQUEST_TIMEOUT_S, SECONDS)
          .deployResource(DeployResourceRequest.newBuilder().addResources(resource).build());
    } catch (StatusRuntimeException e) {
      throw new GatewayException(
          "Expected %s to accept %s, but %s".formatted(target.address(), name, reason(e)));
    }
  }

  @Override
  void create(
      CreateProcessInstanceRequest request, StreamObserver<CreateProcessInstanceResponse> answer) {
    next().createProcessInstance(request, answer);
  }

  @Override
  void createWithResult(
      CreateProcessInstanceWithResultRequest request,
      StreamObserver<CreateProcessInstanceWithResultResponse> answer) {
    next().createProcessInstanceWithResult(request, answer);
  }

  @Override
  void complete(CompleteJobRequest request, StreamObserver<CompleteJobResponse> answer) {
    next().completeJob(request, answer);
  }

  @Override
  void activate(
      int connection, ActivateJobsRequest request, StreamObserver<ActivateJobsResponse> answer) {
    stubs
        .get(connection % stubs.size())
        .withDeadlineAfter(request.getRequestTimeout() + 10_000, MILLISECONDS)
        .activateJobs(request, answer);
  }

  @Override
  void stream(
      int connection, StreamActivatedJobsRequest request, StreamObserver<ActivatedJob> jobs) {
    stubs.get(connection % stubs.size()).streamActivatedJobs(request, jobs);
  }

  @Override
  void publish(PublishMessageRequest request, StreamObserver<PublishMessageResponse> answer) {
    next().publishMessage(request, answer);
  }

  private GatewayStub next() {
    if (++turn >= stubs.size()) turn = 0;
    GatewayStub stub = stubs.get(turn).withDeadlineAfter(REQUEST_TIMEOUT_S, SECONDS);
    if (!target.sendsKeys()) return stub;
    var headers = new Metadata();
    headers.put(IDEMPOTENCY_KEY, newKey());
    return stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
    for (ManagedChannel channel : channels) {
      try {
        channel.awaitTermination(2, SECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
