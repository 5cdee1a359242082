package io.skep.adapter.connector.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.JWKSet;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.port.out.Clock;
import java.net.URI;
import java.net.URISyntaxException;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The public keys that tokens are checked with, by the address of their set. A set is fetched at
/// most once in [#PAUSE_NANOS], whatever senders make up. Thread-safe; calls may wait.
final class JwkSets {
  static final int MAX_BYTES = 256 << 10;
  static final long PAUSE_NANOS = 10_000_000_000L;
  static final long FRESH_NANOS = 300_000_000_000L;

  /// So long the last keys count while their server does not answer.
  static final long OUTAGE_NANOS = 3_600_000_000_000L;

  private static final int MOST_SETS = 1_000;

  private final Function<URI, byte[]> fetch;
  private final Clock clock;
  private final Map<String, Kept> byUrl = new ConcurrentHashMap<>();

  /// @param fetch gives the body at an address, or throws [ConnectorException]
  JwkSets(Function<URI, byte[]> fetch, Clock clock) {
    this.fetch = fetch;
    this.clock = clock;
  }

  /// The keys of a set that fit a token.
  ///
  /// @throws Unusable if the set cannot be had
  List<JWK> select(String url, JWKSelector selector) {
    if (byUrl.size() >= MOST_SETS) byUrl.clear();
    return byUrl.computeIfAbsent(url, Kept::new).select(selector);
  }

  private record Fetched(JWKSet keys, long atNanos) {}

  private final class Kept {
    private final String url;
    private volatile @Nullable Fetched last;
    private long triedNanos = clock.nanoTime() - PAUSE_NANOS;
    private String failure = "";

    Kept(String url) {
      this.url = url;
    }

    List<JWK> select(JWKSelector selector) {
      Fetched known = last;
      if (known != null && clock.nanoTime() - known.atNanos() < FRESH_NANOS) {
        List<JWK> keys = selector.select(known.keys());
        if (!keys.isEmpty()) return keys;
      }
      return selector.select(renewed());
    }

    private synchronized JWKSet renewed() {
      if (clock.nanoTime() - triedNanos >= PAUSE_NANOS) {
        try {
          byte[] body = fetch.apply(new URI(url));
          last = new Fetched(JWKSet.parse(new String(body, UTF_8)), clock.nanoTime());
        } catch (ConnectorException e) {
          failure = String.valueOf(e.getMessage());
        } catch (URISyntaxException _) {
          failure = "it is not a URL";
        } catch (ParseException _) {
          failure = "the response is not a JWK set";
        }
        triedNanos = clock.nanoTime();
      }
      Fetched known = last;
      if (known != null && clock.nanoTime() - known.atNanos() < OUTAGE_NANOS) return known.keys();
      throw Unusable.forNow("Expected keys at 'inbound.auth.jwt.jwkUrl', but: " + failure);
    }
  }
}
