package io.skep.cli.instance;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.ElementInstance;
import io.skep.api.model.Incident;
import io.skep.api.model.InstanceExplanation;
import io.skep.api.model.Note;
import io.skep.api.model.ProcessInstance;
import io.skep.api.model.Trace;
import io.skep.api.model.Variable;
import io.skep.cli.connection.ElementLabels;
import io.skep.cli.connection.InstanceLookup;
import io.skep.cli.connection.Lookups;
import io.skep.cli.connection.Server;
import io.skep.cli.note.NoteTable;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "instance",
    description = {
      "Shows an instance with its incidents, wait states, other triggers and variables.",
      "Includes the incidents of child instances, and the boundary events and event sub-processes that can trigger."
    })
public final class Instance implements Runnable {
  /// More would push the incidents off the screen.
  private static final int SHOWN_ROWS = 30;

  /// The wait reasons of a very large instance would take minutes to read.
  private static final int READ_ELEMENTS = 500;

  @Parameters(paramLabel = "KEY", description = InstanceLookup.HELP)
  private String keyOrBusinessId;

  private long key;
  private boolean isPartlyRead;

  @Option(
      names = "--all",
      description =
          "Show all rows of lists longer than " + SHOWN_ROWS + ", and do not truncate values")
  private boolean isAll;

