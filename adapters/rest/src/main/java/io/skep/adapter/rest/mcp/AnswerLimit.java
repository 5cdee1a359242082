package io.skep.adapter.rest.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.http.Problem;

/// Keeps answers to a size that leaves room in a model's context.
final class AnswerLimit {
  /// Of what a tool answers, in UTF-16 code units, but for the note that it is cut.
  static final int MOST_CHARS = 50_000;

  /// What [#piece] gives, which leaves room for its note and for what stands beside it.
  private static final int PIECE_CHARS = 40_000;

  private AnswerLimit() {}

  static boolean fits(byte[] json) {
    return json.length <= MOST_CHARS;
  }

  /// A result as text. Tools keep within the limit by themselves where they can do better than to
  /// cut.
  static String text(JsonNode result) {
    String text = result.isTextual() ? result.asText() : result.toString();
    if (text.length() <= MOST_CHARS) return text;
    return text.substring(0, boundary(text, MOST_CHARS))
        + "\n[Truncated: the response has %d characters. Narrow the request.]"
            .formatted(text.length());
  }

  /// Returns a text from an offset. If the rest is too long, returns a piece and how to get the
  /// next.
  ///
  /// @throws Problem if the offset is beyond the text
  static String piece(String text, int offset) {
    return piece(text, offset, PIECE_CHARS);
  }

  /// The same for JSON that is embedded as a string in JSON, where each character may need
  /// escaping.
  static String pieceInJson(String json, int offset) {
    return piece(json, offset, PIECE_CHARS / 2);
  }

  private static String piece(String text, int offset, int chars) {
    if (offset > text.length()) {
      throw Problem.invalid(
          "Expected an offset of at most %d, but it is %d".formatted(text.length(), offset));
    }
    int from = boundary(text, offset);
    if (text.length() - from <= chars) return text.substring(from);
    int to = boundary(text, from + chars);
    return text.substring(from, to)
        + "\n[Truncated at %d of %d characters. Call again with offset %d for more.]"
            .formatted(to, text.length(), to);
  }

  /// The same text if it is short enough, else its beginning and an ellipsis.
  static String beginning(String text, int chars) {
    return text.length() <= chars ? text : text.substring(0, boundary(text, chars)) + "...";
  }

  /// The same place, or the one before if it is within a character.
  private static int boundary(String text, int at) {
    return at > 0 && at < text.length() && Character.isLowSurrogate(text.charAt(at)) ? at - 1 : at;
  }
}
