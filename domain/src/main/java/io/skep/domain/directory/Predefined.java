package io.skep.domain.directory;

import static io.skep.domain.access.PermissionType.CLAIM;
import static io.skep.domain.access.PermissionType.CLAIM_USER_TASK;
import static io.skep.domain.access.PermissionType.COMPLETE;
import static io.skep.domain.access.PermissionType.COMPLETE_USER_TASK;
import static io.skep.domain.access.PermissionType.CREATE;
import static io.skep.domain.access.PermissionType.CREATE_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.DELETE;
import static io.skep.domain.access.PermissionType.READ;
import static io.skep.domain.access.PermissionType.READ_PROCESS_DEFINITION;
import static io.skep.domain.access.PermissionType.READ_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.READ_USER_TASK;
import static io.skep.domain.access.PermissionType.UPDATE_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.UPDATE_USER_TASK;
import static io.skep.domain.access.ResourceType.COMPONENT;
import static io.skep.domain.access.ResourceType.DOCUMENT;
import static io.skep.domain.access.ResourceType.MESSAGE;
import static io.skep.domain.access.ResourceType.PROCESS_DEFINITION;
import static io.skep.domain.access.ResourceType.RESOURCE;
import static io.skep.domain.access.ResourceType.USER_TASK;

import io.skep.domain.access.OwnerType;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Reach;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.TaskProperty;
import io.skep.domain.directory.Identity.Role;
import io.skep.domain.directory.Identity.Tenant;
import io.skep.domain.engine.Tenants;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The roles, their authorizations and the tenant that every directory has. They are not stored and
/// cannot be changed, but they take members.
///
/// The engine's decisions depend on the ids: a further one needs a new logic version.
public final class Predefined {
  public static final String ADMIN = "admin";

  /// The roles that allow whole API routes. They have no authorizations: membership has the same
  /// effect as the role in the users file.
  public static final List<String> ROUTE_ROLES = List.of("look", "work", "operate", "administer");

  /// The keys of predefined authorizations are below it, and those that the engine gives are above.
  private static final long KEY_BOUND = 100_000;

  private static final String READONLY_ADMIN = "readonly-admin";
  private static final String TASK_WORKER = "task-worker";
  private static final String CONNECTORS = "connectors";
  private static final String RPA = "rpa";
  private static final String APP_INTEGRATIONS = "app-integrations";

  /// A role's position is part of its authorizations' keys, so append new roles at the end.
  private static final List<Identity> IDENTITIES =
      List.of(
          new Role(0, ADMIN, "Admin", "Has every permission on everything"),
          new Role(0, READONLY_ADMIN, "Readonly Admin", "Reads everything"),
          new Role(0, TASK_WORKER, "Task Worker", "Reads, claims and completes their own tasks"),
          new Role(0, CONNECTORS, "Connectors", "What a connector runtime needs"),
          new Role(0, RPA, "RPA", "What an RPA worker needs"),
          new Role(0, APP_INTEGRATIONS, "App Integrations", "Starts instances and works on tasks"),
          new Role(0, "look", "look", ""),
          new Role(0, "work", "work", ""),
          new Role(0, "operate", "operate", ""),
          new Role(0, "administer", "administer", ""),
          new Tenant(0, Tenants.DEFAULT, "Default", ""));

  public static final DirectoryContent CONTENT =
      new DirectoryContent(IDENTITIES, List.of(), authorizations());

  private Predefined() {}

  public static boolean has(IdentityType type, String id) {
    return IDENTITIES.stream().anyMatch(each -> each.type() == type && each.id().equals(id));
  }

  /// Whether an entry of a directory is predefined.
  public static boolean has(DirectoryEntry entry) {
    return switch (entry) {
      case Identity identity -> identity.key() == 0 && has(identity.type(), identity.id());
      case Member _ -> false;
      case Authorization given -> authorization(given.key()) != null;
    };
  }

  /// `null` if no predefined authorization has this key.
  public static @Nullable Authorization authorization(long key) {
    if (key >= KEY_BOUND) return null;
    return CONTENT.authorizations().stream()
        .filter(each -> each.key() == key)
        .findAny()
        .orElse(null);
  }

  private static List<Authorization> authorizations() {
    var all = new ArrayList<Authorization>();
    for (ResourceType type : ResourceType.values()) {
      all.add(give(ADMIN, type, null, type.permissions()));
      List<PermissionType> reads =
          type.permissions().stream()
              .filter(each -> type == COMPONENT || each.name().startsWith("READ"))
              .toList();
      if (!reads.isEmpty()) all.add(give(READONLY_ADMIN, type, null, reads));
    }
    for (TaskProperty property : TaskProperty.values())
      all.add(give(TASK_WORKER, USER_TASK, property, List.of(READ, CLAIM, COMPLETE)));
    all.add(give(CONNECTORS, PROCESS_DEFINITION, READ_PROCESS_DEFINITION, UPDATE_PROCESS_INSTANCE));
    all.add(give(CONNECTORS, MESSAGE, CREATE));
    all.add(give(CONNECTORS, DOCUMENT, CREATE, READ, DELETE));
    all.add(give(RPA, RESOURCE, READ));
    all.add(give(RPA, PROCESS_DEFINITION, UPDATE_PROCESS_INSTANCE));
    all.add(
        give(
            APP_INTEGRATIONS,
            PROCESS_DEFINITION,
            READ_PROCESS_DEFINITION,
            CREATE_PROCESS_INSTANCE,
            READ_PROCESS_INSTANCE,
            UPDATE_PROCESS_INSTANCE,
            READ_USER_TASK,
            CLAIM_USER_TASK,
            COMPLETE_USER_TASK,
            UPDATE_USER_TASK));
    all.add(give(APP_INTEGRATIONS, DOCUMENT, CREATE));
    return all;
  }

  private static Authorization give(
      String roleId, ResourceType type, PermissionType... permissions) {
    return give(roleId, type, null, List.of(permissions));
  }

  private static Authorization give(
      String roleId,
      ResourceType type,
      @Nullable TaskProperty property,
      List<PermissionType> permissions) {
    long place = IDENTITIES.stream().takeWhile(each -> !each.id().equals(roleId)).count() + 1;
    long key = place * 1000 + type.number() * 10L + (property == null ? 0 : property.number());
    String resourceId = property == null ? Reach.WILDCARD : "";
    return new Authorization(key, OwnerType.ROLE, roleId, type, resourceId, property, permissions);
  }
}
