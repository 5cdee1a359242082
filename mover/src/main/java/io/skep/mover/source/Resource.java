package io.skep.mover.source;

import java.util.List;
import java.util.Map;

/// A file to be deployed.
///
/// @param name ends in `.bpmn`, `.dmn` or `.form`, if it is one of these
/// @param processVersions of a BPMN file: the version that each of its processes has at the source,
///   by the process' id. Empty for other files
/// @param faults why it cannot be deployed, such as findings of the converter. If there are any, it
///   is left out, and its instances stay behind with these reasons
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record Resource(
    String name, byte[] content, Map<String, Integer> processVersions, List<String> faults) {

  public Resource(String name, byte[] content, Map<String, Integer> processVersions) {
    this(name, content, processVersions, List.of());
  }

  /// A decision, a form or another file.
  public Resource(String name, byte[] content) {
    this(name, content, Map.of());
  }
}
