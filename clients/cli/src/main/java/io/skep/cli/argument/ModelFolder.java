package io.skep.cli.argument;

import io.skep.cli.output.Problem;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Finds the models in a directory and its subdirectories.
public final class ModelFolder {
  /// They contain copies that a build has made, or files that are not the user's.
  private static final Set<String> SKIPPED = Set.of("target", "node_modules", "__MACOSX");

  private static final List<String> GRADLE_FILES =
      List.of("build.gradle", "build.gradle.kts", "settings.gradle", "settings.gradle.kts");

  private static final List<String> ENDINGS = List.of(".bpmn", ".dmn", ".form");

  private ModelFolder() {}

  /// Whether a file has the ending of a process, decision or form.
  public static boolean isModel(Path file) {
    String name = file.getFileName().toString().toLowerCase(Locale.ROOT);
    return ENDINGS.stream().anyMatch(name::endsWith);
  }

  /// Returns the files in sorted order, with paths that begin with `folder`. Skips hidden files and
  /// directories, and those that builds create.
  ///
  /// @param excluded the real path of another directory to skip, or `null`
  /// @throws Problem.Misuse if there are none
  public static List<Path> list(Path folder, Predicate<Path> isModel, @Nullable Path excluded)
      throws IOException {
    List<Path> found = find(folder, isModel, excluded);
    if (found.isEmpty())
      throw new Problem.Misuse("Found no .bpmn, .dmn or .form files in '%s'".formatted(folder));
    return found;
  }

  /// The same as [#list], but the result may be empty.
  public static List<Path> find(Path folder, Predicate<Path> isModel, @Nullable Path excluded)
      throws IOException {
    Path real = folder.toRealPath();
    var found = new ArrayList<Path>();
    Files.walkFileTree(
        real,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path inner, BasicFileAttributes attributes) {
            boolean isSkipped = !inner.equals(real) && (isSkipped(inner) || inner.equals(excluded));
            return isSkipped ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (isModel.test(file) && !isHidden(file) && Files.isRegularFile(file))
              found.add(folder.resolve(real.relativize(file)));
            return FileVisitResult.CONTINUE;
          }
        });
    return found.stream().sorted().toList();
  }

  /// Whether [#find] skips this file or directory. The directories above it are not considered.
  public static boolean isSkipped(Path path) {
    return isHidden(path) || isGradleOutput(path);
  }

  /// Outside a Gradle project, a directory of this name may contain the user's own files.
  private static boolean isGradleOutput(Path directory) {
    return directory.endsWith("build")
        && GRADLE_FILES.stream().map(directory::resolveSibling).anyMatch(Files::exists);
  }

  private static boolean isHidden(Path path) {
    String name = path.getFileName().toString();
    return name.startsWith(".") || SKIPPED.contains(name);
  }
}
