package io.skep.domain.engine.process.variable;

import io.skep.domain.json.JsonObject;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;

/// Deduplicates large variable values of called instances in memory. For example, each of 10,000
/// instances that a multi-instance activity calls gets the list of all items. This cache is not
/// part of the state, and has no visible effect.
public final class SharedValues {
  /// Smaller values are not worth it.
  public static final int MIN_BYTES = 1_024;

  private static final int MAX_NAMES = 1_024;

  private final Map<String, WeakReference<byte[]>> lastByName = new HashMap<>();

  SharedValues() {}

  /// The value of a member. The array may be shared, so the caller must not modify it.
  byte[] of(JsonObject document, int member) {
    WeakReference<byte[]> reference = lastByName.get(document.name(member));
    byte[] last = reference == null ? null : reference.get();
    if (last != null && document.hasValue(member, last)) return last;
    if (lastByName.size() >= MAX_NAMES) lastByName.clear();
    byte[] value = document.value(member);
    lastByName.put(document.name(member), new WeakReference<>(value));
    return value;
  }
}
