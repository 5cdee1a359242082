package io.skep.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.client.CamundaClient;
import io.camunda.client.CredentialsProvider;
import io.camunda.client.api.command.FinalCommandStep;
import io.camunda.client.api.command.ProblemException;
import io.camunda.client.api.response.CreateAuthorizationResponse;
import io.camunda.client.api.search.enums.OwnerType;
import io.camunda.client.api.search.enums.PermissionType;
import io.camunda.client.api.search.enums.ResourceType;
import io.camunda.client.api.search.request.FinalSearchRequestStep;
import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import io.skep.harness.ProcessCluster;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The identity calls of Camunda's Java client. The users file has the administrator `root`, and
/// `eve`, who may only look.
@Tag("slow")
@Tag("access")
class DirectoryIT {
  private static final String PASSWORD = "a-secret-of-the-test";

  @TempDir static Path directory;
  @AutoClose private static SkepProcess broker;
  @AutoClose private static CamundaClient root;

  @BeforeAll
  static void start() throws IOException, GeneralSecurityException {
    String hash = quickHash(PASSWORD);
    Path users =
        Files.writeString(
            directory.resolve("users"),
            "root:administer::%s%neve:look::%s%n".formatted(hash, hash));
    broker =
        new ProcessCluster(ClusterSpec.in(directory))
            .broker(0)
            .withRealPasswordHashes()
            .with("SKEP_ACCESS_USERS", users.toAbsolutePath())
            .with("CAMUNDA_SECURITY_AUTHORIZATIONS_ENABLED", true)
            .with("SKEP_BROKER_RECORDLOG_FILE", records().toAbsolutePath())
            .start();
    root = client("root");
  }

  private static Path records() {
    return directory.resolve("records.jsonl");
  }

  /// Of one round, where `skep user` takes 600,000.
  static String quickHash(String password) throws GeneralSecurityException {
    byte[] salt = {1};
    var spec = new PBEKeySpec(password.toCharArray(), salt, 1, 256);
    byte[] hash =
        SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256").generateSecret(spec).getEncoded();
    Base64.Encoder text = Base64.getEncoder();
    return "pbkdf2-sha256$1$" + text.encodeToString(salt) + "$" + text.encodeToString(hash);
  }

  private static CamundaClient client(String username) {
    return CamundaClient.newClientBuilder()
        .restAddress(URI.create("http://127.0.0.1:" + broker.ports.rest()))
        .preferRestOverGrpc(true)
        .credentialsProvider(
            CredentialsProvider.newBasicAuthCredentialsProviderBuilder()
                .applyEnvironmentOverrides(false)
                .username(username)
                .password(PASSWORD)
                .build())
        .defaultRequestTimeout(Duration.ofSeconds(60))
        .build();
  }

  private static <T, V> List<V> found(FinalSearchRequestStep<T> search, Function<T, V> field) {
    return search.execute().items().stream().map(field).toList();
  }

  private static void assertRefused(int status, String words, FinalCommandStep<?> call) {
    var problem = assertThrows(ProblemException.class, call::execute).details();
    assertEquals(status, problem.getStatus(), problem::getDetail);
    assertTrue(problem.getDetail().contains(words), problem::getDetail);
  }

  private static void createGroup(String id) {
    root.newCreateGroupCommand().groupId(id).name(id).execute();
  }

  private static void createRule(String id) {
    root.newCreateMappingRuleCommand()
        .mappingRuleId(id)
        .name(id)
        .claimName("org")
        .claimValue(id)
        .execute();
  }

  private static FinalCommandStep<CreateAuthorizationResponse> grant(
      String username, ResourceType type, String id, PermissionType... permissions) {
    return root.newCreateAuthorizationCommand()
        .ownerId(username)
        .ownerType(OwnerType.USER)
        .resourceId(id)
        .resourceType(type)
        .permissionTypes(permissions);
  }

