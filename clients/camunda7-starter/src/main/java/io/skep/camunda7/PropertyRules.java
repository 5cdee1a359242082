package io.skep.camunda7;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/// The rules of the resource `engine-properties.txt`, which describes its format.
final class PropertyRules {
  private final List<Rule> rules = new ArrayList<>();

  /// @param text why the property has no effect, or what to do; empty if it is honored
  record Rule(String pattern, String text) {
    boolean isHonored() {
      return text.isEmpty();
    }

    boolean matches(String name, String value) {
      String wanted = flatten(pattern);
      if (pattern.endsWith("*")) return name.startsWith(wanted);
      return wanted.equals(name) || wanted.equals(name + "=" + value);
    }
  }

  PropertyRules() {
    try (InputStream in = PropertyRules.class.getResourceAsStream("engine-properties.txt")) {
      String table = new String(Objects.requireNonNull(in).readAllBytes(), UTF_8);
      for (String line : table.lines().toList()) {
        if (line.isBlank() || line.startsWith("#")) continue;
        String[] parts = line.split(": | -> ", 3);
        for (String pattern : parts[1].split(",", -1))
          rules.add(new Rule(pattern.strip(), parts.length > 2 ? parts[2] : ""));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// @param name without the engine's prefix, in any spelling
  Rule ruleFor(String name, String value) {
    String withoutIndex = flatten(name.replaceFirst("[\\[_]\\d+[\\]_]?$", ""));
    return rules.stream()
        .filter(rule -> rule.matches(withoutIndex, flatten(value)))
        .findFirst()
        .orElseThrow();
  }

  /// Also drops the dots, because an environment variable has one separator for everything.
  private static String flatten(String text) {
    return text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9=]", "");
  }
}
