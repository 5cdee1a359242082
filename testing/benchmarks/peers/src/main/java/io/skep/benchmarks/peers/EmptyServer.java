package io.skep.benchmarks.peers;

import io.camunda.zeebe.gateway.protocol.GatewayGrpc.GatewayImplBase;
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
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.DeployResourceResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.TopologyRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.TopologyResponse;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Queue;

/// Answers the load generator without doing anything: no engine, no log, no disk. What it carries
/// is the most that gRPC and the client leave on this machine.
final class EmptyServer extends GatewayImplBase {
  private final Queue<Long> jobs = new ArrayDeque<>();
  private final Queue<Poll> polls = new ArrayDeque<>();
  private long lastKey;

  private record Poll(int maxJobs, ServerCallStreamObserver<ActivateJobsResponse> client) {}

  /// Prints the port, and serves until it is killed.
  public static void main(String[] arguments) throws IOException, InterruptedException {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    var server =
        NettyServerBuilder.forAddress(address)
            .directExecutor()
            .addService(new EmptyServer())
            .build()
            .start();
    System.out.println(server.getPort());
    server.awaitTermination();
  }

  @Override
  public void topology(TopologyRequest request, StreamObserver<TopologyResponse> client) {
    answer(client, TopologyResponse.newBuilder().setGatewayVersion("none").build());
  }

  @Override
  public void deployResource(
      DeployResourceRequest request, StreamObserver<DeployResourceResponse> client) {
    answer(client, DeployResourceResponse.getDefaultInstance());
  }

  @Override
  public void createProcessInstance(
      CreateProcessInstanceRequest request, StreamObserver<CreateProcessInstanceResponse> client) {
    long key;
    synchronized (this) {
      key = ++lastKey;
    }
    answer(client, CreateProcessInstanceResponse.newBuilder().setProcessInstanceKey(key).build());
    if (request.getBpmnProcessId().endsWith("-task")) offer(key);
  }

  @Override
  public void createProcessInstanceWithResult(
      CreateProcessInstanceWithResultRequest request,
      StreamObserver<CreateProcessInstanceWithResultResponse> client) {
    var variables = request.getRequest().getVariables();
    answer(
        client,
        CreateProcessInstanceWithResultResponse.newBuilder().setVariables(variables).build());
  }

  @Override
  public void completeJob(CompleteJobRequest request, StreamObserver<CompleteJobResponse> client) {
    answer(client, CompleteJobResponse.getDefaultInstance());
  }

  @Override
  public void activateJobs(
      ActivateJobsRequest request, StreamObserver<ActivateJobsResponse> client) {
    var call = (ServerCallStreamObserver<ActivateJobsResponse>) client;
    call.setOnCancelHandler(() -> {});
    synchronized (this) {
      polls.add(new Poll(request.getMaxJobsToActivate(), call));
      handOut();
    }
  }

  private synchronized void offer(long key) {
    jobs.add(key);
    handOut();
  }

  private void handOut() {
    while (!jobs.isEmpty() && !polls.isEmpty()) {
      Poll poll = polls.remove();
      if (poll.client.isCancelled()) continue;
      var response = ActivateJobsResponse.newBuilder();
      for (int i = 0; i < poll.maxJobs && !jobs.isEmpty(); i++) {
        long key = jobs.remove();
        response.addJobs(ActivatedJob.newBuilder().setKey(key).setProcessInstanceKey(key));
      }
      answer(poll.client, response.build());
    }
  }

  private static <T> void answer(StreamObserver<T> client, T answer) {
    client.onNext(answer);
    client.onCompleted();
  }
}
