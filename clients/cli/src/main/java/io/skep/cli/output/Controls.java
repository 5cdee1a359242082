package io.skep.cli.output;

/// Keeps texts of users from steering the terminal.
public final class Controls {
  private Controls() {}

  /// The text with control and format characters written as JSON escapes them, so that JSON stays
  /// the same JSON. Tabs and ends of lines are kept.
  public static String shown(String text) {
    var shown = new StringBuilder(text.length());
    text.replace("\r\n", "\n")
        .codePoints()
        .forEach(
            point -> {
              if (point == '\n' || point == '\t' || !isControl(point)) shown.appendCodePoint(point);
              else
                for (char unit : Character.toChars(point))
                  shown.append("\\u%04x".formatted((int) unit));
            });
    return shown.toString();
  }

  private static boolean isControl(int point) {
    return Character.isISOControl(point) || Character.getType(point) == Character.FORMAT;
  }
}
