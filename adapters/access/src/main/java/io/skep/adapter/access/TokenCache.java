package io.skep.adapter.access;

import io.skep.domain.access.caller.Principal;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Caches the principals of recently verified tokens: checking a signature is slow, and clients
/// send the token with every call.
final class TokenCache {
  private static final int MAX = 10_000;

  private final Fingerprints fingerprints = new Fingerprints();

  private final Map<String, Shown> entries =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Shown> eldest) {
          return size() > MAX;
        }
      };

  private record Shown(Principal principal, long endsAtMs) {}

  /// `null` if it was not shown, or too long ago.
  synchronized @Nullable Principal find(String authorization, long nowMs) {
    Shown entry = entries.get(fingerprints.of(authorization));
    return entry == null || entry.endsAtMs <= nowMs ? null : entry.principal;
  }

  synchronized void keep(String authorization, Principal principal, long endsAtMs) {
    entries.put(fingerprints.of(authorization), new Shown(principal, endsAtMs));
  }
}
