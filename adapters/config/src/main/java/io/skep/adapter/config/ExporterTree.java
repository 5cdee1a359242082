package io.skep.adapter.config;

import io.skep.adapter.config.Configuration.Value;
import io.skep.adapter.config.source.Setting;
import io.skep.adapter.config.value.Blanks;
import io.skep.adapter.config.value.FilePaths;
import io.skep.adapter.export.host.ExporterSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;

/// Reads `exporters.ID.className`, `exporters.ID.jarPath` and `exporters.ID.args.ANYTHING`. Unlike
/// other keys they come from all sources together: a file may name the exporter, and the
/// environment its password.
public final class ExporterTree {
  private static final String CLASS_NAME = "classname";
  private static final String JAR_PATH = "jarpath";
  private static final String ARGS = "args";

  /// Camunda sets these up by itself, so that a configuration may give them arguments alone.
  private static final Set<String> BUILT_IN_IDS =
      Set.of("elasticsearch", "opensearch", "camundaexporter", "rdbms");

  private static final List<String> BUILT_IN_CLASSES =
      List.of(
          "io.camunda.exporter.",
          "io.camunda.zeebe.exporter.Elasticsearch",
          "io.camunda.zeebe.exporter.opensearch.",
          "io.camunda.zeebe.broker.exporter.");

  private final BiFunction<String, Setting, String> fill;
  private final List<String> problems;
  private final Set<String> warnings;

  /// By path. Names are kept as they are written where case says something.
  private final Map<String, Entry> entries = new LinkedHashMap<>();

  private record Entry(List<String> names, Setting setting) {}

  /// @param fill puts variables into a value
  /// @param problems takes what is wrong
  /// @param warnings takes what has no effect
  ExporterTree(
      BiFunction<String, Setting, String> fill, List<String> problems, Set<String> warnings) {
    this.warnings = warnings;
    this.fill = fill;
    this.problems = problems;
  }

  /// @param sources the strongest first
  Value<List<ExporterSettings>> read(Key<List<ExporterSettings>> key, List<List<Setting>> sources) {
    List<String> prefixes = key.paths().reversed().stream().map(path -> path + ".").toList();
    for (List<Setting> source : sources.reversed()) {
      for (Setting setting : source) {
        if (prefixes.contains(setting.path() + ".") && !setting.value().isEmpty()) {
          problems.add(
              "Put exporters below %s, which cannot have a value of its own (%s)"
                  .formatted(setting.name(), setting.origin()));
        }
      }
      for (String prefix : prefixes)
        for (Setting setting : source) if (setting.path().startsWith(prefix)) take(setting, prefix);
    }
    if (entries.isEmpty()) return new Value<>(key, List.of(), Configuration.DEFAULT);
    String origin = entries.values().iterator().next().setting.origin();
    return new Value<>(key, exporters(), origin);
  }

  private void take(Setting setting, String prefix) {
    String path = setting.path().substring(prefix.length());
    boolean isVariable = setting.isVariable();
    String written = isVariable ? setting.path() : setting.name();
    List<String> all =
        List.of(written.replace(".[", ".").replace("[", ".").replace("]", "").split("\\.", -1));
    Entry known = entries.get(path);
    if (known != null
        && !known.setting.path().equals(setting.path())
        && !known.setting.value().equals(setting.value())) {
      warnings.add(
          "%s has no effect: %s is the same key, and overrides it (%s; %s)"
              .formatted(
                  known.setting.name(), setting.name(), known.setting.origin(), setting.origin()));
    }
    List<String> names =
        known != null && isVariable ? known.names : all.subList(dots(prefix), all.size());
    entries.put(path, new Entry(names, setting));
  }

  private static int dots(String text) {
    return (int) text.chars().filter(c -> c == '.').count();
  }

  private List<ExporterSettings> exporters() {
    var byId = new LinkedHashMap<String, Map<String, Entry>>();
    entries.forEach(
        (path, entry) -> {
          String id = path.substring(0, Math.max(path.indexOf('.'), 0));
          String rest = path.substring(id.length() + (id.isEmpty() ? 0 : 1));
          byId.computeIfAbsent(id, _ -> new LinkedHashMap<>()).put(rest, entry);
        });
    var exporters = new ArrayList<ExporterSettings>();
    byId.values().forEach(parts -> add(parts, exporters));
    return List.copyOf(exporters);
  }

