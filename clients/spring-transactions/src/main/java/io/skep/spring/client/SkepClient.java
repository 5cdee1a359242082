package io.skep.spring.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Connection;
import io.skep.api.Credentials;
import io.skep.api.Multipart;
import io.skep.api.Request;
import io.skep.api.Response;
import io.skep.api.model.FoundPage;
import io.skep.api.model.Problem;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Calls the gateway's REST API with the configured credentials. Safe for several threads.
///
/// Paths start with `/v2`. A body is anything that Jackson can write. Each call makes one attempt,
/// takes no part in a transaction, and throws [SkepException] unless it succeeds. A response
/// without a body is a missing node.
public final class SkepClient {
  public static final String DEFAULT_TENANT = "<default>";

  /// Without the version, a server of release 0.6 converts decisions without their type checks.
  static final String USER_AGENT = "skep-spring/0.6";

  private static final int PAGE_ITEMS = 1_000;
  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .findAndAddModules()
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
          .build();

  private final ClientSettings settings;
  private final Connection connection;
  private final @Nullable AccessTokens tokens;

  public SkepClient(ClientSettings settings) {
    this.settings = settings;
    URI base = URI.create(settings.address().toString().replaceFirst("(/v2)?/*$", ""));
    Duration timeout = settings.requestTimeout();
    // Tokens are fetched at the first request, and again before they expire, so they are set here.
    connection = new Connection(base, Credentials.NONE, null, timeout, timeout);
    ClientSettings.OAuth oauth = settings.oauth();
    tokens = oauth == null ? null : new AccessTokens(oauth, timeout);
  }

  /// Returns the client's mapper, which reads decimals exactly. Do not reconfigure it.
  public static ObjectMapper json() {
    return JSON;
  }

  /// Returns the configured tenant, or null for the default tenant.
  public @Nullable String tenantId() {
    return settings.tenantId();
  }

  /// Returns the tenant to name in a command. A cluster with multi-tenancy requires one.
  public String tenantOrDefault() {
    return Objects.requireNonNullElse(settings.tenantId(), DEFAULT_TENANT);
  }

  public Duration requestTimeout() {
    return settings.requestTimeout();
  }

  public JsonNode get(String path) {
    return send("GET", path, null, null);
  }

  /// Returns content that is not JSON, such as a model or a document.
  public byte[] download(String path) {
    Response response = respond(request("GET", path, null).with("Accept", "*/*"), requestTimeout());
    if (response.status() != 200) read(response);
    return response.body();
  }

  public JsonNode post(String path, @Nullable Object body) {
    return send("POST", path, body, null);
  }

  /// Posts with another timeout than the configured one, for long polling.
  public JsonNode post(String path, @Nullable Object body, Duration timeout) {
    return read(respond(request("POST", path, body), timeout));
  }

  /// Sends a request with any HTTP method.
  ///
  /// @param idempotencyKey 1 to 255 printable ASCII characters, or null
  public JsonNode send(
      String method, String path, @Nullable Object body, @Nullable String idempotencyKey) {
    Request request = request(method, path, body);
    if (idempotencyKey != null) request = request.with("Idempotency-Key", idempotencyKey);
    return read(respond(request, requestTimeout()));
  }

  /// Returns all items of a resource, such as `variables`, that match a filter. Values are not
  /// truncated. The search covers the configured tenant, unless the filter names another.
  public List<JsonNode> search(String resource, Map<String, ?> filter) {
    return search(resource, filter, List.of(), Integer.MAX_VALUE);
  }

