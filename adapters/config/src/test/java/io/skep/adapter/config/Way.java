package io.skep.adapter.config;

import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// How keys are set.
enum Way {
  FILE,
  VARIABLE,
  PROPERTY,
  ARGUMENT;

  /// The key as it is written this way.
  String spell(String key) {
    if (this != VARIABLE) return key;
    return key.replace("-", "").replace("]", "").replaceAll("[.\\[]", "_").toUpperCase(Locale.ROOT);
  }

  Given set(Given given, Map<String, String> values) {
    switch (this) {
      case FILE ->
          given
              .configFile("way.yaml")
              .yaml(
                  "way.yaml",
                  values.entrySet().stream()
                      .map(each -> "'%s': '%s'\n".formatted(each.getKey(), each.getValue()))
                      .collect(Collectors.joining()));
      case VARIABLE -> values.forEach((key, value) -> given.variable(spell(key), value));
      case PROPERTY -> values.forEach(given::property);
      case ARGUMENT -> values.forEach((key, value) -> given.argument(key + "=" + value));
    }
    return given;
  }
}
