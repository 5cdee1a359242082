package io.skep.domain.engine.process.job.type;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.job.type.JobTypeCommand.DistributeJobType;
import io.skep.domain.engine.process.job.type.JobTypeCommand.DistributeProcessPause;

/// Gives a partition the job type settings that a forced recovery has chosen, one change at a time.
final class JobTypeRepairs {
  private JobTypeRepairs() {}

  static void adopt(JobTypeTable.Content wanted, Turn turn) {
    JobTypeTable own = turn.state().jobTypes();
    for (JobTypeSetting each : own.all())
      if (!wanted.settings().containsKey(each.queue()))
        turn.then(new DistributeJobType(JobTypeSetting.none(each.tenantId(), each.type())));
    for (JobTypeSetting each : wanted.settings().values())
      if (!each.equals(own.get(each.queue()))) turn.then(new DistributeJobType(each));
    for (PausedProcess each : own.pausedProcesses())
      if (!wanted.paused().containsValue(each)) turn.then(new DistributeProcessPause(each, false));
    for (PausedProcess each : wanted.paused().values())
      if (!own.isPaused(each.bpmnProcessId(), each.tenantId()))
        turn.then(new DistributeProcessPause(each, true));
  }
}