  @Test
  void shouldStoreAUserWithoutExposingThePassword() throws IOException {
    // given
    var made =
        root.newCreateUserCommand()
            .username("ada")
            .name("Ada")
            .email("ada@example.com")
            .password(PASSWORD)
            .execute();
    assertEquals("ada@example.com", made.getEmail());
    root.newAssignRoleToUserCommand().roleId("readonly-admin").username("ada").execute();

    // when
    root.newUpdateUserCommand("ada").name("Lady Ada").execute();

    // then
    try (var ada = client("ada")) {
      assertEquals("Lady Ada", ada.newUserGetRequest("ada").execute().getName());
      assertEquals(
          List.of("ada"),
          found(
              ada.newUsersSearchRequest().filter(f -> f.email(e -> e.like("*@example.com"))),
              user -> user.getUsername()));
      assertEquals(
          List.of("root", "eve", "ada"),
          found(
              ada.newUsersSearchRequest().sort(s -> s.username().desc()),
              user -> user.getUsername()));
      assertRefused(403, "DELETE on USER", ada.newDeleteUserCommand("ada"));
      root.newDeleteUserCommand("ada").execute();
      assertRefused(401, "", ada.newUserGetRequest("ada"));
    }
    assertEquals(
        List.of(),
        found(root.newUsersByRoleSearchRequest("readonly-admin"), user -> user.getUsername()));
    String records =
        awaitRecord(
            "\"valueType\":\"USER\"", "\"intent\":\"DELETED\"", "\"authorized_username\":\"root\"");
    assertFalse(records.contains(PASSWORD) || records.contains("pbkdf2"), records);
    assertFalse(broker.log().contains(PASSWORD));
  }

  /// All records, once one of them has all these parts.
  private static String awaitRecord(String... parts) throws IOException {
    return Await.within(ThreeBrokers.PATIENCE)
        .value(
            () -> Files.exists(records()) ? new String(Files.readAllBytes(records()), UTF_8) : "",
            all -> all.lines().anyMatch(line -> List.of(parts).stream().allMatch(line::contains)),
            all -> all);
  }

  @Test
  void shouldListTheUsersFileAndLeaveItAsItIs() {
    assertNull(root.newUserGetRequest("eve").execute().getEmail());
    assertEquals(
        List.of("eve"),
        found(root.newUsersByRoleSearchRequest("look"), user -> user.getUsername()));
    assertRefused(409, "users file", root.newCreateUserCommand().username("eve").password("mine"));
    assertRefused(409, "users file", root.newUpdateUserCommand("eve").password("mine"));
    assertRefused(409, "users file", root.newDeleteUserCommand("eve"));
    assertRefused(
        409, "users file", root.newUnassignRoleFromUserCommand().roleId("look").username("eve"));
  }

  @Test
  void shouldSayWhyItRefuses() {
    assertRefused(400, "to match", root.newCreateRoleCommand().roleId("a b").name("R"));
    assertRefused(
        400,
        "JSONPath",
        root.newCreateMappingRuleCommand()
            .mappingRuleId("m")
            .name("M")
            .claimName("$..x")
            .claimValue("y"));
    assertRefused(
        400, "on MESSAGE", grant("eve", ResourceType.MESSAGE, "*", PermissionType.DELETE));
    assertRefused(404, "'nobody'", grant("nobody", ResourceType.MESSAGE, "*", PermissionType.READ));
    assertRefused(404, "'nothing'", root.newGroupGetRequest("nothing"));
    assertRefused(409, "predefined", root.newDeleteRoleCommand("admin"));
    assertRefused(409, "already exists", root.newCreateRoleCommand().roleId("rpa").name("R"));
  }

  @Test
  void shouldKeepAGroupWithItsMembers() throws IOException {
    // given
    String id = "sales & more";
    createGroup(id);
    createRule("sellers");

    // when
    root.newUpdateGroupCommand(id).name("Sales").description("They sell").execute();
    root.newAssignUserToGroupCommand().username("eve").groupId(id).execute();
    root.newAssignClientToGroupCommand().clientId("shop").groupId(id).execute();
    root.newAssignMappingRuleToGroupCommand().mappingRuleId("sellers").groupId(id).execute();
    root.newUpdateMappingRuleCommand("sellers")
        .name("Sellers")
        .claimName("$.org")
        .claimValue("sales")
        .execute();

    // then
    assertEquals("They sell", root.newGroupGetRequest(id).execute().getDescription());
    assertEquals(
        List.of(id),
        found(
            root.newGroupsSearchRequest().filter(f -> f.name("Sales")),
            group -> group.getGroupId()));
    assertEquals(
        List.of("eve"), found(root.newUsersByGroupSearchRequest(id), user -> user.getUsername()));
    assertEquals(
        List.of("shop"),
        found(root.newClientsByGroupSearchRequest(id), client -> client.getClientId()));
    assertEquals(
        List.of("sales"),
        found(root.newMappingRulesByGroupSearchRequest(id), rule -> rule.getClaimValue()));
    assertEquals("$.org", root.newMappingRuleGetRequest("sellers").execute().getClaimName());
    assertEquals(
        List.of("Sellers"),
        found(
            root.newMappingRulesSearchRequest().filter(f -> f.claimValue("sales")),
            rule -> rule.getName()));
    assertRefused(
        409, "already a member", root.newAssignClientToGroupCommand().clientId("shop").groupId(id));
    root.newUnassignUserFromGroupCommand().username("eve").groupId(id).execute();
    root.newUnassignClientFromGroupCommand().clientId("shop").groupId(id).execute();
    root.newUnassignMappingRuleFromGroupCommand().mappingRuleId("sellers").groupId(id).execute();
    root.newDeleteMappingRuleCommand("sellers").execute();
    root.newDeleteGroupCommand(id).execute();
    awaitRecord(
        "\"valueType\":\"GROUP\"",
        "\"intent\":\"ENTITY_REMOVED\"",
        "\"entityType\":\"CLIENT\"",
        "\"entityId\":\"shop\"");
  }

