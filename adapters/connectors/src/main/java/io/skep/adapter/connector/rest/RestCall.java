package io.skep.adapter.connector.rest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.http.Call;
import io.skep.adapter.connector.http.GuardedHttp;
import io.skep.adapter.connector.http.RetryAfter;
import io.skep.adapter.connector.job.CallProgress;
import io.skep.adapter.connector.job.FailureRule;
import io.skep.adapter.connector.job.FailureRule.FormerWait;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.Verdict;
import io.skep.adapter.connector.job.Work;
import io.skep.adapter.connector.setting.ConnectorCore;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpEntity;

/// The request of one job. All of its input is read before anything is sent.
final class RestCall {
  static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final List<String> WITH_BODY = List.of("POST", "PUT", "PATCH");
  private static final List<String> READ_ONLY = List.of("GET", "HEAD", "OPTIONS");
  private static final List<String> NOT_IDEMPOTENT = List.of("POST", "PATCH");

  private final Work work;
  private final GuardedHttp http;
  private final InstantSource time;
  private final Responses responses;
  private final Authentication authentication;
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
    var tls = new ClientTls(input.context("clientTls"));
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
            (isQuery || hasKey || !NOT_IDEMPOTENT.contains(method)) && !work.rule().isAtMostOnce(),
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
    return new OAuthClient(
            work, http, time, responses, authentication, call.connectTimeout(), call.readTimeout())
        .withToken(tokens, "401", this::sendWith);
  }

  private ObjectNode sendWith(String token) {
    headers.set("Authorization", "Bearer " + token);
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
}
