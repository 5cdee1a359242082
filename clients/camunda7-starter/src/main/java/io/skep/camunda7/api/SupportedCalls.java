package io.skep.camunda7.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The supported methods of one interface, from the resource `calls/<Interface>.txt`.
///
/// A line lists patterns, separated by commas: `name`, `name/2` for two arguments, or `prefix*`. If
/// `-> text` follows, these methods are unsupported and the text is the alternative. The first
/// match applies.
final class SupportedCalls {
  private static final String DEFAULT_ALTERNATIVE = "Use Skep's REST API or a Camunda 8 client.";
  private static final Map<String, SupportedCalls> LOADED = new ConcurrentHashMap<>();

  private record Rule(String pattern, @Nullable String alternative) {
    boolean matches(String method, int arguments) {
      if (pattern.endsWith("*"))
        return method.startsWith(pattern.substring(0, pattern.length() - 1));
      return pattern.equals(method) || pattern.equals(method + "/" + arguments);
    }
  }

  private final List<Rule> rules = new ArrayList<>();

  private SupportedCalls(String text) {
    for (String line : text.lines().map(String::strip).toList()) {
      if (line.isEmpty() || line.startsWith("#")) continue;
      String[] parts = line.split("\\s*->\\s*", 2);
      for (String pattern : parts[0].split("\\s*,\\s*", -1))
        rules.add(new Rule(pattern, parts.length > 1 ? parts[1] : null));
    }
  }

  static SupportedCalls of(Class<?> type) {
    return LOADED.computeIfAbsent(type.getSimpleName(), SupportedCalls::load);
  }

  private static SupportedCalls load(String name) {
    try (InputStream in =
        SupportedCalls.class.getResourceAsStream("/io/skep/camunda7/calls/" + name + ".txt")) {
      return new SupportedCalls(in == null ? "*" : new String(in.readAllBytes(), UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  boolean supports(String method, int arguments) {
    for (Rule rule : rules) if (rule.matches(method, arguments)) return rule.alternative() == null;
    return false;
  }

  String alternative(String method, int arguments) {
    for (Rule rule : rules) {
      String alternative = rule.alternative();
      if (alternative != null && rule.matches(method, arguments)) return alternative;
    }
    return DEFAULT_ALTERNATIVE;
  }
}
