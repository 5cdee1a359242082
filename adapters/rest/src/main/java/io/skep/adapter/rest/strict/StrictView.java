package io.skep.adapter.rest.strict;

import static io.skep.adapter.rest.strict.ShapeReader.map;
import static java.util.Objects.requireNonNull;

import io.skep.http.Response;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/// The strict view of all operations, derived from the marks in `openapi.yaml`. Thread-safe.
public final class StrictView {
  private static final String DESCRIPTION = "/io/skep/adapter/rest/openapi.yaml";

  private static volatile @Nullable StrictView loaded;

  private final Map<String, StrictOperation> operations = new HashMap<>();
  private final Map<String, Optional<StrictOperation>> byRoute = new ConcurrentHashMap<>();
  private final StrictOperation anyOperation;

  private StrictView(Map<?, ?> document) {
    Map<?, ?> schemas = map(map(document, "components"), "schemas");
    Shape problem = new ShapeReader(schemas, "").read(map(schemas, "Problem"));
    anyOperation = new StrictOperation(Shape.UNCHANGED, problem, false);
    for (var path : map(document, "paths").entrySet()) {
      for (var method : ((Map<?, ?>) path.getValue()).entrySet()) {
        if (method.getValue() instanceof Map<?, ?> operation
            && !operation.containsKey("x-extension")) {
          String call = call((String) method.getKey(), (String) path.getKey());
          operations.put(call, read(operation, schemas, problem));
        }
      }
    }
  }

  /// All successful responses of an operation that have a JSON body have the same schema.
  private static StrictOperation read(Map<?, ?> operation, Map<?, ?> schemas, Shape problem) {
    var reader = new ShapeReader(schemas, (String) requireNonNull(operation.get("operationId")));
    for (Object response : map(operation, "responses").values()) {
      Map<?, ?> content = map((Map<?, ?>) response, "content");
      if (map(content, "text/plain").containsKey("x-strict-json"))
        return new StrictOperation(Shape.UNCHANGED, problem, true);
      if (content.get("application/json") instanceof Map<?, ?> json)
        return new StrictOperation(reader.read(map(json, "schema")), problem, false);
    }
    return new StrictOperation(Shape.UNCHANGED, problem, false);
  }

  /// Returns the view. The first call parses the description, which is too slow for an event loop.
  public static synchronized StrictView load() {
    if (loaded != null) return loaded;
    try (var file = requireNonNull(StrictView.class.getResourceAsStream(DESCRIPTION))) {
      var yaml = new Load(LoadSettings.builder().build());
      var view = new StrictView((Map<?, ?>) yaml.loadFromInputStream(file));
      loaded = view;
      return view;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Returns the view without waiting, or `null` if no call of [#load] has finished.
  public static @Nullable StrictView ifLoaded() {
    return loaded;
  }

  /// Returns the view of a route, or `null` if it is not one of Camunda's operations. No client of
  /// Camunda calls such a route, so its responses stay complete.
  ///
  /// @param path such as `/v2/jobs/{jobKey}`; the names of parameters do not matter
  public @Nullable StrictOperation of(String method, String path) {
    return byRoute
        .computeIfAbsent(
            method + path, _ -> Optional.ofNullable(operations.get(call(method, path))))
        .orElse(null);
  }

  /// Returns an error response as a strict client gets it, whatever the route.
  public Response ofError(Response problem) {
    return anyOperation.apply(problem);
  }

  private static String call(String method, String path) {
    return method.toUpperCase(Locale.ROOT) + " " + path.replaceAll("\\{[^}]+}", "{}");
  }
}
