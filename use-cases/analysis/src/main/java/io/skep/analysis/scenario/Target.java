package io.skep.analysis.scenario;

import io.skep.domain.json.JsonObject;
import org.jspecify.annotations.Nullable;

/// Selects one of the jobs, user tasks, timers, incidents or element instances that exist.
///
/// @param name the ID or name of an element, `PROCESS/ELEMENT`, a job type, or the ID of a mocked
///   process
/// @param where values of variables that the element instance must see
/// @param index among those that match, oldest first, from 1
/// @param selector decides in place of the name, unless it is `null`
public record Target(String name, JsonObject where, int index, @Nullable Selector selector) {

  /// Selects by name.
  public Target(String name, JsonObject where, int index) {
    this(name, where, index, null);
  }
}
