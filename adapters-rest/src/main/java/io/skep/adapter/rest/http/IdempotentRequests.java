package io.skep.adapter.rest.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.skep.adapter.rest.http.RouteTable.Route;
import io.skep.domain.engine.Answer.CallResponse;
import io.skep.domain.engine.Rejection;
import io.skep.domain.limit.LimitExceededException;
import io.skep.http.Client;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.IdempotencyKey;
import io.skep.port.in.IdempotentCall;
import io.skep.port.out.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/// Handles requests that have the header `Idempotency-Key`.
public final class IdempotentRequests {
  /// Nothing was done, for a reason that is not in the request. A repeat runs the call.
  private static final Set<Integer> NOT_RUN = Set.of(401, 403, 429, 503);

  private final CommandGateway commands;
  private final Problems problems;

  /// Turns replies into problems as the routes of commands do.
  public interface Problems {
    /// The problem for a refusal, or for an answer that is a [Rejection].
    Problem of(Reply reply);
  }

  /// Creates the handling for one gateway.
  public IdempotentRequests(CommandGateway commands, Problems problems) {
    this.commands = commands;
    this.problems = problems;
  }

  /// Refuses a key that is invalid or that the route cannot honour, before the body is read.
  ///
  /// @throws Problem if the key is refused
  static void check(Route route, String key) {
    KeySupport support = KeySupport.of(route);
    if (support == KeySupport.IGNORED) return;
    if (support == KeySupport.REFUSED)
      throw Problem.invalid(
          IdempotencyKey.notSupported(
              route.method() + " " + route.path(),
              requireNonNull(KeySupport.reasonToRefuse(route))));
    String problem = IdempotencyKey.problemOf(key);
    if (problem != null) throw Problem.invalid(problem);
  }

  /// Handles a request whose key has passed [#check].
  void handle(Route route, String text, Request request, Client client) {
    var key = IdempotencyKey.of(request.caller(), text);
    switch (KeySupport.of(route)) {
      case IGNORED, REFUSED -> route.handler().handle(request, client);
      case WITH_COMMAND -> route.handler().handle(request.withKey(key), client);
      case AROUND_CALL -> runOnce(route.handler(), key, request, client);
    }
  }

  private void runOnce(Handler handler, IdempotencyKey key, Request request, Client client) {
    var call = new IdempotentCall(commands, key.request("", contentOf(request), false));
    var storing = new StoringClient(client, call, request.path());
    Runnable run =
        () -> {
          try {
            handler.handle(request, storing);
          } catch (RuntimeException e) {
            storing.fail(e);
          }
        };
    // The reply can arrive on a partition's thread, which must not parse a large request.
    call.begin(
        Long.MAX_VALUE, () -> Thread.startVirtualThread(run), reply -> repeat(reply, client));
  }

  private static List<byte[]> contentOf(Request request) {
    var content = new ArrayList<byte[]>();
    content.add((request.method() + " " + request.path()).getBytes(UTF_8));
    content.add(request.bytes());
    new TreeMap<>(request.query())
        .forEach(
            (name, value) -> {
              content.add(name.getBytes(UTF_8));
              content.add(value.getBytes(UTF_8));
            });
    return content;
  }

  private void repeat(Reply reply, Client client) {
    if (reply instanceof Reply.Answered(CallResponse(int status, String type, byte[] body)))
      client.answer(new Response(status, type.isEmpty() ? null : type, body));
    else client.fail(problems.of(reply));
  }

  /// Stores the response before the client gets it.
  private record StoringClient(Client client, IdempotentCall call, String path)
      implements ForwardingClient {

    @Override
    public void answer(Response response) {
      store(response, () -> client.answer(response));
    }

    @Override
    public void fail(RuntimeException failure) {
      Problem problem =
          switch (failure) {
            case Problem known -> known;
            case LimitExceededException _ -> Problem.invalid(failure.getMessage());
            default ->
                new Problem(500, "INTERNAL", "Expected to handle the request, but it failed");
          };
      store(problem.response(path), () -> client.fail(failure));
    }

    private void store(Response response, Runnable then) {
      if (NOT_RUN.contains(response.status())) {
        call.release(then);
        return;
      }
      String type = requireNonNullElse(response.contentType(), "");
      call.finish(new CallResponse(response.status(), type, response.body()), then);
    }
  }
}
