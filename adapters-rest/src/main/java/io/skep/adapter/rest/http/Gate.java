package io.skep.adapter.rest.http;

import io.skep.adapter.rest.http.RouteTable.Route;
import io.skep.port.in.Access;
import io.skep.port.in.Caller;
import java.util.List;
import java.util.function.Consumer;

/// Has clients say who they are, and refuses what they may not do.
final class Gate {
  private final Access access;

  Gate(Access access) {
    this.access = access;
  }

  /// Goes on with who it is, on any thread, or answers why not.
  ///
  /// @param path as the client wrote it, for errors alone: the role follows from the route, so that
  ///   no way to write a path leads past it
  void pass(
      Route route, String path, Request.Headers headers, Client client, Consumer<Caller> next) {
    Permission permission = route.permission();
    if (permission == Permission.OPEN || access.isOpen()) {
      next.accept(Caller.ANYBODY);
      return;
    }
    access.identify(
        headers.get("authorization"),
        new Access.Listener() {
          @Override
          public void identified(Caller caller) {
            if (permission.isGivenTo(caller)) next.accept(caller);
            else
              client.fail(
                  new Problem(
                      403,
                      "FORBIDDEN",
                      "Expected '%s' to have the role %s for %s %s, but it has %s"
                          .formatted(
                              caller.name(),
                              permission.roles(),
                              route.method(),
                              path,
                              caller.roles())));
          }

          @Override
          public void unknown(String reason) {
            var problem = new Problem(401, "UNAUTHORIZED", reason);
            client.answer(problem.response(path).with("www-authenticate", challenge(headers)));
          }

          @Override
          public void undecided(String reason) {
            client.fail(new Problem(503, "UNAVAILABLE", reason));
          }
        });
  }

  /// To a script in a page nothing that would open the browser's own dialogue.
  private String challenge(Request.Headers headers) {
    List<String> challenges = access.challenges();
    if (headers.get("sec-fetch-mode") == null) return String.join(", ", challenges);
    return challenges.stream()
        .filter(one -> !one.startsWith("Basic"))
        .findFirst()
        .orElse("Session");
  }
}
