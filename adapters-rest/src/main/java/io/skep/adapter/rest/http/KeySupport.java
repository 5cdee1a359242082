package io.skep.adapter.rest.http;

import io.skep.adapter.rest.http.RouteTable.Route;
import io.skep.port.in.access.Clearance;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a route does with an idempotency key.
public enum KeySupport {
  /// The route changes nothing, so every request is answered afresh.
  IGNORED,
  /// The route cannot honour a key, and answers 400.
  REFUSED,
  /// The key goes with the route's one command.
  WITH_COMMAND,
  /// The key is reserved before the route's steps, and its response is stored afterwards.
  AROUND_CALL;

  /// The ends of paths that only read, although their method and role do not show it.
  private static final List<String> READS =
      List.of("/search", "/dry-run", "/links", "/secrets/resolve", "/expression/evaluation");

  /// How a route supports keys.
  public static KeySupport of(Route route) {
    if (!route.isBuilt() || route.method().equals("GET")) return IGNORED;
    if (reasonToRefuse(route) != null) return REFUSED;
    Clearance clearance = route.operation().clearance();
    if (clearance.needsNoRole() || clearance == Clearance.LOOK) return IGNORED;
    if (clearance == Clearance.LOOK_OR_WORK) return IGNORED;
    for (String end : READS) if (route.path().endsWith(end)) return IGNORED;
    return route.sendsOneCommand() ? WITH_COMMAND : AROUND_CALL;
  }

  /// Why a route cannot honour a key; `null` if it can.
  static @Nullable String reasonToRefuse(Route route) {
    return switch (route.path()) {
      case "/v2/jobs/activation" ->
          "the jobs of a lost response become available again after their timeout";
      case "/v2/documents", "/v2/documents/batch", "/v2/tasks/{key}/documents" ->
          "an upload is stored while it arrives, before it can be compared with an earlier one";
      case "/mcp/cluster", "/mcp/processes" ->
          "an MCP client sends the same headers with every message";
      default -> null;
    };
  }
}
