package io.skep.bootstrap;

import static io.skep.domain.access.ResourceType.CLUSTER_VARIABLE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.bootstrap.BrokerWithCallers.Api;
import io.skep.domain.access.Grants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Who can change a global cluster variable in a cluster with tenants.
@Tag("slow")
@Tag("access")
class GlobalVariablePermissionTest {
  private static final String GLOBAL = "cluster-variables/global";
  private static final List<String> BLUE = List.of("blue");

  @Test
  void shouldNeedThePermissionButNotAllTenants(@TempDir Path directory) throws Exception {
    try (var broker = new BrokerWithCallers(directory)) {
      // given
      Grants grants =
          new Grants.Builder()
              .on(new Permit(CLUSTER_VARIABLE, PermissionType.CREATE), "rate")
              .on(new Permit(CLUSTER_VARIABLE, PermissionType.UPDATE), "rate")
              .on(new Permit(CLUSTER_VARIABLE, PermissionType.DELETE), "rate")
              .build("ada", List.of());
      Api permitted = broker.as(new Caller("ada", Set.of(), BLUE, false, grants));
      Api admin = broker.as(new Caller("root", Set.of(Role.ADMINISTER), BLUE));
      Api operator = broker.as(new Caller("bob", Set.of(Role.OPERATE), BLUE));
      Api operatorOfAll = broker.as(new Caller("eve", Set.of(Role.OPERATE), List.of()));

      // then
      assertEquals(List.of(200, 200, 204), change(permitted, "rate"));
      assertEquals(List.of(403, 403, 403), change(permitted, "other"));
      assertEquals(List.of(200, 200, 204), change(admin, "other"));
      assertEquals(List.of(403, 403, 403), change(operator, "other"));
      assertEquals(List.of(200, 200, 204), change(operatorOfAll, "other"));
    }
  }

  /// The statuses of creating, updating and deleting a variable.
  private static List<Integer> change(Api api, String name) {
    return List.of(
        api.post(GLOBAL, "{'name':'%s','value':1}".formatted(name)).status(),
        api.put(GLOBAL + "/" + name, "{'value':2}").status(),
        api.delete(GLOBAL + "/" + name).status());
  }
}
