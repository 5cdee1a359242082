package io.skep.converter.application;

import io.skep.converter.application.Dependency.Use;
import io.skep.converter.xml.Document;
import io.skep.converter.xml.Element;
import io.skep.converter.xml.UnreadableException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads a `pom.xml` with those of its parents that are on disk. All profiles count as active.
final class MavenBuild {
  private MavenBuild() {}

  static boolean reads(Path file) {
    return file.endsWith("pom.xml");
  }

  /// The module's own dependencies, plugins and parent, and those that it inherits.
  static List<Dependency> read(Path file, Items items) {
    var chain = new LinkedHashMap<Path, Element>();
    Path at = file;
    Element project = parse(file, items);
    while (project != null && chain.putIfAbsent(at, project) == null) {
      Element parent = project.child("parent");
      Path next = parent == null ? null : fileOf(parent, at);
      if (parent == null || next == null) break;
      at = next;
      project = parse(next, items);
      if (project != null && !text(project, "artifactId").equals(text(parent, "artifactId"))) break;
    }
    var variables = new HashMap<String, String>();
    for (Element each : chain.values()) addVariables(each, variables);
    var dependencies = new ArrayList<Dependency>();
    chain.forEach(
        (path, root) -> {
          for (Element each : root.tree()) {
            if (!each.name().matches("dependency|plugin|parent")) continue;
            dependencies.add(
                new Dependency(
                    Placeholders.resolve(text(each, "groupId"), variables),
                    Placeholders.resolve(text(each, "artifactId"), variables),
                    Placeholders.resolve(text(each, "version"), variables),
                    useOf(each),
                    path,
                    each.line()));
          }
        });
    return dependencies;
  }

  private static @Nullable Element parse(Path file, Items items) {
    try {
      return Document.parse(items.read(file)).root();
    } catch (UnreadableException e) {
      items.unchecked(file, e.line(), "the file is malformed XML", "Fix the file.");
      return null;
    }
  }

  private static @Nullable Path fileOf(Element parent, Path child) {
    Element given = parent.child("relativePath");
    String relative = given == null ? ".." : given.text();
    if (relative.isEmpty()) return null;
    try {
      Path path = child.resolveSibling(relative).normalize();
      Path file = path.toString().endsWith(".xml") ? path : path.resolve("pom.xml");
      return Files.isRegularFile(file) ? file : null;
    } catch (InvalidPathException _) {
      return null;
    }
  }

  /// A module's values take precedence over its parent's, and those outside profiles over others.
  private static void addVariables(Element project, Map<String, String> variables) {
    var groups = new ArrayList<>(project.children("properties"));
    groups.addAll(project.tree().stream().filter(each -> each.is("properties")).toList());
    for (Element group : groups)
      for (Element each : group.children()) variables.putIfAbsent(each.name(), each.text());
    for (Element parent : project.children("parent")) {
      variables.putIfAbsent("project.parent.version", text(parent, "version"));
      variables.putIfAbsent("parent.version", text(parent, "version"));
    }
  }

  private static Use useOf(Element artifact) {
    for (Element at = artifact; at != null; at = at.parent())
      if (at.name().endsWith("Management")) return Use.VERSION;
    if (!artifact.is("dependency")) return Use.BUILD;
    return text(artifact, "scope").equals("test") ? Use.TEST : Use.MAIN;
  }

  private static String text(Element element, String name) {
    Element child = element.child(name);
    return child == null ? "" : child.text();
  }
}
