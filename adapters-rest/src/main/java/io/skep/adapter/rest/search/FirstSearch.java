package io.skep.adapter.rest.search;

import io.skep.domain.search.Condition;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.port.in.Queries;
import io.skep.port.in.ReadingException;
import io.skep.port.in.TenantScope;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/// Who uses the REST API will want to search, also for what ends before the first search: so the
/// brokers are asked for something with the first request, and keep their history from then on.
public final class FirstSearch {
  /// A gateway may be there long before its brokers are. After these each search still begins a
  /// history that is not there.
  static final int MOST_TRIES = 300;

  private final Queries queries;
  private final Executor later;

  @Inject
  FirstSearch(Queries queries) {
    this(queries, CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS));
  }

  /// @param later runs the next try after a pause
  FirstSearch(Queries queries, Executor later) {
    this.queries = queries;
    this.later = later;
  }

  /// Asks until all partitions have heard of it, and does not wait.
  public void send() {
    send(MOST_TRIES);
  }

  private void send(int tries) {
    queries
        .search(
            TenantScope.OFF,
            new Search(Entity.PROCESS_INSTANCE, Condition.ALWAYS, List.of(), Page.first(1), false))
        .whenComplete(
            (_, failure) -> {
              if (tries > 1 && isRefused(failure)) later.execute(() -> send(tries - 1));
            });
  }

  /// Whether a partition was not there or had no time. One that keeps no history has answered.
  private static boolean isRefused(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof ReadingException told && told.reply() instanceof Reply.Refused;
  }
}
