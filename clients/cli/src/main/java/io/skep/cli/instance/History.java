package io.skep.cli.instance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Search;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "history",
    description =
        "Shows what has happened in an instance, in order: elements, incidents, variables, operations.")
public final class History implements Runnable {
  @Parameters(paramLabel = "KEY", description = "Of the instance")
  private long key;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    var timeline = new Timeline(server.get("/process-instances/" + key));
    timeline.addElements(of("element-instances"));
    timeline.addIncidents(of("incidents"));
    timeline.addVariables(of("variables"), of("variable-values"));
    timeline.addOperations(of("batch-operation-items"));
    ObjectNode answer = JsonNodeFactory.instance.objectNode();
    ArrayNode items = answer.putArray("items");
    var table = new Table("TIME", "WHAT", "NAME", "DETAILS");
    for (Timeline.Entry entry : timeline.inOrder()) {
      ObjectNode item = items.addObject();
      item.put("time", entry.time().isEmpty() ? null : entry.time());
      item.put("kind", entry.kind()).put("name", entry.name()).put("details", entry.details());
      item.set("item", entry.item());
      table.wholeRow(Output.text(item, "time"), entry.kind(), entry.name(), entry.details());
    }
    if (!output.tookJson(answer)) output.table(table);
  }

  private JsonNode of(String entity) {
    return new Search(entity).where("processInstanceKey", key).all(server);
  }
}
