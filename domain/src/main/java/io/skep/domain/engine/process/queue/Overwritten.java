package io.skep.domain.engine.process.queue;

import io.skep.domain.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A variable that [EarlyIterations] have set ahead of the current cause. The remaining steps of
/// that cause read its earlier value.
///
/// @param before has that value as its only member, or is empty if the variable did not exist
public record Overwritten(long scopeKey, String name, JsonObject before) {
  /// The entry of a variable, `null` if there is none.
  public static @Nullable Overwritten find(List<Overwritten> all, long scopeKey, String name) {
    for (int i = 0; i < all.size(); i++)
      if (all.get(i).scopeKey == scopeKey && all.get(i).name.equals(name)) return all.get(i);
    return null;
  }
}
