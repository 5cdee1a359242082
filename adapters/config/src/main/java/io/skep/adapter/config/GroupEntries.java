package io.skep.adapter.config;

import io.skep.adapter.config.source.Setting;
import io.skep.adapter.config.source.Sources;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Finds the entries that the sources have for each [KeyGroup].
final class GroupEntries {
  private static final String INDEX = "0|[1-9]\\d{0,3}";

  private final List<KeyGroup> groups;
  private final Set<String> warnings;
  private final Map<String, SortedSet<String>> entries = new HashMap<>();

  /// By the name of a list, where the strongest source has the id of an entry.
  private final Map<String, Setting> owners = new HashMap<>();

  private record Match(KeyGroup group, String entry, Key<?> field, String path) {}

  /// @param warnings takes what has no effect
  GroupEntries(List<KeyGroup> groups, Set<String> warnings) {
    this.groups = groups;
    this.warnings = warnings;
  }

  /// Returns the sources with each setting of an entry spelt as its key is. As with Spring Boot, a
  /// list replaces those of weaker sources: else a user of a file would live on behind those of the
  /// environment. Stronger sources can still add fields, such as passwords.
  Sources read(Sources sources) {
    List<Setting> commandLine = read(sources.commandLine());
    List<List<Setting>> others = sources.others().stream().map(this::read).toList();
    return new Sources(
        commandLine, others, sources.files(), sources.profiles(), sources.warnings());
  }

  /// By the name of the group; lists in their order.
  Map<String, List<String>> entries() {
    var all = new HashMap<String, List<String>>();
    entries.forEach((name, ids) -> all.put(name, List.copyOf(ids)));
    return all;
  }

  private List<Setting> read(List<Setting> source) {
    Map<String, Setting> stronger = Map.copyOf(owners);
    var kept = new ArrayList<Setting>();
    for (Setting setting : source) {
      Match match = match(setting.path());
      if (match == null) {
        kept.add(setting);
        continue;
      }
      KeyGroup group = match.group();
      Setting owner = stronger.get(group.name());
      if (owner != null) {
        warnings.add(
            "%s has no effect: the list of %s replaces this one (%s)"
                .formatted(setting.name(), owner.origin(), setting.origin()));
        continue;
      }
      kept.add(new Setting(match.path(), setting.name(), setting.value(), setting.origin()));
      if (!setting.value().isBlank())
        entries.computeIfAbsent(group.name(), _ -> new TreeSet<>(order(group))).add(match.entry());
      if (group.isList() && match.field().equals(group.fields().getFirst()))
        owners.putIfAbsent(group.name(), setting);
    }
    return kept;
  }

  private static Comparator<String> order(KeyGroup group) {
    return group.isList() ? Comparator.comparingInt(Integer::parseInt) : Comparator.naturalOrder();
  }

  private @Nullable Match match(String path) {
    if (!path.startsWith("camunda.security.")) return null;
    for (KeyGroup group : groups) {
      String prefix = Paths.ofName(group.name()) + ".";
      if (path.startsWith(prefix)) return match(group, path.substring(prefix.length()));
    }
    return null;
  }

  /// In a variable both an entry and a field may have several words:
  /// `READONLY_ADMIN_MAPPING_RULES`.
  private static @Nullable Match match(KeyGroup group, String rest) {
    String name = rest.replaceFirst("\\.\\d{1,4}$", "");
    String item = rest.substring(name.length());
    for (int dot = name.indexOf('.'); dot > 0; dot = name.indexOf('.', dot + 1)) {
      String entry = letters(name.substring(0, dot));
      if (group.isList() && !name.substring(0, dot).matches(INDEX)) return null;
      for (Key<?> field : group.fields()) {
        if (letters(Paths.ofName(field.name())).equals(letters(name.substring(dot))))
          return new Match(
              group, entry, field, Paths.ofName(group.key(entry, field).name()) + item);
        String below = field.type().isTree() ? below(field, rest.substring(dot)) : null;
        if (below != null)
          return new Match(
              group, entry, field, Paths.ofName(group.key(entry, field).name()) + below);
      }
    }
    return null;
  }

  /// Returns what follows the field's name in a path, with its dot; `null` for another field.
  private static @Nullable String below(Key<?> field, String path) {
    String name = letters(Paths.ofName(field.name()));
    for (int dot = path.indexOf('.', 1); dot > 0; dot = path.indexOf('.', dot + 1))
      if (letters(path.substring(0, dot)).equals(name)) return path.substring(dot);
    return null;
  }

  private static String letters(String path) {
    return path.replace(".", "");
  }
}
