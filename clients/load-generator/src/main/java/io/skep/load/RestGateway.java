package io.skep.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.protobuf.Empty;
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
import io.netty.handler.codec.http.HttpMethod;
import io.netty.util.concurrent.Future;
import io.skep.load.HttpConnections.Request;
import io.skep.load.HttpConnections.Response;
import io.skep.load.Options.Target;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/// A gateway that is called by its REST API.
final class RestGateway extends Gateway {
  private static final long TIMEOUT_MS = SECONDS.toMillis(REQUEST_TIMEOUT_S);
  private static final String JSON = "application/json";
  private static final String BOUNDARY = "skep-bench-boundary";

  private final Target target;
  private final HttpConnections commands;

  /// Apart from the others: a poll keeps its connection until there are jobs, which a command that
  /// waits for that connection would have made.
  private final HttpConnections polls;

  private volatile boolean isClosed;

  private interface Reader<T> {
    T read(byte[] body) throws IOException;
  }

  RestGateway(Target target, EventLoop loop) {
    super(loop);
    this.target = target;
    commands = new HttpConnections(target, loop, target.connections());
    polls = new HttpConnections(target, loop, Integer.MAX_VALUE);
  }

  @Override
  int connections() {
    return 1;
  }

  @Override
  TopologyResponse topology() {
    var request = new Request(HttpMethod.GET, "/v2/topology", JSON, new byte[0]);
    try {
      return read(
          commands.send(request, SECONDS.toMillis(CONNECT_TIMEOUT_S)).awaitUninterruptibly(),
          RestBodies::topology);
    } catch (StatusRuntimeException e) {
      throw new GatewayException(
          "Expected the REST API of a gateway at %s, but %s"
              .formatted(target.address(), reason(e)));
    }
  }

  @Override
  void deploy(String name, byte[] model) {
    var form = new ByteArrayOutputStream();
    form.writeBytes(
        ("--"
                + BOUNDARY
                + "\r\nContent-Disposition: form-data; name=\"resources\"; filename=\""
                + name
                + "\"\r\n"
                + "Content-Type: application/octet-stream\r\n\r\n")
            .getBytes(UTF_8));
    form.writeBytes(model);
    form.writeBytes(("\r\n--" + BOUNDARY + "--\r\n").getBytes(UTF_8));
    var request =
        new Request(
            HttpMethod.POST,
            "/v2/deployments",
            "multipart/form-data; boundary=" + BOUNDARY,
            form.toByteArray());
    try {
      read(
          commands.send(request, TIMEOUT_MS).awaitUninterruptibly(),
          _ -> Empty.getDefaultInstance());
    } catch (StatusRuntimeException e) {
      throw new GatewayException(
          "Expected %s to accept %s, but %s".formatted(target.address(), name, reason(e)));
    }
  }

  @Override
  void create(
      CreateProcessInstanceRequest request, StreamObserver<CreateProcessInstanceResponse> answer) {
    post("/v2/process-instances", RestBodies.of(request), RestBodies::created, answer);
  }

  @Override
  void createWithResult(
      CreateProcessInstanceWithResultRequest request,
      StreamObserver<CreateProcessInstanceWithResultResponse> answer) {
    post(
        "/v2/process-instances",
        RestBodies.of(request),
        _ -> CreateProcessInstanceWithResultResponse.getDefaultInstance(),
        answer);
  }

  @Override
  void complete(CompleteJobRequest request, StreamObserver<CompleteJobResponse> answer) {
    post(
        "/v2/jobs/" + request.getJobKey() + "/completion",
        RestBodies.of(request),
        _ -> CompleteJobResponse.getDefaultInstance(),
        answer);
  }

  @Override
  void publish(PublishMessageRequest request, StreamObserver<PublishMessageResponse> answer) {
    post(
        "/v2/messages/publication",
        RestBodies.of(request),
        _ -> PublishMessageResponse.getDefaultInstance(),
        answer);
  }

  /// gRPC has no such call.
  ///
  /// @param variables a JSON object
  void completeUserTask(long key, String variables, StreamObserver<Empty> answer) {
    post(
        "/v2/user-tasks/" + key + "/completion",
        RestBodies.withVariables(variables),
        _ -> Empty.getDefaultInstance(),
        answer);
  }

  /// Sends a search, and discards what it finds. gRPC has no such call.
  void search(String path, String json, StreamObserver<Empty> answer) {
    post(path, json.getBytes(UTF_8), _ -> Empty.getDefaultInstance(), answer);
  }

  @Override
  void activate(
      int connection, ActivateJobsRequest request, StreamObserver<ActivateJobsResponse> answer) {
    if (isClosed) return;
    var poll = new Request(HttpMethod.POST, "/v2/jobs/activation", JSON, RestBodies.of(request));
    tell(polls.send(poll, request.getRequestTimeout() + TIMEOUT_MS), RestBodies::jobs, answer);
  }

  @Override
  void stream(
      int connection, StreamActivatedJobsRequest request, StreamObserver<ActivatedJob> jobs) {
    throw new UnsupportedOperationException("Expected to poll, as REST has no streams of jobs");
  }

  private <T> void post(String path, byte[] body, Reader<T> reader, StreamObserver<T> answer) {
    if (isClosed) return;
    tell(commands.send(new Request(HttpMethod.POST, path, JSON, body), TIMEOUT_MS), reader, answer);
  }

  private <T> void tell(Future<Response> response, Reader<T> reader, StreamObserver<T> answer) {
    response.addListener(
        _ -> {
          if (isClosed) return;
          T message;
          try {
            message = read(response, reader);
          } catch (StatusRuntimeException e) {
            answer.onError(e);
            return;
          }
          answer.onNext(message);
          answer.onCompleted();
        });
  }

  private static <T> T read(Future<Response> done, Reader<T> reader) {
    if (!done.isSuccess()) throw Status.fromThrowable(done.cause()).asRuntimeException();
    Response response = done.getNow();
    if (response.status() / 100 != 2) {
      throw RestBodies.problem(response.status(), response.body()).asRuntimeException();
    }
    try {
      return reader.read(response.body());
    } catch (IOException e) {
      throw Status.INTERNAL
          .withDescription("not the JSON of this call")
          .withCause(e)
          .asRuntimeException();
    }
  }

  @Override
  public void close() {
    isClosed = true;
    commands.close();
    polls.close();
  }
}
