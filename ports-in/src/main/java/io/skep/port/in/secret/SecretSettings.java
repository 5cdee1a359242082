package io.skep.port.in.secret;

import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Where secrets come from, and who may see them.
///
/// @param directory with a file for each secret; `null` if there is none
/// @param prefix of the environment variables that are secrets; `null` if none are
/// @param isPerTenant whether each tenant has secrets of its own
/// @param cacheTtl how long a value is used without reading it again; zero for no cache
/// @param cacheSize how many values the cache holds, 0 or more
/// @param revealsToAnonymous whether the API returns values to unauthenticated callers
public record SecretSettings(
    @Nullable Path directory,
    @Nullable String prefix,
    boolean isPerTenant,
    Duration cacheTtl,
    int cacheSize,
    boolean revealsToAnonymous) {

  /// The key of [#revealsToAnonymous].
  public static final String ANONYMOUS_KEY = "skep.secrets.revealToAnonymous";

  /// Whether there is a store.
  public boolean hasStore() {
    return directory != null || prefix != null;
  }
}
