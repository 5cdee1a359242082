package io.skep.domain.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.Nullable;

/// Text that is not the JSON that was expected. The message says what was expected, what came, and
/// where.
public final class JsonSyntaxException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  /// Documents can have megabytes; the message quotes only their beginning.
  private static final int QUOTED_BYTES = 200;

  private final @Nullable String problem;

  public JsonSyntaxException(String message) {
    this(message, null);
  }

  private JsonSyntaxException(String message, @Nullable String problem) {
    super(message);
    this.problem = problem;
  }

  /// What is wrong, with its line and column, but without the quoted text that the message begins
  /// with; `null` if the text is valid JSON of another type.
  public @Nullable String problem() {
    return problem;
  }

  /// Something else than expected at a place in a text.
  static JsonSyntaxException at(byte[] text, int at, String expected) {
    String found = at < text.length ? "'" + characterAt(text, at) + "'" : "the end of the text";
    return of(text, "Expected %s at %s, but got %s".formatted(expected, place(text, at), found));
  }

  /// A comma after the last member or item.
  static JsonSyntaxException trailingComma(byte[] text, int at, char close) {
    return of(
        text,
        "Expected no comma before '%s', but there is a trailing comma at %s"
            .formatted(close, place(text, at)));
  }

  private static JsonSyntaxException of(byte[] text, String problem) {
    var quoted = new String(text, 0, Math.min(text.length, QUOTED_BYTES), UTF_8);
    return new JsonSyntaxException(
        "Invalid JSON value: %s%s\n%s"
            .formatted(quoted, text.length > QUOTED_BYTES ? "..." : "", problem),
        problem);
  }

  private static String place(byte[] text, int at) {
    int lineStart = 0;
    int line = 1;
    for (int i = 0; i < at; i++) {
      if (text[i] == '\n') {
        line++;
        lineStart = i + 1;
      }
    }
    int column = new String(text, lineStart, at - lineStart, UTF_8).length() + 1;
    return "line %d, column %d".formatted(line, column);
  }

  private static String characterAt(byte[] text, int at) {
    var rest = new String(text, at, Math.min(4, text.length - at), UTF_8);
    return rest.substring(0, rest.offsetByCodePoints(0, 1));
  }
}
