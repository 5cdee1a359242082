package io.skep.adapter.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/// An identity provider on loopback that signs `ada` in, and notes what it is asked.
public final class MockProvider implements AutoCloseable {
  public final URI issuer;

  /// Go over the usual claims of each kind of answer.
  public final Map<String, Object> idClaims = new ConcurrentHashMap<>();

  public final Map<String, Object> accessClaims = new ConcurrentHashMap<>();
  public final Map<String, Object> userInfo = new ConcurrentHashMap<>(Map.of("sub", "ada"));

  /// Their forms, with the header `authorization`.
  public final List<Map<String, String>> tokenRequests = new CopyOnWriteArrayList<>();

  /// In place of 200, by path.
  public final Map<String, Integer> statuses = new ConcurrentHashMap<>();

  public volatile boolean givesRefreshTokens = true;
  public volatile boolean givesIdTokens = true;
  public volatile ECKey signingKey = key();

  private final JWKSet published = new JWKSet(signingKey.toPublicJWK());
  private final HttpServer server;
  private volatile String nonce = "";

  public MockProvider() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    issuer = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    server.createContext("/", this::answer);
    server.start();
  }

  public static ECKey key() {
    try {
      return new ECKeyGenerator(Curve.P_256).keyID("one").generate();
    } catch (JOSEException e) {
      throw new AssertionError(e);
    }
  }

  public static Map<String, String> parameters(String query) {
    var first = new HashMap<String, String>();
    URLUtils.parseParameters(query).forEach((name, all) -> first.put(name, all.getFirst()));
    return first;
  }

  /// What the browser comes back with from this address.
  public Map<String, String> visit(String location) {
    Map<String, String> asked = parameters(URI.create(location).getRawQuery());
    nonce = asked.get("nonce");
    return new HashMap<>(Map.of("code", "c1", "state", asked.get("state")));
  }

  public String accessToken() {
    return token(Map.of("aud", "zeebe-api"), accessClaims);
  }

  private String token(Map<String, Object> usual, Map<String, Object> more) {
    long now = System.currentTimeMillis() / 1_000;
    var claims =
        new HashMap<String, Object>(
            Map.of("iss", issuer.toString(), "sub", "ada", "iat", now, "exp", now + 600));
    claims.putAll(usual);
    claims.putAll(more);
    var token =
        new JWSObject(
            new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("one").build(), new Payload(claims));
    try {
      token.sign(new ECDSASigner(signingKey));
    } catch (JOSEException e) {
      throw new AssertionError(e);
    }
    return token.serialize();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      Map<String, Object> json =
          switch (path) {
            case "/keys" -> published.toJSONObject();
            case "/userinfo" -> userInfo;
            case "/token" -> tokens(exchange);
            default ->
                Map.of(
                    "issuer", issuer.toString(),
                    "jwks_uri", issuer + "/keys",
                    "authorization_endpoint", issuer + "/authorize",
                    "token_endpoint", issuer + "/token",
                    "userinfo_endpoint", issuer + "/userinfo",
                    "end_session_endpoint", issuer + "/leave");
          };
      int status = statuses.getOrDefault(path, 200);
      byte[] body =
          JSONObjectUtils.toJSONString(status == 200 ? json : Map.of("error", "invalid_grant"))
              .getBytes(UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.getResponseHeaders().set("Connection", "close");
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private Map<String, Object> tokens(HttpExchange exchange) throws IOException {
    var form = parameters(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    form.put("authorization", exchange.getRequestHeaders().getFirst("Authorization"));
    tokenRequests.add(form);
    var answer = new HashMap<String, Object>(Map.of("token_type", "Bearer", "expires_in", 600));
    answer.put("access_token", accessToken());
    if (givesIdTokens)
      answer.put("id_token", token(Map.of("aud", "skep", "nonce", nonce), idClaims));
    if (givesRefreshTokens) answer.put("refresh_token", "r" + tokenRequests.size());
    return answer;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
