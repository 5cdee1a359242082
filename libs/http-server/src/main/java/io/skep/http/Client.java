package io.skep.http;

import java.io.ByteArrayOutputStream;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The channel on which a request's response is sent. It is answered once, from any thread; what
/// comes later is dropped.
public interface Client {

  void answer(Response response);

  /// Answers with a long body. Waits while the client reads, so not on an event loop. If a piece
  /// cannot be had the client gets less than was announced, and the exception comes through.
  ///
  /// @param first has the beginning of the body
  /// @param length of the whole body, in bytes
  /// @param rest gives the further pieces, and then `null`
  default void answer(Response first, long length, Supplier<byte @Nullable []> rest) {
    var body = new ByteArrayOutputStream();
    for (byte[] piece = first.body(); piece != null; piece = rest.get()) body.writeBytes(piece);
    answer(new Response(first.status(), first.contentType(), body.toByteArray(), first.headers()));
  }

  /// Answers with a [Problem]; any other exception is logged and answered with 500.
  void fail(RuntimeException failure);

  /// Answers when a stage completes.
  ///
  /// @param problemOf converts the failure of the stage to the argument of [#fail]
  default void answerLater(
      CompletionStage<Response> response, Function<Throwable, RuntimeException> problemOf) {
    var _ =
        response.whenComplete(
            (value, failure) -> {
              if (failure == null) answer(value);
              else fail(problemOf.apply(failure));
            });
  }

  /// Answers piece by piece, for as long as the client listens.
  ///
  /// @param contentType such as `text/event-stream`
  ResponseStream stream(String contentType);

  /// Runs an action if the client closes its connection before it has the whole answer; at once if
  /// it has done so already. One for each request.
  void onGone(Runnable action);

  /// Runs an action if this process is about to stop, which then waits a few seconds for the
  /// answer; at once if it is already. For what would take longer. One for each request.
  void onStop(Runnable action);
}
