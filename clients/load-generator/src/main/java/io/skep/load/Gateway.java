package io.skep.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.MessageLite;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ActivateJobsRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ActivateJobsResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ActivatedJob;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CompleteJobRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CompleteJobResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CreateProcessInstanceRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CreateProcessInstanceResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CreateProcessInstanceWithResultRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CreateProcessInstanceWithResultResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.PublishMessageRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.PublishMessageResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.StreamActivatedJobsRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.TopologyResponse;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.netty.channel.EventLoop;
import io.skep.load.Options.Target;
import java.util.Base64;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/// The gateway under load, over one or more connections which share an event loop. Everything that
/// the load generator does after its start happens on that thread. Requests, answers and failures
/// have the forms of gRPC, whichever protocol carries them.
abstract sealed class Gateway implements AutoCloseable permits GrpcGateway, RestGateway {
  /// As long as the clients of the protocol wait by default, and a little more.
  static final int REQUEST_TIMEOUT_S = 30;

  static final int CONNECT_TIMEOUT_S = 10;
  static final int MAX_MESSAGE_BYTES = 64 * 1024 * 1024;

  private final EventLoop loop;

  /// There is none, or it does not do as it is told. The message says what was expected.
  static final class GatewayException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    GatewayException(String message) {
      super(message);
    }
  }

  Gateway(EventLoop loop) {
    this.loop = loop;
  }

  static Gateway at(Target target, EventLoop loop) {
    return switch (target.protocol()) {
      case GRPC -> new GrpcGateway(target, loop);
      case REST -> new RestGateway(target, loop);
    };
  }

  EventLoop loop() {
    return loop;
  }

  /// How many of them a worker has to ask for jobs on.
  abstract int connections();

  /// Makes sure that there is one.
  ///
  /// @throws GatewayException if there is not
  abstract TopologyResponse topology();

  /// @throws GatewayException if it is refused
  abstract void deploy(String name, byte[] model);

  abstract void create(
      CreateProcessInstanceRequest request, StreamObserver<CreateProcessInstanceResponse> answer);

  abstract void createWithResult(
      CreateProcessInstanceWithResultRequest request,
      StreamObserver<CreateProcessInstanceWithResultResponse> answer);

  abstract void complete(CompleteJobRequest request, StreamObserver<CompleteJobResponse> answer);

  abstract void publish(
      PublishMessageRequest request, StreamObserver<PublishMessageResponse> answer);

  /// @param connection from 0
  abstract void activate(
      int connection, ActivateJobsRequest request, StreamObserver<ActivateJobsResponse> answer);

  /// @param connection from 0
  abstract void stream(
      int connection, StreamActivatedJobsRequest request, StreamObserver<ActivatedJob> jobs);

  @Override
  public abstract void close();

  static String authorization(Target target) {
    return "Basic " + Base64.getEncoder().encodeToString(target.user().getBytes(UTF_8));
  }

  static GatewayException noCertificates(Target target, Exception failure) {
    return new GatewayException(
        "Expected certificates in PEM format in %s, but: %s"
            .formatted(target.certificates(), rootMessage(failure)));
  }

  static String reason(StatusRuntimeException failure) {
    Status status = failure.getStatus();
    String text = "it answers " + status.getCode();
    if (status.getDescription() != null) text += ": " + status.getDescription();
    if (failure.getCause() != null) text += " (" + rootMessage(failure) + ")";
    return text;
  }

  private static String rootMessage(Throwable failure) {
    Throwable cause = failure;
    while (cause.getCause() != null) cause = cause.getCause();
    return cause.getMessage() == null ? cause.toString() : cause.getMessage();
  }

  /// Takes an answer to the event loop: gRPC tells some failures on other threads.
  <T extends MessageLite> StreamObserver<T> onLoop(StreamObserver<T> observer) {
    return new StreamObserver<>() {
      @Override
      public void onNext(T message) {
        run(() -> observer.onNext(message));
      }

      @Override
      public void onError(Throwable failure) {
        run(() -> observer.onError(failure));
      }

      @Override
      public void onCompleted() {
        run(observer::onCompleted);
      }
    };
  }

  private void run(Runnable task) {
    if (loop.inEventLoop()) task.run();
    else if (!loop.isShuttingDown()) loop.execute(task);
  }

  /// A random idempotency key.
  static String newKey() {
    var random = ThreadLocalRandom.current();
    return new UUID(random.nextLong(), random.nextLong()).toString();
  }
}
