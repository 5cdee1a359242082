package io.skep.camunda7.test;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Finds a Java that can run the broker. The tests themselves often run on an older one.
final class JavaInstallations {
  private static final int REQUIRED = 25;
  private static final Pattern VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"(\\d{1,4})");
  private static final String ADVICE =
      "Install one, and name its directory in the property skep.camunda7.test.java-home or in the environment variable SKEP_CAMUNDA7_TEST_JAVAHOME";

  /// Where packages and installers put their JDKs, each in a directory of its own.
  private static final List<String> FOLDERS =
      List.of(
          "/usr/lib/jvm",
          "/usr/java",
          "/opt",
          "/opt/java",
          "/Library/Java/JavaVirtualMachines",
          "C:/Program Files/Java",
          "C:/Program Files/Eclipse Adoptium",
          "C:/Program Files/Microsoft");

  /// The same in the user's home, for version managers, IDEs and Gradle.
  private static final List<String> USER_FOLDERS =
      List.of(
          ".sdkman/candidates/java",
          ".asdf/installs/java",
          ".local/share/mise/installs/java",
          ".jdks",
          ".gradle/jdks",
          "Library/Java/JavaVirtualMachines");

  private JavaInstallations() {}

  /// Returns the `java` program of the configured installation, or else of the first that fits.
  ///
  /// @throws IllegalStateException if the configured one does not fit, or if none does
  static Path find(@Nullable String configuredHome) {
    if (configuredHome == null || configuredHome.isBlank())
      return first(candidates(System.getenv()), "on this machine");
    return first(List.of(new File(configuredHome)), "in " + configuredHome);
  }

  /// @param place for the message
  static Path first(List<File> homes, String place) {
    for (File candidate : homes)
      for (File home : List.of(candidate, new File(candidate, "Contents/Home")))
        for (String name : List.of("bin/java", "bin/java.exe")) {
          var program = new File(home, name);
          if (program.canExecute() && version(home) >= REQUIRED) return program.toPath();
        }
    throw new IllegalStateException(
        "Expected Java %d or newer for Skep's test broker %s, but found none. %s. The tests can keep their own version"
            .formatted(REQUIRED, place, ADVICE));
  }

  static List<File> candidates(Map<String, String> environment) {
    var homes = new ArrayList<File>();
    homes.add(new File(System.getProperty("java.home")));
    new TreeMap<>(environment)
        .forEach(
            (name, value) -> {
              // GitHub Actions has names such as JAVA_HOME_25_X64.
              if (name.startsWith("JAVA_HOME")) homes.add(new File(value));
              if (name.equalsIgnoreCase("PATH"))
                for (String folder : value.split(File.pathSeparator, -1))
                  homes.add(homeOf(new File(folder, "java")));
            });
    for (String folder : FOLDERS) homes.addAll(children(new File(folder)));
    for (String folder : USER_FOLDERS)
      homes.addAll(children(new File(System.getProperty("user.home"), folder)));
    return homes;
  }

  /// The program on the path is usually a link into its installation.
  private static File homeOf(File program) {
    try {
      return new File(program.getCanonicalFile().getParentFile(), "..");
    } catch (IOException e) {
      return program;
    }
  }

  private static List<File> children(File folder) {
    File[] children = folder.listFiles();
    return children == null ? List.of() : List.of(children).stream().sorted().toList();
  }

  /// Returns 0 if the directory has no readable file `release`.
  private static int version(File home) {
    try {
      Matcher line =
          VERSION.matcher(Files.readString(new File(home, "release").toPath(), ISO_8859_1));
      return line.find() ? Integer.parseInt(line.group(1)) : 0;
    } catch (IOException e) {
      return 0;
    }
  }
}
