package io.skep.adapter.rest.admin;

import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.PhysicalTenant;
import io.skep.adapter.rest.http.Request;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.admin.ClusterClock.UnreachableException;
import io.skep.port.in.backup.Backups.BackupException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/// Handles an operator's call, and gives its failures their statuses.
final class AdminCall {
  private AdminCall() {}

  /// @param call may throw a [Problem]
  static Handler of(Function<Request, CompletionStage<Response>> call) {
    return (request, client) -> {
      PhysicalTenant.check(request);
      client.answerLater(call.apply(request), AdminCall::problem);
    };
  }

  private static RuntimeException problem(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return switch (cause) {
      case UnreachableException away -> new Problem(503, "UNAVAILABLE", away.getMessage());
      case BackupException refused -> problemOf(refused);
      case RuntimeException other -> other;
      case null, default -> new IllegalStateException(failure);
    };
  }

  private static Problem problemOf(BackupException refused) {
    String detail = refused.getMessage();
    return switch (refused.reason()) {
      case NO_STORE, INVALID_ID -> Problem.invalid(detail);
      case NOT_FOUND -> Problem.notFound(detail);
      case ID_TAKEN -> new Problem(409, "ALREADY_EXISTS", detail);
      case UNREACHABLE -> new Problem(503, "UNAVAILABLE", detail);
      case STORE_FAILED -> new Problem(502, "Bad Gateway", detail);
    };
  }
}
