package io.skep.adapter.bpmn.feel;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Mappings as a person would have written them in FEEL, for incidents: `{order: {id: x}}`.
final class MappingText {
  /// Texts of sources, and those of targets within variables, by name.
  private final Map<String, Object> entries = new LinkedHashMap<>();

  private void put(List<String> path, String source) {
    var name = path.getFirst();
    if (path.size() == 1) {
      entries.put(name, source);
      return;
    }
    var inner = entries.get(name) instanceof MappingText known ? known : new MappingText();
    entries.put(name, inner);
    inner.put(path.subList(1, path.size()), source);
  }

  /// @param sources their texts, one for each mapping
  static String of(List<Mapping> mappings, List<String> sources) {
    var text = new MappingText();
    for (int i = 0; i < mappings.size(); i++) text.put(mappings.get(i).path(), sources.get(i));
    return text.toString();
  }

  @Override
  public String toString() {
    var text = new StringBuilder("{");
    entries.forEach(
        (name, entry) -> {
          if (text.length() > 1) text.append(", ");
          text.append(name).append(": ").append(entry);
        });
    return text.append('}').toString();
  }
}
