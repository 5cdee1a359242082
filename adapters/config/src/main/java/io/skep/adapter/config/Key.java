package io.skep.adapter.config;

import io.skep.adapter.config.keys.CamundaNames;
import io.skep.adapter.config.value.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/// A key of the configuration.
///
/// @param name such as `zeebe.broker.network.commandApi.port`
/// @param defaultText as the configuration would spell it; `null` if there is none, and `fallback`
///   says what holds then
/// @param fallback in words, for the reference; empty if there is a default
/// @param aliases other names, most of them from elsewhere or out of date
/// @param description for the reference
public record Key<T>(
    String name,
    ValueType<T> type,
    String defaultText,
    String fallback,
    List<Alias> aliases,
    String description) {

  /// @param hint what to tell who uses it; empty if it is as good as the name
  public record Alias(String name, String hint) {}

  public static <T> Key<T> of(
      String name, ValueType<T> type, String defaultText, String description) {
    return new Key<>(name, type, defaultText, "", List.of(), description);
  }

  /// A key without a default of its own.
  ///
  /// @param fallback in words, what holds if it is not set
  public static <T> Key<T> optional(
      String name, ValueType<T> type, String fallback, String description) {
    return new Key<>(name, type, null, fallback, List.of(), description);
  }

  public Key<T> alias(String other, String hint) {
    var more = new ArrayList<>(aliases);
    more.add(new Alias(other, hint));
    return new Key<>(name, type, defaultText, fallback, List.copyOf(more), description);
  }

  /// A key like this one by another name, without aliases.
  public Key<T> named(String other) {
    return new Key<>(other, type, defaultText, fallback, List.of(), description);
  }

  // A record's own equals and hashCode are put together at their first call, which a start feels.

  @Override
  public boolean equals(Object other) {
    return other instanceof Key<?> key
        && name.equals(key.name)
        && Objects.equals(type, key.type)
        && Objects.equals(defaultText, key.defaultText)
        && fallback.equals(key.fallback)
        && Objects.equals(aliases, key.aliases)
        && description.equals(key.description);
  }

  @Override
  public int hashCode() {
    return name.hashCode();
  }

  /// All names but its own; of two that are set in one source, the earlier counts.
  List<Alias> otherNames() {
    return Lists.concat(aliases, CamundaNames.of(name));
  }

  /// Its own name and then the others, normalised.
  List<String> paths() {
    var paths = new ArrayList<String>();
    paths.add(Paths.ofName(name));
    for (Alias alias : otherNames()) paths.add(Paths.ofName(alias.name()));
    return paths;
  }

  /// Whether it says who gets in, or where.
  boolean guards() {
    return name.contains(".security.") || name.contains(".multiTenancy.") || name.endsWith(".host");
  }

  String environmentName() {
    return environmentName(name);
  }

  static String environmentName(String name) {
    return name.toUpperCase(Locale.ROOT)
        .replace("-", "")
        .replace("]", "")
        .replace('[', '_')
        .replace('.', '_');
  }

  /// Passwords and the like, which are never shown.
  boolean isSecret() {
    return isSecret(name);
  }

  static boolean isSecret(String name) {
    String last = name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    return last.contains("password")
        || last.contains("secret")
        || last.endsWith("accountkey")
        || last.endsWith("accesskey")
        || last.endsWith("connectionstring")
        || last.endsWith("token");
  }
}