  @Test
  void shouldKeepARoleWithItsMembers() {
    // given
    createGroup("clerks");
    createRule("staff");
    root.newCreateRoleCommand().roleId("clerk").name("C").execute();

    // when
    root.newUpdateRoleCommand("clerk").name("Clerk").description("Files").execute();
    root.newAssignRoleToUserCommand().roleId("clerk").username("eve").execute();
    root.newAssignRoleToClientCommand().roleId("clerk").clientId("shop").execute();
    root.newAssignRoleToGroupCommand().roleId("clerk").groupId("clerks").execute();
    root.newAssignRoleToMappingRuleCommand().roleId("clerk").mappingRuleId("staff").execute();

    // then
    assertEquals("Files", root.newRoleGetRequest("clerk").execute().getDescription());
    assertEquals(
        List.of("clerk"),
        found(root.newRolesSearchRequest().filter(f -> f.name("Clerk")), role -> role.getRoleId()));
    assertEquals(
        List.of("shop"),
        found(root.newClientsByRoleSearchRequest("clerk"), client -> client.getClientId()));
    assertEquals(
        List.of("clerks"),
        found(root.newGroupsByRoleSearchRequest("clerk"), group -> group.getGroupId()));
    assertEquals(
        List.of("staff"),
        found(root.newMappingRulesByRoleSearchRequest("clerk"), rule -> rule.getMappingRuleId()));
    assertEquals(
        List.of("Clerk"),
        found(root.newRolesByGroupSearchRequest("clerks"), role -> role.getName()));
    root.newUnassignRoleFromUserCommand().roleId("clerk").username("eve").execute();
    root.newUnassignRoleFromClientCommand().roleId("clerk").clientId("shop").execute();
    root.newUnassignRoleFromGroupCommand().roleId("clerk").groupId("clerks").execute();
    root.newUnassignRoleFromMappingRuleCommand().roleId("clerk").mappingRuleId("staff").execute();
    root.newDeleteRoleCommand("clerk").execute();
  }

  @Test
  void shouldKeepATenantWithItsMembers() {
    // given
    createGroup("blues");
    createRule("of-blue");
    root.newCreateTenantCommand().tenantId("blue").name("B").execute();

    // when
    root.newUpdateTenantCommand("blue").name("Blue").description("Ours").execute();
    root.newAssignUserToTenantCommand().username("eve").tenantId("blue").execute();
    root.newAssignClientToTenantCommand().clientId("shop").tenantId("blue").execute();
    root.newAssignGroupToTenantCommand().groupId("blues").tenantId("blue").execute();
    root.newAssignRoleToTenantCommand().roleId("rpa").tenantId("blue").execute();
    root.newAssignMappingRuleToTenantCommand().mappingRuleId("of-blue").tenantId("blue").execute();

    // then
    assertEquals("Ours", root.newTenantGetRequest("blue").execute().getDescription());
    assertEquals(
        List.of("blue", "<default>"),
        found(
            root.newTenantsSearchRequest().sort(s -> s.name().asc()),
            tenant -> tenant.getTenantId()));
    assertEquals(
        List.of("eve"),
        found(root.newUsersByTenantSearchRequest("blue"), user -> user.getUsername()));
    assertEquals(
        List.of("shop"),
        found(root.newClientsByTenantSearchRequest("blue"), client -> client.getClientId()));
    assertEquals(
        List.of("blues"),
        found(root.newGroupsByTenantSearchRequest("blue"), group -> group.getGroupId()));
    assertEquals(
        List.of("RPA"), found(root.newRolesByTenantSearchRequest("blue"), role -> role.getName()));
    assertEquals(
        List.of("of-blue"),
        found(root.newMappingRulesByTenantSearchRequest("blue"), rule -> rule.getMappingRuleId()));
    root.newUnassignUserFromTenantCommand().username("eve").tenantId("blue").execute();
    root.newUnassignClientFromTenantCommand().clientId("shop").tenantId("blue").execute();
    root.newUnassignGroupFromTenantCommand().groupId("blues").tenantId("blue").execute();
    root.newUnassignRoleFromTenantCommand().roleId("rpa").tenantId("blue").execute();
    root.newUnassignMappingRuleFromTenantCommand()
        .mappingRuleId("of-blue")
        .tenantId("blue")
        .execute();
    root.newDeleteTenantCommand("blue").execute();
  }

