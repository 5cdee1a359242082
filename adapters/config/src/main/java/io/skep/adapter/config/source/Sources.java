package io.skep.adapter.config.source;

import io.skep.adapter.config.Catalogue;
import io.skep.adapter.config.Inputs;
import io.skep.adapter.config.Lists;
import io.skep.adapter.config.Paths;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// What was set, by source, the strongest first.
///
/// @param warnings what else was to be read
public record Sources(
    List<Setting> commandLine,
    List<List<Setting>> others,
    List<Path> files,
    Set<String> profiles,
    List<String> warnings) {

  /// @throws ConfigurationException if a file cannot be read
  public static Sources read(Inputs inputs, List<Catalogue> catalogues) {
    var others = new ArrayList<List<Setting>>();
    String json = SpringSettings.JSON.of(inputs);
    others.add(json.isBlank() ? List.of() : YamlSource.ofJson(json, "SPRING_APPLICATION_JSON"));
    others.add(properties(inputs));
    others.add(EnvironmentSource.read(inputs.variables(), catalogues));
    ConfigFiles found = ConfigFiles.find(inputs);
    var files = new ArrayList<>(found.files());
    var documents = new ArrayList<Document>();
    for (Path file : files) documents.addAll(read(inputs, file));
    Set<String> profiles =
        SpringSettings.activeProfiles(
            inputs, documents.stream().flatMap(document -> document.settings().stream()).toList());
    for (String profile : profiles) {
      for (Path file : found.ofProfile(inputs, profile)) {
        files.add(file);
        documents.addAll(read(inputs, file));
      }
    }
    documents.removeIf(document -> !document.counts(profiles));
    var warnings = new ArrayList<>(found.warnings());
    if (!SpringSettings.IMPORT.of(inputs).isBlank()) {
      warnings.add(
          "spring.config.import has no effect: name the file in SPRING_CONFIG_ADDITIONAL_LOCATION");
    }
    documents.forEach(document -> document.warnings().forEach(warnings::add));
    documents.reversed().forEach(document -> others.add(document.settings()));
    return new Sources(arguments(inputs), List.copyOf(others), files, profiles, warnings);
  }

  private static List<Document> read(Inputs inputs, Path file) {
    // As the user would name it.
    Path shown =
        file.startsWith(inputs.workingDirectory())
            ? inputs.workingDirectory().relativize(file)
            : file;
    return file.toString().endsWith(PropertiesSource.ENDING)
        ? List.of(PropertiesSource.read(file, shown))
        : YamlSource.read(file, shown);
  }

  public List<List<Setting>> all() {
    return Lists.concat(List.of(commandLine), others);
  }

  /// The command line, JSON, system properties and the environment.
  public List<List<Setting>> overFiles() {
    return all().subList(0, 4);
  }

  private static List<Setting> arguments(Inputs inputs) {
    var settings = new ArrayList<Setting>();
    for (String argument : inputs.arguments()) {
      int equals = argument.indexOf('=');
      String name = equals < 0 ? argument : argument.substring(0, equals);
      // Like a switch: `--zeebe.broker.gateway.enable`.
      String value = equals < 0 ? "true" : argument.substring(equals + 1);
      settings.add(new Setting(Paths.ofName(name), name, value, "command line --" + name));
    }
    return settings;
  }

  private static List<Setting> properties(Inputs inputs) {
    var settings = new ArrayList<Setting>();
    inputs
        .systemProperties()
        .forEach(
            (name, value) -> {
              String path = Paths.ofName(name);
              if (EnvironmentSource.isKey(path)) {
                settings.add(new Setting(path, name, value, "system property " + name));
              }
            });
    return settings;
  }
}
