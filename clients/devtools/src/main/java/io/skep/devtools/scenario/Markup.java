package io.skep.devtools.scenario;

import io.skep.cli.output.Controls;

/// Puts users' text into XML and HTML.
final class Markup {
  private Markup() {}

  /// Escapes text for an element, or for an attribute in double quotes.
  static String escaped(String text) {
    var escaped = new StringBuilder();
    for (int point : Controls.shown(text).codePoints().toArray()) {
      switch (point) {
        case '&' -> escaped.append("&amp;");
        case '<' -> escaped.append("&lt;");
        case '>' -> escaped.append("&gt;");
        case '"' -> escaped.append("&quot;");
        default -> escaped.appendCodePoint(isAllowedInXml(point) ? point : 0xFFFD);
      }
    }
    return escaped.toString();
  }

  private static boolean isAllowedInXml(int point) {
    return Character.getType(point) != Character.SURROGATE && point != 0xFFFE && point != 0xFFFF;
  }
}
