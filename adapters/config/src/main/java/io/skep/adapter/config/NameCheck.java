package io.skep.adapter.config;

import io.skep.adapter.config.keys.access.AuthenticationKeys;
import io.skep.adapter.config.source.EnvironmentSource;
import io.skep.adapter.config.source.Placeholders;
import io.skep.adapter.config.source.Setting;
import io.skep.adapter.config.source.Sources;
import io.skep.adapter.config.source.SpringSettings;
import io.skep.adapter.config.value.Blanks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// Finds fault with names: those that nobody knows, and those that have no effect.
final class NameCheck {
  /// An unknown key with one of these in its name is taken for a protection.
  private static final Set<String> GUARDS =
      Set.of(
          "security",
          "ssl",
          "tls",
          "authentication",
          "authorizations",
          "multitenancy",
          "csrf",
          "encryption");

  private final Role role;
  private final Catalogue catalogue;
  private final Catalogue otherRole;
  private final Placeholders placeholders;
  private final List<String> problems = new ArrayList<>();
  private final Set<String> warnings = new LinkedHashSet<>();
  private final Set<String> missingParents = new HashSet<>();

  /// By path, the setting of the strongest source.
  private final Map<String, Setting> strongest = new HashMap<>();

  NameCheck(Role role, Catalogue catalogue, Catalogue otherRole, Placeholders placeholders) {
    this.role = role;
    this.catalogue = catalogue;
    this.otherRole = otherRole;
    this.placeholders = placeholders;
  }

  void check(Sources sources) {
    for (List<Setting> source : sources.all()) {
      for (Setting setting : source) {
        if (!value(setting).isEmpty()) strongest.putIfAbsent(setting.path(), setting);
      }
    }
    for (Setting setting : sources.commandLine()) check(setting, true);
    for (List<Setting> source : sources.others()) {
      for (Setting setting : source) check(setting, false);
    }
  }

  List<String> problems() {
    return problems;
  }

  Set<String> warnings() {
    return warnings;
  }

  /// @param mustBeOurs whether what does not look like a key of ours is a mistake; a file may hold
  ///   what other programs read
  private void check(Setting setting, boolean mustBeOurs) {
    Key<?> key = catalogue.key(setting.path());
    if (key != null) {
      hint(key, setting);
      return;
    }
    // One file for brokers and gateways is fine.
    KnownKey known = catalogue.known(setting.path());
    boolean isOthers = otherRole.key(setting.path()) != null;
    if (known != null && !(isOthers && known.refused())) {
      unsupported(known, setting);
      return;
    }
    if (isOthers || otherRole.known(setting.path()) != null) {
      warn(
          setting,
          role == Role.BROKER
              ? "It applies only to standalone gateways"
              : "It applies only to brokers");
      return;
    }
    String parent = missingParent(setting.path());
    if (parent != null) {
      // All that stands there is to be moved: one line says it.
      if (missingParents.add(parent)) problems.add(misplaced(setting, parent));
      return;
    }
    if (mustBeOurs && SpringSettings.has(setting.name())) return;
    if (mustBeOurs || looksOurs(setting) || (looksGuarding(setting) && !isOff(setting))) {
      problems.add(
          "Unknown key %s (%s). The closest match is %s"
              .formatted(setting.name(), setting.origin(), nearest(setting)));
    } else if (EnvironmentSource.isKey(setting.path())) {
      warn(setting, "Skep has no such key");
    }
  }

  private void warn(Setting setting, String note) {
    warnings.add("%s has no effect: %s (%s)".formatted(setting.name(), note, setting.origin()));
  }

  private String value(Setting setting) {
    try {
      return Blanks.strip(placeholders.fill(setting.value()));
    } catch (IllegalArgumentException _) {
      // What cannot be filled in is none of the harmless values.
      return setting.value();
    }
  }

  private boolean isOff(Setting setting) {
    return KnownKeys.OFF.contains(value(setting).toLowerCase(Locale.ROOT));
  }

