package io.skep.mover.source;

import java.util.List;
import java.util.Map;

/// A file to be deployed.
///
/// @param name ends in `.bpmn`, `.dmn` or `.form`, if it is one of these
/// @param versions by their ids, the versions at the source of the processes in a BPMN file, or of
///   the form. Empty for other files
/// @param faults why it cannot be deployed, such as findings of the converter. If there are any, it
///   is left out, and its instances stay behind with these reasons
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record Resource(
    String name, byte[] content, Map<String, Integer> versions, List<String> faults) {

  public Resource(String name, byte[] content, Map<String, Integer> versions) {
    this(name, content, versions, List.of());
  }

  /// A decision, a form or another file.
  public Resource(String name, byte[] content) {
    this(name, content, Map.of());
  }
}
