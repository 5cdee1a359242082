package io.skep.adapter.rest.http;

import io.skep.adapter.rest.http.RouteTable.Route;
import io.skep.domain.access.caller.Caller;
import io.skep.http.Admission;
import io.skep.http.Endpoint;
import io.skep.http.Problem;
import io.skep.http.RequestHead;
import io.skep.policy.access.Gate;
import io.skep.port.in.Access;
import io.skep.port.in.TenantScope;
import io.skep.port.in.access.Operation;
import io.skep.port.in.access.Refusal;
import io.skep.port.in.session.Sessions;
import io.skep.port.in.session.Sessions.Presented;
import io.skep.port.in.session.SignInException;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Authenticates requests, and refuses those that the caller is not authorized for.
final class Authorizer {
  private final Access access;
  private final Gate gate;

  private final Supplier<Sessions> sessions;

  Authorizer(Access access, Supplier<Sessions> sessions) {
    this.sessions = sessions;
    this.access = access;
    gate = new Gate(access);
  }

  /// Admits a request, on any thread, or says why not. What it needs follows from the route, so
  /// that no way to write a path leads past it.
  ///
  /// @param endpoint for who it is, and what the request may touch
  void pass(
      Route route,
      RequestHead head,
      Admission admission,
      BiFunction<Caller, TenantScope, Endpoint> endpoint) {
    if (route.operation() == Operation.OPEN || access.isOpen()) {
      admit(Caller.ANYBODY, route, head, admission, endpoint);
      return;
    }
    String authorization = head.header("authorization");
    Presented session =
        authorization == null ? new Cookies(head.headers()).session(!head.isRead()) : null;
    if (session != null) {
      identify(session, admission, caller -> admit(caller, route, head, admission, endpoint));
      return;
    }
    access.identify(
        authorization,
        new Access.Listener() {
          @Override
          public void identified(Caller caller) {
            admit(caller, route, head, admission, endpoint);
          }

          @Override
          public void unknown(String reason) {
            admission.refuse(
                new Problem(401, "UNAUTHORIZED", reason)
                    .with("www-authenticate", challenge(route, head)));
          }

          @Override
          public void undecided(String reason) {
            admission.refuse(new Problem(503, "UNAVAILABLE", reason));
          }
        });
  }

  /// Off the event loop, since a session may be sealed with a key that has to be fetched.
  private void identify(Presented session, Admission admission, Consumer<Caller> then) {
    Thread.startVirtualThread(
        () -> {
          try {
            then.accept(sessions.get().identify(session));
          } catch (SignInException e) {
            admission.refuse(SessionProblems.of(e));
          } catch (RuntimeException e) {
            admission.refuse(Problem.of(500, "Expected to check the session, but that has failed"));
            throw e;
          }
        });
  }

  private void admit(
      Caller caller,
      Route route,
      RequestHead head,
      Admission admission,
      BiFunction<Caller, TenantScope, Endpoint> endpoint) {
    TenantScope scope = gate.admit(caller, route.operation());
    if (scope != null) {
      admission.accept(endpoint.apply(caller, scope));
      return;
    }
    String reason = gate.refuse(caller, route.operation(), call(route, head)).reason();
    admission.refuse(new Problem(403, "FORBIDDEN", access.explainRefusal(caller, reason)));
  }

  /// Reports a refusal that occurred after the request was admitted.
  void refused(Caller caller, Route route, RequestHead head, String reason, String more) {
    access.refused(new Refusal(caller, route.operation(), call(route, head) + more, reason));
  }

  private static String call(Route route, RequestHead head) {
    return route.method() + " " + head.target().decodedPath();
  }

  /// To a script in a page nothing that would open the browser's own dialogue. Browsers send
  /// `Sec-Fetch-Mode` only over HTTPS and to localhost, so the console also says who it is.
  private String challenge(Route route, RequestHead head) {
    List<String> challenges = access.challenges();
    if (ProtectedResources.PATHS.contains(route.path()) && !access.issuers().isEmpty()) {
      String bearer = ProtectedResources.challenge(route.path(), head);
      challenges = challenges.stream().map(one -> one.equals("Bearer") ? bearer : one).toList();
    }
    if (head.header("sec-fetch-mode") == null && head.header("x-requested-with") == null)
      return String.join(", ", challenges);
    return challenges.stream()
        .filter(one -> !one.startsWith("Basic"))
        .findFirst()
        .orElse("Session");
  }
}
