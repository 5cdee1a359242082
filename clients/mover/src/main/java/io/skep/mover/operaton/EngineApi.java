package io.skep.mover.operaton;

import static io.skep.api.Endpoint.encoded;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.ClientException;
import io.skep.api.Endpoint;
import io.skep.api.Json;
import io.skep.api.Refusal;
import io.skep.mover.source.Control;
import io.skep.mover.source.Deployment;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The REST API of one engine, for any number of threads.
final class EngineApi implements Control {
  /// How an engine with `queryMaxResultsLimit` refuses a larger page.
  private static final Pattern PAGE_LIMIT = Pattern.compile("Max results limit of (\\d{1,9}) ");

  private final Endpoint endpoint;
  private volatile int pageSize = 1_000;

  EngineApi(Endpoint endpoint) {
    this.endpoint = endpoint;
  }

  /// A path with the values in the places of its `%s`.
  static String path(String pattern, String... values) {
    var parts = pattern.split("%s", -1);
    var path = new StringBuilder(parts[0]);
    for (int i = 0; i < values.length; i++) path.append(encoded(values[i])).append(parts[i + 1]);
    return path.toString();
  }

  /// Empty for a field that is missing or null.
  static String text(JsonNode item, String field) {
    return item.hasNonNull(field) ? item.get(field).asText() : "";
  }

  /// Of a definition, a deployment or an instance, as deployments here name it.
  static String tenantOf(JsonNode told) {
    return text(told, "tenantId").isEmpty() ? Deployment.DEFAULT_TENANT : text(told, "tenantId");
  }

  URI address() {
    return endpoint.base();
  }

  /// @throws ClientException unless an engine answers
  void check() {
    try {
      if (get("/process-definition/count").has("count")) return;
    } catch (Refusal e) {
      if (e.status() != 404) throw e;
    }
    throw new ClientException(
        "Expected the REST API of Operaton or Camunda 7 at %s, but something else responded. Use the full address, such as http://old:8080/engine-rest"
            .formatted(address()));
  }

  void close() {
    endpoint.close();
  }

  JsonNode get(String pattern, String... values) {
    return endpoint.get(path(pattern, values));
  }

  /// `null` if there is no such thing.
  @Nullable JsonNode find(String pattern, String... values) {
    return endpoint.find(path(pattern, values));
  }

  byte[] bytes(String pattern, String... values) {
    return endpoint.bytes(path(pattern, values));
  }

  /// All pages of a query.
  List<JsonNode> list(String pattern, String... values) {
    var all = new ArrayList<JsonNode>();
    each(path(pattern, values), all::add);
    return all;
  }

  /// Hands over the items of all pages, and gives the number of pages.
  int each(String query, Consumer<JsonNode> item) {
    for (int first = 0, pages = 0; ; ) {
      int size = pageSize;
      JsonNode page = page(query, first, size);
      if (page == null) continue;
      page.forEach(item);
      pages++;
      if (page.size() < size) return pages;
      first += page.size();
    }
  }

  /// `null` if the engine wants smaller pages, which are asked for from now on.
  private @Nullable JsonNode page(String query, int first, int size) {
    String paging = (query.contains("?") ? "&" : "?") + "firstResult=" + first + "&maxResults=";
    try {
      JsonNode page = endpoint.get(query + paging + size);
      if (page.isArray()) return page;
      throw new ClientException(
          "Expected a list from %s%s, but got something else".formatted(endpoint.base(), query));
    } catch (Refusal e) {
      Matcher limit = PAGE_LIMIT.matcher(e.detail());
      int allowed = limit.find() ? Integer.parseInt(limit.group(1)) : 0;
      if (allowed < 1 || allowed >= size) throw e;
      pageSize = allowed;
      return null;
    }
  }

  @Override
  public void suspend(String id) {
    setSuspended(id, true);
  }

  @Override
  public void resume(String id) {
    setSuspended(id, false);
  }

  private void setSuspended(String id, boolean isSuspended) {
    change(
        "PUT",
        path("/process-instance/%s/suspended", id),
        Json.object().put("suspended", isSuspended));
  }

  @Override
  public void delete(String id) {
    change(
        "DELETE",
        path("/process-instance/%s?skipCustomListeners=true&skipIoMappings=true", id),
        null);
  }

  private void change(String method, String path, @Nullable JsonNode body) {
    try {
      endpoint.send(method, path, body);
    } catch (Refusal e) {
      if (e.status() != 404) throw e;
    }
  }
}
