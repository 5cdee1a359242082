package io.skep.analysis.scenario;

import io.skep.domain.json.JsonObject;

/// Selects one of the jobs, user tasks, timers, incidents or element instances that exist.
///
/// @param name an element ID, `PROCESS/ELEMENT`, a job type, or the ID of a mocked process
/// @param where values of variables that the element instance must see
/// @param index among those that match, oldest first, from 1
public record Target(String name, JsonObject where, int index) {

  /// The oldest with this name.
  public static Target of(String name) {
    return new Target(name, JsonObject.empty(), 1);
  }
}
