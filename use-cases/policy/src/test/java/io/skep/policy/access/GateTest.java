package io.skep.policy.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.domain.access.Grants;
import io.skep.domain.access.Permit;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.port.in.Access;
import io.skep.port.in.access.Operation;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class GateTest {
  private final Gate ofRoles = new Gate(Access.OPEN);
  private final Gate ofPermissions =
      new Gate(
          new Access() {
            @Override
            public boolean isOpen() {
              return false;
            }

            @Override
            public void identify(String authorization, Listener listener) {}

            @Override
            public boolean usesPermissions() {
              return true;
            }
          });

  private static Caller worker(Grants grants) {
    return new Caller("ada", Set.of(Role.WORK), List.of(), false, grants);
  }

  private static Grants on(Operation operation, String id) {
    var grants = new Grants.Builder();
    for (Permit permit : operation.permits()) grants.on(permit, id);
    return grants.build("ada", List.of());
  }

  @Test
  void shouldLiftLimitsOnlyWhereTheRoleAllowsTheOperation() {
    Grants own = on(Operation.CANCEL_INSTANCE, "order");

    assertEquals(Grants.ALL, ofPermissions.admit(worker(own), Operation.CREATE_INSTANCE).grants());
    assertEquals(own, ofPermissions.admit(worker(own), Operation.CANCEL_INSTANCE).grants());
    assertEquals(own, ofPermissions.admit(worker(own), Operation.IDENTIFIED).grants());
    assertNull(ofPermissions.admit(worker(own), Operation.MODIFY_INSTANCE));
  }

  @Test
  void shouldRefuseASearchOnlyWhereThereAreNoPermissions() {
    Caller caller = worker(Grants.NONE);

    assertNull(ofRoles.admit(caller, Operation.SEARCH_INSTANCES));
    assertEquals(Grants.NONE, ofPermissions.admit(caller, Operation.SEARCH_INSTANCES).grants());
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "DEPLOY",
        "BATCH_CANCEL_INSTANCES",
        "READ_BATCH",
        "READ_DOCUMENT",
        "EVALUATE_EXPRESSION",
        "CREATE_GLOBAL_LISTENER",
        "CREATE_AUTHORIZATION",
        "READ_JOB_METRICS",
        "UPDATE_CLUSTER",
        "COMPLETE_TASK"
      })
  void shouldNotCountAnIdWhereOnlyAllCount(Operation operation) {
    Permit permit = operation.permits().getLast();
    Grants grants = new Grants.Builder().on(permit, "an-id").build("ada", List.of());

    assertNull(
        ofPermissions.admit(new Caller("ada", Set.of(), List.of(), false, grants), operation));
  }

  @Test
  void shouldNameWhatIsLackingInTheWordsOfTheInstallation() {
    Caller caller = worker(Grants.NONE);

    assertEquals(
        "Expected 'ada' to have the role operate for DeployResource, but it has the role work",
        ofRoles.refuse(caller, Operation.DEPLOY, "DeployResource").reason());
    assertEquals(
        "Expected 'ada' to have the permission CREATE on RESOURCE, or the role operate, for DeployResource, but it has neither",
        ofPermissions.refuse(caller, Operation.DEPLOY, "DeployResource").reason());
  }
}
