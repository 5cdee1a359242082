package io.skep.converter.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The calls that the starter supports. The build copies the starter's own lists into this module,
/// so that both agree. The starter's `SupportedCalls` describes their format.
final class CallTable {
  private static final String FOLDER = "/io/skep/camunda7/calls/";
  private static final String DEFAULT_ALTERNATIVE = "Use Skep's REST API or a Camunda 8 client.";
  private static final Set<String> OF_OBJECT = Set.of("toString", "hashCode", "equals", "getClass");

  private record Rule(String pattern, @Nullable String alternative) {
    boolean matches(String method, int arguments) {
      if (pattern.endsWith("*"))
        return method.startsWith(pattern.substring(0, pattern.length() - 1));
      return pattern.equals(method) || pattern.equals(method + "/" + arguments);
    }
  }

  private final Map<String, List<Rule>> byInterface = new HashMap<>();

  /// Whether the starter has a list for the interface with this simple name.
  boolean has(String type) {
    return !rules(type).isEmpty();
  }

  /// Returns what to do instead of the call, or `null` if the call is supported.
  @Nullable String alternative(String type, String method, int arguments) {
    if (OF_OBJECT.contains(method)) return null;
    for (Rule rule : rules(type)) if (rule.matches(method, arguments)) return rule.alternative();
    return DEFAULT_ALTERNATIVE;
  }

  private List<Rule> rules(String type) {
    return byInterface.computeIfAbsent(type, CallTable::load);
  }

  private static List<Rule> load(String type) {
    var rules = new ArrayList<Rule>();
    try (InputStream in = CallTable.class.getResourceAsStream(FOLDER + type + ".txt")) {
      if (in == null) return rules;
      for (String line : new String(in.readAllBytes(), UTF_8).lines().toList()) {
        if (line.isBlank() || line.strip().startsWith("#")) continue;
        String[] parts = line.split("->", 2);
        for (String pattern : parts[0].split(",", -1))
          rules.add(new Rule(pattern.strip(), parts.length > 1 ? parts[1].strip() : null));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return rules;
  }
}
