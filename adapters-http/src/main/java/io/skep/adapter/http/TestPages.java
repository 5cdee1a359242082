package io.skep.adapter.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedStage;

import io.skep.domain.json.JsonObject;
import io.skep.domain.json.JsonSyntaxException;
import io.skep.http.Response;
import io.skep.port.in.admin.ClusterClock;
import io.skep.port.in.admin.ClusterClock.NotAllowedException;
import io.skep.port.in.admin.ClusterClock.UnreachableException;
import io.skep.port.in.admin.ClusterPurge;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/// The management endpoints that process tests use, in Zeebe's format. The answers have to wait for
/// partitions.
@Singleton
final class TestPages {
  static final String PURGE = "/actuator/cluster/purge";
  private static final String CLOCK = "/actuator/clock";

  private final Map<String, Page> pages = new LinkedHashMap<>();

  @FunctionalInterface
  private interface Page {
    CompletionStage<Response> answer(boolean isDryRun, byte[] body);
  }

  @Inject
  TestPages(Optional<ClusterClock> clock, Optional<ClusterPurge> purge) {
    clock.ifPresent(this::addClock);
    purge.ifPresent(
        cluster -> pages.put("POST " + PURGE, (isDryRun, body) -> purge(cluster, isDryRun, body)));
  }

  private static CompletionStage<Response> purge(
      ClusterPurge cluster, boolean isDryRun, byte[] body) {
    if (!new String(body, UTF_8).matches("\\s*(\\{\\s*}\\s*)?"))
      throw new IllegalArgumentException(
          "Expected no body, because a purge takes only ?dryRun=true. Nothing was changed");
    if (isDryRun)
      return cluster
          .tryOut()
          .thenApply(
              _ -> Responses.json(200, new TreeMap<>(Map.of("changeId", 0, "dryRun", true))));
    return cluster.purge().thenApply(id -> Responses.json(200, Map.of("changeId", id)));
  }

  private void addClock(ClusterClock clock) {
    pages.put("GET " + CLOCK, (_, _) -> time(clock.nowMs()));
    pages.put("DELETE " + CLOCK, (_, _) -> time(clock.reset()));
    pages.put("POST " + CLOCK + "/pin", (_, body) -> time(clock.pin(number(body, "epochMilli"))));
    pages.put("POST " + CLOCK + "/add", (_, body) -> time(clock.add(number(body, "offsetMilli"))));
  }

  private static CompletionStage<Response> time(CompletionStage<Long> nowMs) {
    return nowMs.thenApply(
        ms -> {
          var time = new LinkedHashMap<String, Object>();
          time.put("epochMilli", ms);
          time.put("instant", Instant.ofEpochMilli(ms).toString());
          return Responses.json(200, time);
        });
  }

  private static long number(byte[] body, String name) {
    try {
      JsonObject json = JsonObject.parse(body);
      int i = json.indexOf(name);
      if (i >= 0) return Long.parseLong(new String(json.value(i), UTF_8));
    } catch (JsonSyntaxException | NumberFormatException _) {
      // Said below.
    }
    throw new IllegalArgumentException(
        "Expected a body such as {\"%s\": 60000}, with a whole number of milliseconds"
            .formatted(name));
  }

  /// What was asked for, once it is there.
  ///
  /// @param isDryRun only for a purge, see [ChangeQueries]
  /// @return `null` if there is no such page
  CompletionStage<Response> answer(String method, String path, boolean isDryRun, byte[] body) {
    Page page = pages.get(method + " " + path);
    if (page == null) return refuseMethod(method, path);
    try {
      return page.answer(isDryRun, body).exceptionally(failure -> refusal(path, failure));
    } catch (IllegalArgumentException e) {
      return completedStage(Responses.error(400, "Bad Request", path, e.getMessage()));
    }
  }

  private CompletionStage<Response> refuseMethod(String method, String path) {
    List<String> allowed =
        pages.keySet().stream()
            .filter(key -> key.endsWith(" " + path))
            .map(key -> key.substring(0, key.indexOf(' ')))
            .toList();
    return allowed.isEmpty()
        ? null
        : completedStage(
            Endpoints.notAllowed(
                method, path, String.join(" or ", allowed), String.join(", ", allowed)));
  }

  /// Where there is something to be asked for.
  Set<String> paths() {
    var paths = new LinkedHashSet<String>();
    for (String key : pages.keySet()) paths.add(key.substring(key.indexOf(' ') + 1));
    return paths;
  }

  private static Response refusal(String path, Throwable failure) {
    Throwable cause = failure instanceof CompletionException wrapped ? wrapped.getCause() : failure;
    return switch (cause) {
      case NotAllowedException e -> Responses.error(403, "Forbidden", path, e.getMessage());
      case UnreachableException e ->
          Responses.error(503, "Service Unavailable", path, e.getMessage());
      default -> Responses.error(500, "Internal Server Error", path, cause.toString());
    };
  }
}
