package io.skep.adapter.connector.identity;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.TokenRequests;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.Call;
import io.skep.adapter.connector.http.GuardedHttp;
import io.skep.adapter.connector.job.Verdict;
import io.skep.adapter.connector.job.Work;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.apache.hc.core5.http.message.BasicHeader;

/// What the platform gives a pod: environment variables, token files, and the token services that
/// the variables name. Every failure is one that a retry may fix, perhaps on another gateway.
final class Platform {
  /// For connecting to a token service, and for its silence.
  static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final int MOST_BYTES = 256 << 10;

  private final Map<String, String> variables;
  private final GuardedHttp http;
  private final InstantSource time;

  /// A token service's response, with any status.
  record Answer(URI service, int status, String body) {
    /// A missing node if the body is not JSON.
    JsonNode json() {
      return Objects.requireNonNullElse(
          Trees.parse(body.getBytes(UTF_8)), MissingNode.getInstance());
    }

    /// The failure if it has no credential. The body is not passed on, as it may have a part of
    /// one.
    ConnectorException refusal(String reason) {
      return TokenRequests.refusal(service, status, reason.strip(), null);
    }

    @Override
    public String toString() {
      return "Answer " + status;
    }
  }

  Platform(Map<String, String> variables, GuardedHttp http, InstantSource time) {
    this.variables = variables;
    this.http = http;
    this.time = time;
  }

  InstantSource time() {
    return time;
  }

  boolean has(String name) {
    return !variable(name, "").isEmpty();
  }

  String variable(String name, String absent) {
    String value = variables.getOrDefault(name, "").strip();
    return value.isEmpty() ? absent : value;
  }

  /// The value of a variable that must be set.
  String required(String name) {
    if (has(name)) return variable(name, "");
    throw failure("the environment variable %s is not set".formatted(name));
  }

  /// The current content of the file that a variable names. Kubernetes rotates these files.
  String token(String name, Work work) {
    String file = required(name);
    String token;
    try {
      token = Files.readString(Path.of(file)).strip();
    } catch (IOException e) {
      throw failure(
          "the file '%s' (%s) cannot be read: %s"
              .formatted(file, name, e.getClass().getSimpleName()));
    }
    if (token.isEmpty()) throw failure("the file '%s' (%s) is empty".formatted(file, name));
    work.redaction().add(token);
    return token;
  }

  /// The address of a token service.
  ///
  /// @param origin the variables from which the text is made
  static URI address(String text, String origin) {
    try {
      var uri = new URI(text);
      if (text.matches("(?i)https?://.*") && uri.getHost() != null && uri.getUserInfo() == null)
        return uri;
    } catch (URISyntaxException _) {
      // Reported below.
    }
    throw failure("%s gives no http or https URL without a user".formatted(origin));
  }

  static ConnectorException failure(String reason) {
    return new ConnectorException(
        TokenRequests.FAILED,
        "Expected the gateway's pod to have an identity, but %s. Ask the operator to check the pod's service account"
            .formatted(reason));
  }

  /// Posts a form to a service outside, through any proxy.
  Answer post(URI service, Map<String, String> form, Work work) {
    String text =
        form.entrySet().stream()
            .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), UTF_8))
            .collect(Collectors.joining("&"));
    var body = new StringEntity(text, ContentType.create("application/x-www-form-urlencoded"));
    var call = new Call("POST", service, List.of(), body, TIMEOUT, TIMEOUT, false, null);
    return send(call, false, work);
  }

  /// Asks an agent on the pod's own node, which no proxy could reach.
  ///
  /// @param authorization empty for none
  Answer getDirectly(URI agent, String authorization, Work work) {
    List<Header> headers =
        authorization.isEmpty()
            ? List.of()
            : List.of(new BasicHeader("Authorization", authorization));
    return send(new Call("GET", agent, headers, null, TIMEOUT, TIMEOUT, false, null), true, work);
  }

  /// A token service is not among the allowed hosts, because every process could then call it.
  private Answer send(Call call, boolean isDirect, Work work) {
    try (GuardedHttp own = http.onlyFor(call.uri(), isDirect)) {
      return own.send(
          call,
          response -> {
            work.progress().answered(response, TokenRequests.FAILED, time.instant());
            // No input of the job causes a refusal, and the next token file may be accepted.
            if (work.progress().verdict() == Verdict.PERMANENT)
              work.progress().answered(Verdict.FAILED, TokenRequests.FAILED);
            String body = new String(GuardedHttp.body(response, MOST_BYTES), UTF_8);
            return new Answer(call.uri(), response.getCode(), body);
          });
    }
  }
}
