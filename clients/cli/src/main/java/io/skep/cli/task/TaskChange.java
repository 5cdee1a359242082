package io.skep.cli.task;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.ClientException;
import io.skep.api.Endpoint;
import io.skep.api.Search;
import io.skep.api.model.TaskPage;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.function.Function;

/// Changes a user task, and explains why one with a job does not take a change.
final class TaskChange {
  private TaskChange() {}

  /// @param call gets the path of the user task
  static JsonNode run(Server server, long key, Function<String, JsonNode> call) {
    try {
      return call.apply("/user-tasks/" + key);
    } catch (Problem.Refusal e) {
      if (!e.isNotFound() || !hasJob(server, key)) throw e;
      throw new Problem(
          "Task %d is job-based, and does not support this change. It can be assigned and completed. For other changes, add zeebe:userTask to the model"
              .formatted(key),
          e);
    }
  }

  /// Warns if the server knows that the user who got the task does not exist.
  static void warnOfUnknownAssignee(Server server, long key, String user, Output output) {
    try {
      JsonNode task = server.get("/tasks/" + key + "?proposedAssignee=" + Endpoint.encoded(user));
      if (new io.skep.api.model.Task(task).hasUnknownAssignee()) {
        output.warn(
            "Warning: '%s' is not a known user, so the task is in no user's list."
                .formatted(Table.printable(user)));
      }
    } catch (Problem | ClientException _) {
      // There is no history, or the caller could only claim the task for themselves.
    }
  }

  private static boolean hasJob(Server server, long key) {
    var search = new Search("tasks").where("userTaskKey", key).where("implementation", "JOB");
    try {
      return !search.ask(server, TaskPage::new).items().isEmpty();
    } catch (Problem.Refusal _) {
      // Without a history the first refusal is all that is known.
      return false;
    }
  }
}
