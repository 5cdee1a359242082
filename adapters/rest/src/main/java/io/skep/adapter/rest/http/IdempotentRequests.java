package io.skep.adapter.rest.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import io.skep.adapter.rest.http.RouteTable.Route;
import io.skep.domain.engine.Answer.CallResponse;
import io.skep.domain.engine.Rejection;
import io.skep.domain.limit.LimitExceededException;
import io.skep.http.Client;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.policy.idempotency.IdempotencyKey;
import io.skep.policy.idempotency.IdempotentCall;
import io.skep.port.in.CommandGateway;
import io.skep.port.out.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Handles requests that have the header `Idempotency-Key`.
public final class IdempotentRequests {
  /// Nothing was done, for a reason that is not in the request. A repeat runs the call.
  private static final Set<Integer> NOT_RUN = Set.of(401, 403, 404, 409, 429, 503);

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

  /// Refuses an invalid key, before the body is read.
  ///
  /// @throws Problem if the key is refused
  static void check(Route route, String key) {
    if (KeySupport.of(route) == KeySupport.IGNORED) return;
    String problem = IdempotencyKey.problemOf(key);
    if (problem != null) throw Problem.invalid(problem);
  }

  /// Handles a request whose key has passed [#check].
  void handle(Route route, String text, Request request, Client client) {
    var key = IdempotencyKey.of(request.caller(), text);
    switch (KeySupport.of(route)) {
      case IGNORED -> route.handler().handle(request, client);
      case AFTER_UPLOAD ->
          route
              .handler()
              .handle(
                  request
                      .withKey(key)
                      .runningOnceBy((form, work) -> runUploaded(key, request, form, work)),
                  client);
      case WITH_COMMAND -> route.handler().handle(request.withKey(key), client);
      case AROUND_CALL -> runOnce(route.handler(), key, request, client);
    }
  }

  private void runOnce(Handler handler, IdempotencyKey key, Request request, Client client) {
    var call =
        new IdempotentCall(commands, key.request("", contentOf(request, request.bytes()), false));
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

  private Response runUploaded(
      IdempotencyKey key, Request request, byte[] form, Supplier<Response> work) {
    var call = new IdempotentCall(commands, key.request("", contentOf(request, form), false));
    var earlier = new CompletableFuture<Optional<Reply>>();
    call.begin(
        Long.MAX_VALUE,
        () -> earlier.complete(Optional.empty()),
        reply -> earlier.complete(Optional.of(reply)));
    Reply repeated = earlier.join().orElse(null);
    if (repeated != null) {
      Response stored = storedIn(repeated);
      if (stored == null) throw problems.of(repeated);
      return stored;
    }
    Response response = internalError().response(request.path());
    try {
      response = work.get();
    } catch (Problem problem) {
      response = problem.response(request.path());
    } finally {
      var stored = new CompletableFuture<Boolean>();
      store(call, response, () -> stored.complete(true));
      stored.join();
    }
    return response;
  }

  private static void store(IdempotentCall call, Response response, Runnable then) {
    if (NOT_RUN.contains(response.status())) {
      call.release(then);
      return;
    }
    String type = requireNonNullElse(response.contentType(), "");
    call.finish(new CallResponse(response.status(), type, response.body()), then);
  }

  private static @Nullable Response storedIn(Reply reply) {
    return reply instanceof Reply.Answered(CallResponse(int status, String type, byte[] body))
        ? new Response(status, type.isEmpty() ? null : type, body)
        : null;
  }

  private static List<byte[]> contentOf(Request request, byte[] body) {
    var content = new ArrayList<byte[]>();
    content.add((request.method() + " " + request.path()).getBytes(UTF_8));
    content.add(body);
    new TreeMap<>(request.query())
        .forEach(
            (name, value) -> {
              content.add(name.getBytes(UTF_8));
              content.add(value.getBytes(UTF_8));
            });
    return content;
  }

  private void repeat(Reply reply, Client client) {
    Response stored = storedIn(reply);
    if (stored != null) client.answer(stored);
    else client.fail(problems.of(reply));
  }

  /// Stores the response before the client gets it.
  private record StoringClient(Client client, IdempotentCall call, String path)
      implements ForwardingClient {

    @Override
    public void answer(Response response) {
      store(call, response, () -> client.answer(response));
    }

    @Override
    public void fail(RuntimeException failure) {
      Problem problem =
          switch (failure) {
            case Problem known -> known;
            case LimitExceededException _ -> Problem.invalid(failure.getMessage());
            default -> internalError();
          };
      store(call, problem.response(path), () -> client.fail(failure));
    }
  }

  private static Problem internalError() {
    return new Problem(500, "INTERNAL", "Expected to handle the request, but it failed");
  }
}
