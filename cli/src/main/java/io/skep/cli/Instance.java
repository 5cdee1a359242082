package io.skep.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "instance",
    description =
        "Shows an instance: where it stands, what it waits for, its incidents and variables.")
final class Instance implements Runnable {
  @Parameters(paramLabel = "KEY", description = "Of the instance")
  private long key;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    JsonNode instance = server.get("/process-instances/" + key);
    JsonNode active =
        of("element-instances").where("state", "ACTIVE").sorted("startDate", "ASC").all(server);
    JsonNode incidents = of("incidents").where("state", "ACTIVE").all(server);
    JsonNode variables = of("variables").sorted("name", "ASC").all(server);
    var all = JsonNodeFactory.instance.objectNode();
    all.set("instance", instance);
    all.set("activeElements", active);
    all.set("incidents", incidents);
    all.set("variables", variables);
    if (output.tookJson(all)) return;
    output.say(
        "%s, version %s: %s since %s",
        Table.printable(Output.text(instance, "processDefinitionId")),
        Output.text(instance, "processDefinitionVersion"),
        Output.text(instance, "state").toLowerCase(java.util.Locale.ROOT),
        Output.text(instance, "endDate").isEmpty()
            ? Output.text(instance, "startDate")
            : Output.text(instance, "endDate"));
    var waits = new Waits(server, Long.toString(key));
    show(
        active,
        new Table("WAITS AT", "FOR", "SINCE", "KEY"),
        (item, table) -> {
          if (Output.text(item, "type").equals("PROCESS")) return;
          table.row(
              Output.text(item, "elementId"),
              waits.of(item),
              Output.text(item, "startDate"),
              Output.text(item, "elementInstanceKey"));
        });
    show(
        incidents,
        new Table("INCIDENT", "AT", "TYPE", "MESSAGE"),
        (item, table) ->
            table.row(
                List.of("incidentKey", "elementId", "errorType", "errorMessage").stream()
                    .map(field -> Output.text(item, field))
                    .toList()));
    for (JsonNode incident : incidents) {
      String message = Output.text(incident, "errorMessage");
      // The table has only the beginning of a long one.
      if (!Table.whole(message).equals(Table.printable(message)))
        output.say("%n%s: %s", Output.text(incident, "incidentKey"), Table.whole(message));
    }
    show(
        variables,
        new Table("VARIABLE", "VALUE", "SCOPE"),
        (item, table) ->
            table.row(
                Output.text(item, "name"),
                Output.text(item, "value"),
                Output.text(item, "scopeKey").equals(Long.toString(key))
                    ? ""
                    : Output.text(item, "scopeKey")));
  }

  private Search of(String entity) {
    return new Search(entity).where("processInstanceKey", key);
  }

  private interface Row {
    void of(JsonNode item, Table table);
  }

  private void show(JsonNode items, Table table, Row row) {
    items.forEach(item -> row.of(item, table));
    if (table.isEmpty()) return;
    output.say("");
    output.table(table);
  }
}
