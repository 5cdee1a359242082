package io.skep.adapter.bpmn.model.xml;

/// Shortens the parts of a message that quote a file, so that a long value does not displace the
/// cause or the line.
public final class LongTexts {
  /// How many characters stay at each end.
  private static final int KEPT = 500;

  private LongTexts() {}

  /// Replaces the middle of a long text with `...`, and returns any other text unchanged.
  public static String shorten(String text) {
    if (text.codePointCount(0, text.length()) <= 3 * KEPT) return text;
    return text.substring(0, text.offsetByCodePoints(0, KEPT))
        + "..."
        + text.substring(text.offsetByCodePoints(text.length(), -KEPT));
  }
}
