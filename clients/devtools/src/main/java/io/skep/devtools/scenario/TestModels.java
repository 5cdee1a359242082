package io.skep.devtools.scenario;

import io.skep.analysis.scenario.InheritedRules;
import io.skep.api.ClientException;
import io.skep.cli.argument.ModelFolder;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.SyntaxMessages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The model files of one test run. Each is read once, and is named by its path.
final class TestModels {
  private final ProcessReader reader;
  private final Map<Path, byte[]> drafts = new LinkedHashMap<>();
  private final Map<Path, Resource> byRealPath = new LinkedHashMap<>();
  private final Map<Path, List<Path>> listings = new HashMap<>();
  private final Map<String, ModelDescription> descriptions = new HashMap<>();
  private final Set<String> warnings = new LinkedHashSet<>();

  /// @param drafts contents that replace or add files
  TestModels(ProcessReader reader, Map<Path, byte[]> drafts) {
    this.reader = reader;
    drafts.forEach((path, content) -> this.drafts.put(ScenarioFiles.realPathOf(path), content));
  }

  /// Returns what the scenarios of a file deploy. An invalid model is left out with a warning, so
  /// that it fails only the scenarios that need it.
  ///
  /// @param searched the path in which the scenario file was found
  /// @throws MalformedScenario if a model cannot be read, or there is none
  List<Resource> of(Path scenarioFile, ScenarioReader.Content content, Path searched) {
    var files = new LinkedHashSet<Resource>();
    if (content.models().isEmpty())
      files.addAll(
          require(scenarioFile, folderOf(scenarioFile, content.processIds(), searched), 1));
    for (YamlValue entry : content.models())
      files.addAll(require(scenarioFile, entry.id(), entry.line()));
    return files.stream().filter(file -> isValid(file, content.inheritedRules())).toList();
  }

  /// Camunda's test cases do not list their models, which are often in another part of the project.
  /// Returns the nearest folder around the file that has one of its processes, or else any model.
  /// The search stays within the searched path or the working directory.
  private String folderOf(Path file, Set<String> processIds, Path searched) {
    if (processIds.isEmpty()) return ".";
    String nearest = null;
    for (String relative = "."; ; relative = relative.equals(".") ? ".." : relative + "/..") {
      List<Resource> files = read(file, relative, 1);
      if (files.stream().anyMatch(one -> hasProcess(one, processIds))) return relative;
      if (nearest == null && !files.isEmpty()) nearest = relative;
      Path outer = absolute(file.resolveSibling(relative)).getParent();
      if (outer == null
          || !(outer.startsWith(absolute(searched)) || outer.startsWith(absolute(Path.of("")))))
        return nearest == null ? relative : nearest;
    }
  }

  private static Path absolute(Path path) {
    return path.toAbsolutePath().normalize();
  }

  private boolean hasProcess(Resource file, Set<String> processIds) {
    ModelDescription model =
        file.name().toLowerCase(Locale.ROOT).endsWith(".bpmn") ? describe(file) : null;
    return model != null
        && processIds.stream().anyMatch(id -> model.element(id).type().equals("process"));
  }

  /// Returns `null` if the reader only supplies models to an engine.
  @Nullable ModelDescription describe(Resource file) {
    try {
      return descriptions.computeIfAbsent(file.name(), _ -> reader.describe(file.content()));
    } catch (UnsupportedOperationException _) {
      return null;
    }
  }

  private List<Resource> require(Path scenarioFile, String relative, int line) {
    List<Resource> files = read(scenarioFile, relative, line);
    if (!files.isEmpty()) return files;
    throw new MalformedScenario(
        line,
        "Found no .bpmn, .dmn or .form files in '%s'. List their folders under 'models'"
            .formatted(absolute(scenarioFile.resolveSibling(relative))));
  }

  private List<Resource> read(Path scenarioFile, String relative, int line) {
    var files = new ArrayList<Resource>();
    try {
      Path place = scenarioFile.resolveSibling(relative);
      List<Path> listing = listings.get(place);
      if (listing == null) listing = list(place);
      listings.put(place, listing);
      for (Path path : listing) files.add(read(path));
      return files;
    } catch (IOException e) {
      throw new MalformedScenario(
          line,
          "Cannot read the models in '%s': %s".formatted(relative, ClientException.reason(e)));
    } catch (InvalidPathException e) {
      throw new MalformedScenario(line, "Invalid path: " + e.getReason());
    }
  }

  private List<Path> list(Path place) throws IOException {
    var paths = new ArrayList<>(ScenarioFiles.find(place, ModelFolder::isModel));
    if (drafts.isEmpty() || !Files.isDirectory(place)) return paths;
    Path folder = place.toRealPath();
    for (Path draft : drafts.keySet())
      if (draft.startsWith(folder) && !Files.exists(draft))
        paths.add(place.resolve(folder.relativize(draft)).normalize());
    return paths;
  }

  private Resource read(Path path) throws IOException {
    Path real = ScenarioFiles.realPathOf(path);
    Resource file = byRealPath.get(real);
    if (file == null) {
      byte[] draft = drafts.get(real);
      file = new Resource(nameOf(path), draft != null ? draft : Files.readAllBytes(real));
    }
    byRealPath.put(real, file);
    return file;
  }

  /// A model links to any other file by its bare name.
  private static String nameOf(Path path) {
    return ModelFolder.isModel(path) ? path.toString() : String.valueOf(path.getFileName());
  }

  private boolean isValid(Resource file, List<InheritedRules> inherited) {
    ProcessReader.Reading reading = reader.read(file.name(), file.content());
    String problem = problemOf(InheritedRules.apply(inherited, file.content(), reading));
    if (problem != null && reader.isSketch(file))
      warnings.add("%s is left out, because no process in it is executable".formatted(file.name()));
    else if (problem != null)
      warnings.add(
          "%s is left out, because it cannot be deployed: %s"
              .formatted(file.name(), problem.strip()));
    return problem == null;
  }

  private static @Nullable String problemOf(ProcessReader.Reading reading) {
    return switch (reading) {
      case ProcessReader.Unreadable(String problems, _) -> SyntaxMessages.explain(problems);
      case ProcessReader.Readable model ->
          model.objections().isEmpty() ? null : model.objections().getFirst().text();
      case ProcessReader.Decisions(var model, _) ->
          model.objections().isEmpty() ? null : model.objections();
      case ProcessReader.Document _ -> null;
    };
  }

  List<Resource> all() {
    return List.copyOf(byRealPath.values());
  }

  List<String> warnings() {
    return List.copyOf(warnings);
  }
}
