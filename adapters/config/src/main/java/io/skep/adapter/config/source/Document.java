package io.skep.adapter.config.source;

import io.skep.adapter.config.ConfigurationException;
import io.skep.adapter.config.value.Blanks;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// One of the documents in a file, which may be for some profiles of Spring Boot only.
record Document(List<Setting> settings) {
  private static final String PROFILE = "spring.config.activate.onprofile";

  /// Of Spring Boot before 2.4.
  private static final String OLD_PROFILE = "spring.profiles";

  private static final String IMPORT = "spring.config.import";

  /// @param profiles those that are active
  /// @throws ConfigurationException if its condition cannot be read
  boolean counts(Set<String> profiles) {
    List<Setting> conditions =
        settings.stream()
            .filter(setting -> is(setting, PROFILE) || is(setting, OLD_PROFILE))
            .toList();
    return conditions.isEmpty()
        || conditions.stream()
            .flatMap(condition -> Stream.of(condition.value().split(",")).map(condition::with))
            .anyMatch(condition -> holds(condition, profiles));
  }

  /// What Spring Boot would read besides, and this does not.
  Stream<String> warnings() {
    return settings.stream()
        .filter(setting -> is(setting, IMPORT))
        .map(
            setting ->
                "%s has no effect (%s): name the file in SPRING_CONFIG_ADDITIONAL_LOCATION"
                    .formatted(setting.name(), setting.origin()));
  }

  /// The key itself, or an item of its list.
  private static boolean is(Setting setting, String path) {
    return setting.path().equals(path)
        || (setting.path().startsWith(path + ".")
            && setting.path().substring(path.length() + 1).matches("\\d+"));
  }

  /// @param condition such as `broker`, `!dev`, `broker & !dev` or `broker | gateway`
  private static boolean holds(Setting condition, Set<String> profiles) {
    String text = condition.value();
    boolean all = text.contains("&");
    if (text.contains("(") || (all && text.contains("|"))) {
      throw new ConfigurationException(
          "%s must name profiles such as `broker & !dev` or `broker | gateway`, but it is '%s' (%s)"
              .formatted(condition.name(), text, condition.origin()));
    }
    Stream<String> names = Stream.of(text.split("[&|]")).map(Blanks::strip);
    return all
        ? names.allMatch(name -> isActive(name, profiles))
        : names.anyMatch(name -> isActive(name, profiles));
  }

  private static boolean isActive(String name, Set<String> profiles) {
    return name.startsWith("!")
        ? !profiles.contains(Blanks.strip(name.substring(1)))
        : profiles.contains(name);
  }
}
