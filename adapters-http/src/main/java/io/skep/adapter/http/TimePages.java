package io.skep.adapter.http;

import io.skep.http.Response;
import io.skep.port.in.admin.ClusterClock.UnreachableException;
import io.skep.port.in.admin.PartitionTimes;
import io.skep.port.in.admin.PartitionTimes.Reset;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The endpoint that sets the time of partitions back.
final class TimePages {
  private static final String RESET = "/actuator/cluster/reset-time";
  private static final Pattern QUERY = Pattern.compile("partitionId=([0-9]{1,9})");

  private final Optional<PartitionTimes> times;

  @Inject
  TimePages(Optional<PartitionTimes> times) {
    this.times = times;
  }

  List<String> paths() {
    return times.isPresent() ? List.of(RESET) : List.of();
  }

  /// Answers a request, or returns `null` if there is no such page.
  @Nullable CompletionStage<Response> answer(
      String method, String path, @Nullable String query, byte[] body) {
    if (times.isEmpty() || !path.equals(RESET)) return null;
    if (!method.equals("POST"))
      return CompletableFuture.completedStage(Endpoints.notAllowed(method, path, "POST", "POST"));
    boolean isForAll = query == null || query.isEmpty();
    Matcher one = QUERY.matcher(query == null ? "" : query);
    // A partition that is named in another way must not reset all of them.
    if (body.length > 0 || !(isForAll || one.matches()))
      return CompletableFuture.completedStage(
          Responses.error(
              400,
              "Bad Request",
              path,
              "Expected no body, and either no query or one such as ?partitionId=2"));
    return times
        .get()
        .reset(isForAll ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(one.group(1))))
        .thenApply(
            resets ->
                Responses.json(
                    200, Map.of("partitions", resets.stream().map(TimePages::json).toList())))
        .exceptionally(TimePages::refusal);
  }

  private static Map<String, Object> json(Reset reset) {
    var json = new LinkedHashMap<String, Object>();
    json.put("partitionId", reset.partitionId());
    json.put("previousTime", Instant.ofEpochMilli(reset.beforeMs()).toString());
    json.put("time", Instant.ofEpochMilli(reset.nowMs()).toString());
    return json;
  }

  private static Response refusal(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return switch (cause) {
      case IllegalArgumentException e -> Responses.error(400, "Bad Request", RESET, e.getMessage());
      case UnreachableException e ->
          Responses.error(503, "Service Unavailable", RESET, e.getMessage());
      case null, default ->
          Responses.error(500, "Internal Server Error", RESET, String.valueOf(cause));
    };
  }
}
