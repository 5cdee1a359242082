package io.skep.gateway.transfer;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.engine.Answer.ImportForwarded;
import io.skep.domain.engine.Answer.InstanceImported;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.operation.transfer.Finding;
import io.skep.domain.engine.operation.transfer.ImportCommand.ImportInstance;
import io.skep.domain.engine.operation.transfer.ImportId;
import io.skep.domain.engine.operation.transfer.ImportOptions;
import io.skep.domain.engine.operation.transfer.ImportStatus;
import io.skep.domain.json.JsonObject;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.TenantScope;
import io.skep.port.out.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Sends the instances of one import request to their partitions. Many are sent at once, so that
/// they share log entries, and fewer under backpressure. If the cluster fails to accept one
/// instance, the rest are skipped, because each would wait just as long.
final class ImportRun {
  /// Less than a partition admits at once, which leaves capacity for other clients.
  static final int MOST_AT_ONCE = 64;

  /// An import is forwarded twice at most, behind the route of its earlier imports.
  private static final int LONGEST_ROUTE = 64;

  private record Item(int index, ImportInstance command) {}

  private final CommandGateway commands;
  private final Caller caller;
  private final TenantScope scope;
  private final CompletableFuture<List<InstanceImported>> done = new CompletableFuture<>();
  private final Deque<Item> unsent = new ArrayDeque<>();
  private final List<InstanceImported> results = new ArrayList<>();
  private int window = MOST_AT_ONCE;
  private int underWay;

  /// Whether a thread is in [#send]. Replies may come on the thread that sends.
  private boolean isSending;

  ImportRun(CommandGateway commands, Caller caller, TenantScope scope) {
    this.commands = commands;
    this.caller = caller;
    this.scope = scope;
  }

  CompletionStage<List<InstanceImported>> start(List<JsonObject> instances, ImportOptions options) {
    var notSent =
        result(
            ImportStatus.FAILED,
            "$",
            "Expected to import this instance, but it was skipped after another instance of this request failed: send it again");
    results.addAll(Collections.nCopies(instances.size(), notSent));
    for (int i = 0; i < instances.size(); i++) {
      String tenantId = ImportId.of(instances.get(i)).tenantId();
      TenantScope.Problem problem = scope.problemOf(tenantId);
      String masked = scope.guard().maskedIn(instances.get(i));
      if (problem == null && masked != null)
        results.set(
            i,
            result(
                ImportStatus.REFUSED,
                "$",
                "Expected the value of the variable '%s', but it is masked in the export. Export it from a source that does not mask it"
                    .formatted(masked)));
      else if (problem == null)
        unsent.add(new Item(i, new ImportInstance(instances.get(i), options)));
      else
        results.set(
            i,
            result(
                ImportStatus.REFUSED,
                "$.tenantId",
                "Expected a tenant that the caller may use, but " + problem.reason()));
    }
    send();
    return done;
  }

  private void send() {
    synchronized (this) {
      if (isSending) return;
      isSending = true;
    }
    for (Item next; (next = next()) != null; ) {
      Item item = next;
      commands.send(
          caller.attribute(scope.restrict(item.command())),
          0,
          reply -> {
            take(item, reply);
            send();
          });
    }
    if (isOver()) done.complete(List.copyOf(results));
  }

  private synchronized @Nullable Item next() {
    Item item = underWay < window ? unsent.poll() : null;
    if (item == null) isSending = false;
    else underWay++;
    return item;
  }

  private synchronized boolean isOver() {
    return underWay == 0 && unsent.isEmpty();
  }

  private synchronized void take(Item item, Reply reply) {
    underWay--;
    switch (reply) {
      case Reply.Answered(InstanceImported result) -> {
        results.set(item.index(), result);
        window = Math.min(MOST_AT_ONCE, window + 1);
      }
      case Reply.Answered(ImportForwarded forward)
          when item.command().route().size() < LONGEST_ROUTE ->
          unsent.addFirst(new Item(item.index(), item.command().following(forward)));
      case Reply.Answered(Rejection rejection) ->
          end(item, ImportStatus.REFUSED, rejection.message());
      case Reply.Answered other ->
          end(item, ImportStatus.FAILED, "Expected the result of an import, but got " + other);
      case Reply.Refused refused -> refused(item, refused);
    }
  }

  private void refused(Item item, Reply.Refused refused) {
    if (refused.reason() == Reply.Reason.MALFORMED) {
      end(item, ImportStatus.REFUSED, refused.message());
    } else if (refused.reason() == Reply.Reason.RESOURCE_EXHAUSTED && underWay > 0) {
      // The next answer makes room for it.
      window = underWay;
      unsent.addFirst(item);
    } else {
      end(item, ImportStatus.FAILED, refused.message());
      unsent.clear();
    }
  }

  private void end(Item item, ImportStatus status, String message) {
    results.set(item.index(), result(status, "$", message));
  }

  private static InstanceImported result(ImportStatus status, String path, String message) {
    return new InstanceImported(
        status, 0, List.of(), List.of(), List.of(new Finding(path, message)));
  }
}
