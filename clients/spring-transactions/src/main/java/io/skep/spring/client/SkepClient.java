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
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Calls the gateway's REST API with the configured credentials. Safe for several threads.
///
/// Paths start with `/v2`. A body is anything that Jackson can write. Each call makes one attempt,
/// takes no part in a transaction, and throws [SkepException] unless it succeeds. A response
/// without a body is a missing node.
public final class SkepClient {
  public static final String DEFAULT_TENANT = "<default>";

  private static final int PAGE_ITEMS = 1_000;
  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .findAndAddModules()
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
          .build();

  private final ClientSettings settings;
  private final String address;
  private final HttpClient http;
  private final @Nullable AccessTokens tokens;

  public SkepClient(ClientSettings settings) {
    this.settings = settings;
    address = settings.address().toString().replaceFirst("(/v2)?/*$", "");
    http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(settings.requestTimeout())
            .build();
    ClientSettings.OAuth oauth = settings.oauth();
    tokens = oauth == null ? null : new AccessTokens(http, oauth, settings.requestTimeout());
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
    HttpResponse<byte[]> response = respond(request("GET", path, null).header("Accept", "*/*"));
    if (response.statusCode() != 200) read(response);
    return response.body();
  }

  public JsonNode post(String path, @Nullable Object body) {
    return send("POST", path, body, null);
  }

  /// Posts with another timeout than the configured one, for long polling.
  public JsonNode post(String path, @Nullable Object body, Duration timeout) {
    return exchange(request("POST", path, body).timeout(timeout));
  }

  /// Sends a request with any HTTP method.
  ///
  /// @param idempotencyKey 1 to 255 printable ASCII characters, or null
  public JsonNode send(
      String method, String path, @Nullable Object body, @Nullable String idempotencyKey) {
    HttpRequest.Builder request = request(method, path, body);
    if (idempotencyKey != null) request.header("Idempotency-Key", idempotencyKey);
    return exchange(request);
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
      JsonNode end = found.path("page");
      // The total can shrink between pages, so only the first page's is a reason to stop.
      boolean isAll =
          !page.has("after")
              && !end.path("hasMoreTotalItems").asBoolean()
              && items.size() >= end.path("totalItems").asLong();
      if (isAll || found.path("items").isEmpty() || !end.hasNonNull("endCursor")) break;
      page.set("after", end.get("endCursor"));
    }
    return items;
  }

  /// Returns the number of items that [#search(String, Map)] would return.
  public long count(String resource, Map<String, ?> filter) {
    ObjectNode query = query(resource, filter);
    query.putObject("page").put("limit", 1);
    JsonNode page = post("/v2/" + resource + "/search", query).path("page");
    return page.path("hasMoreTotalItems").asBoolean()
        ? search(resource, filter).size()
        : page.path("totalItems").asLong();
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
    String boundary = UUID.randomUUID().toString();
    var form = new ByteArrayOutputStream();
    files.forEach(
        (name, content) -> {
          String quoted = name.replace('\\', '/').replaceAll("[\"\\r\\n]", "_");
          writePart(form, boundary, "\"resources\"; filename=\"" + quoted + "\"", content);
        });
    writePart(form, boundary, "\"tenantId\"", tenantOrDefault().getBytes(UTF_8));
    form.writeBytes(("--" + boundary + "--\r\n").getBytes(UTF_8));
    return exchange(
        HttpRequest.newBuilder(URI.create(address + "/v2/deployments"))
            // Parsing many models takes longer than any other command.
            .timeout(requestTimeout().multipliedBy(6))
            .header("Content-Type", "multipart/form-data; boundary=" + boundary)
            .POST(BodyPublishers.ofByteArray(form.toByteArray())));
  }

  private static void writePart(
      ByteArrayOutputStream form, String boundary, String name, byte[] content) {
    String head = "--" + boundary + "\r\nContent-Disposition: form-data; name=" + name + "\r\n\r\n";
    form.writeBytes(head.getBytes(UTF_8));
    form.writeBytes(content);
    form.writeBytes("\r\n".getBytes(UTF_8));
  }

  private HttpRequest.Builder request(String method, String path, @Nullable Object body) {
    if (!path.startsWith("/"))
      throw new IllegalArgumentException(
          "Expected a path that starts with /v2, but it is '%s'".formatted(path));
    var request = HttpRequest.newBuilder(URI.create(address + path)).timeout(requestTimeout());
    if (body == null) return request.method(method, BodyPublishers.noBody());
    try {
      return request
          .header("Content-Type", "application/json")
          .method(method, BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body)));
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(
          "Expected a body that can be written as JSON, but: " + e.getOriginalMessage(), e);
    }
  }

  private JsonNode exchange(HttpRequest.Builder request) {
    return read(respond(request));
  }

  private HttpResponse<byte[]> respond(HttpRequest.Builder request) {
    try {
      HttpResponse<byte[]> response = authorized(request);
      if (response.statusCode() != 401 || tokens == null) return response;
      tokens.forget();
      return authorized(request);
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
            .formatted(address, cause),
        cause);
  }

  private HttpResponse<byte[]> authorized(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    if (tokens != null) request.setHeader("Authorization", "Bearer " + tokens.current());
    if (settings.username() != null) {
      byte[] pair = (settings.username() + ":" + settings.password()).getBytes(UTF_8);
      request.setHeader("Authorization", "Basic " + Base64.getEncoder().encodeToString(pair));
    }
    return http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
  }

  private static JsonNode read(HttpResponse<byte[]> response) {
    int status = response.statusCode();
    JsonNode body = parseOrMissing(new String(response.body(), UTF_8));
    if (status == 204 || (status / 100 == 2 && body.isContainerNode())) return body;
    boolean isProblem = body.path("status").asInt() == status && body.has("detail");
    String message =
        isProblem
            ? body.path("detail").asText()
            : "Expected a response of Skep's REST API from %s, but got %d with other content"
                .formatted(response.uri(), status);
    throw new SkepException(status, isProblem, message, body.path("code").textValue(), null);
  }

  static JsonNode parseOrMissing(String text) {
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException e) {
      return MissingNode.getInstance();
    }
  }
}
