package io.skep.adapter.rest.task;

import io.skep.adapter.rest.command.CommandCall;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.usertask.UserTaskCommand;
import io.skep.domain.engine.process.usertask.UserTaskCommand.AssignUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.UpdateUserTask;
import io.skep.domain.json.JsonObject;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.access.Operation;
import jakarta.inject.Inject;

/// Routes that act on user tasks.
public final class UserTaskRoutes implements RouteTable.Source {
  private static final String TASK = "/v2/user-tasks/{userTaskKey}";

  private final CommandGateway commands;

  @Inject
  public UserTaskRoutes(CommandGateway commands) {
    this.commands = commands;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.ASSIGN_TASK)
        .post(TASK + "/assignment", CommandCall.done(commands, UserTaskRoutes::assign))
        .requiring(Operation.UPDATE_TASK)
        .delete(
            TASK + "/assignee",
            CommandCall.done(
                commands, request -> new AssignUserTask(key(request), "", true, "unassign")))
        .requiring(Operation.COMPLETE_TASK)
        .post(TASK + "/completion", CommandCall.done(commands, UserTaskRoutes::complete))
        .requiring(Operation.UPDATE_TASK)
        .patch(TASK, CommandCall.done(commands, UserTaskRoutes::update));
  }

  private static long key(Request request) {
    return request.key("userTaskKey");
  }

  private static Command assign(Request request) {
    JsonBody body = request.body();
    return new AssignUserTask(
        key(request),
        body.neededText("assignee"),
        body.bool("allowOverride", true),
        body.text("action", ""));
  }

  private static Command complete(Request request) {
    JsonBody body = request.body();
    return new CompleteUserTask(key(request), body.object("variables"), body.text("action", ""));
  }

  private static Command update(Request request) {
    JsonBody body = request.body();
    String action = body.text("action", "");
    if (!body.has("changeset") && action.isEmpty()) throw body.missing("changeset");
    return new UpdateUserTask(key(request), changes(body.child("changeset")), action);
  }

  /// Here an empty list says that there is to be none.
  private static JsonObject changes(JsonBody changeset) {
    var changes = new JsonObject.Builder();
    for (String attribute : UserTaskCommand.ATTRIBUTES) {
      byte[] value = changeset.value(attribute);
      if (value == null) continue;
      // Counts the candidates.
      if (value[0] == '[') changeset.items(attribute);
      changes.append(attribute, value);
    }
    return changes.build();
  }
}