  /// Whether a stronger source says something else, an `enabled` of its group is off, or it narrows
  /// what is open to all anyway.
  private boolean isOverruled(Setting setting) {
    String path = setting.path();
    if (!setting.equals(strongest.get(path))) return true;
    // Who opens the API to all does not turn pages of the Monitoring API off to protect anything.
    Setting open = strongest.get(Paths.ofName(AuthenticationKeys.UNPROTECTED.name()));
    if (path.startsWith("management.endpoint") && open != null && !isOff(open)) return true;
    // Not `camunda.enabled` or `camunda.security.enabled`, which turn nothing off in Camunda.
    for (int end = path.lastIndexOf('.'); end > 0; end = path.lastIndexOf('.', end - 1)) {
      String group = path.substring(0, end);
      if (!group.endsWith(".ssl") && !group.contains(".httpheaders.")) continue;
      Setting enabled = strongest.get(group + ".enabled");
      if (enabled != null && isOff(enabled)) return true;
    }
    return false;
  }

  private void hint(Key<?> key, Setting setting) {
    for (Key.Alias alias : key.otherNames()) {
      if (!alias.hint().isEmpty() && Paths.ofName(alias.name()).equals(setting.path())) {
        warnings.add("%s (%s): %s".formatted(setting.name(), setting.origin(), alias.hint()));
      }
    }
  }

  private void unsupported(KnownKey known, Setting setting) {
    String value = value(setting);
    if (known.isHarmless(value)) return;
    if (!known.refused() || known.isTolerated(value) || isOverruled(setting)) {
      warn(setting, known.note());
      return;
    }
    // Below a pattern any name may hold a secret, and so may the variable behind a placeholder.
    boolean isShown =
        (!known.name().endsWith("*") || setting.path().endsWith(".classname"))
            && !setting.path().endsWith("key")
            && !Key.isSecret(setting.name());
    problems.add(
        "%s must not be set%s, because it is not supported: %s (%s)"
            .formatted(
                setting.name(),
                isShown ? " to '" + setting.value() + "'" : "",
                known.note(),
                setting.origin()));
  }

  /// Below which name the path would be a key of ours; `null` if below none. What begins with
  /// `broker` or `gateway` is meant for nobody else.
  private String missingParent(String path) {
    if (path.startsWith("broker.") || path.startsWith("gateway.")) return "zeebe";
    for (String parent : List.of("zeebe.broker", "zeebe.gateway", "skep.broker")) {
      String whole = parent + "." + path;
      if (catalogue.key(whole) != null || otherRole.key(whole) != null) return parent;
    }
    return null;
  }

  private static String misplaced(Setting setting, String parent) {
    return "'%s' must be nested under '%s', but it is at the top level (%s). Its full name is %s.%s"
        .formatted(setting.name(), parent, setting.origin(), parent, setting.name());
  }

  private boolean looksOurs(Setting setting) {
    String path = setting.path();
    // Outside the prefixes of keys, only near misses of security settings are read.
    if (setting.isVariable() && !EnvironmentSource.isKey(path)) return true;
    if (setting.isVariable() && Paths.isSkepsOrScripts(path)) {
      return Distance.between(path, Paths.ofVariable(nearest(setting))) <= 2;
    }
    if (Paths.isSkeps(path)) return true;
    int dot = path.indexOf('.');
    String root = dot < 0 ? path : path.substring(0, dot);
    return Distance.between(root, "zeebe") <= 2
        && (!setting.isVariable() || EnvironmentSource.isForServer(path));
  }

  /// Such as `camunda.secuirty.authorizations.enabled`, or `camunda.api.rest.ssl.enabled`.
  private static boolean looksGuarding(Setting setting) {
    List<String> parts = List.of(setting.path().split("\\.", -1));
    // Many programs have variables that begin with SERVER_.
    if (parts.getFirst().equals("server") || parts.getFirst().equals("management")) {
      return !setting.isVariable() && parts.stream().anyMatch(GUARDS::contains);
    }
    return parts.size() > 2
        && Distance.between(parts.getFirst(), "camunda") <= 2
        && (Distance.between(parts.get(1), "security") <= 2
            || parts.stream().anyMatch(GUARDS::contains));
  }

  private String nearest(Setting setting) {
    String nearest =
        Distance.nearest(setting.path(), Lists.concat(catalogue.names(), otherRole.names()));
    return setting.isVariable() ? Key.environmentName(nearest) : nearest;
  }
}
