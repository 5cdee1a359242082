package io.skep.adapter.config;

import io.skep.adapter.config.Configuration.Value;
import io.skep.adapter.config.source.Setting;
import io.skep.adapter.config.value.Parameters;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;

/// Reads a key of the type [Parameters#TYPE]. As with Spring Boot's maps, the entries of all
/// sources are combined, and their names keep their spelling.
///
/// @param fill replaces the placeholders in a value
/// @param problems receives invalid settings
record ParameterTree(BiFunction<String, Setting, String> fill, List<String> problems) {

  /// @param sources the strongest first
  Value<Map<String, String>> read(Key<Map<String, String>> key, List<List<Setting>> sources) {
    var parameters = new TreeMap<String, String>();
    String origin = Configuration.DEFAULT;
    List<String> paths = key.paths().reversed();
    for (List<Setting> source : sources.reversed()) {
      for (String path : paths) {
        for (Setting setting : source) {
          if (setting.path().equals(path)) parameters.putAll(all(key, setting));
          else if (setting.path().startsWith(path + ".")) parameters.putAll(one(path, setting));
          else continue;
          origin = setting.origin();
        }
      }
    }
    parameters.values().removeIf(String::isEmpty);
    return new Value<>(key, parameters.isEmpty() ? null : parameters, origin);
  }

  private Map<String, String> all(Key<Map<String, String>> key, Setting setting) {
    String query = fill.apply(setting.value(), setting);
    try {
      return query.isBlank() ? Map.of() : key.type().parser().apply(query);
    } catch (IllegalArgumentException _) {
      problems.add(
          "%s must be %s, but it is neither (%s)"
              .formatted(setting.name(), key.type().accepts(), setting.origin()));
      return Map.of();
    }
  }

  private Map<String, String> one(String path, Setting setting) {
    String below = setting.path().substring(path.length() + 1);
    if (below.matches("(.*\\.)?\\d+")) {
      problems.add(
          "%s is an item of a list (%s). Set a single value"
              .formatted(setting.name(), setting.origin()));
      return Map.of();
    }
    return Map.of(name(below, setting), fill.apply(setting.value(), setting));
  }

  /// A path has lost the case, `-` and `_` of a name. A variable such as `…_LOGIN_HINT` has no
  /// case, and its underscores have become dots.
  private static String name(String below, Setting setting) {
    if (setting.isVariable() && !setting.name().contains(".")) return below.replace('.', '_');
    String written = setting.name().replace(".[", ".").replace('[', '.').replace("]", "");
    List<String> parts = List.of(written.split("\\.", -1));
    int count = below.split("\\.", -1).length;
    return String.join(".", parts.subList(parts.size() - count, parts.size()));
  }
}
