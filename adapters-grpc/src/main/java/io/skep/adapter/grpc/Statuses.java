package io.skep.adapter.grpc;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.json.JsonSyntaxException;
import io.skep.domain.limit.LimitExceededException;
import io.skep.domain.search.QueryRejectedException;
import io.skep.port.in.rate.RateLimitException;
import io.skep.port.out.Reply.Refused;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// From what went wrong to the statuses that clients know.
final class Statuses {
  private static final Logger LOG = LoggerFactory.getLogger(Statuses.class);

  private Statuses() {}

  static StatusRuntimeException of(Rejection rejection, Command command) {
    return status(rejection.reason())
        .withDescription(rejection.textFor(command))
        .asRuntimeException();
  }

  /// For a rejection that is not about one command.
  static StatusRuntimeException of(Rejection rejection) {
    return status(rejection.reason()).withDescription(rejection.message()).asRuntimeException();
  }

  private static Status status(Rejection.Reason reason) {
    return switch (reason) {
      case INVALID_ARGUMENT -> Status.INVALID_ARGUMENT;
      case NOT_FOUND -> Status.NOT_FOUND;
      case ALREADY_EXISTS -> Status.ALREADY_EXISTS;
      case INVALID_STATE -> Status.FAILED_PRECONDITION;
      case FORBIDDEN -> Status.PERMISSION_DENIED;
      case PROCESSING_ERROR -> Status.INTERNAL;
      case EXCEEDED_BATCH_RECORD_SIZE -> Status.UNKNOWN;
    };
  }

  /// UNAVAILABLE and RESOURCE_EXHAUSTED are for what was certainly not run: client libraries repeat
  /// such calls by themselves, whatever they do.
  static StatusRuntimeException of(Refused refused) {
    var status =
        switch (refused.reason()) {
          case NOT_LEADER, UNREACHABLE, NO_SUCH_PARTITION -> Status.UNAVAILABLE;
          case RESOURCE_EXHAUSTED -> Status.RESOURCE_EXHAUSTED;
          // May have been run. Of the codes for that this is the one that clients repeat where no
          // harm can come of it, such as for CompleteJob, and nowhere else: see
          // gateway-service-config.json, which comes with the protocol.
          case INTERRUPTED, TIMEOUT -> Status.DEADLINE_EXCEEDED;
          case MALFORMED -> Status.INVALID_ARGUMENT;
          case ANSWER_TOO_LARGE -> Status.OUT_OF_RANGE;
          case INTERNAL -> Status.INTERNAL;
        };
    return status.withDescription(refused.message()).asRuntimeException();
  }

  /// For what was thrown while a request was handled.
  static StatusRuntimeException of(RuntimeException thrown) {
    return switch (thrown) {
      case StatusRuntimeException status -> status;
      case QueryRejectedException rejected ->
          status(rejected.reason()).withDescription(rejected.getMessage()).asRuntimeException();
      case RateLimitException limit ->
          Status.RESOURCE_EXHAUSTED.withDescription(limit.getMessage()).asRuntimeException();
      case JsonSyntaxException syntax ->
          Status.INVALID_ARGUMENT.withDescription(syntax.getMessage()).asRuntimeException();
      case LimitExceededException limit ->
          Status.INVALID_ARGUMENT.withDescription(limit.getMessage()).asRuntimeException();
      default -> {
        LOG.error("Could not handle a request", thrown);
        yield Status.INTERNAL
            .withDescription("Expected to handle the request, but it failed: " + thrown)
            .withCause(thrown)
            .asRuntimeException();
      }
    };
  }
}
