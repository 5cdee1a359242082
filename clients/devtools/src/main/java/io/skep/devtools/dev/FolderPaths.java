package io.skep.devtools.dev;

import io.skep.cli.argument.ModelFolder;
import io.skep.devtools.scenario.ScenarioFiles;
import io.skep.port.in.dev.FolderException;
import io.skep.port.in.dev.FolderException.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/// Converts between the console's names of files and their paths. It decides which files the
/// console can reach: models and scenarios that `skep dev` would watch.
final class FolderPaths {
  private static final int MAX_NAME_LENGTH = 1_000;

  /// No part is empty or starts with a dot, so a name is relative and does not lead upward.
  private static final Pattern PART = Pattern.compile("[^.\\\\\\p{Cc}][^\\\\\\p{Cc}]*");

  private FolderPaths() {}

  /// The name of a file whose path begins with `folder`.
  static String nameOf(Path folder, Path file) {
    var name = new StringJoiner("/");
    for (Path part :
        folder.toAbsolutePath().normalize().relativize(file.toAbsolutePath().normalize()))
      name.add(part.toString());
    return name.toString();
  }

  /// Returns the path without symbolic links. It is a regular file, or does not exist.
  ///
  /// @throws FolderException if the console may not use this name
  static Path resolve(Path folder, String name) throws IOException {
    Path root = folder.toRealPath();
    Path named = root.resolve(parse(name));
    checkWatched(root, named, name);
    Path existing = named;
    while (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS) && existing.getParent() != null)
      existing = existing.getParent();
    if (!Files.exists(existing)) throw invalid(name, "is a broken link");
    Path real = existing.toRealPath().resolve(existing.relativize(named));
    checkWatched(root, real, name);
    if (existing.equals(named) && !Files.isRegularFile(real))
      throw invalid(name, "is not a regular file");
    return real;
  }

  /// As [#resolve], for renaming and deleting, which would otherwise change the target of a link.
  static Path resolveUnlinked(Path folder, String name) throws IOException {
    Path file = resolve(folder, name);
    if (Files.isSymbolicLink(folder.resolve(name))) throw invalid(name, "is a symbolic link");
    return file;
  }

  /// @throws FolderException if the new name would make another kind of file of it
  static void checkSameKind(String name, String newName) {
    String ending = name.substring(name.lastIndexOf('.')).toLowerCase(Locale.ROOT);
    if (!newName.toLowerCase(Locale.ROOT).endsWith(ending))
      throw invalid(newName, "does not end with " + ending);
  }

  private static Path parse(String name) {
    if (name.length() > MAX_NAME_LENGTH)
      throw invalid(name.substring(0, 40) + "...", "is too long");
    for (String part : name.split("/", -1))
      if (!PART.matcher(part).matches())
        throw invalid(name, "is not a relative path to a visible file");
    try {
      Path path = Path.of(name);
      // On Windows, C:name has a root.
      if (path.getRoot() != null) throw invalid(name, "is not a relative path");
      return path;
    } catch (InvalidPathException _) {
      throw invalid(name, "is not a valid path on this system");
    }
  }

  private static void checkWatched(Path root, Path file, String name) {
    if (!file.startsWith(root) || file.equals(root))
      throw invalid(name, "leads outside the folder");
    if (!ModelFolder.isModel(file) && !ScenarioFiles.isScenario(file))
      throw invalid(name, "is neither a model nor a scenario");
    Path inner = root;
    for (Path part : root.relativize(file)) {
      inner = inner.resolve(part);
      if (ModelFolder.isSkipped(inner)) throw invalid(name, "is hidden or in a skipped folder");
    }
  }

  private static FolderException invalid(String name, String why) {
    return new FolderException(
        Reason.INVALID_NAME, "The editor cannot use '%s', because it %s.".formatted(name, why));
  }
}
