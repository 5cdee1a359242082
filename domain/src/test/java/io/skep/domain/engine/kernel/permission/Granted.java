package io.skep.domain.engine.kernel.permission;

import io.skep.domain.access.Grants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.Reach;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.TaskProperty;
import java.util.List;

/// Makes the grants of `ada`, who is in the group `sales`.
public final class Granted {
  private final Grants.Builder builder = new Grants.Builder();

  /// One permission on some processes.
  public static Grants onProcesses(PermissionType permission, String... ids) {
    return new Granted().on(ResourceType.PROCESS_DEFINITION, permission, ids).build();
  }

  public Granted on(ResourceType type, PermissionType permission, String... ids) {
    for (String id : ids) builder.on(new Permit(type, permission), id);
    return this;
  }

  public Granted onTasks(PermissionType permission, TaskProperty property) {
    builder.onTasks(permission, property);
    return this;
  }

  /// Every permission on all resources, but for one, which holds on some.
  public static Grants allBut(Permit limited, String... ids) {
    var granted = new Granted();
    for (ResourceType type : ResourceType.values())
      for (PermissionType permission : type.permissions())
        if (!new Permit(type, permission).equals(limited))
          granted.on(type, permission, Reach.WILDCARD);
    return granted.on(limited.resourceType(), limited.permission(), ids).build();
  }

  public Grants build() {
    return builder.build("ada", List.of("sales"));
  }
}
