package io.skep.converter.application;

import io.skep.converter.application.Settings.Setting;
import io.skep.converter.source.SourceScan;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Decides which of the files in an application's directory the starter would deploy.
final class ModelSelection {
  /// The module, and the name on the class path.
  private static final Pattern RESOURCE_FILE = Pattern.compile("(.*/|)src/[^/]+/resources/(.*)");

  private static final Pattern DRAWING = Pattern.compile("(.*/)?(docs?|documentation)/.*");
  private static final Pattern ARCHIVE =
      Pattern.compile("(?s)<process-archive\\b(?:[^>]*/>|.*?</process-archive>)");
  private static final Pattern RESOURCE =
      Pattern.compile("<resource>\\s*/?([^<]*?)\\s*</resource>");
  private static final Pattern ROOT_PATH =
      Pattern.compile("\"resourceRootPath\"\\s*>\\s*(?:pa:|classpath:)?/?([^<]*?)/?\\s*<");
  private static final Pattern NO_SCAN =
      Pattern.compile("\"isScanForProcessDefinitions\"\\s*>\\s*false");

  private final Path directory;
  private final List<Path> files;
  private final Sources sources;
  private final Settings settings;
  private final Items items;
  private final boolean hasSourceDirectory;
  private final boolean deploysAtRunTime;

  /// By module, and by whether its tests run.
  private final Map<String, List<Pattern>> patterns = new HashMap<>();

  ModelSelection(
      Path directory, List<Path> files, Sources sources, Settings settings, Items items) {
    this.directory = directory;
    this.files = files;
    this.sources = sources;
    this.settings = settings;
    this.items = items;
    hasSourceDirectory = files.stream().anyMatch(file -> ("/" + pathOf(file)).contains("/src/"));
    deploysAtRunTime = sources.mainCodeHas("createDeployment");
  }

  /// The matching files, without those that are not on the class path, such as drawings.
  List<Path> find(Predicate<Path> matches) {
    List<Path> found = files.stream().filter(matches).toList();
    if (!hasSourceDirectory) return found;
    // A build can add any directory to the class path, but rarely does if it has the usual one too.
    boolean hasResources =
        found.stream().anyMatch(file -> isResource(file) && !SourceScan.isTest(file));
    return found.stream()
        .filter(
            file -> isResource(file) || !(hasResources || DRAWING.matcher(pathOf(file)).matches()))
        .toList();
  }

  /// Whether the application's own code can deploy the models that its startup does not.
  boolean deploysAtRunTime() {
    return deploysAtRunTime;
  }

  /// Whether the starter converts a file when the application starts, or for a file of the tests,
  /// when a `@SpringBootTest` starts.
  boolean isDeployedAtStartup(Path file) {
    Matcher parts = RESOURCE_FILE.matcher(pathOf(file));
    if (!parts.matches()) return true;
    String module = parts.group(1);
    boolean isTest = SourceScan.isTest(file);
    return patterns.computeIfAbsent(module + isTest, _ -> patternsOf(module, isTest)).stream()
        .anyMatch(pattern -> pattern.matcher(parts.group(2)).matches());
  }

  private List<Pattern> patternsOf(String module, boolean isTest) {
    Predicate<Path> isInModule = file -> pathOf(file).startsWith(module + "src/");
    if (isTest && !sources.has("@SpringBootTest", isInModule)) return List.of();
    var globs = new ArrayList<String>();
    List<Path> descriptors =
        files.stream()
            .filter(file -> file.endsWith("META-INF/processes.xml") && isInModule.test(file))
            .toList();
    if (!descriptors.isEmpty() && sources.isProcessApplication()) {
      // A descriptor scans only the class path entry that it is in.
      for (Path descriptor : descriptors)
        if (SourceScan.isTest(descriptor) == isTest) globs.addAll(globsOf(items.read(descriptor)));
    } else {
      for (Setting each : settings.named("camunda.bpm.deployment-resource-pattern"))
        if (isInModule.test(each.file()) && (isTest || !SourceScan.isTest(each.file())))
          globs.addAll(List.of(each.value().split(",", -1)));
      if (globs.isEmpty()) globs.add("**");
    }
    return globs.stream().map(ModelSelection::patternOf).toList();
  }

  private static List<String> globsOf(String descriptor) {
    if (descriptor.isBlank()) return List.of("**");
    var globs = new ArrayList<String>();
    Matcher archives = ARCHIVE.matcher(descriptor.replaceAll("(?s)<!--.*?-->", ""));
    while (archives.find()) {
      String archive = archives.group();
      List<String> listed = RESOURCE.matcher(archive).results().map(each -> each.group(1)).toList();
      globs.addAll(listed);
      if (!listed.isEmpty() || NO_SCAN.matcher(archive).find()) continue;
      Matcher root = ROOT_PATH.matcher(archive);
      globs.add(root.find() ? root.group(1) + "/**" : "**");
    }
    return Collections.unmodifiableList(globs);
  }

  /// Translates one of Spring's resource patterns. One with a placeholder can select anything.
  private static Pattern patternOf(String glob) {
    if (glob.contains("${")) return Pattern.compile(".*");
    var regex = new StringBuilder();
    String path = glob.strip().replaceFirst("^(classpath\\*?:)?/*", "");
    for (Matcher part = Pattern.compile("\\*\\*+/?|[*?]|[^*?]+").matcher(path); part.find(); ) {
      String text = part.group();
      if (text.startsWith("**")) regex.append(text.endsWith("/") ? "(?:.*/)?" : ".*");
      else if (text.equals("*")) regex.append("[^/]*");
      else regex.append(text.equals("?") ? "[^/]" : Pattern.quote(text));
    }
    return Pattern.compile(regex.toString());
  }

  private boolean isResource(Path file) {
    return RESOURCE_FILE.matcher(pathOf(file)).matches();
  }

  private String pathOf(Path file) {
    return directory.relativize(file).toString().replace(File.separatorChar, '/');
  }
}
