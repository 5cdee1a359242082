package io.skep.adapter.rest.http;

import io.skep.adapter.rest.http.RouteTable.Match;
import io.skep.adapter.rest.strict.StrictOperation;
import io.skep.adapter.rest.strict.StrictView;
import io.skep.adapter.rest.strict.ViewChoice;
import io.skep.domain.access.caller.Caller;
import io.skep.http.Admission;
import io.skep.http.BrowserGuard;
import io.skep.http.Client;
import io.skep.http.Endpoint;
import io.skep.http.Problem;
import io.skep.http.RequestHead;
import io.skep.http.Response;
import io.skep.http.Service;
import io.skep.policy.idempotency.IdempotencyKey;
import io.skep.port.in.Access;
import io.skep.port.in.HeapBudget;
import io.skep.port.in.TenantScope;
import io.skep.port.in.access.Clearance;
import io.skep.port.in.access.Operation;
import io.skep.port.in.session.Sessions;
import io.skep.port.out.history.Cancellation;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Dispatches requests to their handlers. The table of routes is made when the first request comes:
/// who does not use the API has neither its classes nor their start-up time.
public final class Dispatcher implements Service {
  /// The models of a large application fit into one request only if they are compressed.
  private static final Set<String> TAKE_GZIP =
      Set.of("/v2/deployments", "/v2/releases", "/v2/conversions");

  private final Supplier<RouteTable> table;
  private final BrowserGuard browsers;
  private final HeapBudget room;
  private final Access access;
  private final Authorizer gate;
  private final IdempotentRequests keyed;
  private final List<String> strictAgents;

  /// @param table gives the same one each time
  /// @param strictAgents the beginnings of the user agents that get the strict view
  public Dispatcher(
      Supplier<RouteTable> table,
      Access access,
      Supplier<Sessions> sessions,
      BrowserGuard browsers,
      HeapBudget room,
      IdempotentRequests keyed,
      List<String> strictAgents) {
    this.strictAgents = strictAgents;
    this.keyed = keyed;
    this.room = room;
    this.access = access;
    this.table = table;
    this.browsers = browsers;
    gate = new Authorizer(access, sessions);
  }

  @Override
  public void admit(RequestHead head, Admission admission) {
    var choice = ViewChoice.of(head, strictAgents);
    StrictView view = choice.isStrict() ? StrictView.ifLoaded() : null;
    if (choice.isStrict() && view == null) admitAfterLoading(choice.head(), admission);
    else admit(choice.head(), view, admission);
  }

  private void admitAfterLoading(RequestHead head, Admission admission) {
    Thread.startVirtualThread(
        () -> {
          try {
            admit(head, StrictView.load(), admission);
          } catch (Problem problem) {
            admission.refuse(problem);
          } catch (RuntimeException e) {
            admission.refuse(Problem.of(500, "Expected to handle the request, but it failed"));
            throw e;
          }
        });
  }

  /// @param view `null` for the full view
  private void admit(RequestHead head, @Nullable StrictView view, Admission admission) {
    if (!DesktopModeler.hasSent(head)) browsers.check(head);
    Match match = table.get().find(head.isRead() ? "GET" : head.method(), head.target());
    Map<String, String> query = head.target().parameters();
    String key = head.header(IdempotencyKey.HEADER);
    if (key != null) IdempotentRequests.check(match.route(), key);
    StrictOperation strict =
        view == null ? null : view.of(match.route().method(), match.route().path());
    gate.pass(
        match.route(),
        head,
        admission,
        (caller, scope) -> new Call(head, match, query, caller, scope, strict));
  }

  @Override
  public Response adaptError(RequestHead head, Response error) {
    StrictView view = StrictView.ifLoaded();
    return view != null && ViewChoice.of(head, strictAgents).isStrict()
        ? view.ofError(error)
        : error;
  }

  /// A request whose caller may make it.
  private final class Call implements Endpoint {
    private final RequestHead head;
    private final Match match;
    private final Map<String, String> query;
    private final Caller caller;
    private final TenantScope scope;
    private final @Nullable StrictOperation strict;

    Call(
        RequestHead head,
        Match match,
        Map<String, String> query,
        Caller caller,
        TenantScope scope,
        @Nullable StrictOperation strict) {
      this.strict = strict;
      this.head = head;
      this.match = match;
      this.query = query;
      this.caller = caller;
      this.scope = scope;
    }

    @Override
    public boolean isUpload() {
      return match.route().handler() instanceof UploadHandler
          && Request.isForm(head.header("content-type"));
    }

    @Override
    public boolean takesGzip() {
      return TAKE_GZIP.contains(match.route().path());
    }

    /// Not the answers of commands: they are written on the event loop that also applies them.
    @Override
    public boolean compresses() {
      Clearance clearance = match.route().operation().clearance();
      return clearance == Clearance.LOOK || clearance == Clearance.OPEN;
    }

    @Override
    public void handle(byte[] body, @Nullable InputStream stream, Client client) {
      if (access.groupOverage(caller).isEmpty()) {
        run(body, stream, client);
        return;
      }
      var explaining = new OverageClient(client, access, caller);
      try {
        run(body, stream, explaining);
      } catch (Problem problem) {
        throw explaining.explained(problem);
      }
    }

    private void run(byte[] body, @Nullable InputStream stream, Client client) {
      ChangeQueries.check(table.get(), match.route(), head.target());
      var request =
          new Request(head, match.parameters(), query, body, caller, scope(client).withReveals())
              .streaming(stream)
              .within(room)
              .inView(strict)
              .admittedBy(access)
              .countedBy(RateCheck.begin(access.rates(), scope, match.route()))
              .tellingRefusals(
                  (reason, more) -> gate.refused(caller, match.route(), head, reason, more));
      boolean hasSession = caller.name() != null && head.header("authorization") == null;
      Client own =
          hasSession ? new PrivateClient(client) : OldClient.of(client, head.header("user-agent"));
      if (strict != null) own = new StrictClient(own, strict);
      Client answered = RevealAudit.around(own, access, request);
      String key = head.header(IdempotencyKey.HEADER);
      if (key == null) match.route().handler().handle(request, answered);
      else keyed.handle(match.route(), key, request, answered);
    }

    /// A read or the work on a draft is cancelled when its client disconnects. A change continues,
    /// with the searches it needs.
    private TenantScope scope(Client client) {
      Operation operation = match.route().operation();
      if (operation.clearance() != Clearance.LOOK && operation != Operation.TRY_DRAFT) return scope;
      var cancellation = new Cancellation();
      client.onGone(cancellation::cancel);
      return scope.until(cancellation);
    }
  }
}
