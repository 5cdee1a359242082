package io.skep.adapter.config.source;

import io.skep.adapter.config.Inputs;
import io.skep.adapter.config.Paths;
import io.skep.adapter.config.value.Blanks;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/// The settings that select the configuration files of Spring Boot, and therefore of Zeebe. Skep
/// honors them, so that the settings of a Zeebe container keep working.
public enum SpringSettings {
  LOCATION("spring.config.location"),
  ADDITIONAL_LOCATION("spring.config.additional-location"),
  IMPORT("spring.config.import"),
  JSON("spring.application.json"),
  NAME("spring.config.name"),
  ACTIVE_PROFILES("spring.profiles.active");

  private final String key;

  SpringSettings(String key) {
    this.key = key;
  }

  /// From the command line, a system property or a variable.
  ///
  /// @return empty if it is not set
  String of(Inputs inputs) {
    for (String argument : inputs.arguments()) {
      int equals = argument.indexOf('=');
      if (equals > 0 && isNamed(argument.substring(0, equals))) {
        return argument.substring(equals + 1);
      }
    }
    String variable = key.toUpperCase(Locale.ROOT).replace('.', '_');
    return Stream.of(
            inputs.systemProperties().get(key),
            inputs.variables().get(variable.replace("-", "")),
            inputs.variables().get(variable.replace('-', '_')))
        .filter(value -> value != null && !value.isBlank())
        .findFirst()
        .orElse("");
  }

  private boolean isNamed(String name) {
    return Paths.ofName(name).equals(Paths.ofName(key));
  }

  /// Whether the key is one of these.
  public static boolean has(String name) {
    return Stream.of(values()).anyMatch(setting -> setting.isNamed(name));
  }

  /// Of files without ending.
  static List<String> names(Inputs inputs) {
    List<String> names = split(NAME.of(inputs));
    return names.isEmpty() ? List.of("application") : names;
  }

  /// The profiles that are active.
  ///
  /// @param settings of files, which may name profiles as well
  /// @return `default` if there is no other
  static Set<String> activeProfiles(Inputs inputs, List<Setting> settings) {
    var profiles = new LinkedHashSet<>(split(ACTIVE_PROFILES.of(inputs)));
    if (profiles.isEmpty()) {
      String path = Paths.ofName(ACTIVE_PROFILES.key);
      for (Setting setting : settings) {
        if (setting.path().equals(path) || setting.path().startsWith(path + ".")) {
          profiles.addAll(split(setting.value()));
        }
      }
    }
    return profiles.isEmpty() ? Set.of("default") : profiles;
  }

  private static List<String> split(String list) {
    return Stream.of(list.split(",")).map(Blanks::strip).filter(item -> !item.isEmpty()).toList();
  }
}
