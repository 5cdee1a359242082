package io.skep.cli.move;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.api.ClientException;
import io.skep.cli.argument.ModelFolder;
import io.skep.cli.output.Problem;
import io.skep.converter.Finding;
import io.skep.converter.Finding.Severity;
import io.skep.converter.source.SourceScan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// The application's source files among the arguments of `skep convert`.
///
/// @param findings the calls that the Spring Boot starter does not support, for each file
record SourceFiles(Map<Path, List<Finding>> findings) {

  /// @throws Problem.Misuse if a file cannot be read
  static SourceFiles scan(List<Path> arguments) {
    var scan = new SourceScan();
    var texts = new LinkedHashMap<Path, String>();
    for (Path argument : arguments) {
      try {
        // Bytes of another encoding are replaced. They occur in comments and strings.
        for (Path file : sourcesOf(argument))
          texts.put(file.normalize(), new String(Files.readAllBytes(file), UTF_8));
      } catch (IOException e) {
        throw new Problem.Misuse(
            "Cannot read the sources in '%s': %s".formatted(argument, ClientException.reason(e)));
      }
    }
    texts.values().forEach(scan::declare);
    var findings = new LinkedHashMap<Path, List<Finding>>();
    texts.forEach(
        (file, text) ->
            findings.put(file, SourceScan.isTest(file) ? scan.scanTest(text) : scan.scan(text)));
    return new SourceFiles(findings);
  }

  private static List<Path> sourcesOf(Path argument) throws IOException {
    Predicate<Path> isSource = file -> SourceScan.reads(file.toString());
    if (Files.isDirectory(argument)) return ModelFolder.find(argument, isSource, null);
    return isSource.test(argument) ? List.of(argument) : List.of();
  }

  /// Whether the argument is a source file, or a directory that has one.
  boolean hasAnyIn(Path argument) {
    Path parent = argument.toAbsolutePath().normalize();
    return findings.keySet().stream()
        .anyMatch(file -> file.toAbsolutePath().normalize().startsWith(parent));
  }

  /// The number of findings of this severity or a higher one.
  long count(Severity least) {
    return findings.values().stream()
        .flatMap(List::stream)
        .filter(finding -> finding.severity().compareTo(least) >= 0)
        .count();
  }
}
