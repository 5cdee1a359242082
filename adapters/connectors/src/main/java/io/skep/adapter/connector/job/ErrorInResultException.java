package io.skep.adapter.connector.job;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.Trees;

/// The server has processed a request, and reports an error inside a successful response. An error
/// expression sees both the error and the result.
public final class ErrorInResultException extends ConnectorException {
  private static final long serialVersionUID = 1L;

  private final transient ObjectNode result;

  /// Creates a failure that has the result as `error.variables.response`.
  public ErrorInResultException(String code, String message, ObjectNode result) {
    super(code, message, Trees.object().set("response", result.deepCopy()));
    this.result = result;
  }

  ObjectNode result() {
    return result;
  }
}
