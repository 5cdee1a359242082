package io.skep.adapter.bpmn.model.xml;

/// A file that is no model, or none that can be run. The message says what is wrong and where.
public final class UnreadableModelException extends Exception {
  private static final long serialVersionUID = 1L;

  public UnreadableModelException(String message) {
    super(message);
  }

  /// @param e what the XML parser threw: its innermost cause knows the line
  public static UnreadableModelException of(Throwable e) {
    var cause = e;
    while (cause.getCause() != null && cause.getCause().getMessage() != null)
      cause = cause.getCause();
    return new UnreadableModelException(cause.getMessage().replace("URI=null ", ""));
  }
}
