package io.skep.bootstrap;

import io.skep.harness.FileText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;

/// Searches the files of running brokers for a text in ASCII.
final class FilesWithText {
  private FilesWithText() {}

  /// The kinds of the files below a directory that contain the text, such as `log` or `history`.
  static Set<String> kinds(Path directory, String text) throws IOException {
    var kinds = new TreeSet<String>();
    addKinds(directory, text, kinds);
    return kinds;
  }

  /// Files come and go meanwhile.
  private static void addKinds(Path path, String text, Set<String> kinds) throws IOException {
    try {
      if (Files.isDirectory(path)) {
        try (var children = Files.list(path)) {
          for (Path child : children.toList()) addKinds(child, text, kinds);
        }
      } else if (FileText.of(path).contains(text)) {
        kinds.add(kindOf(path));
      }
    } catch (NoSuchFileException _) {
      // It has nothing any more.
    }
  }

  private static String kindOf(Path file) {
    String name = file.getFileName().toString();
    if (file.getParent().endsWith("document-copies")) return "document";
    if (file.getParent().endsWith("history") || file.getParent().getParent().endsWith("history"))
      return "history";
    if (name.startsWith("log_")) return "log";
    if (name.startsWith("state.")) return "state";
    return name.endsWith(".records") ? "records" : name;
  }
}
