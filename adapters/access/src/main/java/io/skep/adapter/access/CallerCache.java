package io.skep.adapter.access;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.EffectiveRights;
import io.skep.domain.access.caller.Standing;
import io.skep.domain.directory.Directory;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// Keeps callers for as long as the directory stays the same.
final class CallerCache {
  private static final int MAX = 10_000;

  private volatile OfVersion last = new OfVersion(Directory.INITIAL, new ConcurrentHashMap<>());

  private record OfVersion(Directory directory, Map<Object, Caller> callers) {}

  /// @param key all that the caller comes of, beside the directory
  Caller of(Directory directory, Object key, Function<EffectiveRights, Standing> standing) {
    OfVersion cache = last;
    if (!cache.directory().equals(directory) || cache.callers().size() >= MAX) {
      cache = new OfVersion(directory, new ConcurrentHashMap<>());
      last = cache;
    }
    Caller caller = cache.callers().get(key);
    if (caller == null) {
      caller = standing.apply(new EffectiveRights(directory)).caller();
      cache.callers().put(key, caller);
    }
    return caller;
  }
}
