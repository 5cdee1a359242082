package io.skep.adapter.connector.webhook;

import io.skep.domain.engine.Rejection;
import io.skep.domain.problem.ProblemCode;
import io.skep.http.Problem;
import io.skep.port.in.document.DocumentException;
import io.skep.port.out.Reply;

/// The responses to a sender whose request the cluster did not accept. 503 means that it was
/// certainly not accepted, and 504 that it may have been.
final class Replies {
  private Replies() {}

  static boolean isInterrupted(Reply reply) {
    return reply instanceof Reply.Refused refused && refused.reason() == Reply.Reason.INTERRUPTED;
  }

  static Problem tooMany(int limit) {
    return Problem.of(
        503,
        "Expected at most %d requests to wait for the cluster, but the limit is reached: try again later"
            .formatted(limit));
  }

  /// Does not name the settings, because anyone can call a webhook.
  static Problem notAccepted() {
    return Problem.of(
        503,
        "Expected the cluster to have accepted this gateway's security settings, but it has not: try another gateway, or again later. The gateway's /health has the reason");
  }

  /// For a question about webhooks that got no answer.
  static Problem ofQuery() {
    return unavailable("a partition does not answer");
  }

  static Problem unavailable(String why) {
    return Problem.of(
        503, "Expected to load the active webhooks, but %s: try again later".formatted(why));
  }

  static Problem ofRefusal(boolean mayBeTaken) {
    return mayBeTaken
        ? Problem.of(
            504,
            "Expected a response from the cluster, but none arrived: the request may have been processed")
        : Problem.of(
            503,
            "Expected the cluster to accept the request, but it is unavailable or overloaded: try again later");
  }

  static Problem of(Rejection rejection) {
    // Senders repeat a request after a 503, and drop it after a 409.
    if (rejection.code() == ProblemCode.PROCESS_PAUSED)
      return Problem.of(
              503, "Expected to start the webhook's process, but it is paused: try again later")
          .withCode(rejection.code());
    return switch (rejection.reason()) {
      case EXCEEDED_BATCH_RECORD_SIZE -> Problem.of(413, rejection.message());
      case INVALID_ARGUMENT -> Problem.of(422, rejection.message());
      case ALREADY_EXISTS, INVALID_STATE ->
          Problem.of(409, rejection.message()).withCode(rejection.code());
      // The version was deleted just now, or has not reached a partition that was away.
      case NOT_FOUND ->
          Problem.of(503, "Expected the webhook's process, but it is not there: try again later");
      case FORBIDDEN, PROCESSING_ERROR -> Problem.of(500, rejection.message());
    };
  }

  static Problem of(DocumentException failure) {
    int status =
        switch (failure.reason()) {
          case TOO_LARGE -> 413;
          case INVALID_ARGUMENT -> 400;
          case NO_ROOM -> 507;
          default -> 503;
        };
    return Problem.of(
        status, "Expected to keep the parts as documents, but: " + failure.getMessage());
  }
}
