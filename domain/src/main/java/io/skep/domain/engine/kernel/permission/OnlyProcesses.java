package io.skep.domain.engine.kernel.permission;

import io.skep.domain.access.Grants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Reach;
import io.skep.domain.access.ResourceType;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The processes to which a sender's permissions restrict a job activation or a signal. An
/// unrestricted request has `null` instead. Changes to its components must follow the rules of
/// [io.skep.domain.encoding.RecordForm].
///
/// @param ids BPMN process IDs, sorted
/// @param isPartial whether the IDs are omitted because there are too many. A job activation is
///   then answered with the processes that have jobs; see
///   [io.skep.domain.engine.Answer.ResourcesNeeded]
public record OnlyProcesses(List<String> ids, boolean isPartial) {
  public static final OnlyProcesses LEFT_OUT = new OnlyProcesses(List.of(), true);

  public OnlyProcesses {
    ids = ids.stream().sorted().toList();
  }

  public static OnlyProcesses of(Collection<String> ids) {
    return new OnlyProcesses(List.copyOf(ids), false);
  }

  /// The processes whose jobs a caller may activate; `null` for all.
  public static @Nullable OnlyProcesses updatedBy(Grants grants) {
    if (grants.isAll()) return null;
    Reach reach =
        grants.reach(ResourceType.PROCESS_DEFINITION, PermissionType.UPDATE_PROCESS_INSTANCE);
    return reach.isAll() ? null : of(reach.ids());
  }

  public boolean has(String processId) {
    return Collections.binarySearch(ids, processId) >= 0;
  }

  /// Whether there are too many IDs to write to the log with each command.
  public boolean areMany() {
    return ids.size() > Permissions.MOST_IDS;
  }

  /// Returns the intersection with `others`.
  public OnlyProcesses among(Collection<String> others) {
    return of(others.stream().filter(this::has).toList());
  }
}
