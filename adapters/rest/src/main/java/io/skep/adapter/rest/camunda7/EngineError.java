package io.skep.adapter.rest.camunda7;

import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import java.util.Map;
import java.util.function.Supplier;

/// A failure with the status and the exception type that Camunda 7 reports for it.
final class EngineError extends RuntimeException {
  static final String REST = "RestException";
  static final String INVALID_REQUEST = "InvalidRequestException";
  static final String NULL_VALUE = "NullValueException";

  private static final long serialVersionUID = 1L;

  private final int status;
  private final String type;

  EngineError(int status, String type, String message) {
    super(message, null, false, false);
    this.status = status;
    this.type = type;
  }

  /// Runs a step, and throws this error if the step finds nothing.
  <T> T ifNotFound(Supplier<T> step) {
    try {
      return step.get();
    } catch (Problem e) {
      throw e.status() == 404 ? this : e;
    }
  }

  /// The same for a step without a result.
  void ifNotFound(Runnable step) {
    ifNotFound(
        () -> {
          step.run();
          return true;
        });
  }

  /// The key that an ID stands for. Throws this error for any other ID, such as a UUID.
  long keyOf(String id) {
    if (id.matches("[0-9]{1,18}")) return Long.parseLong(id);
    throw this;
  }

  Response response() {
    return response(status, type, String.valueOf(getMessage()), Map.of());
  }

  /// The error object for a problem that needs no special status. Camunda 7 has no 409.
  static Response responseTo(Problem problem) {
    String type =
        switch (problem.status()) {
          case 400, 404 -> INVALID_REQUEST;
          case 403 -> "AuthorizationException";
          default -> REST;
        };
    int status = problem.status() == 409 ? 400 : problem.status();
    return response(status, type, problem.detail(), problem.headers());
  }

  private static Response response(
      int status, String type, String message, Map<String, String> headers) {
    var body = new JsonWriter().open().text("type", type).text("message", message).nothing("code");
    return new Response(status, "application/json", body.close().bytes(), headers);
  }
}
