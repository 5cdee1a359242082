package io.skep.mover.source;

import java.util.List;

/// Which instances the user wants, judged by the one that no other has called. An empty list stands
/// for all.
///
/// @param processIds of `--process`
/// @param tenantIds of `--tenant`, as the source names them, or [Deployment#DEFAULT_TENANT]
/// @param instanceIds of `--instance`
public record Scope(List<String> processIds, List<String> tenantIds, List<String> instanceIds) {
  public static final Scope ALL = new Scope(List.of(), List.of(), List.of());

  public boolean includes(String processId, String tenantId, String instanceId) {
    return has(processIds, processId) && includesTenant(tenantId) && has(instanceIds, instanceId);
  }

  public boolean includesTenant(String tenantId) {
    return has(tenantIds, tenantId);
  }

  private static boolean has(List<String> wanted, String value) {
    return wanted.isEmpty() || wanted.contains(value);
  }
}
