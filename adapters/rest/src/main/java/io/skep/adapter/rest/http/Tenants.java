package io.skep.adapter.rest.http;

import io.skep.domain.access.MaskedVariables;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.search.QueryRejectedException;
import io.skep.http.Problem;
import io.skep.port.in.TenantScope;
import java.util.List;

/// Determines the tenants that a request names and that its caller may see.
public final class Tenants {
  private static final String DEFAULT = io.skep.domain.engine.Tenants.DEFAULT;

  private Tenants() {}

  /// By the field `tenantId` of the body.
  ///
  /// @throws Problem if it is a tenant that the caller cannot use
  public static String of(Request request) {
    return of(request, request.body().text("tenantId", ""));
  }

  /// By the query parameter `tenantId`.
  ///
  /// @throws Problem if it is a tenant that the caller cannot use
  public static String inQuery(Request request) {
    return of(request, request.query().getOrDefault("tenantId", ""));
  }

  /// Checks a tenant that the request names.
  ///
  /// @param tenantId blank if the request names none
  /// @throws Problem if it is a tenant that the caller cannot use
  public static String of(Request request, String tenantId) {
    check(request, tenantId, request.tenants().problemOf(tenantId));
    request.rate().name(tenantId);
    return tenantId.isBlank() ? DEFAULT : tenantId;
  }

  /// By the fields `tenantIds` and `tenantFilter`: those given, or whatever tenants the client has.
  public static List<String> ofMany(Request request) {
    JsonBody body = request.body();
    List<String> tenantIds = body.texts("tenantIds");
    if (body.text("tenantFilter", "PROVIDED").equals("ASSIGNED")) {
      check(request, "ASSIGNED", request.tenants().problemOfAssigned());
      return request.tenants().assigned();
    }
    if (tenantIds.isEmpty()) return List.of(of(request, ""));
    return tenantIds.stream().map(tenantId -> of(request, tenantId)).distinct().toList();
  }

  /// For calls that would show values past their masks.
  ///
  /// @param action to stand behind "to"
  /// @throws Problem if some variables are masked for the caller
  public static void requireUnmasked(Request request, String action) {
    if (request.tenants().masked().isEmpty()) return;
    String reason =
        "Expected the permission %s, or the role administer, to %s, which can show personal data, but the caller has neither"
            .formatted(MaskedVariables.REVEAL, action);
    request.refused(reason);
    throw new Problem(403, "FORBIDDEN", reason);
  }

  private static void check(Request request, String tenantId, TenantScope.Problem problem) {
    if (problem == null) return;
    String text =
        "Expected to handle request with tenant identifier '%s', but %s"
            .formatted(tenantId, problem.reason());
    if (!problem.isDenied()) throw Problem.invalid(text);
    request.refused(text, "tenant " + tenantId);
    throw new Problem(403, "FORBIDDEN", text);
  }

  /// Keeps a command from what its caller may not see or do.
  public static Command restrict(Command command, Request request) {
    try {
      return request.tenants().restrict(command);
    } catch (QueryRejectedException e) {
      String message = String.valueOf(e.getMessage());
      if (e.reason() == Rejection.Reason.FORBIDDEN) request.refused(message);
      throw Problems.of(new Rejection(e.reason(), message), message);
    }
  }
}
