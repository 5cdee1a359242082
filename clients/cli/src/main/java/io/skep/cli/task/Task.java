package io.skep.cli.task;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.model.TaskDocumentation;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "task",
    description = "Shows a user task with its submitted values, or changes its dates or priority.")
public final class Task implements Runnable {
  private static final String NONE = "none";

  @Parameters(paramLabel = "KEY", description = "User task key")
  private long key;

  @Option(names = "--due", paramLabel = "TIME", description = TaskTime.FORMS + "; or none")
  private @Nullable String due;

  @Option(
      names = "--follow-up",
      paramLabel = "TIME",
      description = "Follow-up date, in the same format as --due")
  private @Nullable String followUp;

  @Option(names = "--priority", paramLabel = "N", description = "Priority, from 0 to 100")
  private @Nullable Integer priority;

  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    ObjectNode body = Json.object();
    ObjectNode changes = body.putObject("changeset");
    if (due != null) changes.put("dueDate", time("--due", due));
    if (followUp != null) changes.put("followUpDate", time("--follow-up", followUp));
    if (priority != null) changes.put("priority", priority);
    if (changes.isEmpty()) {
      show();
      return;
    }
    JsonNode answer = TaskChange.run(server, key, path -> change(path, body));
    if (!output.tookJson(answer)) output.say("Changed");
  }

  /// An assignee who may not update a task may still postpone it.
  private JsonNode change(String path, ObjectNode body) {
    try {
      return server.patch(path, body);
    } catch (Problem.Refusal e) {
      if (!e.isForbidden() || due != null || priority != null) throw e;
      return server.put("/tasks/" + key + "/follow-up-date", body.withObjectProperty("changeset"));
    }
  }

  private static String time(String option, String text) {
    return text.equals(NONE) ? "" : TaskTime.read(option, text);
  }

  private void show() {
    var task = new io.skep.api.model.Task(server.get("/tasks/" + key));
    var about = new TaskDocumentation(server.get("/tasks/" + key + "/documentation"));
    if (output.tookJson(((ObjectNode) task.json()).<ObjectNode>setAll((ObjectNode) about.json())))
      return;
    output.say("%s: %s", name(task), task.state());
    fact("Summary", task.summary());
    fact("Summary error", task.summaryError());
    fact("Process", task.processDefinitionId());
    fact("Instance", task.processInstanceKey());
    fact("Business ID", task.businessId());
    fact("Assignee", named(task.assignee(), task));
    if (task.hasUnknownAssignee()) fact("Warning", "The assignee is not a known user");
    fact("Groups", String.join(", ", task.candidateGroups()));
    fact(
        "Users",
        String.join(", ", task.candidateUsers().stream().map(user -> named(user, task)).toList()));
    if (task.hasUnknownCandidates())
      fact("Warning", "None of the candidates is a known user or group");
    fact("Priority", task.priority());
    fact("Created", Output.time(task.creationDate()));
    fact("Follow-up", Output.time(task.followUpDate()));
    fact("Due", Output.time(task.dueDate()));
    fact("Ended", Output.time(task.completionDate()));
    fact("Completed by", named(task.completedBy(), task));
    if (about.hasDocumentation()) section("Documentation", about.documentation());
    JsonNode entered = task.completionVariables();
    if (entered.isObject()) section("Entered", entered.toPrettyString());
  }

  private static String named(String username, io.skep.api.model.Task task) {
    String name = task.userNames().get(username);
    return name == null || name.equals(username) ? username : "%s (%s)".formatted(name, username);
  }

  private void fact(String name, Object value) {
    if (!value.equals("")) output.say("  %-13s %s", name, value);
  }

  private void section(String heading, String text) {
    output.say("");
    output.say("%s", heading);
    output.lines(2, text);
  }

  /// What people call a task.
  static String name(io.skep.api.model.Task task) {
    return task.name().isEmpty() ? task.elementId() : task.name();
  }
}
