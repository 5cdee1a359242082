package io.skep.adapter.config;

import static io.skep.domain.access.PermissionType.CREATE_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.READ_PROCESS_INSTANCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.access.AccessSettings;
import io.skep.adapter.config.keys.GatewayKeys;
import io.skep.adapter.config.keys.access.AccessKeys;
import io.skep.domain.access.OwnerType;
import io.skep.domain.access.ResourceType;
import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.DirectoryContent;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Member;
import io.skep.port.in.directory.CopySettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InitialEntriesTest {
  private static final String KEY = "camunda.security.initialization.";
  private static final String VARIABLE = "CAMUNDA_SECURITY_INITIALIZATION_";
  private static final String PASSWORD = "hush, a=b";

  private static final String FILE =
      """
      camunda.security.initialization:
        users:
          - {username: ada, password: "hush, a=b", name: "Lovelace, Ada"}
        mappingRules:
          - {mappingRuleId: staff, claimName: "$.org['unit']", claimValue: 7}
        groups:
          - {groupId: Sales EU, users: [ada, bob], mapping-rules: staff}
        tenants:
          - {tenantId: <default>, roles: [admin]}
        defaultRoles:
          readonly-admin: {mappings: [staff]}
        authorizations:
          - ownerType: group
            ownerId: Sales EU
            resourceType: PROCESS_DEFINITION
            resourceId: "*"
            permissions: [READ_PROCESS_INSTANCE, CREATE_PROCESS_INSTANCE]
      """;

  private static final DirectoryContent CONTENT =
      new DirectoryContent(
          List.of(
              new Identity.User(0, "ada", "Lovelace, Ada", "", ""),
              new Identity.MappingRule(0, "staff", "staff", "$.org['unit']", "7"),
              new Identity.Group(0, "Sales EU", "Sales EU", "")),
          List.of(
              new Member(IdentityType.GROUP, "Sales EU", OwnerType.USER, "ada"),
              new Member(IdentityType.GROUP, "Sales EU", OwnerType.USER, "bob"),
              new Member(IdentityType.GROUP, "Sales EU", OwnerType.MAPPING_RULE, "staff"),
              new Member(IdentityType.TENANT, "<default>", OwnerType.ROLE, "admin"),
              new Member(IdentityType.ROLE, "readonly-admin", OwnerType.MAPPING_RULE, "staff")),
          List.of(
              new Authorization(
                  0,
                  OwnerType.GROUP,
                  "Sales EU",
                  ResourceType.PROCESS_DEFINITION,
                  "*",
                  null,
                  List.of(READ_PROCESS_INSTANCE, CREATE_PROCESS_INSTANCE))));

  private Given given;

  @BeforeEach
  void setUp(@TempDir Path directory) {
    given = new Given(directory);
  }

  @Test
  void shouldReadTheEntriesOfAFileAndShowNoPassword() {
    // when
    Configuration configuration = given.yaml(FILE).broker();

    // then
    AccessSettings access = access(configuration);
    assertEquals(new CopySettings(true, true, CONTENT, Map.of("ada", PASSWORD)), access.copy());
    assertEquals(List.of(), configuration.warnings());
    assertFalse((access + " " + configuration.lines()).contains("hush"));
  }

  @Test
  void shouldReadTheSameFromVariablesInEachSpelling() {
    // given
    """
    USERS_0_USERNAME=ada
    USERS_0__PASSWORD=hush, a=b
    USERS_0_NAME=Lovelace, Ada
    MAPPINGRULES_0_MAPPINGRULEID=staff
    MAPPING_RULES_0_CLAIM_NAME=$.org['unit']
    MAPPING_RULES_0_CLAIMVALUE=7
    GROUPS_0_GROUP_ID=Sales EU
    GROUPS_0_USERS=ada, bob
    GROUPS_0_MAPPING_RULES_0=staff
    TENANTS_0_TENANTID=<default>
    TENANTS_0_ROLES_0_=admin
    DEFAULT_ROLES_READONLY_ADMIN_MAPPING_RULES_0=staff
    AUTHORIZATIONS_0_OWNER_TYPE=GROUP
    AUTHORIZATIONS_0_OWNERID=Sales EU
    AUTHORIZATIONS_0_RESOURCE_TYPE=PROCESS_DEFINITION
    AUTHORIZATIONS_0_RESOURCE_ID=*
    AUTHORIZATIONS_0_PERMISSIONS_1=READ_PROCESS_INSTANCE
    AUTHORIZATIONS_0_PERMISSIONS_0=CREATE_PROCESS_INSTANCE
    """
        .lines()
        .map(line -> line.split("=", 2))
        .forEach(parts -> given.variable(VARIABLE + parts[0], parts[1]));

    // when
    CopySettings copy = access(given.broker()).copy();

    // then
    assertEquals(new CopySettings(true, true, CONTENT, Map.of("ada", PASSWORD)), copy);
  }

  @Test
  void shouldLetAStrongerSourceAddAFieldButReplaceAList() {
    // given
    given.yaml(FILE).variable(VARIABLE + "USERS_0_PASSWORD", "next");
    assertEquals(Map.of("ada", "next"), access(given.broker()).copy().passwords());

    // when
    Configuration replaced = given.variable(VARIABLE + "USERS_0_USERNAME", "eve").broker();

    // then
    assertEquals(
        new Identity.User(0, "eve", "", "", ""),
        access(replaced).copy().initial().identities().getFirst());
    assertTrue(replaced.warnings().getFirst().contains("replaces this one"));
  }

  @Test
  void shouldWarnOfAPasswordThatIsTheUsername() {
    Configuration configuration = given.yaml(FILE).argument(KEY + "users[0].password=ada").broker();

    assertTrue(configuration.warnings().getFirst().contains("easily guessed"));
  }

  @Test
  void shouldMakeNoUserThatAnUnprotectedApiWasSetUpWith() {
    // given
    given.yaml(FILE).argument("camunda.security.authentication.unprotected-api=true");

    // then
    assertEquals(CopySettings.NONE, access(given.broker()).copy());
    assertEquals(
        CopySettings.OPTIONAL, access(given.argument("skep.access.users=users").broker()).copy());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "users[1].password=hush | The field username is missing",
        "groups[1].name=x | The field group-id is missing",
        "roles[0].role-id=two words | id-validation-pattern",
        "mapping-rules[0].claim-name=$[?(@.a)] | JSONPath",
        "default-roles.admins.users=ada | one of admin,",
        "authorizations[0].permissions= | The field permissions is missing",
        "authorizations[0].permissions=READ | a permission on PROCESS_DEFINITION",
        "authorizations[0].owner-type=TEAM | one of USER,",
        "authorizations[0].resource-property-name=assignee | either a resourceId or",
        "authorizations[0].permission-types=READ | permission-types must not be set",
      })
  void shouldRefuseAnEntryThatMakesNoSense(String setting, String said) {
    // when
    String problem = given.yaml(FILE).argument(KEY + setting).problem(Role.GATEWAY);

    // then
    assertTrue(problem.contains(said), problem);
    assertFalse(problem.contains("hush"), problem);
  }

  private static AccessSettings access(Configuration configuration) {
    return AccessKeys.settings(configuration, GatewayKeys.EMBEDDED);
  }
}
