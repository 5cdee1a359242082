package io.skep.adapter.rest.http;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.rest.http.RouteTable.Match;
import io.skep.domain.access.caller.Caller;
import io.skep.http.Client;
import io.skep.http.Problem;
import io.skep.http.RequestHead;
import io.skep.http.Response;
import io.skep.http.ResponseStream;
import io.skep.policy.access.Gate;
import io.skep.port.in.Access;
import io.skep.port.in.HeapBudget;
import io.skep.port.in.TenantScope;
import io.skep.port.in.access.Clearance;
import io.skep.port.in.access.Operation;
import io.skep.port.in.access.Refusal;
import io.skep.port.out.history.Cancellation;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/// Calls routes within this process, for a caller who is identified already. Permissions, tenants,
/// limits and the audit log apply as if each call had come over the network.
///
/// Targets are written as in a request, such as `/v2/workers?jobType=pay`.
public final class InnerCalls {
  private final RouteTable table;
  private final Access access;
  private final Gate gate;
  private final Caller caller;
  private final @Nullable HeapBudget room;
  private final Cancellation cancellation;

  /// @param outer the request that they serve, which came over a server
  /// @param tool the MCP tool that makes them, for the audit log
  /// @param cancellation ends what only reads
  public InnerCalls(RouteTable table, Request outer, String tool, Cancellation cancellation) {
    this.table = table;
    access = requireNonNull(outer.access());
    caller = outer.caller().through(tool);
    room = outer.room();
    this.cancellation = cancellation;
    gate = new Gate(access);
  }

  /// Whether the caller would be admitted to a route. Leaves no entry in the audit log.
  public boolean isAdmitted(String method, String target) {
    return gate.admit(caller, match(head(method, target)).route().operation()) != null;
  }

  /// Makes a call and waits for its answer, so not on an event loop. Not for routes that stream.
  ///
  /// @param body JSON, or empty
  /// @throws Problem if it is refused or fails
  /// @throws io.skep.domain.limit.LimitExceededException if the body is beyond a limit
  public Response call(String method, String target, byte[] body) {
    RequestHead head = head(method, target);
    Match match = match(head);
    Operation operation = match.route().operation();
    String call = method + " " + head.target().decodedPath();
    TenantScope scope = gate.admit(caller, operation);
    if (scope == null)
      throw new Problem(
          403,
          "FORBIDDEN",
          access.explainRefusal(caller, gate.refuse(caller, operation, call).reason()));
    if (operation.clearance() == Clearance.LOOK) scope = scope.until(cancellation);
    var request =
        new Request(
                head,
                match.parameters(),
                head.target().parameters(),
                body,
                caller,
                scope.withReveals())
            .admittedBy(access)
            .countedBy(RateCheck.begin(access.rates(), scope, match.route()))
            .tellingRefusals(
                (reason, more) ->
                    access.refused(new Refusal(caller, operation, call + more, reason)));
    if (room != null) request.within(room);
    var answer = new Answer();
    match.route().handler().handle(request, RevealAudit.around(answer, access, request));
    return answer.await();
  }

  private static RequestHead head(String method, String target) {
    return RequestHead.of(method, target, _ -> null);
  }

  private Match match(RequestHead head) {
    return table.find(head.method(), head.target());
  }

  private final class Answer implements Client {
    private final CompletableFuture<Response> response = new CompletableFuture<>();

    Response await() {
      try {
        return response.join();
      } catch (CompletionException e) {
        throw e.getCause() instanceof RuntimeException cause ? cause : e;
      }
    }

    @Override
    public void answer(Response answered) {
      response.complete(answered);
    }

    @Override
    public void fail(RuntimeException failure) {
      response.completeExceptionally(failure);
    }

    @Override
    public ResponseStream stream(String contentType) {
      throw new IllegalStateException("Expected a route that answers once, but it streams");
    }

    @Override
    public void onGone(Runnable action) {
      cancellation.onCancel(action);
    }

    @Override
    public void onStop(Runnable action) {}
  }
}
