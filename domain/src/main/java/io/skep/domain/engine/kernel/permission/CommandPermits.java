package io.skep.domain.engine.kernel.permission;

import static io.skep.domain.access.ResourceType.CLUSTER_VARIABLE;
import static io.skep.domain.access.ResourceType.DECISION_DEFINITION;
import static io.skep.domain.access.ResourceType.MESSAGE;
import static io.skep.domain.access.ResourceType.PROCESS_DEFINITION;
import static io.skep.domain.access.ResourceType.RESOURCE;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.TaskAction;
import java.util.List;
import java.util.stream.Stream;

/// The permissions that commands name in their [io.skep.domain.engine.CommandRules].
public final class CommandPermits {
  public static final Permit CREATE_INSTANCE = onProcess(PermissionType.CREATE_PROCESS_INSTANCE);
  public static final Permit UPDATE_INSTANCE = onProcess(PermissionType.UPDATE_PROCESS_INSTANCE);
  public static final Permit CANCEL_INSTANCE = onProcess(PermissionType.CANCEL_PROCESS_INSTANCE);
  public static final Permit READ_CLUSTER_VARIABLE =
      new Permit(CLUSTER_VARIABLE, PermissionType.READ);
  public static final Permit READ_INSTANCE = onProcess(PermissionType.READ_PROCESS_INSTANCE);
  public static final Permit MODIFY_INSTANCE = onProcess(PermissionType.MODIFY_PROCESS_INSTANCE);
  public static final Permit SUSPEND_INSTANCE = onProcess(PermissionType.SUSPEND_PROCESS_INSTANCE);
  public static final Permit EVALUATE_DECISION =
      new Permit(DECISION_DEFINITION, PermissionType.CREATE_DECISION_INSTANCE);
  public static final Permit DEPLOY = new Permit(RESOURCE, PermissionType.CREATE);
  public static final Permit PUBLISH = new Permit(MESSAGE, PermissionType.CREATE);
  public static final Permit DELETE_PROCESS = new Permit(RESOURCE, PermissionType.DELETE_PROCESS);
  public static final Permit DELETE_DRD = new Permit(RESOURCE, PermissionType.DELETE_DRD);
  public static final Permit DELETE_FORM = new Permit(RESOURCE, PermissionType.DELETE_FORM);
  public static final Permit DELETE_FILE = new Permit(RESOURCE, PermissionType.DELETE_RESOURCE);

  public static final List<Permit> DELETIONS =
      List.of(DELETE_PROCESS, DELETE_DRD, DELETE_FORM, DELETE_FILE);
  public static final List<Permit> START_OR_CONTINUE = List.of(CREATE_INSTANCE, UPDATE_INSTANCE);
  public static final List<Permit> ASSIGNING =
      Stream.of(TaskAction.CLAIM, TaskAction.UPDATE)
          .flatMap(action -> action.permits().stream())
          .distinct()
          .toList();

  private CommandPermits() {}

  private static Permit onProcess(PermissionType permission) {
    return new Permit(PROCESS_DEFINITION, permission);
  }
}
