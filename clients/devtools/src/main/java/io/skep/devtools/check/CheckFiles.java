package io.skep.devtools.check;

import io.skep.api.ClientException;
import io.skep.cli.argument.ModelFolder;
import io.skep.cli.output.Problem;
import io.skep.domain.engine.process.deployment.Resource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;

/// Reads the files that `skep deploy` would send for the same arguments.
public final class CheckFiles {
  private CheckFiles() {}

  /// Returns each file once, with its path as its name.
  ///
  /// @param paths files, or directories with `.bpmn`, `.dmn` and `.form` files
  /// @throws Problem.Misuse if a path cannot be read, or a directory has no such files
  public static List<Resource> read(List<Path> paths) {
    var files = new LinkedHashMap<Path, Resource>();
    for (Path path : paths) {
      try {
        boolean isFolder = Files.isDirectory(path);
        for (Path file :
            isFolder ? ModelFolder.list(path, ModelFolder::isModel, null) : List.of(path))
          files.putIfAbsent(
              file.toAbsolutePath().normalize(),
              new Resource(file.normalize().toString(), Files.readAllBytes(file)));
      } catch (IOException e) {
        throw new Problem.Misuse("Cannot read '%s': %s".formatted(path, ClientException.reason(e)));
      }
    }
    return List.copyOf(files.values());
  }
}
