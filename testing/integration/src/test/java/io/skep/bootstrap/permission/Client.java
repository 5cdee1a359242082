package io.skep.bootstrap.permission;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.camunda.zeebe.gateway.protocol.GatewayGrpc;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.grpc.stub.ClientCalls;
import io.skep.harness.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/// Makes the calls of [Row]s over both APIs.
public final class Client implements AutoCloseable {
  public static final Duration PATIENCE = Duration.ofSeconds(60);

  private static final String GRPC = "gRPC ";
  private static final String BOUNDARY = "--part";
  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final String address;
  private final ManagedChannel channel;
  private final Runnable newStreamedJob;
  private ServiceDescriptor service;

  /// The status is that of HTTP, also for gRPC.
  public record Answer(int status, String text) {}

  public Client(int restPort, int grpcPort, Runnable newStreamedJob) {
    this.newStreamedJob = newStreamedJob;
    address = "http://127.0.0.1:" + restPort;
    channel = NettyChannelBuilder.forAddress("127.0.0.1", grpcPort).usePlaintext().build();
  }

  /// Asks the server, because the generated code lacks the newest calls and fields.
  private synchronized ServiceDescriptor service() {
    if (service != null) return service;
    var request =
        ServerReflectionRequest.newBuilder().setFileContainingSymbol(GatewayGrpc.SERVICE_NAME);
    ServerReflectionResponse response =
        ClientCalls.blockingUnaryCall(
            channel,
            ServerReflectionGrpc.getServerReflectionInfoMethod(),
            CallOptions.DEFAULT.withDeadlineAfter(PATIENCE),
            request.build());
    try {
      var file =
          FileDescriptorProto.parseFrom(
              response.getFileDescriptorResponse().getFileDescriptorProto(0));
      service = FileDescriptor.buildFrom(file, new FileDescriptor[0]).getServices().getFirst();
    } catch (IOException | DescriptorValidationException e) {
      throw new IllegalStateException(e);
    }
    return service;
  }

  /// A body with one file.
  static String upload(String part, String fileName, String content) {
    return "%s\r\nContent-Disposition: form-data; name=\"%s\"; filename=\"%s\"\r\n\r\n%s\r\n%s--\r\n"
        .formatted(BOUNDARY, part, fileName, content, BOUNDARY);
  }

  /// The same form with the part that stages a deployment.
  static String staged(String upload) {
    return BOUNDARY
        + "\r\nContent-Disposition: form-data; name=\"staged\"\r\n\r\ntrue\r\n"
        + upload;
  }

  /// Of a stream it takes the first message, of events only the status.
  ///
  /// @param token `null` for none
  /// @param patience after which a stream without a message counts as empty
  public Answer send(String token, String call, String body, Duration patience) {
    try {
      if (call.startsWith(GRPC)) return grpc(token, call.substring(GRPC.length()), body, patience);
      return rest(token, call.split(" ", -1), body);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private Answer rest(String token, String[] call, String body)
      throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(URI.create(address + call[1]))
            .timeout(PATIENCE)
            .method(call[0], HttpRequest.BodyPublishers.ofString(body))
            .header(
                "content-type",
                body.startsWith(BOUNDARY)
                    ? "multipart/form-data; boundary=part"
                    : "application/json");
    if (token != null) request.header("authorization", token);
    var response = http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
    try (InputStream content = response.body()) {
      boolean isEndless =
          response.headers().firstValue("content-type").orElse("").contains("event-stream");
      return new Answer(
          response.statusCode(), isEndless ? "" : new String(content.readAllBytes(), UTF_8));
    }
  }

  /// Reads a stream of server-sent events until it contains `wanted`, and returns all of it.
  ///
  /// @param cause is repeated until then, because the stream reports only what happens while it is
  ///   open
  public String readEvents(String token, String path, Runnable cause, String wanted) {
    var text = new AtomicReference<>("");
    var response =
        http.sendAsync(
            HttpRequest.newBuilder(URI.create(address + path))
                .header("authorization", token)
                .build(),
            HttpResponse.BodyHandlers.ofByteArrayConsumer(
                part ->
                    part.ifPresent(
                        bytes -> text.updateAndGet(all -> all + new String(bytes, UTF_8)))));
    try {
      Await.within(PATIENCE)
          .every(100)
          .until(
              "an event with " + wanted,
              () -> {
                cause.run();
                return text.get().contains(wanted);
              });
      return text.get();
    } finally {
      response.cancel(true);
    }
  }

  private Answer grpc(String token, String name, String body, Duration patience)
      throws IOException {
    var declared = requireNonNull(service().findMethodByName(name), name);
    MethodDescriptor<Message, Message> method =
        MethodDescriptor.newBuilder(
                marshallerOf(declared.getInputType()), marshallerOf(declared.getOutputType()))
            .setType(declared.isServerStreaming() ? MethodType.SERVER_STREAMING : MethodType.UNARY)
            .setFullMethodName(
                MethodDescriptor.generateFullMethodName(GatewayGrpc.SERVICE_NAME, name))
            .build();
    Message.Builder request = DynamicMessage.newBuilder(declared.getInputType());
    TextFormat.merge(body, request);
    var headers = new Metadata();
    if (token != null) headers.put(AUTHORIZATION, token);
    var answer = new CompletableFuture<Answer>();
    ClientCall<Message, Message> call =
        channel.newCall(method, CallOptions.DEFAULT.withDeadlineAfter(PATIENCE));
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(Message message) {
            answer.complete(new Answer(200, message.toString()));
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            answer.complete(new Answer(statusOf(status), status.toString()));
          }
        },
        headers);
    call.request(1);
    call.sendMessage(request.build());
    call.halfClose();
    if (name.equals("StreamActivatedJobs"))
      feed(answer.completeOnTimeout(new Answer(200, ""), patience.toMillis(), MILLISECONDS));
    try {
      return answer.join();
    } finally {
      call.cancel("enough", null);
    }
  }

  private static MethodDescriptor.Marshaller<Message> marshallerOf(Descriptor type) {
    return ProtoUtils.marshaller(DynamicMessage.getDefaultInstance(type));
  }

  /// A stream is given only the jobs that are made while it is open.
  private void feed(CompletableFuture<Answer> answer) {
    // Not polling: it generates load until it is stopped.
    while (!answer.isDone()) {
      newStreamedJob.run();
      LockSupport.parkNanos(20_000_000);
    }
  }

  private static int statusOf(Status status) {
    return switch (status.getCode()) {
      case OK -> 200;
      case UNAUTHENTICATED -> 401;
      case PERMISSION_DENIED -> 403;
      case NOT_FOUND -> 404;
      default -> 500;
    };
  }

  @Override
  public void close() {
    channel.shutdownNow();
    http.shutdownNow();
  }
}
