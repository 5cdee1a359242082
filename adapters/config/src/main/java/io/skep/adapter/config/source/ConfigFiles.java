package io.skep.adapter.config.source;

import io.skep.adapter.config.ConfigurationException;
import io.skep.adapter.config.Inputs;
import io.skep.adapter.config.value.Blanks;
import io.skep.adapter.config.value.FilePaths;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Finds the files to read.
///
/// @param files later ones go over earlier ones
/// @param profileFolders where files for one profile may lie, such as `application-broker.yaml`
/// @param warnings what was looked for and not found
record ConfigFiles(List<Path> files, List<Path> profileFolders, List<String> warnings) {
  private static final List<String> ENDINGS = List.of(".yaml", ".yml");

  /// One file as a rule: that of the command line, else of SKEP_CONFIG, else of Spring's variables,
  /// which Helm charts and images for Zeebe set, else `config/skep.yaml` if there is one.
  ///
  /// @throws ConfigurationException if a place that is named does not exist
  static ConfigFiles find(Inputs inputs) {
    if (inputs.configFile() != null) return only(inputs.locations().absolute(inputs.configFile()));
    String variable = inputs.variables().getOrDefault("SKEP_CONFIG", "");
    if (!variable.isBlank()) return only(path(inputs, variable));

    var found = new ConfigFiles(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    String locations = SpringSettings.LOCATION.of(inputs);
    if (locations.isBlank()) found.addUsual(inputs);
    else found.addLocations(inputs, locations);
    found.addLocations(inputs, SpringSettings.ADDITIONAL_LOCATION.of(inputs));
    return found;
  }

  private static ConfigFiles only(Path file) {
    return new ConfigFiles(List.of(file), List.of(), List.of());
  }

  /// Those that count for one profile only.
  List<Path> ofProfile(Inputs inputs, String profile) {
    var names = SpringSettings.names(inputs).stream().map(name -> name + "-" + profile).toList();
    return profileFolders.stream().flatMap(folder -> existing(folder, names)).toList();
  }

  private void addUsual(Inputs inputs) {
    for (Path directory : List.of(inputs.workingDirectory(), inputs.home())) {
      Path folder = directory.resolve("config");
      List<Path> own = existing(folder, List.of("skep")).toList();
      List<Path> springs = existing(folder, SpringSettings.names(inputs)).toList();
      if (own.isEmpty() && springs.isEmpty()) continue;
      files.addAll(own.isEmpty() ? springs : own);
      if (own.isEmpty()) profileFolders.add(folder);
      return;
    }
  }

  /// Files or folders, separated by commas, perhaps with `file:` or `optional:` before them.
  private void addLocations(Inputs inputs, String locations) {
    for (String part : locations.split("[,;]")) {
      String location = Blanks.strip(part);
      boolean optional = location.startsWith("optional:");
      if (optional) location = location.substring("optional:".length());
      if (location.startsWith("file:")) location = location.substring("file:".length());
      if (location.isEmpty() || location.startsWith("classpath:")) continue;
      Path path = path(inputs, location);
      if (Files.isDirectory(path)) {
        addFolder(inputs, path);
      } else if (!optional || Files.exists(path)) {
        if (location.endsWith("/")) {
          throw new ConfigurationException(
              "There is no directory with configuration files at %s, as set by the Spring settings"
                  .formatted(path));
        }
        files.add(path);
      }
    }
  }

  private void addFolder(Inputs inputs, Path folder) {
    var names = SpringSettings.names(inputs);
    List<Path> found = existing(folder, names).toList();
    profileFolders.add(folder);
    files.addAll(found);
    if (found.isEmpty()) {
      warnings.add(
          "Found no %s in %s, as set by the Spring settings, so nothing is read from there"
              .formatted(
                  String.join(
                      " or ",
                      names.stream()
                          .flatMap(name -> ENDINGS.stream().map(ending -> name + ending))
                          .toList()),
                  folder));
    }
  }

  private static Stream<Path> existing(Path folder, List<String> names) {
    return names.stream()
        .flatMap(
            name ->
                Stream.concat(
                    ENDINGS.stream()
                        .map(ending -> folder.resolve(name + ending))
                        .filter(Files::isRegularFile)
                        // With both endings there, the first counts.
                        .limit(1),
                    Stream.of(folder.resolve(name + PropertiesSource.ENDING))
                        .filter(Files::isRegularFile)));
  }

  private static Path path(Inputs inputs, String text) {
    return inputs.locations().absolute(FilePaths.of(Blanks.strip(text)));
  }
}
