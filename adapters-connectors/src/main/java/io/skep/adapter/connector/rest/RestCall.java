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
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.Work;
import io.skep.adapter.connector.rest.Tokens.Token;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;

/// The request of one job. All of its input is read before anything is sent.
final class RestCall {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Duration USUAL_PAUSE = Duration.ofSeconds(1);
  private static final List<String> WITH_BODY = List.of("POST", "PUT", "PATCH");
  private static final List<String> READ_ONLY = List.of("GET", "HEAD", "OPTIONS");

  private final Work work;
  private final GuardedHttp http;
  private final InstantSource time;
  private final Responses responses;
  private final Authentication authentication;
  private final ClientTls tls;
  private final RequestHeaders headers = new RequestHeaders();

  /// Without its headers, which change with the token.
  private final Call call;

  private boolean hasPaused;

  /// What came of sending it once.
  private sealed interface Attempt {}

  private record Done(ObjectNode result) implements Attempt {}

  private record Busy(Duration pause) implements Attempt {}

  private record TokenRefused() implements Attempt {}

  RestCall(Work work, ConnectorCore core, InstantSource time) {
    this.time = time;
    this.work = work;
    this.http = core.http();
    Input input = work.input();
    int maxBytes = http.settings().maxBodyBytes();
    responses = new Responses(work, core.documents(), maxBytes);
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
  }

  /// Sends it again once for a server that is briefly busy, and once for a kept token that is
  /// refused, but never after it has succeeded.
  ObjectNode run(Tokens tokens) {
    Token token = authentication.isOAuth() ? token(tokens, "") : null;
    boolean mayRenew = token != null && !token.isFresh();
    while (true) {
      if (token != null) headers.set("Authorization", "Bearer " + token.value());
      boolean renews = mayRenew;
      Call signed = call.with(headers.toList());
      switch (http.send(signed, this::observe, response -> read(response, renews))) {
        case Done(ObjectNode result) -> {
          return result;
        }
        case Busy(Duration pause) -> {
          hasPaused = true;
          RetryAfter.sleep(pause);
          work.progress().retryAfter(Duration.ZERO);
        }
        case TokenRefused _ -> {
          token = token(tokens, token == null ? "" : token.value());
          mayRenew = false;
        }
      }
    }
  }

  private void observe(ClassicHttpResponse response, boolean isForwarded) {
    if (response.getCode() < 400 && !isForwarded)
      work.progress().succeeded(response.getCode(), READ_ONLY.contains(call.method()));
    work.progress().retryAfter(retryAfter(response, Duration.ZERO));
  }

  private Duration retryAfter(ClassicHttpResponse response, Duration absent) {
    return Objects.requireNonNullElse(RetryAfter.of(response, time.instant()), absent);
  }

  private Attempt read(ClassicHttpResponse response, boolean mayRenew) throws IOException {
    // An error can also follow a success: that of the page to which a POST was redirected.
    if (!work.progress().hasSucceeded()) {
      int status = response.getCode();
      if (status == 401 && mayRenew && retryAfter(response, Duration.ZERO).isZero())
        return new TokenRefused();
      if ((status == 429 || status == 503) && !hasPaused) {
        Duration pause = retryAfter(response, USUAL_PAUSE);
        if (pause.compareTo(RetryAfter.LONG_PAUSE) < 0) return new Busy(pause);
      }
    }
    return new Done(responses.result(response));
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
    var request =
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
        (response, _) ->
            work.progress()
                .retryAfter(
                    response.getCode() < 400 ? Duration.ZERO : retryAfter(response, Duration.ZERO));
    return TokenRequests.send(
        () -> http.send(request, observer, response -> responses.token(endpoint, response)));
  }
}
