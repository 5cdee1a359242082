package io.skep.adapter.rest.command;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.http.Client;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.admin.ClusterClock;
import io.skep.port.in.admin.ClusterClock.NotAllowedException;
import io.skep.port.in.admin.ClusterClock.UnreachableException;
import jakarta.inject.Inject;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/// Routes that move the engine's clock, for tests.
public final class ClockRoutes implements RouteTable.Source {
  private final ClusterClock clock;

  @Inject
  ClockRoutes(ClusterClock clock) {
    this.clock = clock;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.UPDATE_CLUSTER)
        .put("/v2/clock", this::pin)
        .post("/v2/clock/reset", this::reset);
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
