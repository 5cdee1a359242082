package io.skep.adapter.connector.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.Call;
import io.skep.adapter.connector.http.GuardedHttp;
import io.skep.adapter.connector.job.FailureRule;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.KnownInputs;
import io.skep.adapter.connector.job.ServiceCall;
import io.skep.adapter.connector.job.Work;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.apache.hc.core5.http.message.BasicHeader;
import org.jspecify.annotations.Nullable;

/// The address and the credentials of the MCP server that a job names. For one thread.
final class RemoteServer {
  static final String ACCEPTED_TYPES = "application/json, text/event-stream";

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration DELETE_TIMEOUT = Duration.ofSeconds(2);
  private static final String OAUTH = "oauth-client-credentials-flow";
  private static final String OWN_HEADERS =
      "(?i)host|content-.*|transfer-encoding|accept|mcp-session-id|mcp-protocol-version";

  private final GuardedHttp http;
  private final InstantSource time;
  private final Work work;
  private final boolean isSse;
  private final URI uri;
  private final Duration timeout;
  private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  /// Reads `data.transport`, or the `data.connection` of older models. Fetches an OAuth token if
  /// the server needs one.
  ///
  /// @throws InputException if an input is wrong
  /// @throws ConnectorException if there is no token
  RemoteServer(GuardedHttp http, InstantSource time, Work work) {
    this.http = http;
    this.time = time;
    this.work = work;
    Input data = work.input().context("data");
    Input fields;
    if (data.has("connection")) {
      fields = data.context("connection");
      isSse = fields.has("sseUrl");
    } else {
      Input transport = data.context("transport");
      String type = transport.choice("type", "http", "http", "sse");
      KnownInputs.check(transport, "type", "http", "sse");
      fields = transport.context(type);
      isSse = type.equals("sse");
    }
    KnownInputs.check(fields, "url", "sseUrl", "headers", "timeout", "authentication");
    uri = uriOf(fields, fields.has("sseUrl") ? "sseUrl" : "url");
    timeout = fields.duration("timeout", TIMEOUT);
    Input given = fields.context("headers");
    for (var header : given.fields().properties()) {
      String name = header.getKey();
      if (name.matches(OWN_HEADERS))
        throw fields.wrong("headers", "without '%s', which the connector sets".formatted(name));
      if (name.matches("(?i).*(auth|key|token|secret).*")) work.redaction().add(given.text(name));
      headers.put(name, given.text(name).strip());
    }
    authenticate(fields.context("authentication"));
    // Checks the headers, also for a request that is no POST.
    var _ = post(uri);
  }

  private static URI uriOf(Input fields, String name) {
    String url = fields.required(name).strip();
    try {
      if (url.matches("(?i)https?://[^/?#@]+([/?][^#]*)?")) return new URI(url);
    } catch (URISyntaxException _) {
      // Reported below, without the address.
    }
    throw fields.wrong(name, "an http or https URL without a user");
  }

  private void authenticate(Input fields) {
    for (String name : List.of("password", "token", "clientSecret"))
      work.redaction().add(fields.text(name));
    switch (fields.choice("type", "none", "none", "noAuth", "basic", "bearer", OAUTH)) {
      case "basic" ->
          headers.put("Authorization", basic(fields.required("username"), fields.text("password")));
      case "bearer" -> headers.put("Authorization", "Bearer " + fields.required("token").strip());
      case OAUTH -> headers.put("Authorization", "Bearer " + fetchToken(fields));
      default -> {}
    }
  }

  private static String basic(String user, String password) {
    return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
  }

