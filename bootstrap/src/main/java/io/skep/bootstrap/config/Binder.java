package io.skep.bootstrap.config;

import io.skep.bootstrap.config.Configuration.Value;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Finds the value of each key, and fault with what is no value or no key. Finds all faults before
/// it gives up, so that nobody has to start ten times to get ten lines right.
final class Binder {
  private final Role role;
  private final Inputs inputs;
  private final Catalogue catalogue;
  private final Placeholders placeholders;
  private final List<String> problems = new ArrayList<>();
  private final Set<String> warnings = new LinkedHashSet<>();

  Binder(Role role, Inputs inputs) {
    this.role = role;
    this.inputs = inputs;
    this.catalogue = Catalogue.of(role);
    this.placeholders = new Placeholders(inputs.variables());
  }

  Configuration bind() {
    Sources sources = Sources.read(inputs);
    var names = new NameCheck(role, catalogue);
    names.check(sources);
    warnings.addAll(sources.warnings());
    problems.addAll(names.problems());
    warnings.addAll(names.warnings());

    Map<Key<?>, Value<?>> values = new LinkedHashMap<>();
    for (Key<?> key : catalogue.keys()) values.put(key, value(key, sources.all()));
    if (problems.isEmpty()) {
      if (role == Role.BROKER) {
        Value<Path> data = dataDirectory(sources);
        values.put(BrokerKeys.DIRECTORY, data);
        inputs.locations().otherData(data.value()).ifPresent(warnings::add);
      }
      var configuration =
          new Configuration(
              role, inputs.locations(), values, List.copyOf(warnings), sources.files());
      problems.addAll(ValueChecks.problems(configuration));
      if (problems.isEmpty()) return configuration;
    }
    throw new ConfigurationException(problems);
  }

  private Value<Path> dataDirectory(Sources sources) {
    Value<Path> named = value(BrokerKeys.DIRECTORY, sources.all());
    if (sources.overFiles().stream().anyMatch(source -> find(BrokerKeys.DIRECTORY, source) != null))
      return named;
    return ServiceDirectory.beside(sources.files())
        .map(service -> service.orElse(named, inputs.locations(), warnings::add))
        .orElse(named);
  }

  private <T> Value<T> value(Key<T> key, List<List<Setting>> sources) {
    if (key.equals(RecordKeys.EXPORTERS)) return exporters(sources);
    for (List<Setting> source : sources) {
      Setting setting = find(key, source);
      if (setting != null) return parse(key, setting);
    }
    T value = key.defaultText() == null ? null : key.type().parser().apply(key.defaultText());
    return new Value<>(key, value, Configuration.DEFAULT);
  }

  /// The only key that is read from all sources together.
  @SuppressWarnings("unchecked") // what is read is of this key's type
  private <T> Value<T> exporters(List<List<Setting>> sources) {
    var tree = new ExporterTree(RecordKeys.EXPORTERS.name(), this::fill, problems);
    return (Value<T>) tree.read(RecordKeys.EXPORTERS, sources);
  }

  private String fill(String value, Setting setting) {
    try {
      return placeholders.fill(value);
    } catch (IllegalArgumentException e) {
      problems.add(
          "Expected a value for %s, but %s (%s)"
              .formatted(setting.name(), e.getMessage(), setting.origin()));
      return value;
    }
  }

  /// What a source says of a key; of several names the key's own counts first.
  private static Setting find(Key<?> key, List<Setting> source) {
    Setting found = find(key, Paths.ofName(key.name()), source);
    for (Key.Alias alias : key.aliases()) {
      if (found == null) found = find(key, Paths.ofName(alias.name()), source);
    }
    return found;
  }

  private static Setting find(Key<?> key, String path, List<Setting> source) {
    for (Setting setting : source) {
      boolean unset = setting.value().isEmpty() && !key.type().takesEmpty();
      if (setting.path().equals(path) && !unset) return setting;
    }
    if (key.type().isTree()) return tree(path, source);
    return key.type().isList() ? items(path, source) : null;
  }

  /// What a source says below a name, as one value.
  private static Setting tree(String path, List<Setting> source) {
    var items =
        source.stream()
            .filter(setting -> setting.path().startsWith(path + "."))
            .filter(setting -> !setting.value().isEmpty())
            .toList();
    if (items.isEmpty()) return null;
    String joined =
        items.stream()
            .map(item -> item.path().substring(path.length() + 1) + "=" + item.value())
            .collect(Collectors.joining(","));
    return new Setting(path, items.getFirst().name(), joined, items.getFirst().origin());
  }

  /// A list that was set item by item, `key[0]` or `KEY_0`, put together.
  private static Setting items(String path, List<Setting> source) {
    var items =
        source.stream()
            .filter(setting -> setting.path().startsWith(path + "."))
            .filter(setting -> setting.path().substring(path.length() + 1).matches("\\d{1,4}"))
            .sorted(
                Comparator.comparingInt(
                    setting -> Integer.parseInt(setting.path().substring(path.length() + 1))))
            .toList();
    if (items.isEmpty()) return null;
    String joined = String.join(",", items.stream().map(Setting::value).toList());
    return new Setting(path, items.getFirst().name(), joined, items.getFirst().origin());
  }

  /// What the text alone does not show.
  private static String reason(IllegalArgumentException e) {
    return e.getCause() instanceof InvalidPathException ? ". " + e.getMessage() : "";
  }

  private <T> Value<T> parse(Key<T> key, Setting setting) {
    try {
      String text = placeholders.fill(setting.value());
      try {
        return new Value<>(key, key.type().parser().apply(text), setting.origin());
      } catch (IllegalArgumentException e) {
        problems.add(
            "Expected %s to be %s, but it is '%s' (%s)"
                    .formatted(
                        key.name(),
                        key.type().accepts(),
                        key.isSecret() ? "***" : text,
                        setting.origin())
                + reason(e));
      }
    } catch (IllegalArgumentException e) {
      problems.add(
          "Expected a value for %s, but %s (%s)"
              .formatted(key.name(), e.getMessage(), setting.origin()));
    }
    return new Value<>(key, null, setting.origin());
  }
}
