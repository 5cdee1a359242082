package io.skep.adapter.rest.http;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.expression.SyntaxMessages;
import io.skep.http.Problem;
import io.skep.port.out.Reply;
import io.skep.port.out.Reply.Refused;

/// Maps rejections and failures to problem responses.
public final class Problems {
  private Problems() {}

  public static Problem of(Rejection rejection, Command command) {
    // The others are Zeebe's, and so are the words around the message.
    return of(
        rejection, command.kind().isNamed() ? rejection.textFor(command) : rejection.message());
  }

  /// With the status of the rejection's reason.
  public static Problem of(Rejection rejection, String detail) {
    int status =
        switch (rejection.reason()) {
          case INVALID_ARGUMENT, EXCEEDED_BATCH_RECORD_SIZE -> 400;
          case FORBIDDEN -> 403;
          case NOT_FOUND -> 404;
          case ALREADY_EXISTS, INVALID_STATE -> 409;
          case PROCESSING_ERROR -> 500;
        };
    return new Problem(status, rejection.reason().name(), SyntaxMessages.explain(detail))
        .withCode(rejection.code());
  }

  /// For a reply that is a refusal or a rejection.
  public static Problem ofFailure(Reply reply) {
    return switch (reply) {
      case Refused refused -> of(refused);
      case Reply.Answered(Rejection rejection) -> of(rejection, rejection.message());
      case Reply.Answered(var other) ->
          new Problem(
              500, "INTERNAL", "Expected a failure, but got " + other.getClass().getSimpleName());
    };
  }

  /// 503 is for what was certainly not run: client libraries repeat such calls by themselves.
  public static Problem of(Refused refused) {
    String message = refused.message();
    Problem general =
        switch (refused.reason()) {
          case NOT_LEADER, UNREACHABLE -> new Problem(503, "UNAVAILABLE", message);
          // Not 503, after which clients retry: a retry cannot succeed.
          case NO_SUCH_PARTITION -> Problem.notFound(message);
          case RESOURCE_EXHAUSTED -> new Problem(503, "RESOURCE_EXHAUSTED", message);
          case INTERRUPTED, TIMEOUT -> new Problem(504, "DEADLINE_EXCEEDED", message);
          case MALFORMED -> Problem.invalid(message);
          case ANSWER_TOO_LARGE -> new Problem(500, "OUT_OF_RANGE", message);
          case INTERNAL -> new Problem(500, "INTERNAL", message);
        };
    return general.withCode(refused.code());
  }
}
