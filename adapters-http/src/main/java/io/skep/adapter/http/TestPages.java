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
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/// The management endpoints that process tests use, in Zeebe's format. The answers have to wait for
/// partitions.
@Singleton
final class TestPages {
  private static final String CLOCK = "/actuator/clock";

  private final Map<String, Page> pages = new LinkedHashMap<>();

  @FunctionalInterface
  private interface Page {
    CompletionStage<Response> answer(byte[] body);
  }

  @Inject
  TestPages(Optional<ClusterClock> clock, Optional<ClusterPurge> purge) {
    clock.ifPresent(this::addClock);
    purge.ifPresent(
        cluster ->
            pages.put(
                "POST /actuator/cluster/purge",
                _ -> cluster.purge().thenApply(id -> Responses.json(200, Map.of("changeId", id)))));
  }

  private void addClock(ClusterClock clock) {
    pages.put("GET " + CLOCK, _ -> time(clock.nowMs()));
    pages.put("DELETE " + CLOCK, _ -> time(clock.reset()));
    pages.put("POST " + CLOCK + "/pin", body -> time(clock.pin(number(body, "epochMilli"))));
    pages.put("POST " + CLOCK + "/add", body -> time(clock.add(number(body, "offsetMilli"))));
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
  /// @return `null` if there is no such page
  CompletionStage<Response> answer(String method, String path, byte[] body) {
    Page page = pages.get(method + " " + path);
    if (page == null) return refuseMethod(method, path);
    try {
      return page.answer(body).exceptionally(failure -> refusal(path, failure));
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
