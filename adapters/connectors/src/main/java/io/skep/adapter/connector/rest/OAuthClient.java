package io.skep.adapter.connector.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.TokenRequests;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.Call;
import io.skep.adapter.connector.http.GuardedHttp;
import io.skep.adapter.connector.http.RetryAfter;
import io.skep.adapter.connector.job.FailureRule;
import io.skep.adapter.connector.job.FailureRule.FormerWait;
import io.skep.adapter.connector.job.Verdict;
import io.skep.adapter.connector.job.Work;
import io.skep.adapter.connector.rest.Tokens.Token;
import io.skep.adapter.connector.setting.ConnectorCore;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;

/// Gets the access tokens of one job from the endpoint in its input `authentication`. For one
/// thread.
public final class OAuthClient {
  /// The `authentication.type` for the grant with client credentials.
  public static final String CLIENT_CREDENTIALS = "oauth-client-credentials-flow";

  /// The `authentication.type` for the grant with a refresh token.
  public static final String REFRESH = "oauth-refresh-token";

  private final Work work;
  private final GuardedHttp http;
  private final InstantSource time;
  private final Responses responses;
  private final Authentication authentication;
  private final ClientTls tls;
  private final Duration connectTimeout;
  private final Duration readTimeout;

  /// For a job of another connector than REST, with one of the two types above. Adds its
  /// credentials to the job's redaction.
  public OAuthClient(Work work, ConnectorCore core, InstantSource time) {
    this(
        work,
        core.http(),
        time,
        new Responses(work, core.documents(), core.http().settings().maxBodyBytes(), false),
        Authentication.of(work.input(), work.redaction()),
        RestCall.TIMEOUT,
        RestCall.TIMEOUT);
  }

  OAuthClient(
      Work work,
      GuardedHttp http,
      InstantSource time,
      Responses responses,
      Authentication authentication,
      Duration connectTimeout,
      Duration readTimeout) {
    this.work = work;
    this.http = http;
    this.time = time;
    this.responses = responses;
    this.authentication = authentication;
    this.tls = new ClientTls(work.input().context("clientTls"));
    this.connectTimeout = connectTimeout;
    this.readTimeout = readTimeout;
  }

  /// The token endpoint.
  ///
  /// @throws InputException if it is missing or no HTTP address
  public URI endpoint() {
    return Addresses.of(authentication.fields(), "oauthTokenEndpoint", false, Trees.object());
  }

  /// Sends a request with a token, and once more with a new one if a cached token is refused.
  ///
  /// @param refusal the error code with which the server refuses a token
  /// @throws ConnectorException from `send`, or with [TokenRequests#FAILED] if there is no token
  public <T> T withToken(Tokens tokens, String refusal, Function<String, T> send) {
    Token token = token(tokens, "");
    try {
      return send.apply(token.value());
    } catch (ConnectorException e) {
      boolean isExpired =
          refusal.equals(e.code()) && work.progress().verdict() == Verdict.PERMANENT;
      if (!isExpired || token.isFresh()) throw e;
      return send.apply(token(tokens, token.value()).value());
    }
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
    URI endpoint = endpoint();
    var post =
        new Call(
            "POST",
            endpoint,
            own.toList(),
            new ByteArrayEntity(form.getBytes(UTF_8), null),
            connectTimeout,
            readTimeout,
            false,
            // The trusted certificate may be that of the API alone.
            tls.context(true));
    GuardedHttp.Observer observer =
        (response, _) -> {
          work.progress().answered(Verdict.of(response, true), TokenRequests.FAILED);
          if (response.getCode() >= 400)
            work.progress()
                .retryAfter(
                    Objects.requireNonNullElse(
                        RetryAfter.of(response, time.instant()), Duration.ZERO));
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