  private String fetchToken(Input fields) {
    var call = new ServiceCall(http, time, work, uriOf(fields, "oauthTokenEndpoint"));
    String id = URLEncoder.encode(fields.required("clientId"), UTF_8);
    String secret = URLEncoder.encode(fields.required("clientSecret"), UTF_8);
    String form = "grant_type=client_credentials";
    String place =
        fields.choice(
            "clientAuthentication", "basicAuthHeader", "basicAuthHeader", "credentialsBody");
    if (place.equals("credentialsBody")) form += "&client_id=" + id + "&client_secret=" + secret;
    else call.header("Authorization", basic(id, secret));
    work.redaction().add(secret);
    if (fields.has("audience"))
      form += "&audience=" + URLEncoder.encode(fields.text("audience"), UTF_8);
    if (fields.has("scopes")) form += "&scope=" + URLEncoder.encode(fields.text("scopes"), UTF_8);
    ServiceCall.Response response =
        call.post(new StringEntity(form, ContentType.APPLICATION_FORM_URLENCODED));
    String token = response.body().path("access_token").asText("");
    work.redaction().add(token);
    if (response.status() == 200 && !token.isEmpty()) return token;
    throw new ConnectorException(
        String.valueOf(response.status()),
        "Expected an access token for the MCP server, but its endpoint responded with status %d %s"
            .formatted(response.status(), response.body().path("error").asText(""))
            .strip());
  }

  /// Whether the server has the older transport, in which one `GET` carries all its messages.
  boolean isSse() {
    return isSse;
  }

  URI uri() {
    return uri;
  }

  /// A request with the credentials.
  ServiceCall post(URI target) {
    ServiceCall call = new ServiceCall(http, time, work, target).readTimeout(timeout);
    headers.forEach(call::header);
    return call;
  }

  /// Opens the event stream of the older transport by the job's [FailureRule], and reads it.
  ///
  /// @throws ConnectorException if the server does not respond with 200, or from the reader
  <T> T readEvents(Function<EventStream, T> reader) {
    var accepted = Map.of("Accept", "text/event-stream", "Accept-Encoding", "identity");
    Call call = call("GET", accepted, null, timeout);
    String credential =
        uri.getRawAuthority() + uri.getRawPath() + Call.credentialsIn(call.headers());
    return work.rule()
        .call(
            new FailureRule.Request(credential, true, false),
            () -> http.send(call, response -> reader.apply(eventsIn(response))));
  }

  private EventStream eventsIn(ClassicHttpResponse response) throws IOException {
    String status = String.valueOf(response.getCode());
    work.progress().answered(response, status, time.instant());
    if (response.getCode() != 200) {
      throw new ConnectorException(
          status,
          "Expected an event stream from the MCP server, but it responded with status " + status);
    }
    return eventsIn(GuardedHttp.content(response));
  }

  /// The events in a body, up to the size limit of responses.
  EventStream eventsIn(InputStream body) {
    return new EventStream(body, http.settings().maxBodyBytes());
  }

  /// Sends the response to a request of the server once. It bypasses the job's [FailureRule],
  /// because only the call during which the server asks decides whether the job may be retried.
  ///
  /// @throws ConnectorException if there is no response
  void respond(JsonNode message, Map<String, String> sessionHeaders) {
    var further = new HashMap<>(sessionHeaders);
    further.put("Accept", ACCEPTED_TYPES);
    var body = new ByteArrayEntity(Trees.bytes(message), ContentType.create("application/json"));
    var _ = http.send(call("POST", further, body, timeout), ClassicHttpResponse::getCode);
  }

  /// Asks once to end a session. The answer has no effect on the job's outcome.
  ///
  /// @throws ConnectorException if there is no response
  void delete(Map<String, String> sessionHeaders) {
    var _ =
        http.send(
            call("DELETE", sessionHeaders, null, DELETE_TIMEOUT), ClassicHttpResponse::getCode);
  }

  private Call call(
      String method, Map<String, String> further, @Nullable HttpEntity body, Duration silence) {
    var all = new ArrayList<Header>();
    headers.forEach((name, value) -> all.add(new BasicHeader(name, value)));
    further.forEach((name, value) -> all.add(new BasicHeader(name, value)));
    return new Call(method, uri, all, body, CONNECT_TIMEOUT, silence, false, null);
  }
}
