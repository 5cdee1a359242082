package io.skep.adapter.rest.document;

import io.skep.http.Problem;
import io.skep.port.in.document.DocumentException;

/// Maps failures of the document store to problem responses.
final class DocumentProblems {
  private DocumentProblems() {}

  static Problem of(DocumentException failure) {
    String detail = failure.getMessage();
    return switch (failure.reason()) {
      case INVALID_ARGUMENT -> Problem.invalid(detail);
      case FORBIDDEN -> new Problem(403, "FORBIDDEN", detail);
      case NOT_FOUND -> Problem.notFound(detail);
      case ALREADY_EXISTS -> new Problem(409, "ALREADY_EXISTS", detail);
      case TOO_LARGE -> new Problem(413, "OUT_OF_RANGE", detail);
      case INTERNAL -> new Problem(500, "INTERNAL", detail);
      case DAMAGED -> new Problem(500, "DATA_LOSS", detail);
      case UNAVAILABLE -> new Problem(503, "UNAVAILABLE", detail);
      case UNKNOWN_OUTCOME -> new Problem(504, "DEADLINE_EXCEEDED", detail);
      case NO_ROOM -> new Problem(507, "RESOURCE_EXHAUSTED", detail);
    };
  }
}
