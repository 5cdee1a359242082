package io.skep.adapter.rest.http;

import io.skep.http.Client;
import io.skep.http.Response;
import java.util.function.Function;

/// Handles the requests of one route. Runs on an event loop, which serves many connections: it must
/// not wait, and answers later where it takes long.
@FunctionalInterface
public interface Handler {

  /// Does it, or arranges for it.
  ///
  /// @throws Problem if it is refused; any other exception counts as a fault of ours
  void handle(Request request, Client client);

  /// For what can be answered at once.
  static Handler now(Function<Request, Response> answer) {
    return (request, client) -> client.answer(answer.apply(request));
  }
}
