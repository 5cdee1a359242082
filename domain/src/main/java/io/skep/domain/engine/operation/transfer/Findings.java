package io.skep.domain.engine.operation.transfer;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Collects the results of one import: errors, derived values, and the new keys for the source's
/// IDs.
final class Findings {
  /// The limit for errors, and separately for derived values.
  static final int MAX_LISTED = 100;

  /// The length limit of a message, which may quote the value of an expression.
  private static final int MAX_CHARACTERS = 1_000;

  private final Map<String, Finding> faults = new LinkedHashMap<>();
  private final Map<String, Finding> workedOut = new LinkedHashMap<>();
  private final Map<String, NewKey> keys = new LinkedHashMap<>();
  private int unlisted;

  /// Records only the first error at a path, because later ones follow from it.
  void fault(Given place, String message) {
    if (faults.size() < MAX_LISTED)
      faults.computeIfAbsent(place.path(), path -> new Finding(path, cut(message)));
  }

  void workedOut(Given place, String message) {
    if (workedOut.size() == MAX_LISTED) {
      unlisted++;
      return;
    }
    var finding = new Finding(place.path(), cut(message));
    workedOut.put(finding.path() + message, finding);
  }

  private static String cut(String message) {
    if (message.length() <= MAX_CHARACTERS) return message;
    boolean splitsPair = Character.isHighSurrogate(message.charAt(MAX_CHARACTERS - 1));
    return message.substring(0, splitsPair ? MAX_CHARACTERS - 1 : MAX_CHARACTERS) + "...";
  }

  /// Records the new key of an entity, if the input gives it an ID.
  void name(NewKey.Kind kind, Given thing, long key) {
    String id = thing.get("id").id();
    if (id.isEmpty()) return;
    if (keys.putIfAbsent(kind.number() + id, new NewKey(kind, id, key)) != null)
      thing.get("id").fault("Expected each %s to have its own id, but two have '%s'", kind, id);
  }

  /// Returns the new key for a source ID, or 0 if the ID is unknown.
  long keyOf(NewKey.Kind kind, String id) {
    NewKey found = keys.get(kind.number() + id);
    return found == null ? 0 : found.key();
  }

  boolean hasFaults() {
    return !faults.isEmpty();
  }

  List<Finding> faults() {
    return List.copyOf(faults.values());
  }

  List<Finding> workedOut() {
    var all = new ArrayList<>(workedOut.values());
    if (unlisted > 0) all.add(new Finding("$", "and %d more".formatted(unlisted)));
    return List.copyOf(all);
  }

  List<NewKey> keys() {
    return List.copyOf(keys.values());
  }
}
