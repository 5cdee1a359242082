package io.skep.gateway.task;

import io.skep.domain.expression.ProcessReader;
import io.skep.gateway.admin.AdminUseCases;
import io.skep.port.in.Access;
import io.skep.port.in.query.Inbox;
import io.skep.port.in.query.InstanceTrees;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.Tasks;
import io.skep.port.in.task.Postponements;
import io.skep.port.out.SimulatedTime;

/// Creates the package-private use cases of user tasks for tests in other packages.
public final class TaskUseCases {
  private TaskUseCases() {}

  public static Tasks tasks(Queries queries) {
    return new TasksUseCase(queries, (_, _) -> new ProcessReader.Unreadable("No models"));
  }

  /// With a clock that is not controlled, and stands at the start of a [SimulatedTime].
  public static Postponements postponements(Queries queries) {
    return new PostponementsUseCase(
        queries, AdminUseCases.uncontrolledClock(), new SimulatedTime());
  }

  public static Inbox inbox(Queries queries, InstanceTrees trees) {
    return new InboxUseCase(queries, trees, Access.OPEN);
  }
}
