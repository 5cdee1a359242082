package io.skep.cli.connection;

import static com.fasterxml.jackson.databind.DeserializationFeature.FAIL_ON_TRAILING_TOKENS;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.cli.output.Problem;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The tokens that are kept between commands, by name, in a file that only the user can read.
public final class TokenFile {
  /// `null` if the environment names no home.
  private final @Nullable Path file;

  TokenFile(Map<String, String> variables) {
    String config = variables.getOrDefault("XDG_CONFIG_HOME", "");
    String home = variables.getOrDefault("HOME", variables.getOrDefault("USERPROFILE", ""));
    if (!config.isBlank()) file = Path.of(config, "skep", "tokens.json");
    else file = home.isBlank() ? null : Path.of(home, ".config", "skep", "tokens.json");
  }

  /// `null` if there are none.
  @Nullable Tokens find(String name) {
    if (file == null || !Files.exists(file)) return null;
    return read(file).get(name) instanceof ObjectNode json ? Tokens.of(json) : null;
  }

  /// Changes an entry while other commands wait: a refresh token may be good only once.
  ///
  /// @param change takes and gives `null` for none
  /// @return what it has given
  /// @throws Problem if the file cannot be written
  @Nullable Tokens update(String name, UnaryOperator<@Nullable Tokens> change) {
    if (file == null)
      throw new Problem("Set HOME or XDG_CONFIG_HOME, so that tokens can be stored");
    Path lock = file.resolveSibling("tokens.lock");
    Path folder = file.resolveSibling(".").normalize();
    try {
      Files.createDirectories(folder);
      try (var channel = FileChannel.open(lock, CREATE, WRITE);
          var _ = channel.lock()) {
        Tokens changed = change.apply(find(name));
        ObjectNode all = read(file);
        if (changed == null) all.remove(name);
        else all.set(name, changed.toJson());
        // A temporary file is the owner's alone from its first moment.
        Path next = Files.createTempFile(folder, "tokens", ".new");
        Files.writeString(next, all.toPrettyString());
        Files.move(next, file, ATOMIC_MOVE);
        return changed;
      }
    } catch (IOException e) {
      throw new Problem("Cannot write %s: %s".formatted(file, e), e);
    }
  }

  /// One that cannot be read has no tokens, and is replaced at the next sign-in.
  private static ObjectNode read(Path file) {
    try {
      if (Json.MAPPER.reader(FAIL_ON_TRAILING_TOKENS).readTree(Files.readAllBytes(file))
          instanceof ObjectNode all) return all;
    } catch (IOException _) {
      // As if it were not there.
    }
    return Json.MAPPER.createObjectNode();
  }
}
