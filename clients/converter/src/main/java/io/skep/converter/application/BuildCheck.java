package io.skep.converter.application;

import io.skep.converter.application.Dependency.Use;
import io.skep.converter.application.Verdict.Kind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Checks the framework, the engine and the engine's extensions that an application depends on.
final class BuildCheck {
  private static final String BOOT = "org.springframework.boot";
  private static final String USE_WORKERS =
      "Port the application to Spring Boot 3 or 4. Or keep it, convert its models, and rewrite its delegates as job workers.";

  /// By the start of their group IDs and packages.
  private static final Map<String, String> VENDORS =
      Map.of(
          "org.camunda.bpm", "Camunda 7",
          "org.operaton.bpm", "Operaton",
          "org.cibseven.bpm", "CIB seven");

  private static final Map<String, String> OTHER_ENGINES =
      new TreeMap<>(
          Map.of(
              "org.flowable", "Flowable",
              "org.activiti", "Activiti",
              "org.finos.fluxnova", "Fluxnova",
              "org.eximeebpms", "EximeeBPMS"));

  private static final Pattern ENGINE_GROUP =
      Pattern.compile("(org\\.(camunda|operaton|cibseven)|io\\.holunda)(\\..+)?");

  /// The artifacts that work with the starter, after their vendor's prefix.
  private static final Pattern SUPPORTED =
      Pattern.compile(
          "(camunda|operaton|cibseven)(-bpm)?-("
              + "engine(-spring(-6)?|-dmn|-feel-.*|-plugin-(spin|connect))?"
              + "|spring-boot-starter(-test)?|spin-.*|connect-.*|commons-.*|.*-model"
              + "|template-engines-.*|assert|junit5)");

  private static final Pattern WEB = Pattern.compile(".*-starter-(rest|webapp.*)");
  private static final Pattern CLIENT = Pattern.compile(".*external-task-client.*");

  private final Path directory;
  private final Sources sources;
  private final Items items;

  /// One list for each Maven module, and one for the whole Gradle build.
  private final List<List<Dependency>> modules = new ArrayList<>();

  private final boolean hasBuildFile;

  BuildCheck(Path directory, List<Path> files, Sources sources, Items items) {
    this.directory = directory;
    this.sources = sources;
    this.items = items;
    for (Path file : files) if (MavenBuild.reads(file)) modules.add(MavenBuild.read(file, items));
    modules.add(GradleBuild.read(directory, files, items));
    hasBuildFile =
        files.stream().anyMatch(file -> MavenBuild.reads(file) || GradleBuild.isScript(file));
  }

  void check() {
    checkVendor();
    checkFramework();
    for (Dependency each : all()) if (each.use() == Use.MAIN) checkArtifact(each);
  }

  List<String> springBootVersions() {
    var versions = new TreeSet<String>();
    for (List<Dependency> module : modules)
      for (Dependency each : bootVersions(module))
        if (majorOf(each) > 0) versions.add(each.version());
    return List.copyOf(versions);
  }

  List<String> vendors() {
    return VENDORS.entrySet().stream()
        .filter(vendor -> uses(vendor.getKey()).isPresent())
        .map(Map.Entry::getValue)
        .sorted()
        .toList();
  }

  /// Whether the application serves the engine's REST API.
  boolean servesRest() {
    return hasStarter("rest");
  }

  /// Whether the application serves Tasklist and Cockpit.
  boolean servesWebApplications() {
    return hasStarter("webapp");
  }

  private boolean hasStarter(String kind) {
    return all().stream()
        .filter(each -> each.use() == Use.MAIN && ENGINE_GROUP.matcher(each.group()).matches())
        .anyMatch(each -> each.artifact().contains("-starter-" + kind));
  }

  private record Place(Path file, int line) {}

  /// Where the main code first depends on a group or imports a package.
  private Optional<Place> uses(String prefix) {
    return all().stream()
        .filter(each -> isUsed(each) && (each.group() + ".").startsWith(prefix + "."))
        .map(each -> new Place(each.file(), each.line()))
        .findFirst()
        .or(() -> sources.importing(prefix).map(file -> new Place(file, 0)));
  }

  private void checkVendor() {
    OTHER_ENGINES.forEach(
        (prefix, name) ->
            uses(prefix)
                .ifPresent(
                    at ->
                        items.add(
                            Kind.REASON,
                            at.file(),
                            at.line(),
                            "The application uses %s. The starter supports only Camunda 7, Operaton and CIB seven."
                                .formatted(name),
                            "Port the application to one of these, or rewrite its delegates as job workers.")));
    List<String> vendors = vendors();
    if (vendors.size() > 1)
      items.add(
          Kind.CHANGE,
          directory,
          0,
          "The application uses %s, but the starter serves one API."
              .formatted(String.join(" and ", vendors)),
          "Use the classes of one vendor. If both must stay on the class path, set skep.camunda7.api.");
    if (vendors.isEmpty() && OTHER_ENGINES.keySet().stream().allMatch(each -> uses(each).isEmpty()))
      items.unchecked(
          directory,
          0,
          "no dependency or import names Camunda 7, Operaton or CIB seven",
          "Name the directory that has all modules of the application.");
  }

