package io.skep.port.in.query;

import io.skep.domain.engine.process.job.type.JobTypeSetting;
import io.skep.domain.engine.process.job.type.JobTypeUsage;
import io.skep.domain.engine.process.job.type.PausedProcess;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.view.WaitReason;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/// Reads the pauses and limits that are set for job types and processes. Needs no history.
public interface JobTypeReads {

  /// Returns the settings of the caller's tenants.
  ///
  /// @return fails with [ReadingException] if partition 1 does not answer
  CompletionStage<Overview> overview(TenantScope scope);

  /// The processes of all tenants that are paused as a whole. Empty if partition 1 does not answer.
  CompletionStage<List<ProcessName>> pausedEntirely();

  /// Why the instances of a process cannot advance on a partition. Empty if they can, or if the
  /// leader does not answer. The caller must check the permission.
  CompletionStage<Optional<WaitReason>> restraintOf(ProcessName process, int partitionId);

  /// All settings.
  ///
  /// @param pausedProcesses those whose jobs alone are paused
  /// @param isComplete whether the counts cover all partitions
  record Overview(List<JobType> types, List<PausedProcess> pausedProcesses, boolean isComplete) {}

  /// A setting, and its jobs in the whole cluster.
  record JobType(JobTypeSetting setting, JobTypeUsage usage) {}
}
