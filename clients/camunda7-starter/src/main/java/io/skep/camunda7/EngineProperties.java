package io.skep.camunda7;

import io.skep.camunda7.api.EngineApi;
import io.skep.camunda7.api.Vendor;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;

/// The application's properties for the embedded engine. Reports each one that has no effect, by
/// its name as the application has written it, and never with its value.
final class EngineProperties {
  private static final Pattern NAME =
      Pattern.compile("(?i)(camunda|operaton|cibseven)[._-]bpm[._-](.+)");
  private static final String THREADS = "skep.camunda7.threads";
  private static final String MAX_POOL_SIZE = "job-execution.max-pool-size";
  private static final String ENGINE_NAME = "process-engine-name";

  private final PropertyRules rules = new PropertyRules();
  private final EngineApi api;
  private final String prefix;
  private final ConfigurableEnvironment environment;
  private final Binder binder;

  EngineProperties(EngineApi api, ConfigurableEnvironment environment) {
    this.api = api;
    this.environment = environment;
    prefix = api.vendor().propertyPrefix();
    binder = Binder.get(environment);
  }

  String engineName() {
    return binder.bind(prefix + ENGINE_NAME, String.class).orElseGet(() -> "default");
  }

  /// Returns the engine's limit of concurrent jobs, unless the starter's own property is set.
  ///
  /// @throws IllegalArgumentException if the limit is less than 1
  Optional<Integer> maxPoolSize() {
    if (hasThreads()) return Optional.empty();
    var size = binder.bind(prefix + MAX_POOL_SIZE, Integer.class);
    if (!size.isBound()) return Optional.empty();
    if (size.get() < 1)
      throw new IllegalArgumentException(
          "Expected %s to be at least 1, but it is %d"
              .formatted(prefix + MAX_POOL_SIZE, size.get()));
    return Optional.of(size.get());
  }

  private boolean hasThreads() {
    return binder.bind(THREADS, String.class).isBound();
  }

  /// Logs [#warning].
  void report() {
    warning().ifPresent(LoggerFactory.getLogger(EngineProperties.class)::warn);
  }

  /// Returns the names of the properties without an effect, grouped by what to do about them.
  Optional<String> warning() {
    var namesByAdvice = new TreeMap<String, Set<String>>();
    for (PropertySource<?> source : environment.getPropertySources()) {
      if (!(source instanceof EnumerablePropertySource<?> listed)) continue;
      // The engine's starter adds its own version under its prefix.
      if (source.getName().endsWith("BpmVersion")) continue;
      for (String name : listed.getPropertyNames()) {
        String advice = adviceFor(name, source);
        if (advice != null) namesByAdvice.computeIfAbsent(advice, key -> new TreeSet<>()).add(name);
      }
    }
    if (namesByAdvice.isEmpty()) return Optional.empty();
    var text =
        new StringBuilder(
            "These properties of the embedded engine have no effect on Skep. Follow the advice, and then remove them:");
    namesByAdvice.forEach(
        (advice, names) ->
            text.append("\n  ").append(String.join(", ", names)).append(": ").append(advice));
    return Optional.of(text.toString());
  }

  /// Returns null for a property that has its effect, or is not one of the engine.
  private @Nullable String adviceFor(String name, PropertySource<?> source) {
    Matcher parts = NAME.matcher(name);
    if (!parts.matches()) return null;
    String vendor = parts.group(1).toLowerCase(Locale.ROOT);
    String rest = parts.group(2);
    // The starter of the external task client stays active, and reads these.
    if (rest.matches("(?i)client[._].*") && hasExternalTaskClient(vendor)) return null;
    if (!prefix.startsWith(vendor)) {
      // Newer versions of CIB seven copy these to Camunda's prefix, where they are checked.
      boolean isCopied =
          api.vendor() == Vendor.CIBSEVEN
              && vendor.equals(Vendor.CIBSEVEN.id())
              && environment.containsProperty(prefix + rest);
      return isCopied ? null : "The properties of this application's engine start with " + prefix;
    }
    PropertyRules.Rule rule = rules.ruleFor(rest, String.valueOf(source.getProperty(name)));
    if (!rule.isHonored()) return rule.text();
    if (rule.pattern().equals(MAX_POOL_SIZE) && hasThreads()) return THREADS + " takes precedence.";
    // A key in brackets is read from its map.
    if (rest.endsWith("]") || binds(source, rule.pattern())) return null;
    return "Spell the name as " + prefix + rule.pattern();
  }

  private boolean hasExternalTaskClient(String vendor) {
    return new EngineApi(Vendor.valueOf(vendor.toUpperCase(Locale.ROOT)), api.loader())
        .has("client.spring.boot.starter.ClientProperties");
  }

  /// Returns whether Spring Boot accepts the source's spelling of a property or of its list items.
  private boolean binds(PropertySource<?> source, String name) {
    ConfigurationPropertySource relaxed = ConfigurationPropertySource.from(source);
    var canonical = ConfigurationPropertyName.of(prefix + name);
    return relaxed != null
        && (relaxed.getConfigurationProperty(canonical) != null
            || relaxed.containsDescendantOf(canonical) == ConfigurationPropertyState.PRESENT);
  }
}
