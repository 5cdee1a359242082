package io.skep.adapter.config;

import io.skep.adapter.config.Configuration.Value;
import io.skep.adapter.config.keys.BrokerKeys;
import io.skep.adapter.config.keys.HttpTlsKeys;
import io.skep.adapter.config.keys.RecordKeys;
import io.skep.adapter.config.keys.ZoneKeys;
import io.skep.adapter.config.keys.access.AuthenticationKeys;
import io.skep.adapter.config.source.EnvironmentSource;
import io.skep.adapter.config.source.Placeholders;
import io.skep.adapter.config.source.ServiceDirectory;
import io.skep.adapter.config.source.Setting;
import io.skep.adapter.config.source.Sources;
import io.skep.adapter.config.value.Parameters;
import io.skep.domain.cluster.layout.Zones;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Finds the value of each key, and fault with what is no value or no key. Finds all faults before
/// it gives up, so that nobody has to start ten times to get ten lines right.
final class Binder {
  private final Role role;
  private final Inputs inputs;
  private final Placeholders placeholders;
  private final List<String> problems = new ArrayList<>();
  private final Set<String> warnings = new LinkedHashSet<>();

  Binder(Role role, Inputs inputs) {
    this.role = role;
    this.inputs = inputs;
    this.placeholders = new Placeholders(inputs.variables());
  }

  Configuration bind() {
    Catalogue otherRole = Catalogue.of(role == Role.BROKER ? Role.GATEWAY : Role.BROKER);
    Catalogue fixed = Catalogue.of(role);
    var groups = new GroupEntries(fixed.groups(), warnings);
    Sources sources = groups.read(Sources.read(inputs, List.of(fixed, otherRole)));
    Catalogue catalogue = fixed.with(groups.entries());
    var names = new NameCheck(role, catalogue, otherRole, placeholders);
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
      Supplier<Configuration> current =
          () ->
              new Configuration(
                  role, inputs, values, groups.entries(), List.copyOf(warnings), sources.files());
      problems.addAll(ValueChecks.problems(current.get()));
      checkAuthentication(current, values, sources);
      HttpTlsKeys.warning(current.get()).ifPresent(warnings::add);
      if (role == Role.BROKER && problems.isEmpty())
        warnings.addAll(current.get().of(ZoneKeys.ZONES, Zones.NONE).warnings());
      if (problems.isEmpty()) return current.get();
    }
    throw new ConfigurationException(problems);
  }

  /// Only some keys, and only from environment variables.
  Configuration bindVariables(List<Key<?>> keys) {
    List<Setting> settings = EnvironmentSource.read(inputs.variables(), List.of());
    Map<Key<?>, Value<?>> values = new LinkedHashMap<>();
    for (Key<?> key : keys) values.put(key, value(key, List.of(settings)));
    if (!problems.isEmpty()) throw new ConfigurationException(problems);
    return new Configuration(role, inputs, values, Map.of(), List.of(), List.of());
  }

  /// Whatever asks for a protected API becomes the value of the key that says so.
  private void checkAuthentication(
      Supplier<Configuration> current, Map<Key<?>, Value<?>> values, Sources sources) {
    var check = new AuthenticationCheck(current.get(), sources, problems, warnings);
    String demand = check.demand().orElse(null);
    if (demand == null) {
      check.unprotected();
      return;
    }
    Key<Boolean> key = AuthenticationKeys.UNPROTECTED;
    if (!current.get().isSet(key)) values.put(key, new Value<>(key, false, demand));
    new AuthenticationCheck(current.get(), sources, problems, warnings).protectedBy(demand);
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
    if (key.type().equals(Parameters.TYPE)) return parameters(key, sources);
    for (List<Setting> source : sources) {
      Setting setting = find(key, source);
      if (setting == null) continue;
      Value<T> value = parse(key, setting);
      if (value.value() != null) compareNames(value, setting, source, sources);
      return value;
    }
    T value = key.defaultText() == null ? null : key.type().parser().apply(key.defaultText());
    return new Value<>(key, value, Configuration.DEFAULT);
  }

  /// Tells of other names of a key that have another value than the one that counts.
  private <T> void compareNames(
      Value<T> value, Setting taken, List<Setting> ofTaken, List<List<Setting>> sources) {
    Key<T> key = value.key();
    for (List<Setting> source : sources) {
      for (String path : key.paths()) {
        Setting other = path.equals(taken.path()) ? null : find(key, path, source);
        if (other == null || says(other, value)) continue;
        // That zeebe.broker.gateway goes over zeebe.gateway is no contradiction.
        boolean isNewName = Paths.isSprings(path) || Paths.isSprings(taken.path());
        if (key.guards() && isNewName && source.equals(ofTaken)) {
          problems.add(
              "%s and %s are names of one key, but their values differ (%s; %s). Remove one"
                  .formatted(taken.name(), other.name(), taken.origin(), other.origin()));
        } else {
          warnings.add(
              "%s has no effect: %s is the same key, and overrides it (%s; %s)"
                  .formatted(other.name(), taken.name(), other.origin(), taken.origin()));
        }
      }
    }
  }

  private <T> boolean says(Setting setting, Value<T> value) {
    try {
      T said = value.key().type().parser().apply(placeholders.fill(setting.value()));
      return said.equals(value.value());
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  /// Read from all sources together.
  @SuppressWarnings("unchecked") // what is read is of this key's type
  private <T> Value<T> exporters(List<List<Setting>> sources) {
    var tree = new ExporterTree(this::fill, problems, warnings);
    return (Value<T>) tree.read(RecordKeys.EXPORTERS, sources);
  }

  @SuppressWarnings("unchecked") // the key has the type Parameters.TYPE
  private <T> Value<T> parameters(Key<T> key, List<List<Setting>> sources) {
    var tree = new ParameterTree(this::fill, problems);
    return (Value<T>) tree.read((Key<Map<String, String>>) key, sources);
  }

  private String fill(String value, Setting setting) {
    try {
      return placeholders.fill(value);
    } catch (IllegalArgumentException e) {
      String problem =
          "Cannot read the value of %s: %s (%s)"
              .formatted(setting.name(), e.getMessage(), setting.origin());
      if (!problems.contains(problem)) problems.add(problem);
      return value;
    }
  }

  /// What a source says of a key; of several names the key's own counts first.
  private static Setting find(Key<?> key, List<Setting> source) {
    if (source.isEmpty()) return null;
    for (String path : key.paths()) {
      Setting found = find(key, path, source);
      if (found != null) return found;
    }
    return null;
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
            "%s must be %s, but it is '%s' (%s)"
                    .formatted(
                        key.name(),
                        key.type().accepts(),
                        key.isSecret() ? "***" : text,
                        setting.origin())
                + reason(e));
      }
    } catch (IllegalArgumentException e) {
      problems.add(
          "Cannot read the value of %s: %s (%s)"
              .formatted(key.name(), e.getMessage(), setting.origin()));
    }
    return new Value<>(key, null, setting.origin());
  }
}
