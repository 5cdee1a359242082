package io.skep.adapter.connector.core;

/// What a model gives a connector cannot work, so another try with it would end the same way.
public final class InputException extends ConnectorException {
  private static final long serialVersionUID = 1L;

  public InputException(String message) {
    super(message);
  }

  /// @param code what an error expression sees as `error.code`
  public InputException(String code, String message) {
    super(code, message);
  }
}
