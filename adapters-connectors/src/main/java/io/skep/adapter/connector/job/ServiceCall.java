package io.skep.adapter.connector.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.Call;
import io.skep.adapter.connector.http.GuardedHttp;
import io.skep.adapter.connector.http.RetryAfter;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntConsumer;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicHeader;

/// A `POST` request of one job to a provider's API that responds with JSON. It follows no
/// redirects, and passes `Retry-After` on to the job's back-off. The caller decides whether the
/// call has succeeded, and reports that to [Work#progress].
public final class ServiceCall {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(20);

  private final GuardedHttp http;
  private final InstantSource time;
  private final Work work;
  private final URI uri;
  private final List<Header> headers = new ArrayList<>();
  private Duration readTimeout = CONNECT_TIMEOUT;
  private IntConsumer onStatus = _ -> {};

  /// What the provider responded, with any status.
  ///
  /// @param body its JSON, or its text if it is not JSON
  public record Response(int status, List<Header> headers, JsonNode body) {
    /// A failure that gives an error expression this response as `error.variables.response`.
    public ConnectorException failure(String code, String message) {
      ObjectNode variables = Trees.object();
      ObjectNode response = variables.putObject("response").put("status", status).set("body", body);
      ObjectNode named = response.putObject("headers");
      headers.forEach(header -> named.put(header.getName(), header.getValue()));
      return new ConnectorException(code, message, variables);
    }
  }

  /// Starts a request.
  ///
  /// @param time by which the dates of `Retry-After` are read
  public ServiceCall(GuardedHttp http, InstantSource time, Work work, URI uri) {
    this.http = http;
    this.time = time;
    this.work = work;
    this.uri = uri;
  }

  /// Adds a header.
  ///
  /// @throws InputException if HTTP does not allow its name or value
  public ServiceCall header(String name, String value) {
    if (!name.matches("[\\w!#$%&'*+.^`|~-]+") || !value.strip().matches("[\\t -~]*"))
      throw new InputException(
          "Expected the header '%s' to be one line of ASCII, but it is not".formatted(name));
    headers.add(new BasicHeader(name, value.strip()));
    return this;
  }

  /// Sets the longest silence of the provider, which is 20 seconds by default.
  public ServiceCall readTimeout(Duration timeout) {
    readTimeout = timeout;
    return this;
  }

  /// Reports the status before the body is read, which may fail.
  public ServiceCall onStatus(IntConsumer listener) {
    onStatus = listener;
    return this;
  }

  /// Sends JSON.
  ///
  /// @throws ConnectorException as [GuardedHttp#send] does
  public Response post(JsonNode body) {
    return post(new ByteArrayEntity(Trees.bytes(body), ContentType.create("application/json")));
  }

  /// Sends any body.
  ///
  /// @throws ConnectorException as [GuardedHttp#send] does
  public Response post(HttpEntity body) {
    var call = new Call("POST", uri, headers, body, CONNECT_TIMEOUT, readTimeout, false, null);
    return http.send(call, this::read);
  }

  private Response read(ClassicHttpResponse response) throws IOException {
    onStatus.accept(response.getCode());
    Duration pause = response.getCode() < 400 ? null : RetryAfter.of(response, time.instant());
    work.progress().retryAfter(Objects.requireNonNullElse(pause, Duration.ZERO));
    byte[] bytes = GuardedHttp.body(response, http.settings().maxBodyBytes());
    work.room().claim(bytes.length);
    JsonNode json = Trees.parse(bytes);
    return new Response(
        response.getCode(),
        List.of(response.getHeaders()),
        json == null ? TextNode.valueOf(new String(bytes, UTF_8)) : json);
  }
}
