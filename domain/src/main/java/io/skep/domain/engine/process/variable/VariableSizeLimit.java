package io.skep.domain.engine.process.variable;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.limits.MemoryLimit;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.incident.Incidents;
import io.skep.domain.json.ChunkedArray;
import io.skep.domain.json.JsonObject;

/// The limits for the variables that a step creates: their own size, and the [MemoryLimit]. Each
/// method returns whether they fit, and raises an incident if they do not.
public final class VariableSizeLimit {
  /// The default maximum size of a message, so no worker could receive a larger value. Not
  /// configurable, because all replicas have to agree.
  public static final int MAX_VALUE_BYTES = 4 << 20;

  private VariableSizeLimit() {}

  /// Whether a variable is within the size limit.
  ///
  /// @param value as JSON
  public static boolean fits(ElementInstance self, String name, byte[] value, Turn turn) {
    turn.made(value.length);
    return fits(self, name, value.length, turn) && MemoryLimit.admits(self, value.length, turn);
  }

  /// Whether a list is within the size limit with one more item.
  ///
  /// @param item all that is new in the list, as JSON
  public static boolean fits(
      ElementInstance self, String name, ChunkedArray list, byte[] item, Turn turn) {
    turn.made(item.length);
    return fits(self, name, list.length(), turn) && MemoryLimit.admits(self, item.length, turn);
  }

  public static boolean fit(ElementInstance self, JsonObject variables, Turn turn) {
    turn.made(variables.textLength());
    int length = variables.textLength();
    for (int i = 0; length > MAX_VALUE_BYTES && i < variables.size(); i++)
      if (!fits(self, variables.name(i), variables.length(i), turn)) return false;
    return MemoryLimit.admits(self, length, turn);
  }

  private static boolean fits(ElementInstance self, String name, int bytes, Turn turn) {
    if (bytes <= MAX_VALUE_BYTES || turn.replays(Replayed.UNLIMITED_RUNAWAYS)) return true;
    Incidents.raise(
        self,
        IncidentType.MESSAGE_SIZE_EXCEEDED,
        "Expected variable '%s' to have %d bytes at most, but it would have %d. Make what it comes from smaller, and resolve the incident."
            .formatted(name, MAX_VALUE_BYTES, bytes),
        turn);
    return false;
  }
}
