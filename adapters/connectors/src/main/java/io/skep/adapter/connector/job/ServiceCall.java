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
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicHeader;
import org.jspecify.annotations.Nullable;

/// A `POST` request of one job to a provider's API that responds with JSON. It follows no
/// redirects, and goes through the job's [FailureRule]. The request counts as repeatable unless the
/// caller says that it [#changes] something.
public final class ServiceCall {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(20);

  private final GuardedHttp http;
  private final InstantSource time;
  private final Work work;
  private final URI uri;
  private final List<Header> headers = new ArrayList<>();
  private Duration readTimeout = CONNECT_TIMEOUT;
  private boolean isChange;
  private boolean keepsJob;
  private @Nullable String account;
  private Judge judge = ServiceCall::usualVerdict;
  private @Nullable Function<InputStream, JsonNode> eventReader;

  /// Decides what a response means, for a provider whose status does not say everything.
  @FunctionalInterface
  public interface Judge {
    /// The meaning of a response.
    ///
    /// @param byStatus what its status and headers mean
    Verdict verdictOf(Response response, Verdict byStatus);
  }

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

  /// Marks a request that must not be sent twice.
  public ServiceCall changes() {
    isChange = true;
    return this;
  }

  /// Spends long delays within the job too; see [FailureRule.Request].
  public ServiceCall keepingJob() {
    keepsJob = true;
    return this;
  }

  /// Names the account whose jobs share their pauses, if its credentials change over time and
  /// differ between gateways.
  public ServiceCall ofAccount(String name) {
    account = name;
    return this;
  }

  /// Replaces the usual meaning of responses, by which any status from 200 to 299 is a success.
  public ServiceCall judgedBy(Judge other) {
    judge = other;
    return this;
  }

  /// Reads a successful response with server-sent events while they arrive.
  ///
  /// @param reader returns what counts as the response's body, and must limit what it reads
  public ServiceCall readingEvents(Function<InputStream, JsonNode> reader) {
    eventReader = reader;
    return this;
  }

  /// OpenAI and Anthropic report a used-up budget with the status of a rate limit.
  private static Verdict usualVerdict(Response response, Verdict byStatus) {
    JsonNode details = response.body().path("error");
    boolean isSpent =
        details.path("code").asText().equals("insufficient_quota")
            || details.at("/details/error_code").asText().equals("enforced_spend_limit_reached");
    return isSpent && byStatus == Verdict.BUSY ? Verdict.PERMANENT : byStatus;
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
    // With the path, because Slack limits each method and Azure each deployment.
    String credential =
        uri.getRawAuthority()
            + uri.getRawPath()
            + (account == null ? Call.credentialsIn(headers) : account);
    var request = new FailureRule.Request(credential, !isChange, keepsJob);
    return work.rule().call(request, () -> http.send(call, this::judged));
  }

  private Response judged(ClassicHttpResponse head) throws IOException {
    CallProgress progress = work.progress();
    String status = String.valueOf(head.getCode());
    Verdict byStatus = Verdict.of(head, !isChange);
    // The status stands if the body cannot be read.
    progress.answered(head, status, time.instant());
    try {
      Response response = read(head);
      progress.answered(judge.verdictOf(response, byStatus), status);
      return response;
    } finally {
      if (isChange && progress.verdict() == Verdict.SUCCESS)
        progress.succeeded(head.getCode(), false);
    }
  }

  private Response read(ClassicHttpResponse response) throws IOException {
    return new Response(response.getCode(), List.of(response.getHeaders()), bodyOf(response));
  }

  private JsonNode bodyOf(ClassicHttpResponse response) throws IOException {
    Header type = response.getFirstHeader("Content-Type");
    boolean hasEvents = type != null && type.getValue().matches("(?i)text/event-stream\\b.*");
    if (eventReader != null && hasEvents && response.getCode() / 100 == 2)
      return eventReader.apply(GuardedHttp.content(response));
    byte[] bytes = GuardedHttp.body(response, http.settings().maxBodyBytes());
    work.room().claim(bytes.length);
    JsonNode json = Trees.parse(bytes);
    return json == null ? TextNode.valueOf(new String(bytes, UTF_8)) : json;
  }
}
