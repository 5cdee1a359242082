package io.skep.cli.instance;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.Variable;
import io.skep.cli.argument.Values;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Problem;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Edits a variable in the user's editor, and saves it unless it has changed in the meantime.
record VariableEditor(Server server, long scopeKey, String name) {
  private static final boolean IS_WINDOWS = File.separatorChar == '\\';

  /// Opens the value in the user's editor, and saves the result.
  ///
  /// @return the server's response; `null` if the user has changed nothing
  /// @throws Problem if the value is not saved; the message names the file that still has it
  @Nullable JsonNode edit() {
    try {
      JsonNode before = read();
      Path file = Files.createTempFile("skep-variable-", ".json");
      Files.writeString(file, before.toPrettyString() + "\n");
      JsonNode answer = editAndSave(file, before);
      Files.deleteIfExists(file);
      return answer;
    } catch (IOException e) {
      throw new Problem("Cannot edit '%s': %s".formatted(name, e), e);
    }
  }

  private JsonNode read() throws IOException {
    Variable found =
        new Search("variables", "?truncateValues=false")
            .where("scopeKey", scopeKey)
            .matching("name", Json.object().put("$eq", name))
            .first(server, Variable::new);
    if (found == null)
      throw new Problem(
          "Scope %d has no variable '%s'. Use the key of the scope that has it, or add it with -s"
              .formatted(scopeKey, name));
    if (found.value().equals("\"[masked]\""))
      throw new Problem("Variable '%s' is masked for you. Replace it with -s".formatted(name));
    return Json.MAPPER.readTree(found.value());
  }

  private @Nullable JsonNode editAndSave(Path file, JsonNode before) throws IOException {
    try {
      runEditor(file);
      JsonNode after = Values.valueIn(file);
      if (after.equals(before)) return null;
      var body = Json.object().put("local", true);
      body.putObject("variables").set(name, after);
      body.putObject("expectedVariables").set(name, before);
      return server.put("/element-instances/" + scopeKey + "/variables", body);
    } catch (Problem e) {
      throw new Problem("%s\nYour version is in %s".formatted(e.getMessage(), file), e);
    }
  }

  /// The editor is a shell command, such as `code --wait`.
  private void runEditor(Path file) throws IOException {
    String editor =
        Stream.of("VISUAL", "EDITOR")
            .map(variable -> server.variables().getOrDefault(variable, ""))
            .filter(command -> !command.isBlank())
            .findFirst()
            .orElse(IS_WINDOWS ? "notepad" : "vi");
    List<String> command =
        IS_WINDOWS
            ? List.of("cmd", "/s", "/c", "\"%s \"%s\"\"".formatted(editor, file))
            : List.of("sh", "-c", editor + " \"$1\"", "sh", file.toString());
    try {
      int code = new ProcessBuilder(command).inheritIO().start().waitFor();
      if (code != 0)
        throw new Problem(
            "The editor '%s' exited with code %d, so nothing was saved".formatted(editor, code));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Problem("Interrupted, so nothing was saved", e);
    }
  }
}
