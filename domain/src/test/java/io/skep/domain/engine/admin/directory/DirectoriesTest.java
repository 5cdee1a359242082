package io.skep.domain.engine.admin.directory;

import static io.skep.domain.access.PermissionType.CREATE_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.READ;
import static io.skep.domain.access.ResourceType.MESSAGE;
import static io.skep.domain.access.ResourceType.PROCESS_DEFINITION;
import static io.skep.domain.directory.IdentityType.GROUP;
import static io.skep.domain.directory.IdentityType.ROLE;
import static io.skep.domain.directory.IdentityType.TENANT;
import static io.skep.domain.directory.IdentityType.USER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.access.OwnerType;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.TaskProperty;
import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.Directory;
import io.skep.domain.directory.DirectoryContent;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.Identity.Group;
import io.skep.domain.directory.Identity.MappingRule;
import io.skep.domain.directory.Identity.Role;
import io.skep.domain.directory.Identity.Tenant;
import io.skep.domain.directory.Identity.User;
import io.skep.domain.directory.Member;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.admin.directory.DirectoryCommand.AddMember;
import io.skep.domain.engine.admin.directory.DirectoryCommand.CreateAuthorization;
import io.skep.domain.engine.admin.directory.DirectoryCommand.CreateIdentity;
import io.skep.domain.engine.admin.directory.DirectoryCommand.DeleteAuthorization;
import io.skep.domain.engine.admin.directory.DirectoryCommand.DeleteIdentity;
import io.skep.domain.engine.admin.directory.DirectoryCommand.InitializeDirectory;
import io.skep.domain.engine.admin.directory.DirectoryCommand.RemoveMember;
import io.skep.domain.engine.admin.directory.DirectoryCommand.UpdateAuthorization;
import io.skep.domain.engine.admin.directory.DirectoryCommand.UpdateIdentity;
import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DirectoriesTest {
  private static final User ADA = new User(0, "ada", "Ada", "ada@example.com", "hash of ada");
  private static final Group SALES = new Group(0, "sales", "Sales", "");
  private static final Role CLERK = new Role(0, "clerk", "Clerk", "");
  private static final Member ADA_IN_SALES = new Member(GROUP, "sales", OwnerType.USER, "ada");
  private static final Member ADA_IS_ADMIN = new Member(ROLE, "admin", OwnerType.USER, "ada");
  private static final DirectoryContent CONFIGURED =
      new DirectoryContent(
          List.of(ADA, SALES),
          List.of(ADA_IS_ADMIN),
          List.of(mayStart(OwnerType.USER, "ada", "order")));

  private final EngineFixture partition = new EngineFixture();

  private static Authorization mayStart(OwnerType type, String ownerId, String processId) {
    return new Authorization(
        0, type, ownerId, PROCESS_DEFINITION, processId, null, List.of(CREATE_PROCESS_INSTANCE));
  }

  private long run(Command command) {
    return assertInstanceOf(Answer.Done.class, partition.process(command).answer()).key();
  }

  private void create(Identity... identities) {
    for (Identity each : identities) run(new CreateIdentity(each));
  }

  private DirectoryTable table() {
    return partition.state().directory();
  }

  private Directory directory() {
    return table().current();
  }

  private void assertRefused(Reason reason, String words, Command command) {
    var step = partition.process(command);
    Rejection rejection = assertInstanceOf(Rejection.class, step.answer());
    assertEquals(reason, rejection.reason(), rejection::message);
    assertTrue(rejection.message().contains(words), rejection::message);
    assertEquals(List.of(), step.events());
  }

  @Test
  void shouldKnowAllAfterARestart() {
    // given
    run(new InitializeDirectory(CONFIGURED));
    create(
        CLERK,
        new Tenant(0, "blue", "Blue", "Ours"),
        new MappingRule(0, "staff", "Staff", "org", "us"));
    run(
        new CreateAuthorization(
            new Authorization(
                0,
                OwnerType.ROLE,
                "clerk",
                ResourceType.USER_TASK,
                "",
                TaskProperty.ASSIGNEE,
                List.of(READ)),
            false));
    StoredDirectory before = table().stored();
    DirectoryContent content = directory().content();
    long bytes = directory().heapBytes();

    // when
    partition.restart();

    // then
    assertEquals(before, table().stored());
    assertEquals(content, directory().content());
    assertEquals(8, table().count());
    assertEquals(bytes, directory().heapBytes());
  }

  @Test
  void shouldGiveAnIdToOneOfEachType() {
    create(SALES, new Role(0, "sales", "Sales", ""));

    assertRefused(Reason.ALREADY_EXISTS, "group 'sales'", new CreateIdentity(SALES));
    assertRefused(
        Reason.ALREADY_EXISTS,
        "role 'admin'",
        new CreateIdentity(new Role(0, "admin", "Mine", "")));
  }

  @Test
  void shouldKeepKeyAndPasswordThroughAChange() {
    // given
    long key = run(new CreateIdentity(ADA));

    // when
    run(new UpdateIdentity(new User(0, "ada", "Lady Ada", "", "")));

    // then
    assertEquals(new User(key, "ada", "Lady Ada", "", "hash of ada"), directory().user("ada"));
    run(new UpdateIdentity(ADA.withPasswordHash("another")));
    assertEquals("another", directory().user("ada").passwordHash());
    assertFalse(new CreateIdentity(ADA).toString().contains("hash"));
  }

  @Test
  void shouldLetAUserOfTheSameNameInheritNothing() {
    // given
    create(ADA, SALES);
    run(new AddMember(ADA_IN_SALES, false));
    run(new AddMember(new Member(GROUP, "sales", OwnerType.CLIENT, "ada"), false));
    run(new CreateAuthorization(mayStart(OwnerType.USER, "ada", "order"), false));
    run(new CreateAuthorization(mayStart(OwnerType.CLIENT, "ada", "order"), false));

    // when
    run(new DeleteIdentity(USER, "ada"));
    create(ADA);

    // then
    assertEquals(List.of(), directory().membershipsOf(OwnerType.USER, "ada"));
    assertEquals(List.of(), directory().authorizationsOf(OwnerType.USER, "ada"));
    assertEquals(1, directory().membershipsOf(OwnerType.CLIENT, "ada").size());
    assertEquals(1, directory().authorizationsOf(OwnerType.CLIENT, "ada").size());
  }

  @Test
  void shouldDeleteAGroupWithItsMembersRolesAndAuthorizations() {
    // given
    create(SALES);
    run(new AddMember(ADA_IN_SALES, true));
    run(new AddMember(new Member(ROLE, "admin", OwnerType.GROUP, "sales"), false));
    run(new CreateAuthorization(mayStart(OwnerType.GROUP, "sales", "order"), false));

    // when
    run(new DeleteIdentity(GROUP, "sales"));

    // then
    assertEquals(DirectoryContent.EMPTY, directory().content());
    assertEquals(0, directory().heapBytes());
    assertRefused(Reason.NOT_FOUND, "groupId 'sales'", new DeleteIdentity(GROUP, "sales"));
    assertRefused(Reason.NOT_FOUND, "groupId 'sales'", new UpdateIdentity(SALES));
  }

  @Test
  void shouldRemoveMembershipsOfAnOlderLogInTheirFormerOrder() {
    // given
    partition.follow(Replayed.UNPAGED_DIRECTORY.replacedInLogic() - 1);
    create(ADA, new Group(0, "aa", "A", ""), new Group(0, "b", "B", ""));
    for (String id : List.of("aa", "b"))
      run(new AddMember(new Member(GROUP, id, OwnerType.USER, "ada"), false));

    // when
    var events = partition.process(new DeleteIdentity(USER, "ada")).events();

    // then: shorter IDs came first
    assertEquals("b", ((DirectoryEvent.MemberRemoved) events.getFirst()).member().holderId());
  }

  @Test
  void shouldTakeMembersThatAreKnownAndFit() {
    assertRefused(Reason.NOT_FOUND, "groupId 'sales'", new AddMember(ADA_IN_SALES, true));
    create(SALES);
    assertRefused(Reason.NOT_FOUND, "username 'ada'", new AddMember(ADA_IN_SALES, false));
    assertRefused(Reason.NOT_FOUND, "not a member", new RemoveMember(ADA_IN_SALES));
    assertRefused(
        Reason.INVALID_ARGUMENT,
        "it is a GROUP",
        new AddMember(new Member(GROUP, "sales", OwnerType.GROUP, "sales"), false));
    run(new AddMember(ADA_IN_SALES, true));
    assertRefused(Reason.ALREADY_EXISTS, "already a member", new AddMember(ADA_IN_SALES, true));
    run(new RemoveMember(ADA_IN_SALES));
    assertEquals(List.of(), directory().membersOf(GROUP, "sales"));
  }

  @Test
  void shouldKeepMembersApartWhoseIdsRunTogether() {
    create(new Group(0, "a", "A", ""), new Group(0, "a:2:b", "B", ""));

    run(new AddMember(new Member(GROUP, "a", OwnerType.CLIENT, "b:2:c"), false));
    run(new AddMember(new Member(GROUP, "a:2:b", OwnerType.CLIENT, "c"), false));

    assertEquals(2, directory().content().members().size());
  }

  @Test
  void shouldReplaceAndDeleteAnAuthorizationByItsKey() {
    // given
    Authorization order = mayStart(OwnerType.CLIENT, "shop", "order");
    long key = run(new CreateAuthorization(order, false));
    long other = run(new CreateAuthorization(mayStart(OwnerType.CLIENT, "shop", "refund"), false));

    // then
    assertRefused(Reason.ALREADY_EXISTS, "'" + key + "'", new CreateAuthorization(order, false));
    assertRefused(
        Reason.ALREADY_EXISTS,
        "'" + key + "'",
        new UpdateAuthorization(order.withKey(other), false));
    Authorization changed = mayStart(OwnerType.CLIENT, "shop", "*").withKey(key);
    run(new UpdateAuthorization(changed, false));
    assertEquals(changed, directory().authorization(key));
    run(new CreateAuthorization(order, false));
    run(new DeleteAuthorization(key));
    assertNull(directory().authorization(key));
    assertRefused(Reason.NOT_FOUND, "'" + key + "'", new UpdateAuthorization(changed, false));
    assertRefused(
        Reason.NOT_FOUND,
        "roleId 'clerk'",
        new CreateAuthorization(mayStart(OwnerType.ROLE, "clerk", "order"), false));
  }

  @Test
  void shouldAcceptAUuidAsTenantIdOnlyWithTheLogicThatHasIt() {
    // given
    var tenant = new Tenant(0, "0f8fad5b-d9cb-469f-a165-70867728950e", "T", "");
    partition.follow(17);
    assertRefused(Reason.INVALID_ARGUMENT, "after the upgrade", new CreateIdentity(tenant));

    // when
    partition.follow(18);
    create(tenant);

    // then
    assertEquals(tenant.id(), table().find(TENANT, tenant.id()).id());
    assertRefused(
        Reason.INVALID_ARGUMENT,
        "up to 31",
        new CreateIdentity(new Tenant(0, "x".repeat(36), "T", "")));
  }

  @Test
  void shouldSayWhatIsWrongWithAnEntry() {
    Map.of(
            "a password", new CreateIdentity(ADA.withPasswordHash("")),
            "the wildcard", new CreateIdentity(new Group(0, "*", "All", "")),
            "name to be given", new CreateIdentity(new Group(0, "g", " ", "")),
            "but it has 257", new CreateIdentity(new Role(0, "r".repeat(257), "R", "")),
            "up to 31", new CreateIdentity(new Tenant(0, "a b", "T", "")),
            "claimValue", new CreateIdentity(new MappingRule(0, "m", "M", "org", "")),
            "neither", onMessages("", null, List.of(READ)),
            "only with the resource type USER_TASK",
                onMessages("", TaskProperty.ASSIGNEE, List.of(READ)),
            "there is none", onMessages("*", null, List.of()),
            "there is CREATE_PROCESS_INSTANCE",
                onMessages("*", null, List.of(CREATE_PROCESS_INSTANCE)))
        .forEach((words, command) -> assertRefused(Reason.INVALID_ARGUMENT, words, command));
  }

  private static Command onMessages(
      String id, TaskProperty property, List<PermissionType> permissions) {
    return new CreateAuthorization(
        new Authorization(0, OwnerType.CLIENT, "shop", MESSAGE, id, property, permissions), false);
  }

  @Test
  void shouldChangeNothingOfWhatIsPredefinedButItsMembers() {
    Authorization ofRpa = directory().authorizationsOf(OwnerType.ROLE, "rpa").getFirst();

    for (Command command :
        List.of(
            new DeleteIdentity(ROLE, "admin"),
            new DeleteIdentity(TENANT, "<default>"),
            new UpdateIdentity(new Role(0, "look", "Mine", "")),
            new DeleteAuthorization(ofRpa.key()),
            new UpdateAuthorization(ofRpa, false),
            new CreateAuthorization(mayStart(OwnerType.ROLE, "rpa", "order"), false)))
      assertRefused(Reason.INVALID_STATE, "predefined", command);
    run(new AddMember(new Member(TENANT, "<default>", OwnerType.ROLE, "rpa"), false));
    assertEquals(1, directory().membersOf(TENANT, "<default>").size());
  }

  @Test
  void shouldDistinguishVersionsWithTheSamePredecessor() {
    // given
    var restored = new EngineFixture();
    restored.pass(Duration.ofMillis(1));

    // when
    create(SALES);
    restored.process(new CreateIdentity(CLERK));

    // then
    assertNotEquals(0, table().version());
    assertNotEquals(table().version(), restored.state().directory().version());
  }

  // ---- what a configuration lists

  @Test
  void shouldChangeNothingByAConfigurationThatComesAgainOrDiffers() {
    // given
    run(new InitializeDirectory(CONFIGURED));
    var changed =
        new DirectoryContent(List.of(ADA.withPasswordHash("salted anew")), List.of(), List.of());

    // then
    assertEquals(4, table().count());
    assertEquals(List.of(), partition.process(new InitializeDirectory(CONFIGURED)).events());
    assertEquals(List.of(), partition.process(new InitializeDirectory(changed)).events());
  }

  @Test
  void shouldNotGiveBackWhatWasTakenAway() {
    // given
    run(new InitializeDirectory(CONFIGURED));
    run(new RemoveMember(ADA_IS_ADMIN));
    run(new DeleteAuthorization(directory().content().authorizations().getFirst().key()));
    partition.restart();

    // when
    run(new InitializeDirectory(CONFIGURED));

    // then
    assertEquals(2, table().count());
  }

  @Test
  void shouldMakeADeletedUserAgainWithAllThatIsListed() {
    // given
    run(new InitializeDirectory(CONFIGURED));
    run(new DeleteIdentity(USER, "ada"));

    // when
    run(new InitializeDirectory(CONFIGURED));

    // then
    assertEquals(List.of(ADA_IS_ADMIN), directory().membershipsOf(OwnerType.USER, "ada"));
    assertEquals(1, directory().authorizationsOf(OwnerType.USER, "ada").size());
  }

  @Test
  void shouldMakeNothingOfAConfigurationWithAFault() {
    var ofNobody = new Member(ROLE, "clerk", OwnerType.USER, "ada");

    assertRefused(
        Reason.NOT_FOUND,
        "roleId 'clerk'",
        new InitializeDirectory(new DirectoryContent(List.of(ADA), List.of(ofNobody), List.of())));
  }

  @Test
  void shouldPurgeAllButWhatAConfigurationHasListed() {
    // given
    run(new InitializeDirectory(CONFIGURED));
    DirectoryContent configured = directory().content();
    create(CLERK);
    run(new AddMember(ADA_IN_SALES, false));
    run(new CreateAuthorization(mayStart(OwnerType.USER, "ada", "refund"), false));
    long version = table().version();

    // when
    Answer first = partition.process(new PurgePartition(List.of())).answer();
    Answer second = partition.process(new PurgePartition(List.of())).answer();

    // then
    assertEquals(configured, directory().content());
    assertNotEquals(version, table().version());
    assertFalse(((Answer.Purged) first).wasEmpty());
    assertTrue(((Answer.Purged) second).wasEmpty());
  }
}
