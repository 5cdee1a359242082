package io.skep.adapter.connector.core;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.port.in.document.DocumentException;
import org.jspecify.annotations.Nullable;

/// A connector could not do its work. The message is written for the reader of the incident.
public class ConnectorException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final @Nullable String code;
  private final transient @Nullable ObjectNode variables;

  public ConnectorException(String message) {
    this(null, message, null);
  }

  public ConnectorException(@Nullable String code, String message) {
    this(code, message, null);
  }

  /// @param code what an error expression sees as `error.code`
  /// @param variables what it sees as `error.variables`
  public ConnectorException(@Nullable String code, String message, @Nullable ObjectNode variables) {
    super(message, null, false, false);
    this.code = code;
    this.variables = variables;
  }

  /// The error of a document store, with a code such as `DOCUMENT_NOT_FOUND`.
  public static ConnectorException of(DocumentException failure) {
    return new ConnectorException(
        "DOCUMENT_" + failure.reason(), String.valueOf(failure.getMessage()));
  }

  public @Nullable String code() {
    return code;
  }

  public @Nullable ObjectNode variables() {
    return variables;
  }
}