  private void add(Map<String, Entry> parts, List<ExporterSettings> to) {
    Entry first = parts.values().iterator().next();
    String id = first.names.getFirst();
    if (isBuiltIn(id, parts)) {
      warnings.add(
          "%s has no effect: The exporter is part of Camunda, and receives no records. Searches use Skep's history (%s)"
              .formatted(
                  String.join(", ", parts.values().stream().map(e -> e.setting.name()).toList()),
                  first.setting.origin()));
      return;
    }
    String className = "";
    String jar = "";
    var arguments = new LinkedHashMap<String, Object>();
    for (var part : parts.entrySet()) {
      Entry entry = part.getValue();
      String value = fill.apply(entry.setting.value(), entry.setting);
      switch (part.getKey()) {
        case CLASS_NAME -> className = Blanks.strip(value);
        case JAR_PATH -> jar = Blanks.strip(value);
        // `args:` with nothing behind it.
        case ARGS -> {}
        default -> {
          if (part.getKey().startsWith(ARGS + "."))
            put(arguments, entry.names.subList(2, entry.names.size()), scalar(value));
          else
            problems.add(
                "Exporter '%s' takes className, jarPath and args, but not %s (%s)"
                    .formatted(id, entry.setting.name(), entry.setting.origin()));
        }
      }
    }
    if (className.isEmpty()) {
      problems.add(
          "Set zeebe.broker.exporters.%s.className to the exporter's class (%s)"
              .formatted(id, first.setting.origin()));
      return;
    }
    to.add(
        new ExporterSettings(
            id, className, jar.isEmpty() ? null : FilePaths.of(jar), withLists(arguments)));
  }

  /// Whether it is one of Camunda's own, for which there is no jar here.
  private boolean isBuiltIn(String id, Map<String, Entry> parts) {
    if (!text(parts.get(JAR_PATH)).isEmpty()) return false;
    String className = text(parts.get(CLASS_NAME));
    if (className.isEmpty()) return BUILT_IN_IDS.contains(Paths.ofName(id));
    return BUILT_IN_CLASSES.stream().anyMatch(className::startsWith)
        && ExporterTree.class.getResource("/" + className.replace('.', '/') + ".class") == null;
  }

  private String text(Entry entry) {
    return entry == null ? "" : Blanks.strip(fill.apply(entry.setting.value(), entry.setting));
  }

  @SuppressWarnings("unchecked") // maps in it are of this kind
  private static void put(Map<String, Object> to, List<String> names, Object value) {
    Map<String, Object> in = to;
    for (String name : names.subList(0, names.size() - 1)) {
      Object next = in.get(nameIn(in, name));
      if (!(next instanceof Map)) {
        next = new LinkedHashMap<String, Object>();
        in.put(nameIn(in, name), next);
      }
      in = (Map<String, Object>) next;
    }
    in.put(nameIn(in, names.getLast()), value);
  }

  /// As it is written there already, if only case differs.
  private static String nameIn(Map<String, Object> map, String name) {
    for (String known : map.keySet()) if (known.equalsIgnoreCase(name)) return known;
    return name;
  }

  /// Whole numbers and booleans, where nothing is lost by it: some exporters expect them.
  private static Object scalar(String value) {
    if (value.equals("true") || value.equals("false")) return Boolean.valueOf(value);
    if (!value.matches("-?[0-9]{1,18}")) return value;
    long number = Long.parseLong(value);
    if (!String.valueOf(number).equals(value)) return value;
    return number == (int) number ? (Object) (int) number : (Object) number;
  }

  /// Items that were set one by one become lists.
  private static Map<String, Object> withLists(Map<?, ?> map) {
    var all = new LinkedHashMap<String, Object>();
    map.forEach((name, value) -> all.put((String) name, withLists(value)));
    return all;
  }

  private static Object withLists(Object value) {
    if (!(value instanceof Map<?, ?> map)) return value;
    boolean isList = map.keySet().stream().allMatch(name -> ((String) name).matches("\\d{1,4}"));
    if (!isList) return withLists(map);
    var items = new TreeMap<Integer, Object>();
    map.forEach((name, item) -> items.put(Integer.valueOf((String) name), withLists(item)));
    return List.copyOf(items.values());
  }

  /// Arguments may hold passwords, so that only ids and classes are shown.
  public static String show(List<ExporterSettings> exporters) {
    return String.join(
        ", ",
        exporters.stream()
            .map(each -> each.id().toLowerCase(Locale.ROOT) + " (" + each.className() + ")")
            .toList());
  }
}
