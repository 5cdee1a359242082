package io.skep.adapter.history.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Builds rows in the text format of PostgreSQL's `COPY`: one line per row, separated by tabs.
final class CopyText {
  private final StringBuilder text = new StringBuilder();
  private boolean isInRow;

  /// Adds a value to the row.
  ///
  /// @param value a text, a number, a boolean, a list of texts or `null`
  CopyText add(@Nullable Object value) {
    if (isInRow) text.append('\t');
    isInRow = true;
    switch (value) {
      case null -> text.append("\\N");
      case String string -> escape(TextForm.write(string));
      // An empty list is stored as NULL.
      case List<?> texts when texts.isEmpty() -> text.append("\\N");
      case List<?> texts -> escape(array(texts));
      default -> text.append(value);
    }
    return this;
  }

  CopyText endRow() {
    text.append('\n');
    isInRow = false;
    return this;
  }

  private void escape(String value) {
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      switch (c) {
        case '\\' -> text.append("\\\\");
        case '\n' -> text.append("\\n");
        case '\r' -> text.append("\\r");
        case '\t' -> text.append("\\t");
        default -> text.append(c);
      }
    }
  }

  private static String array(List<?> texts) {
    var array = new StringBuilder("{");
    for (Object each : texts) {
      String quoted = TextForm.write((String) each).replace("\\", "\\\\").replace("\"", "\\\"");
      array.append(array.length() > 1 ? ",\"" : "\"").append(quoted).append('"');
    }
    return array.append('}').toString();
  }

  int length() {
    return text.length();
  }

  /// Returns and clears the text added since the last call.
  byte[] take() {
    byte[] bytes = text.toString().getBytes(UTF_8);
    text.setLength(0);
    return bytes;
  }
}
