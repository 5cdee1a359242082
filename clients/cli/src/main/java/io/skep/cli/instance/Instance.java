package io.skep.cli.instance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Search;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "instance",
    description =
        "Shows an instance: its incidents, what it waits for, what else can move it, and its variables.")
public final class Instance implements Runnable {
  /// More would push the incidents off the screen.
  private static final int SHOWN_ROWS = 30;

  @Parameters(paramLabel = "KEY", description = "Of the instance")
  private long key;

  @Option(
      names = "--all",
      description =
          "Shows all rows where there are more than " + SHOWN_ROWS + ", and large values whole")
  private boolean isAll;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    JsonNode instance = server.get("/process-instances/" + key);
    JsonNode active =
        of("element-instances").where("state", "ACTIVE").sorted("startDate", "ASC").all(server);
    JsonNode incidents =
        new Search("process-instances/" + key + "/incidents").where("state", "ACTIVE").all(server);
    JsonNode variables = variables();
    JsonNode triggers = OtherTriggers.of(Long.toString(key), instance, active, server);
    var all = JsonNodeFactory.instance.objectNode();
    all.set("instance", instance);
    all.set("activeElements", active);
    all.set("incidents", incidents);
    all.set("variables", variables);
    all.set("otherTriggers", triggers);
    if (output.tookJson(all)) return;
    showHead(instance);
    showFirst(
        incidents.valueStream().toList(),
        some -> some.forEach(each -> showIncident(each, variables)));
    showWaits(instance, active, !incidents.isEmpty());
    showTable(
        triggers.valueStream().toList(),
        new Table("ALSO MOVED BY", "AT", "ON"),
        item ->
            List.of(
                Output.text(item, "description"),
                Output.text(item, "elementId"),
                Output.text(item, "attachedTo")));
    showVariables(variables, active);
  }

  private JsonNode variables() {
    ArrayNode variables = of("variables").sorted("name", "ASC").all(server);
    for (JsonNode each : variables)
      if (isAll && each.path("isTruncated").asBoolean()) {
        JsonNode whole = server.get("/variables/" + Output.text(each, "variableKey"));
        ((ObjectNode) each).put("isTruncated", false).set("value", whole.path("value"));
      }
    return variables;
  }

  private void showHead(JsonNode instance) {
    String state = Output.words(instance, "state");
    String end = Output.text(instance, "endDate");
    output.say(
        "%s, version %s: %s %s",
        Table.whole(Output.text(instance, "processDefinitionId")),
        Output.text(instance, "processDefinitionVersion"),
        state + (state.equals("suspended") ? ", started" : " since"),
        end.isEmpty() ? Output.text(instance, "startDate") : end);
    if (instance.hasNonNull("importSource"))
      output.say(
          "Imported from %s%s",
          Table.whole(Output.text(instance, "importSource")),
          instance.hasNonNull("importId")
              ? ", as " + Table.whole(Output.text(instance, "importId"))
              : "");
    if (instance.hasNonNull("businessId"))
      output.say("Business id: %s", Table.whole(Output.text(instance, "businessId")));
    var tags = new StringJoiner(", ");
    instance.path("tags").forEach(tag -> tags.add(tag.asText()));
    if (tags.length() > 0) output.say("Tags: %s", Table.whole(tags.toString()));
    if (instance.hasNonNull("traceId")) showTrace();
    if (instance.hasNonNull("parentProcessInstanceKey"))
      output.say("Called by instance %s", Output.text(instance, "parentProcessInstanceKey"));
    if (state.equals("suspended")) output.say("Nothing moves it before 'skep resume %d'", key);
  }

  private void showTrace() {
    JsonNode trace = server.get("/process-instances/" + key + "/trace");
    String url = Output.text(trace, "url");
    output.say(
        "Trace: %s%s",
        Table.whole(Output.text(trace, "traceId")), url.isEmpty() ? "" : " at " + Table.whole(url));
  }

  /// The local variables say which item of a multi-instance it is.
  private void showIncident(JsonNode incident, JsonNode variables) {
    String in = Output.text(incident, "processInstanceKey");
    output.say(
        "%nIncident %s at %s%s: %s since %s",
        Output.text(incident, "incidentKey"),
        Table.whole(Output.text(incident, "elementId")),
        in.equals(Long.toString(key)) ? "" : " in the called instance " + in,
        Output.text(incident, "errorType"),
        Output.text(incident, "creationTime"));
    String scope = Output.text(incident, "elementInstanceKey");
    var locals = new StringJoiner(", ");
    for (JsonNode each : variables)
      if (Output.text(each, "scopeKey").equals(scope) && !isOfProcess(each))
        locals.add(Table.printable(Output.text(each, "name") + "=" + Output.text(each, "value")));
    if (locals.length() > 0) output.say("  with %s", locals);
    output.lines(2, Output.text(incident, "errorMessage"));
  }

  private void showWaits(JsonNode instance, JsonNode active, boolean hasIncidents) {
    String instanceKey = Long.toString(key);
    var waits = new WaitDescriptions(server, instanceKey);
    var table = new Table("WAITS AT", "FOR", "SINCE", "KEY");
    String listener = waits.ofProcess();
    if (!listener.isEmpty())
      table.wholeRow(
          Output.text(instance, "processDefinitionId"),
          listener,
          Output.text(instance, "startDate"),
          instanceKey);
    List<JsonNode> elements =
        active
            .valueStream()
            .filter(item -> !Output.text(item, "type").equals("PROCESS"))
            .sorted(Comparator.comparing(item -> !item.path("hasIncident").asBoolean()))
            .toList();
    showTable(
        elements,
        table,
        item ->
            List.of(
                Output.text(item, "elementId"),
                waits.of(item),
                Output.text(item, "startDate"),
                Output.text(item, "elementInstanceKey")));
    boolean hasReason =
        hasIncidents
            || waits.hasAny()
            || elements.stream().anyMatch(item -> !waits.of(item).isEmpty());
    // A token at a join is no element instance, so no wait state names it.
    if (!hasReason && Output.text(instance, "state").equals("ACTIVE"))
      output.say(
          "%nNo element waits. If it stays so, tokens wait at a joining gateway for a branch that does not come:%n"
              + "skep modify %s --activate GATEWAY stands in for that branch.",
          instanceKey);
  }

  /// Those of the process come first, and are all shown.
  private void showVariables(JsonNode variables, JsonNode active) {
    var running = new HashSet<String>();
    active.forEach(item -> running.add(Output.text(item, "elementInstanceKey")));
    Function<JsonNode, List<String>> row =
        item -> {
          String scope = Output.text(item, "scopeKey");
          return List.of(
              Output.text(item, "name"),
              Output.text(item, "value")
                  + (item.path("isTruncated").asBoolean() ? "… (--all shows the rest)" : ""),
              isOfProcess(item) ? "" : running.contains(scope) ? scope : scope + " (ended)");
        };
    var table = new Table("VARIABLE", "VALUE", "SCOPE");
    variables.valueStream().filter(this::isOfProcess).map(row).forEach(table::wholeRow);
    showTable(variables.valueStream().filter(item -> !isOfProcess(item)).toList(), table, row);
  }

  private boolean isOfProcess(JsonNode variable) {
    return variable.path("scopeKey").asLong() == key;
  }

  private Search of(String entity) {
    return new Search(entity).where("processInstanceKey", key);
  }

  private void showTable(List<JsonNode> items, Table table, Function<JsonNode, List<String>> row) {
    showFirst(
        items,
        some -> {
          some.stream().map(row).forEach(table::wholeRow);
          if (table.isEmpty()) return;
          output.say("");
          output.table(table);
        });
  }

  private void showFirst(List<JsonNode> items, Consumer<List<JsonNode>> show) {
    int shown = isAll ? items.size() : Math.min(items.size(), SHOWN_ROWS);
    show.accept(items.subList(0, shown));
    if (shown < items.size()) output.say("and %,d more; --all shows them", items.size() - shown);
  }
}
