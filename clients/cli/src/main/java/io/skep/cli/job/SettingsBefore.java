package io.skep.cli.job;

import io.skep.api.model.JobTypeSetting;
import io.skep.api.model.JobTypeSettings;
import io.skep.cli.argument.Tenant;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Problem;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The settings of job types before a command changes them, so that the command can report that
/// nothing changed.
///
/// @param settings `null` if the caller may not read them
record SettingsBefore(@Nullable JobTypeSettings settings, String tenantId) {

  static SettingsBefore read(Server server, Tenant tenant) {
    try {
      return new SettingsBefore(new JobTypeSettings(server.get("/job-types")), tenant.id());
    } catch (Problem.Refusal _) {
      return new SettingsBefore(null, tenant.id());
    }
  }

  /// Whether it is known that a job type already had, or lacked, a setting.
  boolean isAlready(boolean isSet, String type, Predicate<JobTypeSetting> setting) {
    if (settings == null) return false;
    return isSet
        == settings.items().stream()
            .filter(item -> item.jobType().equals(type) && item.tenantId().equals(tenantId))
            .anyMatch(setting);
  }

  /// Whether it is known that the jobs of a process were already paused, or not paused.
  boolean isProcessAlready(boolean isPaused, String process) {
    if (settings == null) return false;
    return isPaused
        == settings.pausedProcesses().stream()
            .anyMatch(
                item ->
                    item.processDefinitionId().equals(process) && item.tenantId().equals(tenantId));
  }
}
