package io.skep.cli.statistics;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.ProcessInstance;
import io.skep.cli.argument.CalendarPeriod;
import io.skep.cli.argument.InstanceFilter;
import io.skep.cli.argument.TimeFilter;
import io.skep.cli.batch.Operation;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Controls;
import io.skep.cli.output.Csv;
import io.skep.cli.output.Problem;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
    name = "export-csv",
    description = {
      "Writes all ended instances that match the filter as CSV, in the order of their end.",
      "--period selects by the end. If the history lacks instances of the period, the command warns, and sets the column isPeriodIncomplete."
    })
public final class ExportCsv implements Runnable {
  private static final int INSTANCES_AT_ONCE = 200;

  private static final List<String> COLUMNS =
      List.of(
          "processInstanceKey",
          "processDefinitionId",
          "processDefinitionVersion",
          "tenantId",
          "businessId",
          "state",
          "startDate",
          "endDate",
          "durationSeconds",
          "isPeriodIncomplete");

  @Spec private CommandSpec command;

  @Mixin private InstanceFilter filter;
  @Mixin private CalendarPeriod calendar;

  @Option(
      names = "--column",
      paramLabel = "NAME",
      description = "Add a column for a variable or member, such as customer.zip; repeatable")
  private List<String> variables = List.of();

  @Option(
      names = {"--output", "-o"},
      paramLabel = "FILE",
      description = "Output file (default: standard output)")
  private @Nullable Path file;

  @Mixin private CsvFormat format;
  @Mixin private Server server;

  @Override
  public void run() {
    for (String name : variables) InstanceFilter.filled("--column", name);
    if (file != null && Files.isDirectory(file))
      throw new Problem.Misuse("'%s' is a directory. Name a file".formatted(file));
    ObjectNode selection = selection();
    Coverage coverage = coverage(selection);
    long count;
    try {
      count = file == null ? toOutput(selection, coverage) : toFile(selection, coverage, file);
    } catch (IOException e) {
      throw new Problem(
          "Cannot write %s: %s"
              .formatted(file == null ? "the output" : "'" + file + "'", ClientException.reason(e)),
          e);
    }
    PrintWriter err = command.commandLine().getErr();
    String target = file == null ? "" : " to " + file;
    err.println(Controls.shown("Exported " + Operation.counted(count, "instance") + target));
    coverage.warnings().forEach(err::println);
  }

  private ObjectNode selection() {
    ObjectNode selection = filter.read();
    if (selection.path("state").asText().matches("ACTIVE|SUSPENDED"))
      throw new Problem.Misuse(
          "The filter selects running instances. Only ended instances can be exported as CSV");
    TimeFilter.Period period = calendar.read();
    if (period != null && selection.has("endDate"))
      throw new Problem.Misuse("Use either --period or --ended-after and --ended-before, not both");
    ObjectNode end = selection.withObjectProperty("endDate");
    if (period != null) end.put("$gte", time(period.fromMs())).put("$lt", time(period.toMs()));
    if (end.isEmpty()) end.put("$exists", true);
    return selection;
  }

  private static String time(long epochMs) {
    return Instant.ofEpochMilli(epochMs).toString();
  }

  /// Statistics report what the history lacks in the period in which the instances have ended.
  private Coverage coverage(ObjectNode selection) {
    ObjectNode start = selection.get("startDate") instanceof ObjectNode set ? set : Json.object();
    ObjectNode end = selection.withObjectProperty("endDate");
    String from = end.path("$gte").asText(start.path("$gte").asText(time(0)));
    String to = end.path("$lt").asText("9999-01-01T00:00:00Z");
    ObjectNode request = Json.object();
    ObjectNode period = request.putObject("filter").put("from", from).put("to", to);
    if (selection.path("processDefinitionId").isTextual())
      period.put("processDefinitionId", filter.process());
    if (filter.tenant() != null) period.put("tenantId", filter.tenant());
    return Coverage.of(
        new io.skep.api.model.Throughput(
            server.post("/process-definitions/statistics/throughput", request)));
  }

  private long toOutput(ObjectNode selection, Coverage coverage) throws IOException {
    PrintWriter out = command.commandLine().getOut();
    long count = write(selection, coverage, out);
    if (out.checkError()) throw new IOException("it is closed or full");
    return count;
  }

  /// Only a complete export replaces a regular file.
  private long toFile(ObjectNode selection, Coverage coverage, Path target) throws IOException {
    if (Files.exists(target) && !Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS))
      return write(selection, coverage, target);
    Path folder = target.toAbsolutePath().resolveSibling(".");
    Path part = Files.createTempFile(folder, "skep-export", ".part");
    try {
      long count = write(selection, coverage, part);
      Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
      return count;
    } finally {
      Files.deleteIfExists(part);
    }
  }

  private long write(ObjectNode selection, Coverage coverage, Path to) throws IOException {
    try (Writer out = Files.newBufferedWriter(to, UTF_8)) {
      return write(selection, coverage, out);
    }
  }

  private long write(ObjectNode selection, Coverage coverage, Writer out) throws IOException {
    Csv csv = format.csv();
    out.write(csv.head(Stream.concat(COLUMNS.stream(), variables.stream()).toList()));
    var pages =
        new Search("process-instances")
            .matching(selection).sorted("endDate", "ASC").stream(server, ProcessInstance::new)
                .gather(Gatherers.windowFixed(INSTANCES_AT_ONCE))
                .iterator();
    long count = 0;
    while (pages.hasNext()) {
      List<ProcessInstance> instances = pages.next();
      var values = new VariableCells(server, instances, variables);
      for (var each : instances) out.write(csv.line(cells(each, coverage, values)));
      count += instances.size();
    }
    if (!coverage.isIncomplete() && coverage(selection).isIncomplete())
      throw new Problem("Instances of the period were removed during the export. Run it again");
    return count;
  }

  private List<Object> cells(ProcessInstance instance, Coverage coverage, VariableCells values) {
    var cells =
        new ArrayList<Object>(
            List.of(
                instance.processInstanceKey(),
                instance.processDefinitionId(),
                instance.processDefinitionVersion(),
                instance.tenantId(),
                instance.businessId(),
                instance.state(),
                instance.hasStartDate() ? Instant.parse(instance.startDate()) : "",
                Instant.parse(instance.endDate()),
                instance.hasDuration() ? BigDecimal.valueOf(instance.duration(), 3) : "",
                coverage.isIncomplete()));
    for (String name : variables) cells.add(values.cell(instance, name));
    return cells;
  }
}
