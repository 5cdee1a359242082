package io.skep.adapter.config;

import io.skep.adapter.config.keys.BrokerKeys;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// What holds for this process: a value for each key that its role knows, and where it came from.
public final class Configuration {
  public static final String DEFAULT = "default";

  private final Role role;
  private final Locations locations;
  private final Path manual;
  private final Map<Key<?>, Value<?>> values;
  private final Map<String, List<String>> entries;
  private final List<String> warnings;
  private final List<Path> files;

  Configuration(
      Role role,
      Inputs inputs,
      Map<Key<?>, Value<?>> values,
      Map<String, List<String>> entries,
      List<String> warnings,
      List<Path> files) {
    this.role = role;
    this.locations = inputs.locations();
    this.manual = inputs.manual();
    this.values = new LinkedHashMap<>(values);
    this.entries = Map.copyOf(entries);
    this.warnings = List.copyOf(warnings);
    this.files = List.copyOf(files);
  }

  /// A value and its origin.
  ///
  /// @param value `null` if the key has no default and is not set
  public record Value<T>(Key<T> key, T value, String source) {

    String text() {
      return value == null ? "" : key.type().show().apply(value);
    }
  }

  /// A line of the effective configuration.
  ///
  /// @param value as text; masked if it is a secret
  /// @param source `default` or where it was set
  public record Line(String key, String value, String source) {}

  /// Reads and checks everything.
  ///
  /// @throws ConfigurationException with all problems that were found
  public static Configuration load(Role role, Inputs inputs) {
    return new Binder(role, inputs).bind();
  }

  /// Reads some keys from environment variables, for a command that has no configuration file.
  ///
  /// @throws ConfigurationException if a value is invalid
  public static Configuration ofVariables(List<Key<?>> keys, Map<String, String> variables) {
    Inputs inputs = Inputs.ofProcess(List.of(), null).withVariables(variables);
    return new Binder(Role.GATEWAY, inputs).bindVariables(keys);
  }

  public Role role() {
    return role;
  }

  /// Where the key's path leads.
  ///
  /// @return `null` if the key is not set and has no default
  public Path file(Key<Path> key) {
    Path path = of(key);
    return path == null ? null : locations.file(path);
  }

  /// Where a path in the configuration leads.
  public Path located(Path path) {
    return locations.file(path);
  }

  /// The folder with the site of the manual, which need not exist.
  public Path manual() {
    return manual;
  }

  /// Where the broker's data are, or will be.
  public Path dataDirectory() {
    return locations.data(of(BrokerKeys.DIRECTORY));
  }

  /// @return `null` if the key is not set and has no default
  public <T> T of(Key<T> key) {
    return value(key).value();
  }

  public <T> T of(Key<T> key, T fallback) {
    T value = of(key);
    return value == null ? fallback : value;
  }

  /// The indices of a list in their order, or the names of a map.
  public List<String> entries(KeyGroup group) {
    return entries.getOrDefault(group.name(), List.of());
  }

  /// Whether some source has it.
  public boolean isSet(Key<?> key) {
    return !source(key).equals(DEFAULT);
  }

  /// Where the value came from, such as `config/skep.yaml:12`.
  public String source(Key<?> key) {
    return value(key).source();
  }

  @SuppressWarnings("unchecked") // the binder puts a value of the key's type at each key
  private <T> Value<T> value(Key<T> key) {
    Value<?> value = values.get(key);
    if (value == null) throw new IllegalArgumentException("Not a key of this role: " + key.name());
    return (Value<T>) value;
  }

  public List<Line> lines() {
    return values.values().stream()
        .map(
            value ->
                new Line(
                    value.key().name(),
                    value.key().isSecret() && value.value() != null ? "***" : value.text(),
                    value.source()))
        .toList();
  }

  /// What was set but has no effect, or goes by another name.
  public List<String> warnings() {
    return warnings;
  }

  /// Which files were read.
  public List<Path> files() {
    return files;
  }
}
