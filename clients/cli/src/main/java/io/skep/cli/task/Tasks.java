package io.skep.cli.task;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.TaskPage;
import io.skep.api.model.TaskVariables;
import io.skep.cli.argument.InstanceFilter;
import io.skep.cli.argument.ScopeFilter;
import io.skep.cli.argument.SortOrder;
import io.skep.cli.argument.VariableFilter;
import io.skep.cli.connection.Caller;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "tasks", description = "Lists open user tasks, including job-based ones.")
public final class Tasks implements Runnable {
  private static final SortOrder ORDER =
      new SortOrder(
          Map.of(
              "task", "name",
              "priority", "priority",
              "since", "creationDate",
              "due", "dueDate",
              "completed", "completionDate",
              "business-id", "businessId"));

  /// So many tasks' variables does the server give at once.
  private static final int TASKS_AT_ONCE = 100;

  @Option(names = "--assignee", paramLabel = "USER", description = "Filter by assignee, or @me")
  private @Nullable String assignee;

  @Option(names = "--unassigned", description = "Show only unassigned tasks")
  private boolean unassigned;

  @Option(names = "--group", paramLabel = "GROUP", description = "Filter by candidate group")
  private @Nullable String group;

  @Mixin private ScopeFilter scope;

  @Option(
      names = {"--business-id", "-b"},
      paramLabel = "ID",
      description = "Filter by the instance's business ID; * matches any text")
  private @Nullable String businessId;

  @Option(
      names = "--due-before",
      paramLabel = "TIME",
      description = "Show only tasks due by this time: " + TaskTime.FORMS)
  private @Nullable String dueBefore;

  @Option(
      names = "--summary",
      paramLabel = "TEXT",
      description = "Show only tasks whose summary contains this text, in any case")
  private @Nullable String summary;

  @Option(
      names = "--postponed",
      description = "Show only tasks that are postponed or have a future follow-up date")
  private boolean postponed;

  @Option(names = "--completed", description = "List completed tasks instead, latest first")
  private boolean completed;

  @Option(
      names = "--show",
      paramLabel = "NAME",
      split = ",",
      description = "Variables to show as columns")
  private List<String> shown = List.of();

  @Option(
      names = "--sort",
      paramLabel = "COLUMN",
      description = "Sort by task, priority, since, due, completed or business-id" + SortOrder.HELP)
  private @Nullable String sort;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Maximum number of results (default: 50)")
  private int limit = 50;

  @Mixin private VariableFilter where;
  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    var answer = ORDER.apply(sort, search()).ask(server, TaskPage::new);
    Map<String, ObjectNode> variables = shown.isEmpty() ? Map.of() : addVariables(answer);
    var headings = new ArrayList<>(List.of("KEY", "TASK", "ASSIGNEE", "GROUPS", "PRIORITY"));
    headings.addAll(completed ? List.of("COMPLETED", "BY") : List.of("SINCE", "DUE"));
    headings.addAll(List.of("INSTANCE", "BUSINESS ID"));
    shown.forEach(name -> headings.add(Table.printable(name)));
    var table = new Table(headings.toArray(String[]::new));
    for (var task : answer.items()) {
      var cells = new ArrayList<Object>();
      Collections.addAll(cells, task.userTaskKey(), Task.name(task), task.assignee());
      Collections.addAll(cells, String.join(", ", task.candidateGroups()), task.priority());
      if (completed)
        Collections.addAll(cells, Output.time(task.completionDate()), task.completedBy());
      else Collections.addAll(cells, Output.time(task.creationDate()), Output.time(task.dueDate()));
      Collections.addAll(cells, task.processInstanceKey(), task.businessId());
      for (String name : shown)
        cells.add(requireNonNull(variables.get(task.userTaskKey())).path(name).asText(""));
      table.row(cells.toArray());
    }
    table.optionalColumn("STATE", answer.items().stream().map(Tasks::state).toList());
    table.optionalColumn("SUMMARY", answer.items().stream().map(Tasks::summary).toList());
    output.page(answer, answer.page(), table, "No matching tasks");
  }

  private static String state(io.skep.api.model.Task task) {
    if (task.isSuspended()) return "SUSPENDED";
    return task.isPostponed() ? "POSTPONED" : "";
  }

  private static String summary(io.skep.api.model.Task task) {
    if (!task.hasSummaryError()) return task.summary();
    return task.hasSummary() ? "(may be out of date) " + task.summary() : "(not available)";
  }

  private Search search() {
    if (postponed && completed)
      throw new Problem.Misuse("Use either --postponed or --completed, not both");
    if (unassigned && assignee != null)
      throw new Problem.Misuse("Use either --assignee or --unassigned, not both");
    var search =
        scope
            .search("tasks")
            .where("state", completed ? "COMPLETED" : "CREATED")
            .where("assignee", assignee == null ? null : Caller.resolve(assignee, server))
            .where("candidateGroup", group)
            .where("businessId", businessId)
            .limit(limit);
    if (unassigned) search.without("assignee");
    if (postponed) search.where("isPostponed", true);
    if (summary != null)
      search.matching("summary", InstanceFilter.containing("--summary", summary));
    if (!where.isEmpty()) search.matching("variables", where.read());
    if (dueBefore != null) {
      String time = TaskTime.read("--due-before", dueBefore);
      search.matching("dueDate", Json.object().put("$lte", time));
    }
    return completed ? search.newestFirst("completionDate") : search.sorted("creationDate", "ASC");
  }

  /// Gives each task `variables`: their values as JSON texts, by name. Returns them by task key.
  private Map<String, ObjectNode> addVariables(TaskPage page) {
    var byKey = new HashMap<String, ObjectNode>();
    for (var tasks : page.items().stream().gather(Gatherers.windowFixed(TASKS_AT_ONCE)).toList()) {
      ObjectNode body = Json.object();
      shown.forEach(body.putArray("names")::add);
      for (var task : tasks) {
        body.withArrayProperty("userTaskKeys").add(task.userTaskKey());
        byKey.put(task.userTaskKey(), ((ObjectNode) task.json()).putObject("variables"));
      }
      for (var each : new TaskVariables(server.post("/tasks/variables", body)).items())
        byKey.getOrDefault(each.userTaskKey(), Json.object()).put(each.name(), each.value());
    }
    return byKey;
  }
}
