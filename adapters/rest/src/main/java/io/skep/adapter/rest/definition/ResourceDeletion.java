package io.skep.adapter.rest.definition;

import io.skep.adapter.rest.command.CommandCall;
import io.skep.adapter.rest.command.OperationReferences;
import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.Request;
import io.skep.domain.engine.Answer.Done;
import io.skep.http.Client;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.ResourceDeletions;
import io.skep.port.in.query.ReadingException;
import io.skep.port.in.query.ResourceHistory;
import io.skep.port.in.query.ResourceHistory.Deletion;
import io.skep.port.out.Reply;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Deletes a resource, and then its history if the client asks for that.
record ResourceDeletion(
    CommandGateway commands, ResourceHistory history, ResourceDeletions deletions)
    implements Handler {
  @Override
  public void handle(Request request, Client client) {
    long key = request.key("resourceKey");
    var begun = new AtomicReference<Deletion>();
    CommandGateway deleting =
        request.body().bool("deleteHistory", false) ? withHistory(key, request, begun) : commands;
    Boolean rejects =
        request.body().has("rejectIfRunning")
            ? request.body().bool("rejectIfRunning", false)
            : null;
    ResourceDeletions.Plan plan = deletions.plan(key, rejects, request.tenants());
    CommandCall.of(
            plan.guard().apply(deleting),
            _ -> OperationReferences.of(request.body(), plan.command()),
            Done.class,
            _ -> deleted(key, begun.get()))
        .handle(request, client);
  }

  /// Holds the answer to the command back until the deletion of the history has begun.
  private CommandGateway withHistory(long key, Request request, AtomicReference<Deletion> begun) {
    long reference = request.body().number("operationReference", 0);
    return (command, timeoutMs, patienceMs, listener) ->
        commands.send(
            command,
            timeoutMs,
            patienceMs,
            reply -> {
              if (!(reply instanceof Reply.Answered(Done _))) {
                listener.onReply(reply);
                return;
              }
              history
                  .delete(key, reference, request.tenants(), request.caller())
                  .whenComplete(
                      (deletion, failure) -> {
                        if (failure == null) deletion.ifPresent(begun::set);
                        listener.onReply(
                            failure == null ? reply : ReadingException.replyOf(failure));
                      });
            });
  }

  /// @param batch `null` if no history is deleted
  private static Response deleted(long key, @Nullable Deletion batch) {
    var body = new JsonWriter().open().key("resourceKey", key);
    if (batch == null) body.nothing("batchOperation");
    else
      body.open("batchOperation")
          .key("batchOperationKey", batch.batchKey())
          .text("batchOperationType", batch.type().name())
          .close();
    return Response.json(body.close());
  }
}