  @Test
  void shouldKeepAnAuthorization() {
    // given
    long key =
        grant("root", ResourceType.MESSAGE, "paid", PermissionType.CREATE)
            .execute()
            .getAuthorizationKey();
    assertEquals(
        List.of("root"),
        found(
            root.newAuthorizationSearchRequest().filter(f -> f.resourceIds("paid", "sent")),
            each -> each.getOwnerId()));

    // when
    root.newUpdateAuthorizationCommand(key)
        .ownerId("shop")
        .ownerType(OwnerType.CLIENT)
        .resourcePropertyName("assignee")
        .resourceType(ResourceType.USER_TASK)
        .permissionTypes(PermissionType.READ)
        .execute();

    // then
    var changed = root.newAuthorizationGetRequest(key).execute();
    assertEquals(List.of(PermissionType.READ), changed.getPermissionTypes());
    assertEquals(
        List.of("shop", "task-worker"),
        found(
            root.newAuthorizationSearchRequest()
                .filter(f -> f.resourcePropertyNames("assignee"))
                .sort(s -> s.ownerId().asc()),
            each -> each.getOwnerId()));
    root.newDeleteAuthorizationCommand(key).execute();
    assertRefused(404, "'" + key + "'", root.newAuthorizationGetRequest(key));
  }

  @Test
  void shouldShowPredefinedRolesInWordsThatTheClientKnows() {
    var ofAdmin =
        root.newAuthorizationSearchRequest().filter(f -> f.ownerId("admin")).execute().items();

    assertFalse(ofAdmin.isEmpty());
    for (var each : ofAdmin) {
      assertNotEquals(ResourceType.UNKNOWN_ENUM_VALUE, each.getResourceType());
      assertFalse(each.getPermissionTypes().contains(PermissionType.UNKNOWN_ENUM_VALUE));
    }
  }

  @Test
  void shouldLimitCallsToTheIdsThatArePermitted() {
    // given
    List.of("hers", "others").forEach(DirectoryIT::createGroup);
    root.newAssignRoleToGroupCommand().roleId("connectors").groupId("hers").execute();

    // when
    grant(
            "eve",
            ResourceType.GROUP,
            "hers",
            PermissionType.CREATE,
            PermissionType.READ,
            PermissionType.UPDATE,
            PermissionType.DELETE)
        .execute();

    // then
    try (var eve = client("eve")) {
      assertEquals(
          List.of("hers"), found(eve.newGroupsSearchRequest(), group -> group.getGroupId()));
      assertEquals(
          List.of(), found(eve.newRolesByGroupSearchRequest("hers"), role -> role.getRoleId()));
      assertEquals(List.of(), found(eve.newUsersSearchRequest(), user -> user.getUsername()));
      assertEquals(
          List.of(), found(eve.newAuthorizationSearchRequest(), each -> each.getOwnerId()));
      eve.newAssignClientToGroupCommand().clientId("shop").groupId("hers").execute();
      for (FinalCommandStep<?> call :
          List.<FinalCommandStep<?>>of(
              eve.newGroupGetRequest("others"),
              eve.newClientsByGroupSearchRequest("others"),
              eve.newCreateGroupCommand().groupId("others").name("G"),
              eve.newUpdateGroupCommand("others").name("G").description("D"),
              eve.newAssignUserToGroupCommand().username("eve").groupId("others"),
              eve.newUnassignUserFromGroupCommand().username("eve").groupId("others"),
              eve.newDeleteGroupCommand("others")))
        assertRefused(403, "on GROUP for 'others'", call);
      eve.newDeleteGroupCommand("hers").execute();
    }
  }

  @Test
  void shouldKeepTheOrderOfPagesWhileItemsGo() {
    // given
    List.of("page-c", "page-a", "page-b").forEach(DirectoryIT::createGroup);
    var first =
        root.newGroupsSearchRequest()
            .filter(f -> f.groupId(id -> id.like("page-*")))
            .page(p -> p.limit(1))
            .execute();

    // when
    root.newDeleteGroupCommand("page-a").execute();

    // then
    assertEquals(3, first.page().totalItems());
    assertEquals(
        List.of("page-b", "page-c"),
        found(
            root.newGroupsSearchRequest()
                .filter(f -> f.groupId(id -> id.like("page-*")))
                .page(p -> p.after(first.page().endCursor())),
            group -> group.getGroupId()));
  }
}
