package io.skep.adapter.rest;

import static io.skep.adapter.rest.http.Handler.now;
import static java.util.Locale.ROOT;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.access.OwnerType;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Reach;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Standing;
import io.skep.domain.directory.Identity.Tenant;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Memberships;
import io.skep.domain.engine.Tenants;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.Access;
import io.skep.port.in.TenantScope;
import io.skep.port.in.access.Operation;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Stream;

/// Routes that describe the caller and the caller's permissions.
final class UserRoutes implements RouteTable.Source {
  /// The user name without authentication. Some clients reject an empty name.
  private static final String ANYBODY = "anonymous";

  /// The tenants that are listed for a member of [Tenants#ALL]. A search finds all of them.
  private static final int MAX_TENANTS = 40_000;

  private final Access access;

  @Inject
  UserRoutes(Access access) {
    this.access = access;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.IDENTIFIED)
        .get("/v2/authentication/me", now(this::me))
        .requiring(Operation.OPEN)
        .get("/v2/license", now(UserRoutes::license));
  }

  private Response me(Request request) {
    Caller caller = request.caller();
    Standing standing = access.standingOf(caller);
    Memberships memberships = standing.memberships();
    String name = caller.name() == null ? ANYBODY : caller.name();
    boolean hasSession = caller.name() != null && request.header("authorization") == null;
    var body =
        new JsonWriter()
            .open()
            .text("username", name)
            .text("displayName", standing.displayName().isEmpty() ? name : standing.displayName())
            .textOrNull("email", standing.email())
            .textOrNull("clientId", caller.isClient() ? name : "")
            .text("authentication", authentication(caller))
            .texts("authorizedComponents", components(caller))
            .openArray("tenants");
    for (String tenantId : tenants(request.tenants(), standing)) {
      Tenant tenant =
          standing.directory().find(IdentityType.TENANT, tenantId) instanceof Tenant known
              ? known
              : new Tenant(0, tenantId, tenantId, "");
      body.open()
          .text("tenantId", tenantId)
          .text("name", tenant.name())
          .textOrNull("description", tenant.description())
          .close();
    }
    return Response.json(
        body.closeArray()
            .texts("groups", memberships.ids(OwnerType.GROUP))
            .texts("roles", roles(caller, memberships))
            .texts("mappingRules", memberships.ids(OwnerType.MAPPING_RULE))
            .nothing("salesPlanType")
            .open("c8Links")
            .close()
            .bool("canLogout", hasSession)
            .bool("canChangePassword", isStoredUser(caller))
            .bool("groupOverage", access.groupOverage(caller).isPresent())
            .close());
  }

  /// Neither an identity provider nor the users file keeps this caller's password.
  private boolean isStoredUser(Caller caller) {
    List<Caller> ofFile = access.callers();
    return authentication(caller).equals("password")
        && ofFile != null
        && ofFile.stream().noneMatch(user -> user.name().equals(caller.name()));
  }

  private static String authentication(Caller caller) {
    if (caller.name() == null) return "none";
    return caller.principal() == null || caller.principal().hasPassword() ? "password" : "token";
  }

  /// Each of the four roles opens the whole console, which then shows what the role allows.
  private static List<String> components(Caller caller) {
    Reach reach = caller.grants().reach(ResourceType.COMPONENT, PermissionType.ACCESS);
    if (reach.isAll() || !caller.roles().isEmpty()) return List.of(Reach.WILDCARD);
    return reach.ids().stream().sorted().toList();
  }

  /// A tenant needs no entry, so there is no complete list for a caller with access to all of them.
  /// A member of [Tenants#ALL] gets the stored ones.
  private static List<String> tenants(TenantScope tenants, Standing standing) {
    if (tenants.tenantIds().equals(Caller.NO_TENANTS)) return List.of();
    if (!tenants.tenantIds().isEmpty()) return tenants.tenantIds();
    if (!tenants.isMultiTenant() || !standing.memberships().tenants().contains(Tenants.ALL))
      return List.of(Tenants.DEFAULT);
    return standing.directory().all(IdentityType.TENANT).stream()
        .map(tenant -> tenant.id())
        .filter(id -> !id.equals(Tenants.ALL))
        .limit(MAX_TENANTS)
        .toList();
  }

  /// The four, the least first, and behind them those of the directory.
  private static List<String> roles(Caller caller, Memberships memberships) {
    if (caller.name() == null) return List.of();
    Stream<String> four =
        caller.roles().stream().sorted().map(role -> role.name().toLowerCase(ROOT));
    return Stream.concat(four, memberships.ids(OwnerType.ROLE).stream()).distinct().toList();
  }

  /// It is free software: there is nothing to buy, and nothing that ends.
  private static Response license(Request request) {
    return Response.json(
        new JsonWriter()
            .open()
            .bool("validLicense", true)
            .text("licenseType", "Apache-2.0")
            .bool("isCommercial", false)
            .nothing("expiresAt")
            .close());
  }
}
