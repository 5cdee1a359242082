package io.skep.cli.move;

import io.skep.api.ClientException;
import io.skep.cli.argument.ModelFolder;
import io.skep.cli.output.Problem;
import io.skep.converter.Converter;
import io.skep.converter.Resource;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The files that `skep convert` reads.
///
/// @param folder where results go; null if they replace the files
record ModelFiles(List<Model> all, @Nullable Path folder) {
  /// @param file as the user would type it
  /// @param real the same without links
  /// @param destination where its result goes, but for a change of the ending
  record Model(Path file, Path real, Path destination) {}

  /// A file that is named twice is taken once. Results keep their paths below the folder that was
  /// named; of several, below the folder that has them all.
  ///
  /// @param hasCode whether an argument is a source file or an application's directory
  /// @throws Problem.Misuse if an argument is not there, or has neither models nor source files
  static ModelFiles find(List<Path> arguments, @Nullable Path folder, Predicate<Path> hasCode) {
    Map<Path, List<Path>> found = new LinkedHashMap<>();
    for (Path argument : arguments) {
      try {
        List<Path> files = modelsOf(argument, folder, hasCode.test(argument));
        if (!files.isEmpty()) found.put(argument, files);
      } catch (IOException e) {
        throw unreadable(argument, e);
      }
    }
    if (found.isEmpty()) return new ModelFiles(List.of(), folder);
    Path base = commonFolder(List.copyOf(found.keySet()));
    Map<Path, Model> models = new LinkedHashMap<>();
    for (Path file : found.values().stream().flatMap(List::stream).toList()) {
      try {
        Path destination = folder == null ? file : folder.resolve(base.relativize(absolute(file)));
        Path real = file.toRealPath();
        models.putIfAbsent(real, new Model(file, real, destination));
      } catch (IOException e) {
        throw unreadable(file, e);
      }
    }
    return new ModelFiles(List.copyOf(models.values()), folder);
  }

  /// In their order, named by their destinations.
  List<Resource> read() {
    var resources = new ArrayList<Resource>();
    for (Model model : all) {
      try {
        String name = model.destination().toString().replace(File.separatorChar, '/');
        resources.add(new Resource(name, Files.readAllBytes(model.file())));
      } catch (IOException e) {
        throw unreadable(model.file(), e);
      }
    }
    return resources;
  }

  private static List<Path> modelsOf(Path argument, @Nullable Path folder, boolean hasSources)
      throws IOException {
    Path real = argument.toRealPath();
    if (!Files.isDirectory(real)) {
      if (Converter.reads(argument.toString())) return List.of(argument);
      if (hasSources) return List.of();
      throw new Problem.Misuse(
          "'%s' is not a .bpmn, .bpmn20.xml, .dmn, .dmn11.xml or .form file. Rename it"
              .formatted(argument));
    }
    Path results = folder != null && Files.exists(folder) ? folder.toRealPath() : null;
    Predicate<Path> isModel = file -> Converter.reads(file.toString());
    return hasSources
        ? ModelFolder.find(argument, isModel, results)
        : ModelFolder.list(argument, isModel, results);
  }

  private static Path commonFolder(List<Path> arguments) {
    Path common = folderOf(arguments.getFirst());
    for (Path argument : arguments) {
      while (!folderOf(argument).startsWith(common) && common.getParent() != null)
        common = common.getParent();
    }
    return common;
  }

  private static Path folderOf(Path argument) {
    Path path = absolute(argument);
    return Files.isDirectory(path) || path.getParent() == null ? path : path.getParent();
  }

  private static Path absolute(Path path) {
    return path.toAbsolutePath().normalize();
  }

  private static Problem unreadable(Path file, IOException failure) {
    return new Problem.Misuse(
        "Cannot read '%s': %s".formatted(file, ClientException.reason(failure)));
  }
}
