package io.skep.devtools.init;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;

import io.skep.api.ClientException;
import io.skep.cli.output.Problem;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Creates several files, either all or none, and never replaces one.
final class NewFiles {
  /// Files and directories, each after its parent.
  private final List<Path> created = new ArrayList<>();

  private NewFiles() {}

  /// @param files the text of each file by its path in `folder`
  /// @throws Problem.Misuse if one of the files exists
  /// @throws Problem if one cannot be written
  static void create(Path folder, Map<String, String> files) {
    List<String> existing =
        files.keySet().stream()
            .filter(name -> Files.exists(folder.resolve(name), NOFOLLOW_LINKS))
            .toList();
    if (!existing.isEmpty())
      throw new Problem.Misuse(
          "'%s' already contains %s. Nothing was created. Name another directory"
              .formatted(folder, String.join(", ", existing)));
    var writer = new NewFiles();
    for (var file : files.entrySet()) {
      Path path = folder.resolve(file.getKey());
      try {
        writer.write(path, file.getValue());
      } catch (IOException e) {
        throw new Problem(
            "Cannot create '%s': %s. %s".formatted(path, reason(e), writer.undo()), e);
      }
    }
  }

  private void write(Path file, String text) throws IOException {
    createParent(file);
    try (OutputStream out = Files.newOutputStream(file, CREATE_NEW)) {
      created.add(file);
      out.write(text.getBytes(UTF_8));
    }
  }

  private void createParent(Path path) throws IOException {
    Path parent = path.getParent();
    if (parent == null || Files.isDirectory(parent)) return;
    createParent(parent);
    // A name such as `new/..` exists as soon as its own parent does.
    if (!Files.isDirectory(parent)) created.add(Files.createDirectory(parent));
  }

  /// Deletes what was created, and returns a sentence about the result.
  private String undo() {
    var left = new ArrayList<String>();
    for (Path path : created.reversed()) {
      try {
        Files.delete(path);
      } catch (IOException _) {
        left.add(path.toString());
      }
    }
    return left.isEmpty() ? "Nothing was created" : "Delete " + String.join(", ", left);
  }

  private static String reason(IOException failure) {
    return switch (failure) {
      case AccessDeniedException _ -> "permission is denied";
      case FileAlreadyExistsException other -> "the file '" + other.getFile() + "' is in the way";
      default -> ClientException.reason(failure);
    };
  }
}
