package io.skep.domain.engine.kernel.permission;

import io.skep.domain.access.Grants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Reach;
import io.skep.domain.access.ResourceType;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The processes to which a request for jobs or a signal is limited. Where there is no limit there
/// is `null` in its place. Changes by the rule of [io.skep.domain.encoding.RecordForm].
///
/// @param ids BPMN process ids; they are sorted
/// @param isPartial whether the ids are left out for their number: a request for jobs is answered
///   with the processes that have some, see [io.skep.domain.engine.Answer.ResourcesNeeded]
public record OnlyProcesses(List<String> ids, boolean isPartial) {
  public static final OnlyProcesses LEFT_OUT = new OnlyProcesses(List.of(), true);

  public OnlyProcesses {
    ids = ids.stream().sorted().toList();
  }

  public static OnlyProcesses of(Collection<String> ids) {
    return new OnlyProcesses(List.copyOf(ids), false);
  }

  /// Those whose jobs a caller may take, `null` for all.
  public static @Nullable OnlyProcesses updatedBy(Grants grants) {
    if (grants.isAll()) return null;
    Reach reach =
        grants.reach(ResourceType.PROCESS_DEFINITION, PermissionType.UPDATE_PROCESS_INSTANCE);
    return reach.isAll() ? null : of(reach.ids());
  }

  public boolean has(String processId) {
    return Collections.binarySearch(ids, processId) >= 0;
  }

  /// Whether they are too many to go into the log with each command.
  public boolean areMany() {
    return ids.size() > Permissions.MOST_IDS;
  }

  /// Those that are also among others.
  public OnlyProcesses among(Collection<String> others) {
    return of(others.stream().filter(this::has).toList());
  }
}
