package io.skep.adapter.rest.http;

import io.skep.adapter.rest.http.RouteTable.Route;
import io.skep.port.in.access.Clearance;
import io.skep.port.in.access.Operation;
import java.util.List;

/// What a route does with an idempotency key.
public enum KeySupport {
  /// The route changes nothing, or a repeat of it does no harm. Every request is handled afresh.
  IGNORED,
  /// The key is used once the route's upload has arrived, see [Request#runOnce].
  AFTER_UPLOAD,
  /// The key goes with the route's one command.
  WITH_COMMAND,
  /// The key is reserved before the route's steps, and its response is stored afterwards.
  AROUND_CALL;

  /// The ends of paths that only read, although their method and role do not show it.
  private static final List<String> READS =
      List.of(
          "/search",
          "/dry-run",
          "/links",
          "/secrets/resolve",
          "/expression/evaluation",
          "/process-instances/replay",
          "/conversions",
          "/drafts/check",
          "/drafts/run",
          "/drafts/evaluation",
          "/authorizations/explanation");

  /// The jobs of a lost response become available again, and an MCP client sends the same headers
  /// with every message.
  private static final List<String> EXEMPT =
      List.of("/v2/jobs/activation", "/mcp/cluster", "/mcp/processes");

  /// How a route supports keys.
  public static KeySupport of(Route route) {
    if (!route.isBuilt() || route.method().equals("GET")) return IGNORED;
    if (EXEMPT.contains(route.path())) return IGNORED;
    // These read the job before their command, which a repeat would no longer find.
    if (route.path().contains("/external-task/")) return IGNORED;
    if (route.handler() instanceof UploadHandler) return AFTER_UPLOAD;
    if (route.operation().clearance().needsNoRole() || onlyReads(route)) return IGNORED;
    return route.sendsOneCommand() ? WITH_COMMAND : AROUND_CALL;
  }

  /// Whether a route changes nothing.
  static boolean onlyReads(Route route) {
    // Readers may save views too.
    if (route.operation() == Operation.CHANGE_SAVED_VIEW) return false;
    Clearance clearance = route.operation().clearance();
    return route.method().equals("GET")
        || clearance == Clearance.LOOK
        || clearance == Clearance.LOOK_OR_WORK
        || READS.stream().anyMatch(route.path()::endsWith);
  }
}
