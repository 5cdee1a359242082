package io.skep.adapter.connector.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.ConnectorCore;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.TokenRequests;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.Call;
import io.skep.adapter.connector.http.GuardedHttp;
import io.skep.adapter.connector.http.RetryAfter;
import io.skep.adapter.connector.job.CallProgress;
import io.skep.adapter.connector.job.FailureRule;
import io.skep.adapter.connector.job.FailureRule.FormerWait;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.Verdict;
import io.skep.adapter.connector.job.Work;
import io.skep.adapter.connector.rest.Tokens.Token;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;

/// The request of one job. All of its input is read before anything is sent.
final class RestCall {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final List<String> WITH_BODY = List.of("POST", "PUT", "PATCH");
  private static final List<String> READ_ONLY = List.of("GET", "HEAD", "OPTIONS");
  private static final List<String> NOT_IDEMPOTENT = List.of("POST", "PATCH");

  private final Work work;
  private final GuardedHttp http;
  private final InstantSource time;
  private final Responses responses;
  private final Authentication authentication;
  private final ClientTls tls;
  private final RequestHeaders headers = new RequestHeaders();

  /// Without its headers, which change with the token.
  private final Call call;

  private final FailureRule.Request request;

  /// Reads the input.
  ///
  /// @param isQuery whether the request changes nothing, whatever its method
  /// @param needsBody whether the caller reads the body even if the model does not
  RestCall(Work work, ConnectorCore core, InstantSource time, boolean isQuery, boolean needsBody) {
    this.time = time;
    this.work = work;
    this.http = core.http();
    Input input = work.input();
    int maxBytes = http.settings().maxBodyBytes();
    responses = new Responses(work, core.documents(), maxBytes, needsBody);
    authentication = Authentication.of(input, work.redaction());
    tls = new ClientTls(input.context("clientTls"));
    String method =
        input.choice("method", "", "GET", "POST", "PUT", "PATCH", "DELETE", "HEAD", "OPTIONS");
    ObjectNode query = input.context("queryParameters").fields();
    headers.addAll(input.context("headers"));
    headers.addTrace(work);
    authentication.addTo(headers, query);
    boolean isEncoded = input.flag("skipEncoding");
    if (!isEncoded)
      input.fields().put("url", Addresses.withValues(input.text("url"), work.redaction().values()));
    URI uri = Addresses.of(input, "url", isEncoded, query);
    HttpEntity entity = null;
    if (WITH_BODY.contains(method)) {
      var body = new RequestBodies(work, core).body(headers.value("Content-Type"));
      headers.set("Content-Type", body.type());
      entity = body.entity();
    }
    call =
        new Call(
            method,
            uri,
            List.of(),
            entity,
            input.duration("connectionTimeoutInSeconds", TIMEOUT),
            input.duration("readTimeoutInSeconds", TIMEOUT),
            input.flag("followRedirects"),
            tls.context(false));
    boolean hasKey =
        !(headers.value("Idempotency-Key") + headers.value("X-Idempotency-Key")).isEmpty();
    request =
        new FailureRule.Request(
            credentialFor(uri),
            isQuery || hasKey || !NOT_IDEMPOTENT.contains(method),
            false,
            FormerWait.ONCE);
  }

  /// Without a credential, only requests to one path share a pause: the path of a webhook is its
  /// credential, and unrelated services can have one host.
  private String credentialFor(URI uri) {
    String inHeaders = Call.credentialsIn(headers.toList());
    return authentication.isNone() && inHeaders.isEmpty()
        ? uri.getRawAuthority() + uri.getRawPath()
        : uri.getRawAuthority() + " " + authentication.fields().fields() + inHeaders;
  }

  /// Sends it by the [FailureRule], and once more with a new token if a kept one is refused.
  ObjectNode run(Tokens tokens) {
    if (!authentication.isOAuth()) return send();
    Token token = token(tokens, "");
    try {
      return sendWith(token);
    } catch (ConnectorException e) {
      boolean isExpired = "401".equals(e.code()) && work.progress().verdict() == Verdict.PERMANENT;
      if (!isExpired || token.isFresh()) throw e;
      return sendWith(token(tokens, token.value()));
    }
  }

  private ObjectNode sendWith(Token token) {
    headers.set("Authorization", "Bearer " + token.value());
    return send();
  }

  private ObjectNode send() {
    Call signed = call.with(headers.toList());
    return work.rule().call(request, () -> http.send(signed, this::observe, responses::result));
  }

  /// A redirect that is not passed on is a success too, and is the result.
  private void observe(ClassicHttpResponse response, boolean isForwarded) {
    CallProgress progress = work.progress();
    progress.retryAfter(retryAfter(response));
    if (isForwarded) return;
    int status = response.getCode();
    if (status < 400) progress.succeeded(status, READ_ONLY.contains(call.method()));
    // An error can also follow a success: that of the page to which a POST was redirected.
    progress.answered(
        progress.hasSucceeded() ? Verdict.SUCCESS : Verdict.of(response, request.isRepeatable()),
        String.valueOf(status));
  }

  private Duration retryAfter(ClassicHttpResponse response) {
    return Objects.requireNonNullElse(RetryAfter.of(response, time.instant()), Duration.ZERO);
  }

  private Token token(Tokens tokens, String refused) {
    ObjectNode identity = Trees.object().put("tenant", work.tenantId());
    identity.set("client", authentication.fields().fields());
    identity.set("tls", tls.tls().fields());
    return tokens.of(Trees.bytes(identity)).token(refused, work, this::askForToken);
  }

  /// RFC 6749, 2.3.1, requires form-encoded credentials in the basic header, but some servers do
  /// not decode them.
  private JsonNode askForToken(String refreshToken) {
    try {
      return askForToken(refreshToken, true);
    } catch (ConnectorException first) {
      boolean mayWork = authentication.hasTwoSpellings() && work.progress().retryAfterMs() == 0;
      if (!mayWork || !Tokens.isRefusal(first)) throw first;
      try {
        return askForToken(refreshToken, false);
      } catch (ConnectorException second) {
        throw Tokens.isRefusal(second) ? first : second;
      }
    }
  }

  private JsonNode askForToken(String refreshToken, boolean encodesCredentials) {
    var own = new RequestHeaders();
    own.set("Content-Type", "application/x-www-form-urlencoded");
    // Some endpoints answer with a form unless they are asked for JSON.
    own.set("Accept", "application/json");
    String form = Addresses.form(authentication.tokenForm(own, refreshToken, encodesCredentials));
    URI endpoint =
        Addresses.of(authentication.fields(), "oauthTokenEndpoint", false, Trees.object());
    var post =
        new Call(
            "POST",
            endpoint,
            own.toList(),
            new ByteArrayEntity(form.getBytes(UTF_8), null),
            call.connectTimeout(),
            call.readTimeout(),
            false,
            // The trusted certificate may be that of the API alone.
            tls.context(true));
    GuardedHttp.Observer observer =
        (response, _) -> {
          work.progress().answered(Verdict.of(response, true), TokenRequests.FAILED);
          if (response.getCode() >= 400) work.progress().retryAfter(retryAfter(response));
        };
    var ofClient =
        new FailureRule.Request(
            endpoint + authentication.fields().text("clientId"),
            true,
            false,
            FormerWait.SHARED_PAUSE);
    Supplier<JsonNode> once =
        () -> http.send(post, observer, response -> responses.token(endpoint, response));
    return TokenRequests.send(() -> work.rule().call(ofClient, once));
  }
}
