package io.skep.adapter.rest.identity;

import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.search.ListSearch;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.directory.Asker;
import io.skep.port.in.directory.DirectoryException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/// Handles requests that the directory answers.
final class DirectoryCall {
  private DirectoryCall() {}

  static Handler of(BiFunction<Request, Asker, CompletionStage<Response>> call) {
    return ReadCall.of(
        request -> {
          var asker =
              new Asker(
                  request.caller(), request.tenants(), request.method() + " " + request.path());
          return call.apply(request, asker)
              .exceptionallyCompose(failure -> CompletableFuture.failedFuture(translated(failure)));
        });
  }

  /// For what is answered with nothing but that it is done.
  static Handler done(BiFunction<Request, Asker, CompletionStage<?>> call) {
    return of((request, asker) -> call.apply(request, asker).thenApply(_ -> Response.done()));
  }

  /// @param all gives what the search is over, in the order of the list's first column
  static <T> Handler search(
      DirectoryList<T> list, BiFunction<Request, Asker, CompletionStage<List<T>>> all) {
    return of(
        (request, asker) -> {
          ListSearch<T> search = list.search(request);
          return page(list, search, all.apply(request, asker));
        });
  }

  /// Runs a search on a thread that serves no connections.
  static <T> CompletionStage<Response> page(
      DirectoryList<T> list, ListSearch<T> search, CompletionStage<List<T>> all) {
    return all.thenApplyAsync(things -> list.page(search, things), Thread::startVirtualThread);
  }

  private static Throwable translated(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (!(cause instanceof DirectoryException refused)) return failure;
    int status =
        switch (refused.reason()) {
          case INVALID_ARGUMENT -> 400;
          case FORBIDDEN -> 403;
          case NOT_FOUND -> 404;
          case ALREADY_EXISTS, INVALID_STATE -> 409;
          case NOT_IMPLEMENTED -> 501;
          case RESOURCE_EXHAUSTED -> 503;
        };
    return new Problem(status, refused.reason().name(), refused.getMessage());
  }
}
