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

/// The application's source files in the directories that `skep convert` was given.
///
/// @param findings the calls that the Spring Boot starter does not support, for each file
record SourceFiles(Map<Path, List<Finding>> findings) {

  /// @throws Problem.Misuse if a file cannot be read
  static SourceFiles scan(List<Path> arguments) {
    var scan = new SourceScan();
    var findings = new LinkedHashMap<Path, List<Finding>>();
    for (Path folder : arguments) {
      if (!Files.isDirectory(folder)) continue;
      try {
        // Bytes of another encoding are replaced. They occur in comments and strings.
        for (Path file : ModelFolder.find(folder, each -> SourceScan.reads(each.toString()), null))
          findings.put(file.normalize(), scan.scan(new String(Files.readAllBytes(file), UTF_8)));
      } catch (IOException e) {
        throw new Problem.Misuse(
            "Expected to read the sources in '%s', but %s"
                .formatted(folder, ClientException.reason(e)));
      }
    }
    return new SourceFiles(findings);
  }

  /// The number of findings of this severity or a higher one.
  long count(Severity least) {
    return findings.values().stream()
        .flatMap(List::stream)
        .filter(finding -> finding.severity().compareTo(least) >= 0)
        .count();
  }
}
