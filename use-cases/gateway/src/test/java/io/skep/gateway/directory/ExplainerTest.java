package io.skep.gateway.directory;

import static io.skep.domain.access.PermissionType.CANCEL_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.COMPLETE_USER_TASK;
import static io.skep.domain.access.PermissionType.CREATE_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.UPDATE_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.UPDATE_USER_TASK;
import static io.skep.domain.access.ResourceType.PROCESS_DEFINITION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.access.OwnerType;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.domain.access.caller.Standing;
import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.Directory;
import io.skep.domain.directory.DirectoryContent;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Member;
import io.skep.domain.directory.Memberships;
import io.skep.domain.directory.Memberships.Owner;
import io.skep.port.in.directory.Explanations.Explanation;
import io.skep.port.in.directory.Explanations.Question;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ExplainerTest {
  private static final Owner ADA = new Owner(OwnerType.USER, "ada");
  private static final Owner SALES = new Owner(OwnerType.GROUP, "sales");
  private static final Owner CLERK = new Owner(OwnerType.ROLE, "clerk");
  private static final List<Member> MEMBERS =
      List.of(
          new Member(IdentityType.GROUP, "sales", OwnerType.USER, "ada"),
          new Member(IdentityType.ROLE, "clerk", OwnerType.GROUP, "sales"),
          new Member(IdentityType.ROLE, "clerk", OwnerType.USER, "ada"));

  private final List<Authorization> authorizations = new ArrayList<>();

  @Test
  void shouldNameEachChainAndWhatComesClose() {
    grant(CLERK, onProcess(CANCEL_PROCESS_INSTANCE), "order");

    Explanation allowed = explain(Set.of(), onProcess(CANCEL_PROCESS_INSTANCE), "order");
    Explanation refused = explain(Set.of(), onProcess(CANCEL_PROCESS_INSTANCE), "invoice");

    assertEquals(
        List.of(List.of(ADA, SALES, CLERK), List.of(ADA, CLERK)),
        allowed.reasons().stream().map(each -> each.chain()).toList());
    assertFalse(refused.isAllowed());
    assertEquals(allowed.reasons(), refused.nearMisses());
    assertTrue(
        refused.missing().contains("CANCEL_PROCESS_INSTANCE on PROCESS_DEFINITION for 'invoice'"));
  }

  @Test
  void shouldKnowThatUpdatingTasksIncludesCompletingThem() {
    grant(SALES, onProcess(UPDATE_USER_TASK), "*");

    assertTrue(explain(Set.of(), onProcess(COMPLETE_USER_TASK), "order").isAllowed());
  }

  @Test
  void shouldSayWhatOneOfTheFourRolesAllows() {
    Explanation part = explain(Set.of(Role.WORK), onProcess(UPDATE_PROCESS_INSTANCE), "order");

    assertTrue(explain(Set.of(Role.WORK), onProcess(CREATE_PROCESS_INSTANCE), "order").isAllowed());
    assertFalse(
        explain(Set.of(Role.WORK), onProcess(CANCEL_PROCESS_INSTANCE), "order").isAllowed());
    assertFalse(part.isAllowed());
    assertTrue(part.notes().getFirst().contains("activate jobs"), part.notes().toString());
  }

  @Test
  void shouldAllowJustWhatTheGrantsDo() {
    List<Permit> permits =
        List.of(
            onProcess(CANCEL_PROCESS_INSTANCE),
            onProcess(CREATE_PROCESS_INSTANCE),
            new Permit(ResourceType.RESOURCE, PermissionType.CREATE),
            new Permit(ResourceType.MESSAGE, PermissionType.CREATE));
    List<Owner> owners =
        List.of(
            ADA,
            SALES,
            CLERK,
            new Owner(OwnerType.CLIENT, "ada"),
            new Owner(OwnerType.GROUP, "clerk"));
    List<String> ids = List.of("order", "invoice", "*");
    Seeds.of(
        50,
        random -> {
          authorizations.clear();
          for (int i = 0; i < 6; i++)
            grant(
                owners.get(random.nextInt(5)),
                permits.get(random.nextInt(4)),
                ids.get(random.nextInt(3)));

          for (Permit permit : permits) {
            Explanation explanation = explain(Set.of(), permit, "order");
            assertEquals(
                explanation.standing().caller().grants().reach(permit).has("order"),
                explanation.isAllowed());
          }
        });
  }

  private static Permit onProcess(PermissionType permission) {
    return new Permit(PROCESS_DEFINITION, permission);
  }

  private void grant(Owner owner, Permit permit, String id) {
    long key = 1_000_000L + authorizations.size();
    authorizations.add(
        new Authorization(
            key,
            owner.type(),
            owner.id(),
            permit.resourceType(),
            id,
            null,
            List.of(permit.permission())));
  }

  private Explanation explain(Set<Role> roles, Permit permit, String id) {
    var directory = Directory.of(1, new DirectoryContent(List.of(), MEMBERS, authorizations));
    var memberships = new Memberships(directory, ADA, List.of(), false);
    var caller = new Caller("ada", roles, List.of(), false, memberships.grants());
    var standing = new Standing(caller, directory, memberships, "", "", List.of());
    return new Explainer(standing, false).explain(new Question(ADA, null, permit, id));
  }
}
