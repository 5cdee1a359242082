package io.skep.adapter.rest.camunda7;

import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.OneCommandHandler;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RestSettings;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.limit.LimitExceededException;
import io.skep.http.Client;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import java.util.List;
import java.util.function.Function;

/// Adds routes below `/engine-rest`. Their handlers run on virtual threads, so they may wait, and
/// their failures become Camunda 7's error objects.
final class Endpoints {
  /// Camunda 7 also serves each engine under its name.
  private static final List<String> BASES =
      List.of(EngineRestRoutes.ROOT, EngineRestRoutes.ROOT + "/engine/default");

  private final RouteTable table;
  private final boolean isEnabled;

  Endpoints(RouteTable table, boolean isEnabled) {
    this.table = table;
    this.isEnabled = isEnabled;
  }

  /// Adds a call that counts against the rate limit before it starts.
  ///
  /// @param call such as `GET /task/{id}`
  void add(Operation operation, String call, Function<Request, Response> work) {
    addHandler(operation, call, (request, client) -> run(request, client, work));
  }

  /// Adds a call that leaves the rate limit and the idempotency key to the `/v2` command it makes.
  void addCommand(Operation operation, String call, Function<Request, Response> work) {
    addHandler(
        operation, call, (OneCommandHandler) (request, client) -> run(request, client, work));
  }

  /// Adds a call whose handler starts on the event loop, and continues with [#run].
  void addHandler(Operation operation, String call, Handler handler) {
    int space = call.indexOf(' ');
    RouteTable.Routes routes = table.requiring(operation);
    for (String base : BASES) {
      String path = base + call.substring(space + 1);
      switch (call.substring(0, space)) {
        case "GET" -> routes.get(path, handler);
        case "POST" -> routes.post(path, handler);
        case "PUT" -> routes.put(path, handler);
        case "DELETE" -> routes.delete(path, handler);
        default -> throw new IllegalArgumentException("Expected a method of HTTP in " + call);
      }
    }
  }

  /// Answers all other calls with 501.
  void refuseOthers() {
    table
        .requiring(Operation.IDENTIFIED)
        .fallback((request, client) -> run(request, client, Endpoints::refuse));
  }

  private static Response refuse(Request request) {
    throw new EngineError(
        501,
        EngineError.REST,
        "%s %s is not supported. Use the API under /v2, which /openapi.yaml describes"
            .formatted(request.method(), request.path()));
  }

  /// Answers a request with the result of some work, which runs on a virtual thread.
  void run(Request request, Client client, Function<Request, Response> work) {
    Thread.startVirtualThread(
        () -> {
          try {
            checkEnabled();
            client.answer(work.apply(request.convertingScalars()));
          } catch (EngineError e) {
            client.answer(e.response());
          } catch (Problem e) {
            client.answer(EngineError.responseTo(e));
          } catch (LimitExceededException e) {
            client.answer(EngineError.responseTo(Problem.invalid(e.getMessage())));
          } catch (RuntimeException e) {
            client.fail(e);
          } catch (Error e) {
            client.fail(new IllegalStateException(e));
          }
        });
  }

  private void checkEnabled() {
    if (isEnabled) return;
    throw Problem.notFound(
        "Expected Camunda 7's REST API to be enabled, but it is disabled: set %s to true"
            .formatted(RestSettings.ENGINE_REST_KEY));
  }
}
