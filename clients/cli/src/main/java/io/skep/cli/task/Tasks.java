package io.skep.cli.task;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Search;
import io.skep.cli.argument.VariableFilter;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "tasks", description = "Lists open tasks for people, those with jobs too.")
public final class Tasks implements Runnable {
  /// So many tasks' variables does the server give at once.
  private static final int TASKS_AT_ONCE = 100;

  @Option(names = "--assignee", paramLabel = "USER", description = "Only those that this user has")
  private @Nullable String assignee;

  @Option(names = "--unassigned", description = "Only those that nobody has")
  private boolean unassigned;

  @Option(names = "--group", paramLabel = "GROUP", description = "Only those for this group")
  private @Nullable String group;

  @Option(names = "--process", paramLabel = "ID", description = "Only those of this process")
  private @Nullable String process;

  @Option(names = "--business-id", paramLabel = "ID", description = "Of the instance; * is wild")
  private @Nullable String businessId;

  @Option(
      names = "--due-before",
      paramLabel = "TIME",
      description = "Only those that are due by then; " + TaskTime.FORMS)
  private @Nullable String dueBefore;

  @Option(names = "--completed", description = "Completed ones instead, the latest first")
  private boolean completed;

  @Option(
      names = "--show",
      paramLabel = "NAME",
      split = ",",
      description = "Variables to show as columns")
  private List<String> shown = List.of();

  @Option(names = "--limit", paramLabel = "N", description = "How many at most: 50")
  private int limit = 50;

  @Mixin private VariableFilter where;
  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    JsonNode answer = search().ask(server);
    if (!shown.isEmpty()) addVariables(answer.path("items"));
    var headings = new ArrayList<>(List.of("KEY", "TASK", "ASSIGNEE", "GROUPS", "PRIORITY"));
    headings.addAll(completed ? List.of("COMPLETED", "BY") : List.of("SINCE", "DUE"));
    headings.addAll(List.of("INSTANCE", "BUSINESS ID"));
    shown.forEach(name -> headings.add(Table.printable(name)));
    var table = new Table(headings.toArray(String[]::new));
    for (JsonNode item : answer.path("items")) table.row(cells(item));
    output.page(answer, table, "There are no such tasks");
  }

  private Search search() {
    if (unassigned && assignee != null)
      throw new Problem.Misuse("Expected --assignee or --unassigned, but there are both");
    var search =
        new Search("tasks")
            .where("state", completed ? "COMPLETED" : "CREATED")
            .where("assignee", assignee)
            .where("candidateGroup", group)
            .where("processDefinitionId", process)
            .where("businessId", businessId)
            .limit(limit);
    if (unassigned) search.without("assignee");
    if (!where.isEmpty()) search.matching("variables", where.read());
    if (dueBefore != null) {
      String time = TaskTime.read("--due-before", dueBefore);
      search.matching("dueDate", JsonNodeFactory.instance.objectNode().put("$lte", time));
    }
    return completed ? search.newestFirst("completionDate") : search.sorted("creationDate", "ASC");
  }

  /// Gives each task `variables`: their values as JSON texts, by name.
  private void addVariables(JsonNode tasks) {
    for (int from = 0; from < tasks.size(); from += TASKS_AT_ONCE) {
      ObjectNode body = JsonNodeFactory.instance.objectNode();
      shown.forEach(body.putArray("names")::add);
      ArrayNode keys = body.putArray("userTaskKeys");
      ObjectNode byKey = body.objectNode();
      for (int i = from; i < Math.min(tasks.size(), from + TASKS_AT_ONCE); i++) {
        String key = tasks.get(i).path("userTaskKey").asText();
        keys.add(key);
        byKey.set(key, ((ObjectNode) tasks.get(i)).putObject("variables"));
      }
      for (JsonNode each : server.post("/tasks/variables", body).path("items")) {
        if (byKey.get(each.path("userTaskKey").asText()) instanceof ObjectNode its)
          its.set(each.path("name").asText(), each.path("value"));
      }
    }
  }

  private List<String> cells(JsonNode task) {
    var cells = new ArrayList<String>();
    cells.add(Output.text(task, "userTaskKey"));
    cells.add(Task.name(task));
    cells.add(Output.text(task, "assignee"));
    cells.add(Task.names(task.path("candidateGroups")));
    cells.add(Output.text(task, "priority"));
    cells.add(Output.text(task, completed ? "completionDate" : "creationDate"));
    cells.add(Output.text(task, completed ? "completedBy" : "dueDate"));
    cells.add(Output.text(task, "processInstanceKey"));
    cells.add(Output.text(task, "businessId"));
    for (String name : shown) cells.add(Output.text(task.path("variables"), name));
    return cells;
  }
}
