package io.skep.adapter.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.skep.domain.engine.Answer.CallResponse;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.policy.idempotency.IdempotencyKey;
import io.skep.policy.idempotency.IdempotentCall;
import io.skep.port.in.CommandGateway;
import io.skep.port.out.Reply;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The idempotency keys in the metadata of calls.
final class CallKeys {
  private static final Metadata.Key<String> METADATA =
      Metadata.Key.of(IdempotencyKey.HEADER, Metadata.ASCII_STRING_MARSHALLER);

  /// The key of the call that is being handled, if it has one.
  static final Context.Key<IdempotencyKey> KEY = Context.key("idempotency key");

  /// Nothing was done, for a reason that is not in the request. A repeat runs the call.
  private static final Set<Status.Code> NOT_RUN =
      Set.of(
          Status.Code.PERMISSION_DENIED,
          Status.Code.NOT_FOUND,
          Status.Code.ALREADY_EXISTS,
          Status.Code.FAILED_PRECONDITION,
          Status.Code.RESOURCE_EXHAUSTED,
          Status.Code.UNAVAILABLE);

  private CallKeys() {}

  /// The key of a call; `null` if it has none. Job activations and job streams, the only calls with
  /// several responses, ignore keys: the jobs of a lost response become available again.
  static @Nullable String of(MethodDescriptor<?, ?> method, Metadata headers) {
    return method.getType() == MethodDescriptor.MethodType.UNARY ? headers.get(METADATA) : null;
  }

  /// A command with the key of the call that is being handled, if that has one.
  static Command around(Command command) {
    IdempotencyKey key = KEY.get();
    return key == null ? command : key.around(command);
  }

  /// Runs a call of several steps at most once for its key, and stores its response.
  ///
  /// @param steps runs in the context of the call, but without its key
  static <R extends Message> void runOnce(
      CommandGateway commands,
      IdempotencyKey key,
      Message request,
      Parser<R> responses,
      StreamObserver<R> client,
      Consumer<StreamObserver<R>> steps) {
    // Without a handler, answering a client that has gone would throw.
    ((ServerCallStreamObserver<R>) client).setOnCancelHandler(() -> {});
    List<byte[]> content =
        List.of(request.getDescriptorForType().getName().getBytes(UTF_8), request.toByteArray());
    var call = new IdempotentCall(commands, key.request("", content, false));
    // Forked, so that the client's deadline does not end the steps halfway.
    Context context = Context.current().fork().withValue(KEY, null);
    call.begin(
        ClientPatience.leftMs(),
        context.wrap(() -> steps.accept(new Storing<>(client, call))),
        reply -> repeat(reply, responses, client));
  }

  private static <R> void repeat(Reply reply, Parser<R> responses, StreamObserver<R> client) {
    switch (reply) {
      case Reply.Refused refused -> client.onError(Statuses.of(refused));
      case Reply.Answered(Rejection rejection) -> client.onError(Statuses.of(rejection));
      case Reply.Answered(var stored) -> repeat((CallResponse) stored, responses, client);
    }
  }

  private static <R> void repeat(
      CallResponse stored, Parser<R> responses, StreamObserver<R> client) {
    Status status = Status.fromCodeValue(stored.status());
    if (!status.isOk()) {
      client.onError(status.withDescription(new String(stored.body(), UTF_8)).asRuntimeException());
      return;
    }
    try {
      client.onNext(responses.parseFrom(stored.body()));
      client.onCompleted();
    } catch (InvalidProtocolBufferException e) {
      client.onError(Statuses.of(new IllegalStateException("Expected a stored response", e)));
    }
  }

  /// Stores the one response of a call before the client gets it.
  private record Storing<R extends Message>(StreamObserver<R> client, IdempotentCall call)
      implements StreamObserver<R> {

    @Override
    public void onNext(R response) {
      call.finish(
          new CallResponse(Status.Code.OK.value(), "", response.toByteArray()),
          () -> {
            client.onNext(response);
            client.onCompleted();
          });
    }

    @Override
    public void onError(Throwable failure) {
      Status status = Status.fromThrowable(failure);
      byte[] description = requireNonNullElse(status.getDescription(), "").getBytes(UTF_8);
      Runnable then = () -> client.onError(failure);
      if (NOT_RUN.contains(status.getCode())) call.release(then);
      else call.finish(new CallResponse(status.getCode().value(), "", description), then);
    }

    @Override
    public void onCompleted() {
      // The call is completed once the response is stored.
    }
  }
}
