package io.skep.domain.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.access.OwnerType;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.ResourceType;
import io.skep.domain.engine.admin.directory.EntryChecks;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PredefinedTest {
  private static List<Authorization> of(String roleId) {
    return Directory.INITIAL.authorizationsOf(OwnerType.ROLE, roleId);
  }

  @Test
  void shouldHaveValidAuthorizationsWithKeysOfTheirOwn() {
    for (Authorization each : Predefined.CONTENT.authorizations()) {
      assertNull(EntryChecks.problemOf(each));
      assertEquals(each, Predefined.authorization(each.key()));
    }
  }

  @Test
  void shouldGiveAdministratorsEveryPermission() {
    assertEquals(
        Stream.of(ResourceType.values()).map(ResourceType::permissions).map(Set::copyOf).toList(),
        of("admin").stream().map(each -> Set.copyOf(each.permissions())).toList());
  }

  @Test
  void shouldLetReadersChangeAndRevealNothing() {
    for (Authorization each : of("readonly-admin"))
      for (PermissionType permission : each.permissions())
        assertTrue(permission.name().matches("READ.*|ACCESS"), permission::name);
  }

  @Test
  void shouldAddNothingToTheRolesOfRoutes() {
    for (String roleId : Predefined.ROUTE_ROLES) {
      assertTrue(Predefined.has(IdentityType.ROLE, roleId));
      assertEquals(List.of(), of(roleId));
    }
  }
}