  @Option(
      names = "--explain",
      description =
          "Also show the expressions of each element, with their results and the values that they read")
  private boolean explains;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    ProcessInstance instance = InstanceLookup.find(keyOrBusinessId, server);
    key = Long.parseLong(instance.processInstanceKey());
    List<ElementInstance> active = activeElements();
    var incidents =
        new Search("process-instances/" + key + "/incidents")
            .where("state", "ACTIVE")
            .all(server, Incident::new);
    List<Variable> variables = variables();
    var waits = new WaitDescriptions(Long.toString(key), active, server);
    var triggers = OtherTriggers.of(waits.otherTriggers());
    List<Note> notes = NoteTable.read(key, server);
    var all = Json.object();
    all.set("instance", instance.json());
    all.set("activeElements", Json.array(active));
    all.set("incidents", Json.array(incidents));
    all.set("variables", Json.array(variables));
    all.set("otherTriggers", Json.array(triggers));
    var explanation =
        explains
            ? new InstanceExplanation(server.get("/process-instances/" + key + "/explanation"))
            : null;
    if (!notes.isEmpty()) all.set("notes", Json.array(notes));
    if (explanation != null) all.set("explanation", explanation.json());
    if (output.tookJson(all)) return;
    showHead(instance);
    notes.stream().filter(Instance::isReason).forEach(this::showReason);
    showFirst(incidents, some -> some.forEach(each -> showIncident(each, variables)));
    var labels = new ElementLabels(server, output);
    UnaryOperator<String> label = id -> labels.of(instance.processDefinitionKey(), id);
    showWaits(instance, active, waits, label);
    showTable(
        triggers,
        new Table("OTHER TRIGGER", "AT", "ON"),
        item ->
            List.of(
                item.description(), label.apply(item.elementId()), label.apply(item.attachedTo())));
    if (isPartlyRead)
      output.say(
          "%nThe instance has over %d active elements. This shows the oldest, and those with incidents.",
          READ_ELEMENTS);
    showVariables(variables, active);
    showNotes(notes.stream().filter(note -> !isReason(note)).toList(), label);
    if (explanation != null) showExplanation(explanation);
  }

  private List<ElementInstance> activeElements() {
    if (isAll || output.isJson()) return active().all(server, ElementInstance::new);
    var oldest = active().stream(server, ElementInstance::new).limit(READ_ELEMENTS + 1).toList();
    isPartlyRead = oldest.size() > READ_ELEMENTS;
    if (!isPartlyRead) return oldest;
    var failed = active().where("hasIncident", true).stream(server, ElementInstance::new);
    return Stream.concat(
            failed.limit(READ_ELEMENTS), oldest.stream().filter(item -> !item.hasIncident()))
        .toList();
  }

  private Search active() {
    return of("element-instances").where("state", "ACTIVE").sorted("startDate", "ASC");
  }

  private static boolean isReason(Note note) {
    return note.type().equals("CANCELLATION");
  }

  private void showReason(Note reason) {
    output.say("Reason%s:", reason.hasAuthor() ? ", by " + Table.whole(reason.author()) : "");
    output.lines(2, reason.text());
  }

  private void showNotes(List<Note> notes, UnaryOperator<String> label) {
    if (notes.isEmpty()) return;
    output.say("");
    showFirst(notes, some -> output.table(NoteTable.of(some, label)));
  }

  private void showExplanation(InstanceExplanation explanation) {
    if (explanation.items().isEmpty()) output.say("%nThe instance has not reached any expression.");
    for (var element : explanation.items()) {
      output.say(
          "%nElement %s (%s)", ExplanationText.nameOf(element), element.elementInstanceKey());
      ExplanationText.of(element).forEach(line -> output.say("%s", line));
    }
    if (explanation.isTruncated())
      output.say(
          "%nThe instance is large, so some elements are left out. The console explains each one.");
  }

  private List<Variable> variables() {
    var variables = of("variables").sorted("name", "ASC").all(server, Variable::new);
    for (var each : variables)
      if (isAll && each.isTruncated()) {
        var whole = new Variable(server.get("/variables/" + each.variableKey()));
        ((ObjectNode) each.json()).put("isTruncated", false).put("value", whole.value());
      }
    return variables;
  }

  private void showHead(ProcessInstance instance) {
    String state =
        switch (instance.state()) {
          case "ACTIVE" -> "running";
          case "TERMINATED" -> "canceled";
          default -> Output.words(instance.state());
        };
    String end = Output.time(instance.endDate());
    output.say(
        "%s, version %s: %s %s",
        Table.whole(instance.processDefinitionId()),
        instance.processDefinitionVersion(),
        state + (state.equals("suspended") ? ", started" : " since"),
        end.isEmpty() ? Output.time(instance.startDate()) : end);
    if (instance.hasImportSource())
      output.say(
          "Imported from %s%s",
          Table.whole(instance.importSource()),
          instance.hasImportId() ? ", as " + Table.whole(instance.importId()) : "");
    if (instance.hasBusinessId()) output.say("Business ID: %s", Table.whole(instance.businessId()));
    if (!instance.tags().isEmpty())
      output.say("Tags: %s", Table.whole(String.join(", ", instance.tags())));
    if (!instance.hasParentProcessInstanceKey()) showRestarts(instance);
    if (instance.hasTraceId()) showTrace();
    if (instance.hasParentProcessInstanceKey())
      output.say("Called by instance %s", instance.parentProcessInstanceKey());
    if (state.equals("suspended"))
      output.say("Suspended. Run 'skep instance resume %d' to continue", key);
  }

  private void showRestarts(ProcessInstance instance) {
    String from = Lookups.restartedFrom(instance);
    if (!from.isEmpty()) output.say("Restart of instance %s", Table.printable(from));
    if (!instance.hasEndDate()) return;
    for (var keys : new Lookups(server).restarts(Stream.of(instance.processInstanceKey())).values())
      output.say("Restarted as instance %s", String.join(", ", keys));
  }

  private void showTrace() {
    var trace = new Trace(server.get("/process-instances/" + key + "/trace"));
    String url = trace.url();
    output.say(
        "Trace: %s%s",
        Table.whole(trace.traceId()), url.isEmpty() ? "" : " at " + Table.whole(url));
  }

  /// The local variables say which item of a multi-instance it is.
  private void showIncident(Incident incident, List<Variable> variables) {
    String in = incident.processInstanceKey();
    boolean isListedBelow = explains && in.equals(Long.toString(key));
    var explained = ExplanationText.ofIncident(server, incident, !isListedBelow);
    output.say(
        "%nIncident %s at %s%s: %s since %s",
        incident.incidentKey(),
        explained.elementName(),
        in.equals(Long.toString(key)) ? "" : " in the called instance " + in,
        incident.errorType(),
        Output.time(incident.creationTime()));
    String scope = incident.elementInstanceKey();
    var locals = new StringJoiner(", ");
    for (var each : variables)
      if (each.scopeKey().equals(scope) && !isOfProcess(each))
        locals.add(Table.printable(each.name() + "=" + each.value()));
    if (locals.length() > 0) output.say("  with %s", locals);
    if (explains || isAll || !explained.coversMessage()) output.lines(2, incident.errorMessage());
    explained.lines().forEach(line -> output.say("%s", line));
  }

  private void showWaits(
      ProcessInstance instance,
      List<ElementInstance> active,
      WaitDescriptions waits,
      UnaryOperator<String> label) {
    String instanceKey = Long.toString(key);
    var table = new Table("WAITS AT", "FOR", "SINCE", "KEY");
    String ofProcess = waits.ofProcess();
    if (!ofProcess.isEmpty())
      table.wholeRow(
          instance.processDefinitionId(),
          ofProcess,
          Output.time(instance.startDate()),
          instanceKey);
    var elements =
        active.stream()
            .filter(item -> !item.type().equals("PROCESS"))
            .sorted(Comparator.comparing(item -> !item.hasIncident()))
            .toList();
    showTable(
        elements,
        table,
        item ->
            List.of(
                label.apply(item.elementId()),
                waits.of(item),
                Output.time(item.startDate()),
                item.elementInstanceKey()));
    if (waits.has("JOINING_GATEWAY"))
      output.say(
          "%nIf the branch never arrives, run 'skep instance modify %s --activate GATEWAY' to replace it.",
          instanceKey);
  }

  /// Those of the process come first, and are all shown.
  private void showVariables(List<Variable> variables, List<ElementInstance> active) {
    var running = new HashSet<String>();
    active.forEach(item -> running.add(item.elementInstanceKey()));
    Function<Variable, List<String>> row =
        item -> {
          String scope = item.scopeKey();
          boolean hasEnded = !isPartlyRead && !running.contains(scope);
          return List.of(
              item.name(),
              item.value() + (item.isTruncated() ? "… (--all shows the rest)" : ""),
              isOfProcess(item) ? "" : hasEnded ? scope + " (ended)" : scope);
        };
    var table = new Table("VARIABLE", "VALUE", "SCOPE");
    variables.stream()
        .filter(this::isOfProcess)
        .forEach(item -> table.wholeRow(row.apply(item).toArray()));
    showTable(variables.stream().filter(item -> !isOfProcess(item)).toList(), table, row);
  }

  private boolean isOfProcess(Variable variable) {
    return variable.scopeKey().equals(Long.toString(key));
  }

  private Search of(String entity) {
    return new Search(entity).where("processInstanceKey", key);
  }

  private <T> void showTable(List<T> items, Table table, Function<T, List<String>> row) {
    showFirst(
        items,
        some -> {
          some.forEach(item -> table.wholeRow(row.apply(item).toArray()));
          if (table.isEmpty()) return;
          output.say("");
          output.table(table);
        });
  }

  private <T> void showFirst(List<T> items, Consumer<List<T>> show) {
    int shown = isAll ? items.size() : Math.min(items.size(), SHOWN_ROWS);
    show.accept(items.subList(0, shown));
    if (shown < items.size())
      output.say(
          "and %s%,d more; --all shows them",
          isPartlyRead ? "at least " : "", items.size() - shown);
  }
}
