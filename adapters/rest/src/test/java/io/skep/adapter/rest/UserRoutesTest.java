package io.skep.adapter.rest;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.TestClient;
import io.skep.domain.access.Grants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.http.RequestHead;
import io.skep.port.in.Access;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UserRoutesTest {
  private static String me(Caller caller) {
    return me(caller, TenantScope.OFF);
  }

  private static String me(Caller caller, TenantScope tenants) {
    var table = new RouteTable();
    new UserRoutes(Access.OPEN).addTo(table);
    var client = new TestClient();
    var request =
        new Request(
            RequestHead.of("GET", "/v2/authentication/me", _ -> null),
            Map.of(),
            Map.of(),
            new byte[0],
            caller,
            tenants);
    table.routes().getFirst().handler().handle(request, client);
    return client.answer();
  }

  @Test
  void shouldReturnTheCallersUsernameAndRoles() {
    String answer = me(new Caller("ada", Set.of(Role.OPERATE, Role.LOOK), List.of()));

    assertTrue(answer.contains("\"username\":\"ada\""), answer);
    assertTrue(answer.contains("\"roles\":[\"look\",\"operate\"]"), answer);
  }

  @Test
  void shouldNameOnlyTheComponentsAndTenantsThatWereGranted() {
    var access = new Permit(ResourceType.COMPONENT, PermissionType.ACCESS);
    Grants grants = new Grants.Builder().on(access, "tasklist").build("ada", List.of());
    var caller = new Caller("ada", Set.of(), Caller.NO_TENANTS, false, grants);

    String answer = me(caller, new TenantScope(true, Caller.NO_TENANTS));

    assertTrue(answer.contains("\"authorizedComponents\":[\"tasklist\"],\"tenants\":[]"), answer);
  }

  @Test
  void shouldHaveANameForThoseWhoNeedNone() {
    String answer = me(Caller.ANYBODY);

    assertTrue(answer.contains("\"username\":\"anonymous\""), answer);
    assertTrue(answer.contains("\"roles\":[]"), answer);
  }

  @Test
  void shouldNameTheTenantsOfTheCaller() {
    String answer = me(Caller.ANYBODY, new TenantScope(true, List.of("blue", "<default>")));

    assertTrue(answer.contains("{\"tenantId\":\"blue\",\"name\":\"blue\""), answer);
    assertTrue(answer.contains("{\"tenantId\":\"<default>\",\"name\":\"Default\""), answer);
  }
}
