package io.skep.adapter.bpmn.model.xml;

import io.skep.domain.encoding.SavedText;
import io.skep.domain.expression.ProcessReader.Unreadable;
import java.io.UnsupportedEncodingException;
import java.util.regex.Pattern;

/// A file that is no model, or none that can be run. The message says what is wrong and where.
public final class UnreadableModelException extends Exception {
  private static final long serialVersionUID = 1L;

  /// White space, declarations and comments.
  private static final Pattern WITHOUT_ELEMENTS =
      Pattern.compile("(?:\\s++|<\\?.*?\\?>|<!--.*?-->)*+", Pattern.DOTALL);

  private final int sinceLogic;

  public UnreadableModelException(String message) {
    this(message, 1);
  }

  /// @param sinceLogic as in [Unreadable]
  public UnreadableModelException(String message, int sinceLogic) {
    super(message);
    this.sinceLogic = sinceLogic;
  }

  /// The same as the result of reading a file.
  public Unreadable reading() {
    return new Unreadable(getMessage(), sinceLogic);
  }

  /// @param e what the XML parser threw: its innermost cause knows the line
  /// @param language what the file should contain, such as `BPMN`
  public static UnreadableModelException of(Throwable e, String language, byte[] content) {
    var text = SavedText.lenient(content);
    if (WITHOUT_ELEMENTS.matcher(text).matches())
      return new UnreadableModelException(
          "Error: Line=1: Expected a %s model, but the file %s"
              .formatted(language, text.isBlank() ? "is empty" : "has no XML element"));
    var cause = e;
    while (cause.getCause() != null && cause.getCause().getMessage() != null)
      cause = cause.getCause();
    if (cause instanceof UnsupportedEncodingException)
      return new UnreadableModelException(
          "Error: Line=1: Expected a known encoding in the XML declaration, such as UTF-8, but it is '%s'"
              .formatted(LongTexts.shorten(cause.getMessage())));
    return new UnreadableModelException(
        LongTexts.shorten(cause.getMessage().replace("URI=null ", "")));
  }
}
