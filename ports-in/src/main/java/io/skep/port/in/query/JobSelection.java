package io.skep.port.in.query;

import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.search.Order;
import io.skep.domain.view.field.Condition;
import io.skep.port.in.JobActivation;
import io.skep.port.in.TenantScope;
import java.util.List;

/// Activates jobs by a filter or in an order that the engine does not have. It finds them in the
/// history and activates them by key, so other jobs are never locked.
public interface JobSelection {

  /// Works as [JobActivation#activate] does, but a waiting request finds a new job up to a second
  /// later. It is rejected if the job type has a limit, and until all brokers are upgraded.
  ///
  /// @param command must name its tenants, and must not ask for leases
  /// @param waitMs how long to wait for a job; 0 and less for not at all
  JobActivation.Request activate(
      TenantScope scope,
      ActivateJobs command,
      Criteria criteria,
      long waitMs,
      JobActivation.Receiver receiver);

  /// A filter and an order, by the fields of jobs.
  ///
  /// @param isOptional whether the engine chooses the jobs itself if they cannot be selected, in
  ///   place of a rejection or refusal
  record Criteria(Condition filter, List<Order> orders, boolean isOptional) {}
}
