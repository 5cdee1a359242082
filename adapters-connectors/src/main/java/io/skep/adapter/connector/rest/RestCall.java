package io.skep.adapter.connector.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Documents;
import io.skep.adapter.connector.core.StoppedException;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.Call;
import io.skep.adapter.connector.http.GuardedHttp;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.Work;
import io.skep.adapter.connector.rest.Tokens.Token;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.jspecify.annotations.Nullable;

/// The request of one job. All of its input is read before anything is sent.
final class RestCall {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Duration USUAL_PAUSE = Duration.ofSeconds(1);
  private static final List<String> WITH_BODY = List.of("POST", "PUT", "PATCH");

  private final Work work;
  private final GuardedHttp http;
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

  RestCall(Work work, GuardedHttp http, Documents documents) {
    this.work = work;
    this.http = http;
    Input input = work.input();
    int maxBytes = http.settings().maxBodyBytes();
    responses = new Responses(work, documents, maxBytes);
    authentication = Authentication.of(input, work.redaction());
    tls = new ClientTls(input.context("clientTls"));
    String method =
        input.choice("method", "", "GET", "POST", "PUT", "PATCH", "DELETE", "HEAD", "OPTIONS");
    ObjectNode query = input.context("queryParameters").fields();
    headers.addAll(input.context("headers"));
    headers.addTrace(work);
    authentication.addTo(headers, query);
    URI uri = Addresses.of(input, "url", input.flag("skipEncoding"), query);
    HttpEntity entity = null;
    if (WITH_BODY.contains(method)) {
      var body = new RequestBodies(work, documents, maxBytes).body(headers.value("Content-Type"));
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

  /// Sends it again once for a server that is busy, and once for a kept token that is refused.
  ObjectNode run(Tokens tokens) {
    Token token = authentication.isOAuth() ? token(tokens, "") : null;
    boolean mayRenew = token != null && !token.isFresh();
    while (true) {
      if (token != null) headers.set("Authorization", "Bearer " + token.value());
      boolean renews = mayRenew;
      switch (http.send(call.with(headers.toList()), response -> read(response, renews))) {
        case Done(ObjectNode result) -> {
          return result;
        }
        case Busy(Duration pause) -> pause(pause);
        case TokenRefused _ -> {
          token = token(tokens, token == null ? "" : token.value());
          mayRenew = false;
        }
      }
    }
  }

  private Attempt read(ClassicHttpResponse response, boolean mayRenew) throws IOException {
    if (response.getCode() == 401 && mayRenew) return new TokenRefused();
    Duration pause = hasPaused ? null : pauseOf(response);
    return pause == null ? new Done(responses.result(response)) : new Busy(pause);
  }

  /// `null` unless the server is busy, for less than 10 seconds: longer pauses are for retries.
  private static @Nullable Duration pauseOf(ClassicHttpResponse response) {
    if (response.getCode() != 429 && response.getCode() != 503) return null;
    Header after = response.getFirstHeader("Retry-After");
    if (after == null) return USUAL_PAUSE;
    return after.getValue().matches("\\d")
        ? Duration.ofSeconds(Long.parseLong(after.getValue()))
        : null;
  }

  private void pause(Duration pause) {
    hasPaused = true;
    try {
      Thread.sleep(pause);
    } catch (InterruptedException _) {
      throw StoppedException.ofInterrupt();
    }
  }

  private Token token(Tokens tokens, String refused) {
    ObjectNode identity = Trees.object().put("tenant", work.tenantId());
    identity.set("client", authentication.fields().fields());
    identity.set("tls", tls.tls().fields());
    return tokens.of(Trees.bytes(identity)).token(refused, work.redaction(), this::askForToken);
  }

  private JsonNode askForToken(String refreshToken) {
    var own = new RequestHeaders();
    own.set("Content-Type", "application/x-www-form-urlencoded");
    // Some endpoints answer with a form unless they are asked for JSON.
    own.set("Accept", "application/json");
    String form = Addresses.form(authentication.tokenForm(own, refreshToken));
    return http.send(
        new Call(
            "POST",
            Addresses.of(authentication.fields(), "oauthTokenEndpoint", false, Trees.object()),
            own.toList(),
            new ByteArrayEntity(form.getBytes(UTF_8), null),
            call.connectTimeout(),
            call.readTimeout(),
            false,
            // The trusted certificate may be that of the API alone.
            tls.context(true)),
        responses::token);
  }
}
