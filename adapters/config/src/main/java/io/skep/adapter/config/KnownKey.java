package io.skep.adapter.config;

import io.skep.adapter.config.value.Blanks;
import java.util.List;

/// A key that Zeebe has and this program does not support.
///
/// @param name such as `zeebe.broker.data.runtimeDirectory`; ends in `.*` if any key below is
///   meant, and has `*` elsewhere for any one part
/// @param harmless values that ask for nothing, or for what holds anyway; others are warned about
///   or refused
/// @param refused whether other values stop the start, because to do without would be dangerous
/// @param tolerated values that are only warned about though `refused`: they ask for no protection
/// @param note why, or what to use instead
public record KnownKey(
    String name, List<String> harmless, boolean refused, List<String> tolerated, String note) {

  KnownKey(String name, List<String> harmless, boolean refused, String note) {
    this(name, harmless, refused, List.of(), note);
  }

  boolean isHarmless(String value) {
    return harmless.stream().anyMatch(Blanks.strip(value)::equalsIgnoreCase);
  }

  boolean isTolerated(String value) {
    return tolerated.stream().anyMatch(Blanks.strip(value)::equalsIgnoreCase);
  }

  /// @param path the parts of a normalised name
  boolean matches(String[] path) {
    String[] parts = Paths.ofName(name).split("\\.", -1);
    boolean isOpen = name.endsWith(".*");
    int count = isOpen ? parts.length - 1 : parts.length;
    if (isOpen ? path.length < count : path.length != count) return false;
    for (int i = 0; i < count; i++) {
      if (!parts[i].equals("*") && !parts[i].equals(path[i])) return false;
    }
    return true;
  }
}
