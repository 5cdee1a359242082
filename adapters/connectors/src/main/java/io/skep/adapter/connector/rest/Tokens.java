package io.skep.adapter.connector.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.Redaction;
import io.skep.adapter.connector.core.StoppedException;
import io.skep.adapter.connector.job.Work;
import io.skep.crypto.digest.ContentDigest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/// Access tokens of OAuth, in memory until shortly before they expire. Thread-safe.
public final class Tokens {
  private static final int MOST_KEPT = 1_000;
  private static final long MARGIN_MS = Duration.ofSeconds(30).toMillis();

  /// Where the endpoint does not say.
  private static final long USUAL_SECONDS = 300;

  private static final long LONGEST_SECONDS = Duration.ofDays(1).toSeconds();

  private final InstantSource time;

  /// The one that was used longest ago comes first.
  private final Map<String, Grant> grants = new LinkedHashMap<>(16, 0.75f, true);

  /// @param isFresh whether it was fetched just now, so that fetching another is of no use
  record Token(String value, boolean isFresh) {
    @Override
    public String toString() {
      return Redaction.MASK;
    }
  }

  /// An empty cache, whose tokens expire by this time.
  public Tokens(InstantSource time) {
    this.time = time;
  }

  /// @param identity differs with the tenant and with all that a token is asked for with
  synchronized Grant of(byte[] identity) {
    Grant grant =
        grants.computeIfAbsent(new ContentDigest().add(identity).hash(), _ -> new Grant());
    if (grants.size() > MOST_KEPT) grants.remove(grants.keySet().iterator().next());
    return grant;
  }

  /// Whether a token request may have failed because of its credentials.
  static boolean isRefusal(ConnectorException e) {
    JsonNode variables = e.variables();
    return variables != null
        && Set.of(400, 401, 403).contains(variables.at("/response/status").asInt())
        && !variables.at("/response/body/error").asText().equals("invalid_scope");
  }

  /// The tokens of one client. Jobs that need a new one at the same time fetch it once.
  final class Grant {
    private final ReentrantLock lock = new ReentrantLock();
    private String accessToken = "";
    private String refreshToken = "";
    private long goodUntilMs;

    /// @param refused a token that is not to be given again; empty for none
    /// @param endpoint is given the refresh token that it sent last, or an empty text
    Token token(String refused, Work work, Function<String, JsonNode> endpoint) {
      Redaction redaction = work.redaction();
      try {
        lock.lockInterruptibly();
      } catch (InterruptedException _) {
        throw StoppedException.ofInterrupt();
      }
      try {
        redaction.add(refreshToken);
        boolean isGood = time.millis() < goodUntilMs && !accessToken.equals(refused);
        if (!isGood) fetch(endpoint);
        redaction.add(accessToken);
        return new Token(accessToken, !isGood);
      } finally {
        lock.unlock();
      }
    }

    private void fetch(Function<String, JsonNode> endpoint) {
      goodUntilMs = 0;
      long askedAtMs = time.millis();
      JsonNode answer;
      try {
        answer = endpoint.apply(refreshToken);
      } catch (ConnectorException e) {
        // The next try begins with the model's, which may have been valid all along.
        if (isRefusal(e)) refreshToken = "";
        throw e;
      }
      accessToken = answer.path("access_token").asText();
      refreshToken = answer.path("refresh_token").asText(refreshToken);
      long lifeMs =
          1000L * Math.clamp(answer.path("expires_in").asLong(USUAL_SECONDS), 0, LONGEST_SECONDS);
      goodUntilMs = askedAtMs + lifeMs - Math.min(MARGIN_MS, lifeMs / 2);
    }
  }
}
