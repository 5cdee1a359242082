package io.skep.converter.application;

import io.skep.converter.application.Dependency.Use;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A Gradle version catalog, such as `libs.versions.toml`. An entry counts only where a script uses
/// it.
final class VersionCatalog {
  static final String ENDING = ".versions.toml";

  private static final Pattern SECTION = Pattern.compile("\\s*\\[(\\w+)]\\s*");
  private static final Pattern ENTRY = Pattern.compile("\\s*\"?([\\w.-]+)\"?\\s*=\\s*(.*)");
  private static final Pattern TEXT = Pattern.compile("\"([^\"]*)\"");
  private static final Pattern FIELD = Pattern.compile("(\\w+)\\s*=\\s*\"([^\"]*)\"");

  private record Entry(String value, int line) {}

  private final Path file;

  /// By their sections and accessors, such as `plugins.spring.boot`.
  private final Map<String, Entry> entries = new HashMap<>();

  /// @param lines without comments, and with double quotes only
  VersionCatalog(Path file, List<String> lines) {
    this.file = file;
    String section = "";
    for (int i = 0; i < lines.size(); i++) {
      Matcher heading = SECTION.matcher(lines.get(i));
      if (heading.matches()) section = heading.group(1);
      Matcher entry = ENTRY.matcher(lines.get(i));
      if (!entry.matches()) continue;
      int line = i + 1;
      var value = new StringBuilder(entry.group(2));
      while (isOpen(value) && i + 1 < lines.size()) value.append(lines.get(++i));
      String key = section + "." + accessorOf(entry.group(1));
      // Dotted keys, such as `boot.module` and `boot.version.ref`, are the fields of one entry.
      Matcher field =
          Pattern.compile("(.+?)\\.(module|group|name|id|version(\\.ref)?)").matcher(key);
      if (entry.group(1).contains(".") && !section.equals("versions") && field.matches())
        entries.merge(
            field.group(1),
            new Entry(field.group(2) + " = " + value, line),
            (first, next) -> new Entry(first.value() + ", " + next.value(), first.line()));
      else entries.put(key, new Entry(value.toString(), line));
    }
  }

  private static boolean isOpen(StringBuilder value) {
    if (value.indexOf("[") == 0) return value.indexOf("]") < 0;
    return value.indexOf("{") == 0 && value.indexOf("}") < 0;
  }

  /// Gradle turns the separators of an alias into dots.
  static String accessorOf(String alias) {
    return alias.replaceAll("[-_]", ".");
  }

  /// The artifacts that a script names.
  ///
  /// @param accessor what follows the catalog's name, such as `spring.web` or `bundles.engine`
  /// @return empty if the catalog has no such library, bundle or plugin
  List<Dependency> artifactsOf(String accessor, Use use) {
    Entry bundle = accessor.startsWith("bundles.") ? entries.get(accessor) : null;
    if (bundle == null) return artifactOf(accessor, use);
    return TEXT.matcher(bundle.value())
        .results()
        .flatMap(alias -> artifactOf(accessorOf(alias.group(1)), use).stream())
        .toList();
  }

  private List<Dependency> artifactOf(String accessor, Use use) {
    boolean isPlugin = accessor.startsWith("plugins.");
    Entry entry = entries.get(isPlugin ? accessor : "libraries." + accessor);
    if (entry == null) return List.of();
    Map<String, String> fields = fieldsOf(entry.value());
    String name =
        fields.containsKey("group")
            ? fields.get("group") + ":" + fields.getOrDefault("name", "")
            : firstOf(fields, "", "module", "id");
    if (isPlugin) name = name.replaceFirst("^[^:]*", "$0:" + GradleBuild.PLUGIN_ARTIFACT);
    String[] parts = (name + "::").split(":", -1);
    String reference = fields.get("ref");
    String version = reference == null ? versionIn(fields) : version(accessorOf(reference));
    return List.of(
        new Dependency(
            parts[0],
            parts[1],
            parts[2].isEmpty() && version != null ? version : parts[2],
            isPlugin ? Use.BUILD : use,
            file,
            entry.line()));
  }

  /// The entry of the section `versions`; null if there is none.
  @Nullable String version(String accessor) {
    Entry entry = entries.get("versions." + accessor);
    if (entry == null) return null;
    Map<String, String> fields = fieldsOf(entry.value());
    return fields.getOrDefault("", versionIn(fields));
  }

  private static String versionIn(Map<String, String> fields) {
    return firstOf(fields, "version", "prefer", "strictly", "require");
  }

  /// The fields of an inline table, also of nested ones. A plain text has the empty name.
  private static Map<String, String> fieldsOf(String value) {
    Matcher text = TEXT.matcher(value);
    if (text.lookingAt()) return Map.of("", text.group(1));
    var fields = new HashMap<String, String>();
    FIELD.matcher(value).results().forEach(each -> fields.put(each.group(1), each.group(2)));
    return Collections.unmodifiableMap(fields);
  }

  private static String firstOf(Map<String, String> fields, String... names) {
    for (String name : names) if (fields.containsKey(name)) return fields.getOrDefault(name, "");
    return "";
  }
}
