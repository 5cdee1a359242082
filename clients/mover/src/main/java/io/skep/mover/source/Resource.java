package io.skep.mover.source;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A file to be deployed.
///
/// @param name ends in `.bpmn`, `.dmn` or `.form`, if it is one of these
/// @param versions by their ids, the versions at the source of the processes in a BPMN file, or of
///   the form. Empty for other files
/// @param faults why it cannot be deployed, such as findings of the converter. If there are any, it
///   is left out, and its instances stay behind with these reasons
/// @param rules the release by whose rules its processes or decisions run at a Skep source, such as
///   `0.5`; `null` to leave the choice to the target
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record Resource(
    String name,
    byte[] content,
    Map<String, Integer> versions,
    List<String> faults,
    @Nullable String rules) {

  /// A file without rules.
  public Resource(String name, byte[] content, Map<String, Integer> versions, List<String> faults) {
    this(name, content, versions, faults, null);
  }

  public Resource(String name, byte[] content, Map<String, Integer> versions) {
    this(name, content, versions, List.of());
  }

  /// A decision, a form or another file.
  public Resource(String name, byte[] content) {
    this(name, content, Map.of());
  }

  /// The same file with other rules.
  public Resource withRules(@Nullable String others) {
    return new Resource(name, content, versions, faults, others);
  }

  /// Whether it is a BPMN or DMN file.
  public boolean isModel() {
    return name.toLowerCase(Locale.ROOT).matches("(?s)(.*\\.)?(bpmn|xml|dmn)");
  }
}