  /// Returns the first `limit` items, 0 or more, in the order of `sort`.
  public List<JsonNode> search(String resource, Map<String, ?> filter, List<?> sort, int limit) {
    ObjectNode query = query(resource, filter);
    if (!sort.isEmpty()) query.set("sort", JSON.valueToTree(sort));
    ObjectNode page = query.putObject("page");
    String path = "/v2/" + resource + "/search";
    if (resource.endsWith("variables")) path += "?truncateValues=false";
    var items = new ArrayList<JsonNode>();
    while (items.size() < limit) {
      page.put("limit", Math.min(PAGE_ITEMS, limit - items.size()));
      JsonNode found = post(path, query);
      found.path("items").forEach(items::add);
      var end = new FoundPage(found.path("page"));
      // The total can shrink between pages, so only the first page's is a reason to stop.
      boolean isAll =
          !page.has("after") && !end.hasMoreTotalItems() && items.size() >= end.totalItems();
      if (isAll || found.path("items").isEmpty() || !end.hasEndCursor()) break;
      page.put("after", end.endCursor());
    }
    return items;
  }

  /// Returns the number of items that [#search(String, Map)] would return.
  public long count(String resource, Map<String, ?> filter) {
    ObjectNode query = query(resource, filter);
    query.putObject("page").put("limit", 1);
    var page = new FoundPage(post("/v2/" + resource + "/search", query).path("page"));
    return page.hasMoreTotalItems() ? search(resource, filter).size() : page.totalItems();
  }

  private ObjectNode query(String resource, Map<String, ?> filter) {
    ObjectNode conditions = JSON.valueToTree(filter);
    // A nested resource belongs to the tenant of its parent.
    if (tenantId() != null && !conditions.has("tenantId") && !resource.contains("/"))
      conditions.put("tenantId", tenantId());
    return JSON.createObjectNode().set("filter", conditions);
  }

  /// Deploys files, by name, in one deployment of the configured tenant.
  public JsonNode deploy(Map<String, byte[]> files) {
    var form = new Multipart();
    files.forEach((name, content) -> form.file("resources", name.replace('\\', '/'), content));
    form.text("tenantId", tenantOrDefault());
    // Parsing many models takes longer than any other command.
    return read(respond(form.postTo("/v2/deployments"), requestTimeout().multipliedBy(6)));
  }

  private static Request request(String method, String path, @Nullable Object body) {
    if (!path.startsWith("/"))
      throw new IllegalArgumentException(
          "Expected a path that starts with /v2, but it is '%s'".formatted(path));
    if (body == null) return Request.json(method, path, null);
    try {
      return Request.of(method, path, "application/json", JSON.writeValueAsBytes(body));
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(
          "Expected a body that can be written as JSON, but: " + e.getOriginalMessage(), e);
    }
  }

  private Response respond(Request request, Duration timeout) {
    try {
      Response response = connection.send(authorized(request), timeout);
      if (response.status() != 401 || tokens == null) return response;
      tokens.forget();
      return connection.send(authorized(request), timeout);
    } catch (IOException e) {
      throw noResponse(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw noResponse(e);
    }
  }

  private SkepException noResponse(Exception cause) {
    return new SkepException(
        0,
        false,
        "Expected a response from Skep at %s, but the request failed with %s"
            .formatted(connection.base(), cause),
        cause);
  }

  private Request authorized(Request plain) {
    Request request = plain.with("User-Agent", USER_AGENT);
    if (tokens != null) return request.with("Authorization", "Bearer " + tokens.current());
    String user = settings.username();
    String password = settings.password();
    return user == null || password == null
        ? request
        : request.with("Authorization", Credentials.basic(user, password));
  }

  private static JsonNode read(Response response) {
    int status = response.status();
    JsonNode body = parseOrMissing(new String(response.body(), UTF_8));
    if (status == 204 || (status / 100 == 2 && body.isContainerNode())) return body;
    var problem = new Problem(body);
    boolean isProblem = problem.status() == status && problem.hasDetail();
    String message =
        isProblem
            ? problem.detail()
            : "Expected a response of Skep's REST API from %s, but got %d with other content"
                .formatted(response.uri(), status);
    throw new SkepException(
        status, isProblem, message, problem.hasCode() ? problem.code() : null, null);
  }

  static JsonNode parseOrMissing(String text) {
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException e) {
      return MissingNode.getInstance();
    }
  }
}
