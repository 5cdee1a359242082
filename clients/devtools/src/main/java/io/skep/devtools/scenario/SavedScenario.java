package io.skep.devtools.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.api.ClientException;
import io.skep.api.model.InstanceScenario;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Controls;
import io.skep.cli.output.Problem;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// `skep test --from`: saves the scenario that a gateway makes from a process instance.
final class SavedScenario {
  private SavedScenario() {}

  /// @param place a new file, or an existing directory
  /// @throws Problem if the gateway refuses, or the file exists or cannot be written
  static void save(Server server, long instanceKey, Path place, PrintWriter out) {
    boolean isFolder = Files.isDirectory(place);
    if (!isFolder && !place.toString().matches(".*\\.test\\.ya?ml"))
      throw new Problem.Misuse(
          "Use a directory or a file name that ends with .test.yaml for --to, not '%s'"
              .formatted(place));
    var scenario =
        new InstanceScenario(server.get("/process-instances/" + instanceKey + "/scenario"));
    // The server's name must not lead out of the directory.
    Path file = isFolder ? place.resolve(scenario.fileName().replaceAll("[^\\w.-]", "_")) : place;
    try {
      Files.write(file, scenario.content().getBytes(UTF_8), StandardOpenOption.CREATE_NEW);
    } catch (FileAlreadyExistsException e) {
      throw new Problem("'%s' already exists. Choose another file with --to".formatted(file), e);
    } catch (IOException e) {
      throw new Problem("Cannot write '%s': %s".formatted(file, ClientException.reason(e)), e);
    }
    out.println("Saved " + file);
    for (String note : scenario.notes()) out.println("Note: " + Controls.shown(note));
  }
}
