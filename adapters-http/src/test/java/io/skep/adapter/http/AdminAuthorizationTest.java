package io.skep.adapter.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.handler.codec.http.HttpMethod;
import io.skep.domain.access.Grants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.Reach;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.http.Admission;
import io.skep.http.Endpoint;
import io.skep.http.Problem;
import io.skep.http.RequestHead;
import io.skep.http.Target;
import io.skep.port.in.Access;
import io.skep.port.in.TenantScope;
import io.skep.port.in.access.Refusal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdminAuthorizationTest {
  /// Accepts any caller that names a role, optionally followed by tenants.
  private static final Access ROLES =
      new Access() {
        @Override
        public boolean isOpen() {
          return false;
        }

        @Override
        public void identify(String authorization, Listener listener) {
          if (authorization == null) listener.unknown("Say who you are");
          else listener.identified(caller(List.of(authorization.split(" ", -1))));
        }

        @Override
        public TenantScope tenants(Caller caller) {
          return new TenantScope(true, caller.tenants());
        }
      };

  private static Caller caller(List<String> words) {
    return new Caller(
        "ada", Set.of(Role.valueOf(words.getFirst())), words.subList(1, words.size()));
  }

  private static int reading(String from, String target, String authorization) throws Exception {
    return status(
        new AdminAuthorization(ROLES, Role.LOOK), from, HttpMethod.GET, target, authorization);
  }

  /// 0 if it is let through.
  private static int status(Access access, String from, HttpMethod method, String authorization)
      throws Exception {
    return status(new AdminAuthorization(access, null), from, method, "/x", authorization);
  }

  private static int status(
      AdminAuthorization guard, String from, HttpMethod method, String target, String authorization)
      throws Exception {
    var address = new InetSocketAddress(InetAddress.getByName(from), 1);
    var head =
        new RequestHead(
            method.name(),
            Target.parse(target, ""),
            _ -> authorization,
            false,
            new RequestHead.Peers(address, address, false));
    int[] status = {-1};
    var admission =
        new Admission() {
          @Override
          public void accept(Endpoint endpoint) {
            status[0] = 0;
          }

          @Override
          public void refuse(Problem problem) {
            status[0] = problem.status();
          }
        };
    guard.pass(head, admission, _ -> (_, _, _) -> {});
    return status[0];
  }

  @ParameterizedTest
  @CsvSource({"/actuator/threaddump", "/actuator/logfile/"})
  void shouldShowThreadsAndTheLogOnlyToAdministrators(String target) throws Exception {
    var openToReaders = new AdminAuthorization(ROLES, null);

    assertEquals(401, status(openToReaders, "192.0.2.1", HttpMethod.GET, target, null));
    assertEquals(403, status(openToReaders, "192.0.2.1", HttpMethod.GET, target, "OPERATE"));
    assertEquals(403, reading("192.0.2.1", target, "LOOK"));
    assertEquals(0, reading("192.0.2.1", target, "ADMINISTER"));
  }

  @Test
  void shouldLetThoseChangeThingsWhoMay() throws Exception {
    assertEquals(0, status(Access.OPEN, "192.0.2.1", HttpMethod.POST, null));
    assertEquals(0, status(ROLES, "192.0.2.1", HttpMethod.GET, null));
    assertEquals(0, status(ROLES, "127.0.0.1", HttpMethod.POST, null));
    assertEquals(0, status(ROLES, "192.0.2.1", HttpMethod.POST, "ADMINISTER"));
    assertEquals(403, status(ROLES, "192.0.2.1", HttpMethod.POST, "OPERATE"));
    assertEquals(401, status(ROLES, "192.0.2.1", HttpMethod.DELETE, null));
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /metrics, SYSTEM, READ",
    "GET, /actuator/exporters, SYSTEM, READ",
    "GET, /actuator/cluster, SYSTEM, READ",
    "POST, /actuator/rebalance, SYSTEM, UPDATE",
    "PATCH, /actuator/cluster, SYSTEM, UPDATE",
    "PUT, /actuator/cluster/partitioning, SYSTEM, UPDATE",
    "DELETE, /actuator/cluster/zones/a, SYSTEM, UPDATE",
    "GET, /actuator/cluster/changes/1, SYSTEM, READ",
    "POST, /actuator/clock/pin, SYSTEM, UPDATE",
    "POST, /actuator/exporters/file/disable, SYSTEM, UPDATE",
    "POST, /actuator/backups/../rebalance, SYSTEM, UPDATE",
    "GET, /actuator/backups, BACKUP, READ",
    "GET, /actuator/backupRuntime/7, BACKUP, READ",
    "POST, /actuator/backups/, BACKUP, CREATE",
    "POST, /actuator/backups/7/check, BACKUP, CREATE",
    "DELETE, /actuator/backups/7, BACKUP, DELETE",
    "POST, /actuator/exporting/pause?soft=true, EXPORTER, PAUSE",
    "POST, /actuator/exporting/resume, EXPORTER, PAUSE"
  })
  void shouldLetOnePermissionPassAndNotAllOthers(
      String method, String target, ResourceType type, PermissionType permission) throws Exception {
    // given
    var needed = new Permit(type, permission);
    var others = new Grants.Builder();
    for (ResourceType each : ResourceType.values()) {
      for (PermissionType of : each.permissions()) {
        var permit = new Permit(each, of);
        others.on(permit, permit.equals(needed) ? "an-id" : Reach.WILDCARD);
      }
    }
    var refusals = new ArrayList<Refusal>();

    // when
    int with = granted(new Grants.Builder().on(needed, Reach.WILDCARD), method, target, refusals);
    int without = granted(others, method, target, refusals);

    // then
    assertEquals(List.of(0, 403), List.of(with, without));
    assertEquals(1, refusals.size());
    assertTrue(refusals.getFirst().reason().contains("the permission " + needed));
  }

  private static int granted(
      Grants.Builder grants, String method, String target, List<Refusal> refusals)
      throws Exception {
    var caller = new Caller("ada", Set.of(), List.of(), false, grants.build("ada", List.of()));
    var access =
        new Access() {
          @Override
          public boolean isOpen() {
            return false;
          }

          @Override
          public void identify(String authorization, Listener listener) {
            listener.identified(caller);
          }

          @Override
          public void refused(Refusal refusal) {
            refusals.add(refusal);
          }
        };
    return status(
        new AdminAuthorization(access, Role.LOOK),
        "192.0.2.1",
        HttpMethod.valueOf(method),
        target,
        "ada");
  }

  @Test
  void shouldRequireARoleForReadsIfConfigured() throws Exception {
    assertEquals(401, reading("192.0.2.1", "/metrics", null));
    assertEquals(401, reading("192.0.2.1", "/actuator/health/../prometheus", null));
    assertEquals(403, reading("192.0.2.1", "/metrics", "WORK"));
    assertEquals(403, reading("192.0.2.1", "/metrics", "OPERATE blue"));
    assertEquals(0, reading("192.0.2.1", "/metrics", "LOOK"));
    assertEquals(0, reading("192.0.2.1", "/metrics", "ADMINISTER blue"));
    assertEquals(0, reading("127.0.0.1", "/metrics", null));
    for (String probe : List.of("/ready", "/startup/", "/health?x", "/actuator/health/liveness"))
      assertEquals(0, reading("192.0.2.1", probe, null), probe);
  }
}
