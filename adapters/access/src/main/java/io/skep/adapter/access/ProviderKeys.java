package io.skep.adapter.access;

import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jose.util.JSONObjectUtils;
import io.skep.port.out.Clock;
import java.io.IOException;
import java.net.URI;
import java.text.ParseException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The signing keys of an identity provider, which stay in use while it is unreachable.
///
/// Nimbus' own source makes callers wait for a provider that hangs, and its rate limit fails a good
/// token with a new key after two tokens with unknown ones. Here all who miss a key share one
/// fetch.
final class ProviderKeys implements JWKSource<SecurityContext> {
  private static final Logger LOG = LoggerFactory.getLogger(ProviderKeys.class);

  static final long FRESH_MS = 5 * 60_000;

  /// A key that was withdrawn during an outage counts for so long at most.
  static final long OUTAGE_MS = 24 * 3_600_000L;

  private static final long PAUSE_NANOS = 1_000_000_000;
  private static final long WARN_MS = 60_000;
  private static final int TIMEOUT_MS = 5_000;
  private static final int MAX_BYTES = 1 << 20;
  private static final int MAX_WAITING = 256;

  private static final JWKSelector ANY = new JWKSelector(new JWKMatcher.Builder().build());

  private final String issuer;
  private final @Nullable URI place;
  private final Clock clock;
  private final long fetchMs;
  private final DefaultResourceRetriever retriever =
      ProviderConnections.retriever(TIMEOUT_MS, MAX_BYTES);
  private final Semaphore waiting = new Semaphore(MAX_WAITING);
  private volatile @Nullable Fetched fetched;
  private volatile @Nullable Outage outage;

  /// The fetch that is planned or under way.
  private @Nullable CompletableFuture<Void> fetch;

  private long endedAtNanos = System.nanoTime() - PAUSE_NANOS;

  private record Fetched(JWKSet keys, long atMs) {}

  private record Outage(String why, long sinceMs, long warnedAtMs) {}

  /// @param place of the keys; `null` to ask the issuer
  ProviderKeys(String issuer, @Nullable URI place, Clock clock) {
    this(issuer, place, clock, 2L * TIMEOUT_MS);
  }

  /// @param fetchMs the limit for a whole fetch, because a socket timeout restarts with each byte
  ProviderKeys(String issuer, @Nullable URI place, Clock clock, long fetchMs) {
    this.fetchMs = fetchMs;
    this.issuer = issuer;
    this.place = place;
    this.clock = clock;
  }

  /// Milliseconds since the first of the fetches that have failed in a row; 0 if the last one
  /// worked.
  long outageMs() {
    Outage now = outage;
    return now == null ? 0 : Math.max(1, clock.nowMs() - now.sinceMs());
  }

  /// May wait for the provider, unless that is known to be away and the key is at hand.
  @Override
  public List<JWK> get(JWKSelector selector, @Nullable SecurityContext context)
      throws KeySourceException {
    List<JWK> found = select(selector, FRESH_MS);
    if (!found.isEmpty()) return found;
    CompletableFuture<Void> next = refresh();
    boolean isAtHand = !select(selector, OUTAGE_MS).isEmpty();
    if (isAtHand) {
      if (outage == null) next.copy().completeOnTimeout(null, 1, TimeUnit.SECONDS).join();
    } else if (select(ANY, OUTAGE_MS).isEmpty()) {
      next.join();
    } else if (waiting.tryAcquire()) {
      // Tokens with made-up key ids must leave room for others.
      next.join();
      waiting.release();
    }
    found = select(selector, OUTAGE_MS);
    Outage now = outage;
    if (found.isEmpty() && now != null) throw new KeySourceException(now.why());
    return found;
  }

  /// Those that are at hand and need not be fetched again yet.
  List<JWK> fresh(JWKSelector selector) {
    return select(selector, FRESH_MS);
  }

  private List<JWK> select(JWKSelector selector, long maxAgeMs) {
    Fetched last = fetched;
    return last == null || clock.nowMs() - last.atMs() > maxAgeMs
        ? List.of()
        : selector.select(last.keys());
  }

  /// The provider is asked once a second at most.
  private synchronized CompletableFuture<Void> refresh() {
    if (fetch == null) {
      long pause = Math.max(0, endedAtNanos + PAUSE_NANOS - System.nanoTime());
      fetch =
          CompletableFuture.runAsync(
              this::fetch,
              CompletableFuture.delayedExecutor(
                  pause, TimeUnit.NANOSECONDS, Thread::startVirtualThread));
    }
    return fetch;
  }

  /// On a virtual thread of its own, whose socket an interrupt closes.
  private void fetch() {
    CompletableFuture.delayedExecutor(fetchMs, TimeUnit.MILLISECONDS, Runnable::run)
        .execute(Thread.currentThread()::interrupt);
    try {
      fetched = new Fetched(JWKSet.parse(read(address())), clock.nowMs());
      if (outage != null) LOG.info("The identity provider {} is reachable again", issuer);
      outage = null;
    } catch (IOException | ParseException | RuntimeException e) {
      failed(e.toString());
    } finally {
      synchronized (this) {
        fetch = null;
        endedAtNanos = System.nanoTime();
      }
    }
  }

  private void failed(String why) {
    long nowMs = clock.nowMs();
    Outage before = outage;
    if (before != null && nowMs - before.warnedAtMs() < WARN_MS) return;
    outage = new Outage(why, before == null ? nowMs : before.sinceMs(), nowMs);
    Fetched last = fetched;
    LOG.warn(
        "Could not read the keys of the identity provider {}: {}. {}",
        issuer,
        why,
        last == null || nowMs - last.atMs() > OUTAGE_MS
            ? "All tokens are rejected until it responds"
            : "Its cached keys stay valid until " + Instant.ofEpochMilli(last.atMs() + OUTAGE_MS));
  }

  private URI address() throws IOException, ParseException {
    if (place != null) return place;
    String page = issuer.replaceAll("/+$", "") + "/.well-known/openid-configuration";
    URI keys = JSONObjectUtils.getURI(JSONObjectUtils.parse(read(URI.create(page))), "jwks_uri");
    if (keys == null) throw new IOException(page + " has no jwks_uri");
    return keys;
  }

  private String read(URI address) throws IOException {
    return retriever.retrieveResource(address.toURL()).getContent();
  }
}
