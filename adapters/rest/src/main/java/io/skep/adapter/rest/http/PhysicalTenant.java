package io.skep.adapter.rest.http;

import io.skep.domain.engine.Tenants;
import io.skep.http.Problem;
import java.util.List;

/// The one physical tenant of a cluster, which has all its partitions. Clients of version 8.10 may
/// name it in front of a path or in a query.
public final class PhysicalTenant {
  /// Its id.
  public static final String ID = Tenants.PHYSICAL;

  private PhysicalTenant() {}

  /// A path without `/physical-tenants/default` in front of `/v2`.
  ///
  /// @throws Problem if it names another physical tenant
  static List<String> within(List<String> segments) {
    if (segments.size() < 3
        || !segments.get(0).equals("physical-tenants")
        || !segments.get(2).equals("v2")) return segments;
    check(segments.get(1));
    return segments.subList(2, segments.size());
  }

  /// Refuses a request whose query names another physical tenant.
  ///
  /// @throws Problem with the status 404
  public static void check(Request request) {
    String named = request.query("physicalTenantId");
    if (named != null && !named.isEmpty()) check(named);
  }

  private static void check(String id) {
    if (!id.equals(ID))
      throw Problem.notFound(
          "Expected the physical tenant '%s', but it is '%s': a Skep cluster has only that one. Use tenants, or a cluster for each"
              .formatted(ID, id));
  }
}
