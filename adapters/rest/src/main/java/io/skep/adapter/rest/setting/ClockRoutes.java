package io.skep.adapter.rest.setting;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.http.Client;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.admin.ClusterClock;
import io.skep.port.in.admin.ClusterClock.NotAllowedException;
import io.skep.port.in.admin.ClusterClock.UnreachableException;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/// Routes that move the engine's clock, for tests.
public final class ClockRoutes implements RouteTable.Source {
  private static final Duration MAX_ADVANCE = Duration.ofDays(36_525);

  private final ClusterClock clock;

  @Inject
  ClockRoutes(ClusterClock clock) {
    this.clock = clock;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.READ_CLUSTER)
        .get("/v2/clock", (_, client) -> read(client))
        .requiring(Operation.UPDATE_CLUSTER)
        .post("/v2/clock/advance", this::advance)
        .put("/v2/clock", this::pin)
        .post("/v2/clock/reset", this::reset);
  }

  /// Without clock control no partition is asked, because every console calls this.
  private void read(Client client) {
    CompletionStage<Response> response =
        clock.isControlled()
            ? clock
                .nowMs()
                .thenApply(nowMs -> Response.json(state(true).number("timestamp", nowMs).close()))
            : CompletableFuture.completedStage(
                Response.json(state(false).nothing("timestamp").close()));
    client.answerLater(response, ClockRoutes::problem);
  }

  private static JsonWriter state(boolean isControlled) {
    return new JsonWriter().open().bool("isControlled", isControlled);
  }

  private void advance(Request request, Client client) {
    JsonBody body = request.body();
    if (!body.has("duration")) throw body.missing("duration");
    long spanMs = body.number("duration", 0);
    body.refuseRest();
    if (spanMs < 1 || spanMs > MAX_ADVANCE.toMillis())
      throw new Problem(
          400,
          "INVALID_ARGUMENT",
          "Expected a duration from 1 ms to 100 years, but got %d ms".formatted(spanMs));
    answer(clock.add(spanMs), client);
  }

  private void pin(Request request, Client client) {
    JsonBody body = request.body();
    if (!body.has("timestamp")) throw body.missing("timestamp");
    long epochMs = body.number("timestamp", 0);
    body.refuseRest();
    answer(clock.pin(epochMs), client);
  }

  private void reset(Request request, Client client) {
    request.body().refuseRest();
    answer(clock.reset(), client);
  }

  private static void answer(CompletionStage<Long> nowMs, Client client) {
    client.answerLater(nowMs.thenApply(_ -> Response.done()), ClockRoutes::problem);
  }

  private static RuntimeException problem(Throwable failure) {
    Throwable cause = failure instanceof CompletionException wrapped ? wrapped.getCause() : failure;
    return switch (requireNonNull(cause)) {
      case NotAllowedException e -> new Problem(403, "FORBIDDEN", e.getMessage());
      // Some partitions may have done it, but to do it again does no harm.
      case UnreachableException e -> new Problem(503, "UNAVAILABLE", e.getMessage());
      default -> new IllegalStateException("Expected to set the clock, but it failed", cause);
    };
  }
}
