package io.skep.adapter.config.keys.access;

import static io.skep.adapter.config.value.ValueType.text;
import static io.skep.adapter.config.value.ValueType.texts;

import io.skep.adapter.config.Key;
import io.skep.adapter.config.KeyGroup;
import java.util.List;

/// Keys for what the directory gets at the start. [InitialEntries] reads them.
public final class InitialKeys {
  public static final String PREFIX = "camunda.security.initialization.";

  static final Key<String> USERNAME = one("username");
  static final Key<String> PASSWORD = one("password");
  static final Key<String> NAME = one("name");
  static final Key<String> EMAIL = one("email");
  static final Key<String> DESCRIPTION = one("description");
  static final Key<String> RULE_ID = one("mapping-rule-id");
  static final Key<String> CLAIM_NAME = one("claim-name");
  static final Key<String> CLAIM_VALUE = one("claim-value");
  static final Key<String> GROUP_ID = one("group-id");
  static final Key<String> ROLE_ID = one("role-id");
  static final Key<String> TENANT_ID = one("tenant-id");
  static final Key<String> OWNER_ID = one("owner-id");
  static final Key<String> OWNER_TYPE = one("owner-type");
  static final Key<String> RESOURCE_TYPE = one("resource-type");
  static final Key<String> RESOURCE_ID = one("resource-id");
  static final Key<String> PROPERTY = one("resource-property-name");
  static final Key<List<String>> PERMISSIONS = many("permissions");
  static final Key<List<String>> OF_USERS = many("users");
  static final Key<List<String>> OF_CLIENTS = many("clients");
  static final Key<List<String>> OF_GROUPS = many("groups");
  static final Key<List<String>> OF_ROLES = many("roles");
  static final Key<List<String>> OF_RULES = many("mapping-rules");

  /// The former name of [#OF_RULES].
  static final Key<List<String>> OF_MAPPINGS = many("mappings");

  public static final KeyGroup USERS =
      list(
          "users",
          "Users to create, with their passwords. A user has no role unless you assign one",
          USERNAME,
          PASSWORD,
          NAME,
          EMAIL);
  static final KeyGroup RULES =
      list(
          "mapping-rules",
          "Mapping rules to create. Each rule matches tokens in which a claim has a given value",
          RULE_ID,
          NAME,
          CLAIM_NAME,
          CLAIM_VALUE);
  static final KeyGroup GROUPS =
      list(
          "groups",
          "Groups and their members",
          GROUP_ID,
          NAME,
          DESCRIPTION,
          OF_USERS,
          OF_CLIENTS,
          OF_RULES);
  static final KeyGroup ROLES =
      list(
          "roles",
          "Roles and their members",
          ROLE_ID,
          NAME,
          DESCRIPTION,
          OF_USERS,
          OF_CLIENTS,
          OF_GROUPS,
          OF_RULES);
  public static final KeyGroup TENANTS =
      list(
          "tenants",
          "Tenants and their members",
          TENANT_ID,
          NAME,
          DESCRIPTION,
          OF_USERS,
          OF_CLIENTS,
          OF_GROUPS,
          OF_ROLES,
          OF_RULES);
  public static final KeyGroup AUTHORIZATIONS =
      list(
          "authorizations",
          "Authorizations to create. Each applies to a `resource-id`, which can be `*`, or to user tasks by a `resource-property-name`",
          OWNER_ID,
          OWNER_TYPE,
          RESOURCE_TYPE,
          RESOURCE_ID,
          PROPERTY,
          PERMISSIONS);
  static final KeyGroup DEFAULT_ROLES =
      new KeyGroup(
          PREFIX + "default-roles",
          false,
          List.of(OF_USERS, OF_CLIENTS, OF_GROUPS, OF_RULES, OF_MAPPINGS),
          "Members of a predefined role such as `admin`, or of a role that is listed here");

  public static final List<KeyGroup> ALL =
      List.of(USERS, RULES, GROUPS, ROLES, TENANTS, AUTHORIZATIONS, DEFAULT_ROLES);

  private InitialKeys() {}

  private static Key<String> one(String name) {
    return Key.of(name, text(), "", "");
  }

  private static Key<List<String>> many(String name) {
    return Key.of(name, texts(), "", "");
  }

  private static KeyGroup list(String name, String description, Key<?>... fields) {
    return new KeyGroup(PREFIX + name, true, List.of(fields), description);
  }
}
