package io.skep.cli.instance;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.BatchOperationItem;
import io.skep.api.model.ElementInstance;
import io.skep.api.model.Incident;
import io.skep.api.model.ProcessInstance;
import io.skep.api.model.Variable;
import io.skep.api.model.VariableValue;
import io.skep.cli.connection.ElementLabels;
import io.skep.cli.connection.InstanceLookup;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "history",
    description = {
      "Shows the timeline of an instance: elements, incidents, variables and operations.",
      "The initial value of a variable has no time. For commands that were sent to this instance alone, see 'skep access audit --instance KEY'."
    })
public final class History implements Runnable {
  @Parameters(paramLabel = "KEY", description = InstanceLookup.HELP)
  private String keyOrBusinessId;

  private long key;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    ProcessInstance instance = InstanceLookup.find(keyOrBusinessId, server);
    key = Long.parseLong(instance.processInstanceKey());
    var timeline = new Timeline(instance);
    timeline.addElements(of("element-instances").all(server, ElementInstance::new));
    timeline.addIncidents(of("incidents").all(server, Incident::new));
    timeline.addVariables(
        of("variables").all(server, Variable::new),
        of("variable-values").all(server, VariableValue::new));
    timeline.addOperations(of("batch-operation-items").all(server, BatchOperationItem::new));
    ObjectNode answer = Json.object();
    ArrayNode items = answer.putArray("items");
    var table = new Table("TIME", "WHAT", "NAME", "DETAILS");
    var labels = new ElementLabels(server, output);
    for (Timeline.Entry entry : timeline.inOrder()) {
      ObjectNode item = items.addObject();
      item.put("time", entry.time().isEmpty() ? null : entry.time());
      item.put("kind", entry.kind()).put("name", entry.name()).put("details", entry.details());
      item.set("item", entry.item());
      table.wholeRow(
          Output.time(entry.time()), entry.kind(), nameOf(entry, labels), entry.details());
    }
    if (!output.tookJson(answer)) output.table(table);
  }

  /// After a migration, an element may belong to an earlier version than its instance.
  private static String nameOf(Timeline.Entry entry, ElementLabels labels) {
    return switch (entry.kind()) {
      case "element" ->
          labels.of(new ElementInstance(entry.item()).processDefinitionKey(), entry.name());
      case "incident" -> labels.of(new Incident(entry.item()).processDefinitionKey(), entry.name());
      default -> entry.name();
    };
  }

  private Search of(String entity) {
    return new Search(entity).where("processInstanceKey", key);
  }
}
