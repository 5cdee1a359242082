package io.skep.analysis.replay;

import io.skep.domain.expression.ModelPart;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// How a report refers to elements: by name, or by ID if they have none.
///
/// @param rootId the process of the instance
/// @param byProcess gives what [#labelsOf] returns for a process ID
record ElementLabels(String rootId, Function<String, Map<String, String>> byProcess) {
  private static final int MAX_NAME_CHARS = 100;

  /// The labels of the named elements of two versions of a process, by ID. Descriptions identify
  /// groups, so a name that could stand for several elements is followed by the ID.
  static Map<String, String> labelsOf(List<ModelPart> before, List<ModelPart> after) {
    var names = new HashMap<String, String>();
    for (List<ModelPart> parts : List.of(before, after))
      for (ModelPart part : parts)
        if (part.kind() == ModelPart.Kind.ELEMENT) {
          String name = part.name().strip().replaceAll("\\s+", " ");
          names.put(
              part.id(), name.isEmpty() ? part.id() : Comparison.abbreviated(name, MAX_NAME_CHARS));
        }
    var counts = new HashMap<String, Integer>();
    names.values().forEach(name -> counts.merge(name, 1, Integer::sum));
    names.entrySet().removeIf(each -> each.getKey().equals(each.getValue()));
    names.replaceAll(
        (id, name) -> counts.getOrDefault(name, 0) > 1 ? "%s (%s)".formatted(name, id) : name);
    return names;
  }

  String plain(String processId, String elementId) {
    return byProcess.apply(processId).getOrDefault(elementId, elementId);
  }

  /// In quotes, and with its process if that is a called one.
  String of(Address at) {
    String processId = at.processId();
    String label = plain(processId, at.elementId());
    return processId.equals(rootId) || processId.equals(at.elementId())
        ? "'%s'".formatted(label)
        : "'%s' in '%s'".formatted(label, processId);
  }
}
