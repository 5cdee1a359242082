package io.skep.cli.task;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "task",
    description =
        "Shows a task for people with what was entered, or changes its dates or priority.")
public final class Task implements Runnable {
  private static final String NONE = "none";

  @Parameters(paramLabel = "KEY", description = "Of the task")
  private long key;

  @Option(names = "--due", paramLabel = "TIME", description = TaskTime.FORMS + "; or none")
  private @Nullable String due;

  @Option(names = "--follow-up", paramLabel = "TIME", description = "As --due")
  private @Nullable String followUp;

  @Option(names = "--priority", paramLabel = "N", description = "From 0 to 100")
  private @Nullable Integer priority;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    ObjectNode body = JsonNodeFactory.instance.objectNode();
    ObjectNode changes = body.putObject("changeset");
    if (due != null) changes.put("dueDate", time("--due", due));
    if (followUp != null) changes.put("followUpDate", time("--follow-up", followUp));
    if (priority != null) changes.put("priority", priority);
    if (changes.isEmpty()) {
      show();
      return;
    }
    JsonNode answer = TaskChange.run(server, key, path -> server.patch(path, body));
    if (!output.tookJson(answer)) output.say("Changed");
  }

  private static String time(String option, String text) {
    return text.equals(NONE) ? "" : TaskTime.read(option, text);
  }

  private void show() {
    var task = (ObjectNode) server.get("/tasks/" + key);
    JsonNode documentation = server.get("/tasks/" + key + "/documentation").path("documentation");
    if (output.tookJson(task.set("documentation", documentation))) return;
    output.say("%s: %s", name(task), Output.text(task, "state"));
    fact("Process", Output.text(task, "processDefinitionId"));
    fact("Instance", Output.text(task, "processInstanceKey"));
    fact("Business id", Output.text(task, "businessId"));
    fact("Assignee", Output.text(task, "assignee"));
    fact("Groups", names(task.path("candidateGroups")));
    fact("Users", names(task.path("candidateUsers")));
    fact("Priority", Output.text(task, "priority"));
    fact("Created", Output.text(task, "creationDate"));
    fact("Follow-up", Output.text(task, "followUpDate"));
    fact("Due", Output.text(task, "dueDate"));
    fact("Ended", Output.text(task, "completionDate"));
    fact("Completed by", Output.text(task, "completedBy"));
    if (documentation.isTextual()) section("Documentation", documentation.asText());
    JsonNode entered = task.path("completionVariables");
    if (entered.isObject()) section("Entered", entered.toPrettyString());
  }

  private void fact(String name, String value) {
    if (!value.isEmpty()) output.say("  %-13s %s", name, value);
  }

  private void section(String heading, String text) {
    output.say("");
    output.say("%s", heading);
    output.lines(2, text);
  }

  /// What people call a task.
  static String name(JsonNode task) {
    String name = Output.text(task, "name");
    return name.isEmpty() ? Output.text(task, "elementId") : name;
  }

  static String names(JsonNode array) {
    var names = new StringJoiner(", ");
    array.forEach(one -> names.add(one.asText()));
    return names.toString();
  }
}
