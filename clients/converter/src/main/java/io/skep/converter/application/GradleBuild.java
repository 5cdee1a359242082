package io.skep.converter.application;

import io.skep.converter.application.Dependency.Use;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the artifacts in Gradle's scripts and version catalogs, line by line. It does not run the
/// scripts, so a version that they compute stays unknown.
final class GradleBuild {
  private static final List<String> SETTINGS = List.of("settings.gradle", "settings.gradle.kts");
  private static final List<String> SHARED =
      List.of("build.gradle", "build.gradle.kts", "gradle.properties", "gradle/libs.versions.toml");

  /// The patterns below see single quotes as double quotes.
  private static final Pattern COORDINATES =
      Pattern.compile("\"([\\w.-]+\\.[\\w-]+):([\\w.-]+)(?::([^\"]*))?\"");

  private static final Pattern NAMED_PARTS =
      Pattern.compile("group\\s*[:=]\\s*\"([^\"]+)\"\\s*,\\s*name\\s*[:=]\\s*\"([^\"]+)\"");
  private static final Pattern PLUGIN =
      Pattern.compile("\\b(?:id|plugin)\\s*[(=:]?\\s*\"([\\w.-]+)(?::([^\"]+))?\"");
  private static final Pattern VERSION =
      Pattern.compile("\\bversion(\\.ref)?\\s*[(=:]?\\s*(?:\"([^\"]*)\"|(\\w+))");
  private static final Pattern VARIABLE =
      Pattern.compile("([\\w.-]+)\"?]?\\s*[=,]\\s*\"?(\\d[\\w.+-]*)");
  private static final Pattern TEST = Pattern.compile("\\s*\\w*[tT]est\\w*[ (].*");
  private static final Pattern BOM = Pattern.compile(".*-(bom|dependencies)");

  private GradleBuild() {}

  static boolean isScript(Path file) {
    return file.toString().endsWith(".gradle") || file.toString().endsWith(".gradle.kts");
  }

  /// The artifacts of all scripts in a directory, and of the root project that it belongs to.
  static List<Dependency> read(Path directory, List<Path> files, Items items) {
    if (files.stream().noneMatch(GradleBuild::isScript)) return List.of();
    var lines = new LinkedHashMap<Path, List<String>>();
    Stream.concat(files.stream().filter(GradleBuild::reads), ofRootProject(directory))
        .forEach(file -> lines.put(file, withoutComments(items.read(file))));
    var variables = new HashMap<String, String>();
    for (List<String> each : lines.values())
      for (String line : each)
        for (Matcher variable = VARIABLE.matcher(line); variable.find(); )
          variables.putIfAbsent(variable.group(1).replaceFirst("^ext\\.", ""), variable.group(2));
    var dependencies = new ArrayList<Dependency>();
    lines.forEach(
        (file, each) -> {
          for (int i = 0; i < each.size(); i++)
            dependencies.addAll(artifacts(each.get(i), variables, file, i + 1));
        });
    return dependencies;
  }

  private static boolean reads(Path file) {
    return isScript(file)
        || file.endsWith("gradle.properties")
        || file.toString().endsWith(".versions.toml");
  }

  private static Stream<Path> ofRootProject(Path directory) {
    Path start = directory.toAbsolutePath().normalize();
    for (Path at = start; at != null; at = at.getParent()) {
      if (SETTINGS.stream().map(at::resolve).noneMatch(Files::exists)) continue;
      if (at.equals(start)) break;
      return Stream.concat(SETTINGS.stream(), SHARED.stream())
          .map(at::resolve)
          .filter(Files::isRegularFile);
    }
    return Stream.empty();
  }

  private static List<String> withoutComments(String text) {
    var lines = new ArrayList<String>();
    boolean isInBlock = false;
    for (String line : text.replace('\'', '"').lines().toList()) {
      isInBlock |= line.strip().startsWith("/*");
      lines.add(isInBlock ? "" : line.replaceFirst("(^|\\s)(//|#).*", ""));
      isInBlock &= !line.contains("*/");
    }
    return lines;
  }

  private static List<Dependency> artifacts(
      String line, Map<String, String> variables, Path file, int number) {
    var found = new ArrayList<Dependency>();
    for (Pattern pattern : List.of(COORDINATES, NAMED_PARTS, PLUGIN)) {
      for (Matcher match = pattern.matcher(line); match.find(); ) {
        boolean isPlugin = pattern.equals(PLUGIN);
        String artifact = isPlugin ? "gradle-plugin" : match.group(2);
        String inline = pattern.equals(NAMED_PARTS) ? null : match.group(match.groupCount());
        String version = inline == null ? versionIn(line.substring(match.end())) : inline;
        Use use = isPlugin ? Use.BUILD : TEST.matcher(line).matches() ? Use.TEST : Use.MAIN;
        found.add(
            new Dependency(
                match.group(1),
                artifact,
                Placeholders.resolve(version, variables),
                BOM.matcher(artifact).matches() ? Use.VERSION : use,
                file,
                number));
      }
    }
    return found;
  }

  /// A version that is given by a name becomes a placeholder.
  private static String versionIn(String text) {
    Matcher version = VERSION.matcher(text);
    if (!version.find()) return "";
    if (version.group(2) == null) return "${" + version.group(3) + "}";
    return version.group(1) == null ? version.group(2) : "${" + version.group(2) + "}";
  }
}
