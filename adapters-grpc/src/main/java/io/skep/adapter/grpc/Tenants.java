package io.skep.adapter.grpc;

import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.TenantFilter;
import io.grpc.Context;
import io.grpc.Status;
import io.skep.domain.engine.Command;
import io.skep.policy.rate.RequestCount;
import io.skep.port.in.TenantScope;
import java.util.List;

/// Whose things a request is about, and whose its caller may see.
final class Tenants {
  static final String DEFAULT = io.skep.domain.engine.Tenants.DEFAULT;

  /// Set for each call while tenants are kept apart, or whose caller is limited by permissions.
  static final Context.Key<TenantScope> SCOPE = Context.keyWithDefault("tenants", TenantScope.OFF);

  /// Set for each call that may count against a rate limit.
  static final Context.Key<RequestCount> COUNT = Context.keyWithDefault("count", RequestCount.NONE);

  private Tenants() {}

  /// @param rpc named in the refusal
  /// @throws io.grpc.StatusRuntimeException if it is a tenant that the caller cannot use
  static String of(String rpc, String tenantId) {
    check(rpc, tenantId, SCOPE.get().problemOf(tenantId));
    COUNT.get().name(tenantId);
    return shown(tenantId);
  }

  /// @param filter whether the tenants are those given, or whatever tenants the client has
  /// @throws io.grpc.StatusRuntimeException if it is a tenant that the caller cannot use
  static List<String> of(String rpc, TenantFilter filter, List<String> tenantIds) {
    TenantScope scope = SCOPE.get();
    if (filter == TenantFilter.ASSIGNED) {
      check(rpc, "ASSIGNED", scope.problemOfAssigned());
      return scope.assigned();
    }
    if (tenantIds.isEmpty()) return List.of(of(rpc, ""));
    return tenantIds.stream().map(tenantId -> of(rpc, tenantId)).distinct().toList();
  }

  private static void check(String rpc, String tenantId, TenantScope.Problem problem) {
    if (problem == null) return;
    if (problem.isDenied()) AccessControl.REFUSALS.get().accept(tenantId);
    Status status = problem.isDenied() ? Status.PERMISSION_DENIED : Status.INVALID_ARGUMENT;
    throw status
        .withDescription(
            "Expected to handle gRPC request %s with tenant identifier '%s', but %s"
                .formatted(rpc, tenantId, problem.reason()))
        .asRuntimeException();
  }

  /// The tenant of what was made for a request that names this one.
  static String shown(String tenantId) {
    return tenantId.isBlank() ? DEFAULT : tenantId;
  }

  /// Keeps a command from what its caller may not see or do.
  static Command restrict(Command command) {
    return SCOPE.get().restrict(command);
  }
}
