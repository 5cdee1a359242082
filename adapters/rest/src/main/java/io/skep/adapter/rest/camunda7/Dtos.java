package io.skep.adapter.rest.camunda7;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.domain.engine.Tenants;
import io.skep.http.Problem;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Conventions that the request and response objects of Camunda 7 share.
final class Dtos {
  /// What clients send for a property that their user has not set.
  private static final Set<String> UNSET = Set.of("false", "\"false\"", "[]", "{}", "\"\"");

  private Dtos() {}

  /// Rejects each property that is set and has not been read. Ignoring a filter or an instruction
  /// would give a wrong result without an error.
  ///
  /// @throws Problem 400 with the name of the property
  static void refuseUnread(JsonBody body) {
    for (String name : body.unreadNames()) {
      byte[] value = body.value(name);
      if (value == null || UNSET.contains(new String(value, UTF_8))) continue;
      throw Problem.invalid(
          "Expected only properties that Skep supports in this call, but '%s' is set. Remove it, or use the API under /v2"
              .formatted(name));
    }
  }

  /// The tenant of a message or signal: `tenantId`, or else the default tenant.
  static String tenantOf(JsonBody body) {
    String tenantId = body.text("tenantId", "");
    if (body.bool("withoutTenantId", false) && !tenantId.isEmpty())
      throw Problem.invalid("Expected either tenantId or withoutTenantId, but both are set");
    return tenantId.isEmpty() ? Tenants.DEFAULT : tenantId;
  }

  /// Returns a tenant that a request names. In Camunda 7, tenants need no configuration.
  ///
  /// @throws Problem 400 with advice, if multi-tenancy is disabled
  static String checked(Request request, String tenantId) {
    if (request.tenants().isMultiTenant() || request.tenants().problemOf(tenantId) == null)
      return tenantId;
    throw Problem.invalid(
        "Expected no tenant, because multi-tenancy is disabled, but the request names '%s'. Leave it out, or set zeebe.gateway.multiTenancy.enabled to true and deploy the model in a tenant whose ID is a UUID or has at most 31 characters"
            .formatted(tenantId));
  }

  /// A tenant as Camunda 7 shows it: the default tenant is none.
  static @Nullable String shownTenant(@Nullable String tenantId) {
    return Tenants.DEFAULT.equals(tenantId) ? null : tenantId;
  }

  /// `processId:version:key`, which clients split as they do Camunda 7's IDs.
  static String definitionId(
      @Nullable String processId, @Nullable Number version, @Nullable Long key) {
    return processId + ":" + version + ":" + key;
  }

  /// The key that an ID is or ends with, as a [#definitionId] does; -1 for any other ID.
  static long keyOf(String id) {
    String key = id.substring(id.lastIndexOf(':') + 1);
    return key.matches("[0-9]{1,18}") ? Long.parseLong(key) : -1;
  }
}
