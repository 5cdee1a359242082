package io.skep.adapter.http;

import io.skep.http.Response;
import io.skep.port.in.admin.ClusterClock.UnreachableException;
import io.skep.port.in.admin.SafeModeExit;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// The endpoint that ends safe mode.
final class SafeModePage {
  private static final String END = "/actuator/cluster/end-safe-mode";

  private final Optional<SafeModeExit> exit;

  @Inject
  SafeModePage(Optional<SafeModeExit> exit) {
    this.exit = exit;
  }

  List<String> paths() {
    return exit.isPresent() ? List.of(END) : List.of();
  }

  /// Answers a request, or returns `null` if it is not for this page.
  @Nullable CompletionStage<Response> answer(
      String method, String path, @Nullable String query, byte[] body) {
    if (exit.isEmpty() || !path.equals(END)) return null;
    if (!method.equals("POST"))
      return CompletableFuture.completedStage(Endpoints.notAllowed(method, path, "POST", "POST"));
    if (body.length > 0 || (query != null && !query.isEmpty()))
      return CompletableFuture.completedStage(
          Responses.error(
              400,
              "Bad Request",
              path,
              "Expected no body and no query, because safe mode ends on all partitions"));
    return exit.get()
        .end()
        .thenApply(_ -> Responses.json(200, Map.of("safeMode", false)))
        .exceptionally(SafeModePage::refusal);
  }

  private static Response refusal(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof UnreachableException e
        ? Responses.error(503, "Service Unavailable", END, e.getMessage())
        : Responses.error(500, "Internal Server Error", END, String.valueOf(cause));
  }
}
