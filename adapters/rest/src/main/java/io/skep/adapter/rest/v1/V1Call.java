package io.skep.adapter.rest.v1;

import io.skep.adapter.rest.http.ForwardingClient;
import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.limit.LimitExceededException;
import io.skep.http.Client;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/// Answers failures with the error object of the `/v1` APIs in place of problem details.
///
/// @param hasType whether the object names the kind of error, as that of Operate does
record V1Call(Client client, String path, boolean hasType) implements ForwardingClient {
  static Handler ofOperate(Function<Request, CompletionStage<Response>> read) {
    return of(ReadCall.of(read), true);
  }

  static Handler ofTasklist(Function<Request, CompletionStage<Response>> read) {
    return of(ReadCall.of(read), false);
  }

  static Handler of(Handler handler, boolean hasType) {
    return (request, client) -> {
      var call = new V1Call(client, request.path(), hasType);
      try {
        handler.handle(request, call);
      } catch (Problem | LimitExceededException e) {
        call.fail(e);
      }
    };
  }

  @Override
  public void fail(RuntimeException failure) {
    switch (failure) {
      case Problem problem -> client.answer(response(problem));
      case LimitExceededException _ ->
          client.answer(response(Problem.invalid(failure.getMessage())));
      default -> client.fail(failure);
    }
  }

  /// Both APIs say 400 where the state of a thing does not allow a change.
  private Response response(Problem problem) {
    int status = problem.status() == 409 ? 400 : problem.status();
    var out =
        new JsonWriter()
            .open()
            .number("status", status)
            .text("message", problem.detail())
            .text("instance", path);
    if (hasType) out.text("type", typeOf(status));
    return new Response(status, "application/problem+json", out.close().bytes(), problem.headers());
  }

  private static String typeOf(int status) {
    return switch (status) {
      case 400 -> "Invalid request";
      case 403 -> "Forbidden";
      case 404 -> "Requested resource not found";
      default -> "API application error";
    };
  }

  @Override
  public void answer(Response response) {
    client.answer(response);
  }
}
