package io.skep.port.in.query;

import io.skep.domain.view.field.Condition;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.InstanceStatistics.Definition;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Counts the work that should have ended by now, according to this node's clock. The returned
/// stages fail like those of [Queries].
public interface LateWork {

  /// The open user tasks of a process that are past their due dates.
  record OverdueTasks(String tenantId, String processId, long count) {}

  /// The running instances of a version that are past its [io.skep.domain.view.TargetTime].
  record LateInstances(Definition definition, long targetTimeMs, long count) {}

  /// Has no entry for a process without overdue tasks.
  CompletionStage<List<OverdueTasks>> overdueTasks(TenantScope scope);

  /// Has no entry for a version without late instances. Ordered by process definition key.
  ///
  /// @param filter of process instances
  CompletionStage<List<LateInstances>> lateInstances(TenantScope scope, Condition filter);
}
