package io.skep.cli.argument;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/// Parses JSON that a user has written, and reports the position of a syntax error.
final class JsonText {
  private JsonText() {}

  /// A text that is no JSON. The message has line, column and reason, and not the text, which may
  /// be long or secret.
  static final class Broken extends Exception {
    private static final long serialVersionUID = 1L;

    private Broken(String message) {
      super(message);
    }
  }

  /// Reads exactly one value.
  static JsonNode parse(String text) throws Broken {
    if (text.isBlank()) throw new Broken("it is empty");
    try (JsonParser parser = Json.MAPPER.createParser(text)) {
      JsonNode node = Json.MAPPER.reader().readTree(parser);
      if (parser.nextToken() != null)
        throw new Broken(
            place(parser.currentTokenLocation()) + ": there is more text after the value");
      return node;
    } catch (JsonProcessingException e) {
      String reason = reason(e, text);
      throw new Broken(e.getLocation() == null ? reason : place(e.getLocation()) + ": " + reason);
    } catch (NumberFormatException _) {
      throw new Broken("a number in it is out of range");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Whether it is meant as an object or a list.
  static boolean looksLikeContainer(String text) {
    String stripped = text.stripLeading();
    return stripped.startsWith("{") || stripped.startsWith("[");
  }

  private static String place(JsonLocation at) {
    return "it is invalid at line %d, column %d".formatted(at.getLineNr(), at.getColumnNr());
  }

  private static String reason(JsonProcessingException failure, String text) {
    String message = failure.getOriginalMessage();
    if (failure instanceof JsonEOFException || message.startsWith("Unexpected end-of-input"))
      return "it ends too early; a bracket or a quote is not closed";
    if (message.startsWith("Unrecognized token")) return "a string needs double quotes";
    if (message.contains("comment")) return "JSON has no comments";
    if (followsComma(failure.getLocation(), text)) return "there is an extra comma";
    // The rest is advice for programmers.
    return message.replaceFirst("(?s)(: enable `|,? from `| \\(for \\w+ starting at).*", "");
  }

  private static boolean followsComma(@Nullable JsonLocation at, String text) {
    int offset = at == null ? -1 : (int) at.getCharOffset();
    return offset >= 0
        && offset < text.length()
        && "}],".indexOf(text.charAt(offset)) >= 0
        && text.substring(0, offset).stripTrailing().endsWith(",");
  }
}
