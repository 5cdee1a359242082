package io.skep.cli.argument;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;
import io.skep.api.Json;
import io.skep.cli.output.Problem;
import io.skep.mover.source.SavedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Options for variables: as one JSON object, from a file, or one by one.
public final class Values {
  @Option(
      names = {"--variables", "-v"},
      paramLabel = "JSON",
      description =
          "Variables as a JSON object, such as '{\"amount\": 20}', or @FILE to read them from a file")
  private @Nullable String all;

  @Option(
      names = {"--set", "-s"},
      paramLabel = "NAME=VALUE",
      description =
          "Set one variable: -s amount=20 -s name=Ada. A value that is not JSON is a string, unless it starts with { or [")
  private List<String> single = List.of();

  @Option(
      names = "--set-text",
      paramLabel = "NAME=TEXT",
      description = "Set one variable as a string, without parsing it: --set-text zip=8001")
  private List<String> texts = List.of();

  public boolean isEmpty() {
    return all == null && single.isEmpty() && texts.isEmpty();
  }

  /// Returns the variables that the options give.
  ///
  /// @throws Problem.Misuse if they are no variables; the message says what was expected
  public ObjectNode read() {
    ObjectNode values = all == null ? Json.object() : object(all);
    values.setAll(ofPairs(single));
    for (String one : texts) {
      String[] pair = pair(one);
      values.put(pair[0], pair[1]);
    }
    return values;
  }

  /// The distinct names that are given one by one, and not in a JSON object.
  public List<String> singleNames() {
    return Stream.concat(single.stream(), texts.stream())
        .map(one -> pair(one)[0])
        .distinct()
        .toList();
  }

  /// Reads `NAME=VALUE` pairs as `--set` does.
  ///
  /// @throws Problem.Misuse if one is malformed
  public static ObjectNode ofPairs(List<String> pairs) {
    ObjectNode values = Json.object();
    for (String one : pairs) {
      String[] pair = pair(one);
      values.set(pair[0], value(pair[0], pair[1]));
    }
    return values;
  }

  /// Reads the one JSON value in a file.
  ///
  /// @throws Problem if the file is unreadable or has something else
  public static JsonNode valueIn(Path file) {
    try {
      return JsonText.parse(text(file));
    } catch (JsonText.Broken e) {
      throw new Problem("Cannot read the JSON value: " + e.getMessage(), e);
    } catch (IOException e) {
      throw new Problem("Cannot read '%s': %s".formatted(file, ClientException.reason(e)), e);
    }
  }

  private static String[] pair(String text) {
    if (text.indexOf('=') < 1)
      throw new Problem.Misuse("Cannot read '%s'. Use NAME=VALUE".formatted(text));
    return text.split("=", 2);
  }

  private static ObjectNode object(String all) {
    boolean isFile = all.startsWith("@");
    String expected =
        "Write the variables as a JSON object "
            + (isFile ? "in '%s'".formatted(all.substring(1)) : "such as {\"amount\": 20}");
    try {
      JsonNode node = JsonText.parse(isFile ? file(all.substring(1)) : all);
      if (node instanceof ObjectNode object) return object;
      throw new Problem.Misuse(
          "%s: it is a JSON %s"
              .formatted(expected, node.getNodeType().name().toLowerCase(Locale.ROOT)));
    } catch (JsonText.Broken e) {
      boolean isFileName = !isFile && all.endsWith(".json");
      throw new Problem.Misuse(
          "%s: %s%s"
              .formatted(
                  expected, e.getMessage(), isFileName ? ". To read a file, use -v @" + all : ""));
    }
  }

  private static String file(String name) {
    try {
      return text(Path.of(name));
    } catch (IOException e) {
      throw new Problem.Misuse(
          "Cannot read the variables in '%s': %s".formatted(name, ClientException.reason(e)));
    }
  }

  private static String text(Path file) throws IOException {
    try (var text = SavedFile.open(file)) {
      return text.readAllAsString();
    }
  }

  /// What is no JSON is a text, unless it is meant as an object or a list.
  private static JsonNode value(String name, String text) {
    try {
      return JsonText.parse(text);
    } catch (JsonText.Broken e) {
      if (!JsonText.looksLikeContainer(text)) return JsonNodeFactory.instance.textNode(text);
      throw new Problem.Misuse(
          "Cannot read the value of '%s' as JSON: %s. To set a string, use --set-text %s=..."
              .formatted(name, e.getMessage(), name));
    }
  }
}
