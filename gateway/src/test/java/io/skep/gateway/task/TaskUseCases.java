package io.skep.gateway.task;

import io.skep.domain.expression.ProcessReader;
import io.skep.port.in.Access;
import io.skep.port.in.query.Inbox;
import io.skep.port.in.query.InstanceTrees;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.Tasks;

/// Creates the package-private use cases of user tasks for tests in other packages.
public final class TaskUseCases {
  private TaskUseCases() {}

  public static Tasks tasks(Queries queries) {
    return new TasksUseCase(queries, (_, _) -> new ProcessReader.Unreadable("No models"));
  }

  public static Inbox inbox(Queries queries, InstanceTrees trees) {
    return new InboxUseCase(queries, trees, Access.OPEN);
  }
}