  private void checkFramework() {
    Optional<Place> quarkus = uses("io.quarkus");
    if (quarkus.isPresent()) {
      items.add(
          Kind.REASON,
          quarkus.get().file(),
          quarkus.get().line(),
          "The application runs on Quarkus, and the starter needs Spring Boot.",
          USE_WORKERS);
    } else if (!hasBuildFile) {
      items.unchecked(
          directory,
          0,
          "there is no Maven or Gradle file, so the Spring Boot version and the dependencies are unknown",
          "Name the directory that has the pom.xml or build.gradle.");
    } else if (modules.stream().anyMatch(BuildCheck::usesBoot)) {
      modules.stream().filter(BuildCheck::usesBoot).forEach(this::checkVersion);
    } else if (sources.importing(BOOT).isPresent()) {
      checkVersion(all());
    } else if (all().stream().anyMatch(each -> each.use() == Use.MAIN)) {
      items.add(
          Kind.REASON,
          directory,
          0,
          "The application does not use Spring Boot, which the starter needs. It runs on a shared engine, or builds the engine itself.",
          USE_WORKERS + " If this is only a module, name the directory of the whole application.");
    } else {
      reportUnknownVersion(directory, 0);
    }
  }

  private void checkVersion(List<Dependency> module) {
    List<Dependency> versions = bootVersions(module);
    if (versions.isEmpty())
      reportUnknownVersion(module.isEmpty() ? directory : module.getFirst().file(), 0);
    Set<String> seen = new TreeSet<>();
    for (Dependency each : versions) {
      int major = majorOf(each);
      if (major == 3 || major == 4 || !seen.add(each.version())) continue;
      if (major == 1 || major == 2)
        items.add(
            Kind.CHANGE,
            each.file(),
            each.line(),
            "The application uses Spring Boot %s, and the starter needs 3 or 4."
                .formatted(each.version()),
            "Upgrade to Spring Boot 3 or 4 and Java 17 first. Camunda 7 supports Spring Boot 3 from version 7.20.");
      else reportUnknownVersion(each.file(), each.line());
    }
  }

  private void reportUnknownVersion(Path file, int line) {
    items.unchecked(
        file,
        line,
        "the build files do not show a known Spring Boot version",
        "Make sure that the application uses Spring Boot 3 or 4. Versions 1 and 2 need an upgrade.");
  }

  private void checkArtifact(Dependency dependency) {
    String artifact = dependency.artifact();
    if (!ENGINE_GROUP.matcher(dependency.group()).matches()) return;
    if (SUPPORTED.matcher(artifact).matches() || artifact.contains("quarkus")) return;
    if (WEB.matcher(artifact).matches())
      items.add(
          Kind.NOTE,
          directory,
          0,
          "The application no longer serves Cockpit, Tasklist, Admin or the engine's REST API.",
          "Use Skep's console, and point other clients at Skep's gateway.");
    else if (CLIENT.matcher(artifact).matches())
      items.add(
          Kind.CHANGE,
          directory,
          0,
          "The external task client needs a new address.",
          "Enable /engine-rest on Skep's gateway, and set the client's base URL to it.");
    else
      items.add(
          Kind.CHANGE,
          directory,
          0,
          "The dependency %s is not known to work without an embedded engine. Engine plugins have no effect with the starter."
              .formatted(dependency.name()),
          "Replace what it does, and remove it.");
  }

  private List<Dependency> all() {
    return modules.stream().flatMap(List::stream).toList();
  }

  private static boolean isUsed(Dependency dependency) {
    return dependency.use() == Use.MAIN || dependency.use() == Use.BUILD;
  }

  private static boolean usesBoot(List<Dependency> module) {
    return module.stream()
        .anyMatch(
            each ->
                isUsed(each)
                    && (each.group().equals(BOOT) || each.artifact().contains("spring-boot")));
  }

  private static List<Dependency> bootVersions(List<Dependency> module) {
    return module.stream()
        .filter(each -> each.group().equals(BOOT) && each.use() != Use.TEST)
        .filter(each -> !each.version().isEmpty())
        .toList();
  }

  /// 0 if it is unknown.
  private static int majorOf(Dependency dependency) {
    String version = dependency.version();
    return version.matches("\\d\\..*") ? version.charAt(0) - '0' : 0;
  }
}
