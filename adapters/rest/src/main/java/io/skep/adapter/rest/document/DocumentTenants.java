package io.skep.adapter.rest.document;

import io.skep.http.Problem;
import io.skep.port.in.TenantScope;
import java.util.List;

/// Narrows a call on a document from all tenants of its caller to one of them.
final class DocumentTenants {
  private DocumentTenants() {}

  /// The scope of the one tenant that a request names.
  ///
  /// @param tenantId empty to keep the scope as it is
  /// @throws Problem 403 if the scope lacks the tenant, 400 if there can be no such tenant
  static TenantScope named(TenantScope scope, String tenantId) {
    if (tenantId.isEmpty()) return scope;
    TenantScope.Problem problem = scope.problemOf(tenantId);
    if (problem == null) return only(scope, tenantId);
    String text =
        "Expected to handle request with tenant identifier '%s', but %s"
            .formatted(tenantId, problem.reason());
    throw problem.isDenied() ? new Problem(403, "FORBIDDEN", text) : Problem.invalid(text);
  }

  /// The scope of a tenant that the caller is known to have.
  static TenantScope only(TenantScope scope, String tenantId) {
    return scope.isMultiTenant() ? new TenantScope(true, List.of(tenantId)) : scope;
  }
}
